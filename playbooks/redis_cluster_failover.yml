---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes an instance a master, or a replica, without losing a write:
#   ansible-playbook steadfast.ha.redis_cluster_failover -e instance=node2:7001
#   ansible-playbook steadfast.ha.redis_cluster_failover -e instance=node1:7000 -e to=replica
# Several: -e '{"instance": ["node1:7000", "node1:7001"]}'
- name: Planned failover
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('redis_cluster') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Fail over the named Redis instances
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars:
        redis_cluster_state: failover
        redis_cluster_targets: "{{ [instance | default([])] | flatten }}"
        redis_cluster_target_role: "{{ to | default('master') }}"
