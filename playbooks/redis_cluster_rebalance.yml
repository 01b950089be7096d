---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Moves slots until every shard has its exact share by weight. Progress: see /run/steadfast-redis/progress.json on the
# first host.
#   ansible-playbook steadfast.ha.redis_cluster_rebalance
- name: Balance the hash slots between the masters
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('redis_cluster') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Balance the hash slots between the masters
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars:
        redis_cluster_state: balanced
