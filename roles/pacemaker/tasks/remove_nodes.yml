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
      ignore_unreachable: true
      # Otherwise an unreachable host ends the play here, with success. The next tasks check the result.
      any_errors_fatal: false
      failed_when: false

    - name: Remove the secrets from former members
      ansible.builtin.include_tasks: ../../cluster/tasks/remove_secrets.yml
      vars:
        cluster_hosts: "{{ __pacemaker_hosts.remove }}"
        cluster_secrets: "{{ __cluster_plan.details.leaving.secrets }}"
        cluster_advice: "{{ __cluster_plan.details.leaving.advice }}"

    # A node that Ansible cannot reach may still run.
    - name: Wait until the cluster sees the former members as offline
      steadfast.ha.pacemaker_node:
        action: wait_offline
        node: "{{ item }}"
        wait_timeout: 30
      loop: "{{ __pacemaker_change.removed_nodes | map(attribute='name') | list }}"
      when: __cluster_host.state.running
