---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fails masters over, one after the other, until no machine has more than its share.
#   ansible-playbook steadfast.ha.redis_cluster_spread
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'redis_cluster') }}"

- name: Spread masters over machines
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    __cluster_keeps_settings: true
    redis_cluster_group: "{{ lookup('steadfast.ha.cluster_group', 'redis_cluster') }}"
  tasks:
    - name: Spread masters over machines
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars:
        redis_cluster_state: spread
