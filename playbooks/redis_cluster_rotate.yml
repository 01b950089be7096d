---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.redis_cluster_rotate [-e ha_secrets=NAME]
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'redis_cluster') }}"

- name: Rotate the secrets of the Redis cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    redis_cluster_group: "{{ lookup('steadfast.ha.cluster_group', 'redis_cluster') }}"
  tasks:
    - name: Plan and run the verb rotate
      ansible.builtin.import_role: {name: steadfast.ha.redis_cluster, tasks_from: verb}
      vars: {ha_verb: rotate}
