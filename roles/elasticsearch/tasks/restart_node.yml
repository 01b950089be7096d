---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster can do without the node
  ansible.builtin.include_tasks: drain.yml
  when: "'limit_allocation' in __cluster_steps"

- name: Restart the node
  ansible.builtin.systemd_service:
    name: "{{ __cluster_steps.restart.unit }}"
    state: restarted
  # The next task has the reason.
  failed_when: false
  when: "'restart' in __cluster_steps"

- name: Wait until the node has joined the cluster
  module_defaults:
    group/steadfast.ha.elasticsearch: "{{ __cluster_steps.limit_allocation.login }}"
  steadfast.ha.elasticsearch_info:
    expect: joined
    wait: "{{ elasticsearch_settle_timeout }}"
    fail_on_problems: true
  # The rolling change stops the run with the reason, when allocation is allowed again.
  register: __cluster_turn_result
  failed_when: false
  when: "'restart' in __cluster_steps"

- name: Allow shard allocation again
  ansible.builtin.include_tasks: end_limit.yml
  when: "'limit_allocation' in __cluster_steps"

# In a turn of its own.
- name: Wait until the shards have their copies again
  ansible.builtin.include_tasks: wait_recovered.yml
  when: "'recover' in __cluster_steps"
