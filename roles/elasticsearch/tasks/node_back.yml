---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Take the declared objects back
  ansible.builtin.include_tasks: restore_objects.yml
  when: "'restore_objects' in __cluster_steps"

- name: Make the node the master, in a turn of its own
  ansible.builtin.include_tasks: elect.yml
  when: "'elect' in __cluster_steps"

- name: Allow shard allocation
  ansible.builtin.include_tasks: allow_allocation.yml
  when: "'allow_allocation' in __cluster_steps"

- name: Wait until the cluster can do without the node
  ansible.builtin.include_tasks: drain.yml
  when: "'limit_allocation' in __cluster_steps"

# The rolling change stops the way back with the reason, when allocation is allowed again.
- name: Give the node its former files, and wait until it has joined
  steadfast.ha.elasticsearch_step:
    config: "{{ __cluster_steps.restore_node.config }}"
    step: restore_node
    checkpoint: "{{ __cluster_plan.checkpoint }}"
    restore: "{{ __cluster_steps.restore_node.restore }}"
    starts: "{{ __cluster_steps.restore_node.starts }}"
    wait: "{{ __cluster_steps.restore_node.wait }}"
  register: __cluster_turn_result
  failed_when: false
  when: "'restore_node' in __cluster_steps"

- name: Allow shard allocation again
  ansible.builtin.include_tasks: end_limit.yml
  when: "'limit_allocation' in __cluster_steps"

# In a turn of its own.
- name: Wait until the shards have their copies again
  ansible.builtin.include_tasks: wait_recovered.yml
  when: "'recover' in __cluster_steps"
