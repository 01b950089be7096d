---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Make the node the master, in a turn of its own
  ansible.builtin.include_tasks: elect.yml
  when: "'elect' in __cluster_steps"

- name: Wait until the cluster can do without the node
  ansible.builtin.include_tasks: drain.yml
  when: "'limit_allocation' in __cluster_steps"

- name: Stop the node, write its files, and start it
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

- name: Allow shard allocation again
  ansible.builtin.include_tasks: end_limit.yml
  when: "'limit_allocation' in __cluster_steps"

# In a turn of its own.
- name: Wait until the shards have their copies again
  ansible.builtin.include_tasks: wait_recovered.yml
  when: "'recover' in __cluster_steps"
