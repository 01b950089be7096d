---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Drain, undrain, or move the elected master
  ansible.builtin.include_tasks: set_node_state.yml
  when: __cluster_verb in ['drain', 'undrain', 'move']

- name: Allow the shard allocation that an interrupted run has limited
  ansible.builtin.include_tasks: allow_allocation.yml
  when: __cluster_verb == 'restart' and __cluster_plan.details.allows_allocation

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: __cluster_verb == 'restart'

- name: Replace the certificates
  ansible.builtin.include_tasks: rotate_certificates.yml
  when: __cluster_verb == 'rotate' and __cluster_plan.details.stages is defined

- name: Replace the password
  ansible.builtin.include_tasks: rotate_password.yml
  when: __cluster_verb == 'rotate' and __cluster_plan.details.stages is undefined

- name: Take or restore a snapshot
  ansible.builtin.include_tasks: snapshot.yml
  when: __cluster_verb in ['backup', 'restore', 'restore_drill']
