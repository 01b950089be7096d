---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the clusters of the nodes that change
  ansible.builtin.include_tasks: ../../cluster/tasks/lock_cluster.yml
  vars:
    cluster_locked: "{{ __node_cluster }}"
    cluster_stopping_hosts: "{{ __cluster_plan.hosts }}"
  loop: "{{ __cluster_plan.clusters }}"
  loop_control:
    loop_var: __node_cluster
    label: "{{ __node_cluster.system }}"

- name: Carry out the plan, and end the play if one host fails
  any_errors_fatal: true
  vars:
    __cluster_steps: "{{ __cluster_plan.steps[inventory_hostname] }}"
  block:
    # First, because the package archive may be reached by the new network only.
    - name: Change the network
      ansible.builtin.include_tasks: network.yml
      when: "'node_network' in __cluster_steps"

    - name: Install packages
      ansible.builtin.include_tasks: ../../cluster/tasks/install_for_node.yml
      when: "'node_packages' in __cluster_steps"

    - name: Read the nodes again, because a package can bring files that the other steps change
      ansible.builtin.include_tasks: ../../cluster/tasks/plan_node.yml
      vars:
        cluster_done: packages
      when: "'node_packages' in __cluster_plan.phases"

    - name: Configure the nodes, and check them
      ansible.builtin.include_tasks: configure.yml
      when: __cluster_plan.prepares
