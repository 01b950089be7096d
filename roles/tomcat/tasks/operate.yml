---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain or undrain the node
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: drain_node.yml
  when: __cluster_verb in ['drain', 'undrain']

- name: Restart the instances, or load the new secrets
  ansible.builtin.include_tasks: change.yml
  when: __cluster_verb in ['restart', 'rotate']
