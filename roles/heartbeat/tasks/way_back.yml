---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The standbys go back first, and then the holders.
- name: Take those nodes back that need no turn
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/node_back.yml"

- name: Take one node back at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: node_back.yml
  when: __cluster_plan.turns | length > 0
