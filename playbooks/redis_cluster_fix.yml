---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Completes interrupted moves of slots, joins lost members, and gives every master its replicas again. A repair that can
# lose data is refused, unless it is allowed:
#   ansible-playbook steadfast.ha.redis_cluster_fix
#   ansible-playbook steadfast.ha.redis_cluster_fix -e '{"redis_cluster_allowed_repairs": ["takeover"]}' -e ha_accept=repair-loses-data
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'redis_cluster') }}"
    __target_is_single: true

- name: Repair the cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    __cluster_keeps_settings: true
    redis_cluster_group: "{{ lookup('steadfast.ha.cluster_group', 'redis_cluster') }}"
  tasks:
    - name: Repair the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: reconcile
      vars:
        redis_cluster_state: present
