---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For the host of qnetd. It is in no cluster, so its port and its settings have a plan of their own.
- name: Find the clusters of the host
  steadfast.ha.node_step:
    step: member
  register: __cluster_member

- name: Open the port of qnetd, and make the settings of the machine
  vars:
    __cluster_node_scope: settings
    __cluster_steps: "{{ __cluster_plan.steps[inventory_hostname] }}"
  when: __cluster_member.tags | default([]) | reject('eq', 'verify') | list | length > 0
  block:
    - name: Read the host, and plan the change
      ansible.builtin.include_tasks: ../../cluster/tasks/plan_node.yml

    - name: Install what the settings need
      ansible.builtin.include_tasks: ../../cluster/tasks/install_for_node.yml
      when: __cluster_plan.has_steps and 'node_packages' in __cluster_steps

    - name: Read the host again, because a package can bring files that the settings change
      ansible.builtin.include_tasks: ../../cluster/tasks/plan_node.yml
      vars:
        cluster_done: packages
      when: __cluster_plan.has_steps and 'node_packages' in __cluster_plan.phases

    - name: Make the settings
      when: __cluster_plan.has_steps and __cluster_plan.prepares
      block:
        - name: Set the firewall, and what else the plan names
          ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/configure_node.yml"

        - name: Finish the change of the firewall
          ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"

        - name: Check that these settings are in force
          ansible.builtin.include_tasks: ../../cluster/tasks/check_node.yml
          when: __cluster_plan.checks_node
