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
