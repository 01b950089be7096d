---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Create SSH keys, and log in to iSCSI targets
  steadfast.ha.node_apply:
    change: "{{ __cluster_files.node.config.changes[item] }}"
  loop: "{{ __cluster_steps.node_early.changes }}"
  when: "'node_early' in __cluster_steps"

- name: Read the nodes again, because the other steps need the keys and disks
  ansible.builtin.include_tasks: ../../cluster/tasks/plan_node.yml
  vars:
    cluster_done: packages
  when: "'node_early' in __cluster_plan.phases"

- name: Make the other changes
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/configure_node.yml"

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"

- name: Gather the new name and addresses for the roles that follow
  ansible.builtin.setup:
    gather_subset: ['!all', '!min', network, platform]
  when: __cluster_plan.changes_facts

- name: Check that the prerequisites work
  ansible.builtin.include_tasks: ../../cluster/tasks/check_node.yml
  when: __cluster_plan.checks_node
