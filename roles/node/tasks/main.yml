---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This file and plan.yml are alike in the roles of all systems. See docs/roles/cluster.md.
- name: Check the nodes, and plan the change
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
  # No tag can skip these checks.
  tags: [always]

- name: Check the systems of this play before the first change
  ansible.builtin.include_tasks:
    file: "{{ __node_needs.dry_run_file }}"
    apply: {tags: [always]}
  when: (__node_plan.install_tasks + __node_plan.tasks) | length > 0
  tags: [always]

- name: Install packages
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
    apply: {tags: [always]}
  vars:
    cluster_system: node
    cluster_tasks: "{{ __node_plan.install_tasks }}"
  when: __node_plan.install_tasks | length > 0
  tags: [install]

- name: Apply the configuration, and check the health of the nodes
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
    apply: {tags: [always]}
  vars:
    cluster_system: node
    cluster_tasks: "{{ __node_plan.tasks }}"
  when: __node_plan.tasks | length > 0
  tags: [config]

- name: Verify the nodes without applying the configuration
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/verify.yml"
    apply: {tags: [always]}
  when: __node_plan.verify
  tags: [verify]
