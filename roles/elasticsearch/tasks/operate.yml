---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs.
- name: Find out whether writes work before the change
  ansible.builtin.include_tasks: note_writes.yml
  when: "'note_writes' in __cluster_steps"

# In the plan: move its shards to other nodes; exclude it from voting; wait until it has no shards; let it take shards, and vote; become the elected master.
- name: Drain, undrain, or move the elected master
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.node_state.login }}"
  steadfast.ha.elasticsearch_node:
    state: "{{ __cluster_steps.node_state.state }}"
    names: "{{ __cluster_steps.node_state.names }}"
    voters: "{{ __cluster_steps.node_state.voters }}"
    check_disks: "{{ __cluster_steps.node_state.check_disks }}"
    needs_copy: "{{ __cluster_steps.node_state.needs_copy }}"
    wait: "{{ __cluster_steps.node_state.wait }}"
  when: "'node_state' in __cluster_steps"

- name: Allow the shard allocation that an interrupted run has limited
  ansible.builtin.include_tasks: allow_allocation.yml
  when: "'allow_allocation' in __cluster_steps"

- name: Restart one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/rolling.yml
  vars:
    cluster_turn_file: restart_node.yml
  when: "'restart' in __cluster_plan.phases"

- name: Replace the certificates, or the generated secrets
  ansible.builtin.include_tasks: rotate_certificates.yml
  when: "'rotate_certificates' in __cluster_plan.phases or 'rotate_generated' in __cluster_plan.phases"

- name: Replace the password
  steadfast.ha.elasticsearch_step:
    config: "{{ __elasticsearch_config }}"
    step: password
    former_password: "{{ __cluster_steps.password.former }}"
  # The first node sets it for the cluster.
  throttle: 1
  when: "'password' in __cluster_steps"

- name: Take or restore a snapshot
  ansible.builtin.include_tasks: snapshot.yml
  when: "'snapshot' in __cluster_steps"
