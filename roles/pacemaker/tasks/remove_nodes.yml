---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Remove former members from the cluster
  when: inventory_hostname == __pacemaker_coordinator
  block:
    - name: Stop former members, and set their files aside
      steadfast.ha.pacemaker_step:
        step: reset
        layout: "{{ __pacemaker_layout }}"
      delegate_to: "{{ item }}"
      loop: "{{ __pacemaker_hosts.remove }}"
      register: __pacemaker_reset
      ignore_unreachable: true
      # Otherwise an unreachable host ends the play here, with success. The next tasks check the result.
      any_errors_fatal: false
      failed_when: false

    - name: Warn about former members that still have their files
      ansible.builtin.debug:
        msg: >-
          {{ item.item }} is no longer a member, but still has the key and the files of the cluster
          ({{ item.msg | default('the module has failed') }}). Run 'pcs cluster destroy' there, or change the key with
          steadfast.ha.pacemaker_rotate.
      loop: "{{ __pacemaker_reset.results }}"
      loop_control:
        label: "{{ item.item }}"
      when: item.msg is defined or item.module_stderr is defined

    # A node that Ansible cannot reach may still run.
    - name: Wait until the cluster sees the former members as offline
      steadfast.ha.pacemaker_node:
        action: wait_offline
        node: "{{ item }}"
        wait_timeout: 30
      loop: "{{ __pacemaker_change.removed_nodes | map(attribute='name') | list }}"
      when: __pacemaker_state.running
