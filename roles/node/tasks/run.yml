---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Only the hosts whose conditions hold get here, so run_once is safe from now on.
- name: Run the parts that the entry point and the tags select
  vars:
    __node_is_verifying: "{{ cluster_entry == 'verify' or __node_membership.tags in [['verify'], ['install', 'verify']] }}"
  block:
    # For an import, ansible-core 2.16 evaluates the path of this file again, without the variables of the host.
    - name: Check the nodes, and plan the change
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/plan.yml"
      when: cluster_entry == 'main'

    # In a file of its own, because each skipped task takes time on each host.
    - name: Install packages, and apply the configuration
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/change.yml"
      when: cluster_entry == 'main' and (__node_plan.install_tasks + __node_plan.tasks) | length > 0

    - name: Verify the nodes without applying the configuration
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/check_health.yml"
      when: __node_is_verifying | bool

    - name: Show the result, unless a cluster role follows
      steadfast.ha.cluster_verdict:
        title: "{{ 'node verify' if __node_is_verifying | bool else 'node' }}"
        msg: "{{ __node_health.summary if __node_is_verifying | bool else __node_plan.outcome }}"
        release: "{{ __node_plan.hosts if cluster_entry == 'main' and __maintain_stage is undefined else [] }}"
      run_once: true
      when: cluster_entry == 'verify' or __node_needs.system_variables | length == 0
