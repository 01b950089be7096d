---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain, undrain or move
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: operation.yml
  when: "'operation' in __cluster_plan.phases"

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: "'restart' in __cluster_plan.phases"

- name: Load the new secrets
  ansible.builtin.include_tasks: change.yml
  when: "'operation' not in __cluster_plan.phases and 'restart' not in __cluster_plan.phases"
