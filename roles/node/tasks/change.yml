---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role of a system that follows releases the locks, or else the last task of this one.
- name: Lock the clusters of the nodes that change
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/lock_cluster.yml"
  vars:
    cluster_locked: "{{ __node_cluster }}"
    cluster_stopping_hosts: "{{ __node_plan.hosts }}"
  loop: "{{ __node_plan.clusters | default([]) }}"
  loop_control:
    loop_var: __node_cluster
    label: "{{ __node_cluster.system }}"

- name: Run the checks of the cluster roles before any package is installed
  ansible.builtin.include_tasks:
    file: "{{ __node_needs.dry_run_file }}"
  when: __node_plan.install_tasks | length > 0

- name: Install packages
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
  vars:
    cluster_system: node
    cluster_tasks: "{{ __node_plan.install_tasks }}"
  when: __node_plan.install_tasks | length > 0 and 'install' in __node_membership.tags

# This also installs their packages, since some mistakes are found only by the installed program.
- name: Run the checks of the cluster roles before the nodes are configured
  ansible.builtin.include_tasks:
    file: "{{ __node_needs.dry_run_file }}"
  when: __node_plan.tasks | length > 0

- name: Apply the configuration, and check the health of the nodes
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    rolespec_validate: false
  vars:
    cluster_system: node
    cluster_tasks: "{{ __node_plan.tasks }}"
  when: __node_plan.tasks | length > 0 and 'config' in __node_membership.tags
