---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain, undrain or move
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: operation.yml
  when: __cluster_verb in ['drain', 'undrain', 'move']

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: __cluster_verb == 'restart'

- name: Load the new secrets
  ansible.builtin.include_tasks: change.yml
  when: __cluster_verb == 'rotate'
