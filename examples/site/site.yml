---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set up the web servers, one at a time
  hosts: lb
  serial: 1
  roles: [web]

# No serial: the role needs all members for a change, and changes one at a time by itself.
- name: Set up the VIPs of both pairs
  hosts: lb
  roles: [steadfast.ha.keepalived]

- name: Set up the cache
  hosts: cache
  tasks:
    - name: Set up Redis
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

# The roles let a play go on if a service was down before them. Verify does not. It needs all members of a cluster.
- name: Verify each cluster that is wholly in the play
  hosts: lb:cache
  tasks:
    - name: Verify the VIPs
      ansible.builtin.include_role:
        name: steadfast.ha.keepalived
        tasks_from: verify
      when: inventory_hostname in groups.lb and groups[keepalived_group] is subset(ansible_play_hosts_all)

    - name: Verify the cache
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: verify
      when: inventory_hostname in groups.cache and groups.cache is subset(ansible_play_hosts_all)
