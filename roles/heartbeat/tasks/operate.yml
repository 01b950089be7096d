---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain or undrain the node
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: drain_node.yml
  when: __cluster_verb in ['drain', 'undrain']

- name: Move the groups
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: take_over.yml
  when: __cluster_verb == 'move'

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: __cluster_verb == 'restart'

- name: Replace the key in stages
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: authkeys.yml
  when: __cluster_verb == 'rotate'
