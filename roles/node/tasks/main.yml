---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This file and plan.yml are alike in the roles of all systems. See docs/systems/cluster.md.
- name: Check the nodes, and plan the change
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
  # No tag can skip these checks.
  tags: [always]

# In a file of its own, because each skipped task takes time on each host. Its tasks have the tags install and config.
- name: Install packages, and apply the configuration
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/change.yml"
  when: (__node_plan.install_tasks + __node_plan.tasks) | length > 0
  tags: [always]

- name: Verify the nodes without applying the configuration
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/verify.yml"
    apply: {tags: [always]}
  when:
    - __node_plan is defined or undef('the checks of the role cannot be skipped. Remove always from --skip-tags')
    - __node_plan.verify
  tags: [verify]
