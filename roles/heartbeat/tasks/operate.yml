---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain or undrain the node
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: drain_node.yml
  when: "'drain' in __cluster_plan.phases"

- name: Move the groups
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: take_over.yml
  when: "'take_over' in __cluster_plan.phases"

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: "'restart' in __cluster_plan.phases"

- name: Replace the key in stages
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: authkeys.yml
  when: "'write_keys' in __cluster_plan.phases"
