---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# This file and plan.yml are alike in the roles of all systems. See docs/systems/cluster.md.
- name: Check the cluster, and plan the change
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
  # No tag can skip these checks.
  tags: [always]

- name: Install packages, users and support files
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
    apply: {tags: [always]}
  vars:
    cluster_system: heartbeat
    cluster_tasks: "{{ __heartbeat_plan.install_tasks }}"
  when:
    - &has_plan __heartbeat_plan is defined or undef('the checks of the role cannot be skipped. Remove always from --skip-tags')
    - __heartbeat_plan.install_tasks | length > 0
  tags: [install]

- name: Apply the configuration, and check the health of the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
    apply: {tags: [always]}
  vars:
    cluster_system: heartbeat
    cluster_tasks: "{{ __heartbeat_plan.tasks }}"
  when:
    - *has_plan
    - __heartbeat_plan.tasks | length > 0
  tags: [config]

- name: Verify the cluster without applying the configuration
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/verify.yml"
    apply: {tags: [always]}
  when:
    - *has_plan
    - __heartbeat_plan.verify
  tags: [verify]
