---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every instance and fails unless all slots are served, replicas are in sync on other machines, and every master
# takes a write.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'redis_cluster') }}"

- name: Health of the Redis cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    redis_cluster_group: "{{ lookup('steadfast.ha.cluster_group', 'redis_cluster') }}"
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: verify
