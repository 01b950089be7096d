---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove former members
  when: inventory_hostname == __pacemaker_coordinator
  block:
    - name: Stop former members, and set their files aside
      steadfast.ha.pacemaker_corosync:
        state: reset
        layout: "{{ __pacemaker_layout }}"
      delegate_to: "{{ item }}"
      loop: "{{ __pacemaker_hosts.remove }}"
      ignore_unreachable: true
      # Otherwise an unreachable host ends the play here, with success. The next task checks the result.
      any_errors_fatal: false
      failed_when: false

    # A node that Ansible cannot reach may still run.
    - name: Wait until the cluster has seen them leave
      steadfast.ha.pacemaker_node:
        action: wait_offline
        node: "{{ item }}"
        wait_timeout: 30
      loop: "{{ __pacemaker_change.removed_nodes | map(attribute='name') | list }}"
      when: __pacemaker_state.running
