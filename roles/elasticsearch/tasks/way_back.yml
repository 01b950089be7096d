---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take the objects back, and then the nodes
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: node_back.yml
  when: __cluster_plan.turns | length > 0

# In the plan: restore files; stop the new node.
- name: Restore what no running node notices
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/restore.yml"

- name: Remove the staged files
  steadfast.ha.elasticsearch_step:
    config: "{{ __cluster_steps.discard.config }}"
    step: discard
  when: "'discard' in __cluster_steps"
