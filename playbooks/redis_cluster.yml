---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Builds or changes the Redis or Valkey cluster of the inventory group "redis_cluster". It also adds, removes and replaces
# instances. If slots have to move for that, it needs -e ha_accept=data-move.
# A second run reports changed=0 and moves nothing, also after a failover.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'redis_cluster') }}"
    __target_has_tags: true

- name: Redis cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    redis_cluster_group: "{{ lookup('steadfast.ha.cluster_group', 'redis_cluster') }}"
  # Where masters and replicas belong depends on all hosts, so no serial: the role changes one instance at a time by
  # itself. A member that is down: -e '{"redis_cluster_absent_members": ["node3"]}'.
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role redis_cluster, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.redis_cluster, rolespec_validate: false}
