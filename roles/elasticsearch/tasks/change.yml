---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the lock
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/check_lock.yml"

- name: Stage the new files, and test them beside the running nodes
  ansible.builtin.include_tasks: ../../cluster/tasks/together.yml
  vars:
    cluster_together_file: stage_node.yml
    cluster_hosts: "{{ __cluster_plan.details.changing }}"
    cluster_note: "{{ __cluster_plan.changes_so_far }}"
  when: __cluster_plan.details.changing | length > 0

- name: Start or restart several nodes at once
  ansible.builtin.include_tasks: all_at_once.yml
  when: __cluster_plan.details.together | length > 0

- name: Allow shard allocation
  ansible.builtin.include_tasks: allow_allocation.yml
  when: __cluster_plan.details.allows_allocation

- name: Change one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: change_node.yml
  when: __cluster_plan.turns | length > 0

- name: Clean up, and write the declared objects
  ansible.builtin.include_tasks: finish.yml
  when: __cluster_plan.details.finishes

- name: Check that the new nodes can write snapshots
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: repositories
  when: __cluster_plan.details.tests_repositories and inventory_hostname == __cluster_plan.details.first

- name: Remove the nodes that leave
  ansible.builtin.include_tasks: remove_nodes.yml
  when: __cluster_plan.details.leaving | length > 0

- name: Finish the change of the firewall
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/close_firewall.yml"
