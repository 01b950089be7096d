---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Lets the hosts of the inventory group "keepalived" share addresses by VRRP, or changes a running group. Run it again
# after every change of variables; a second run reports changed=0 and moves nothing.
- name: Keepalived group
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('keepalived') }}"
  vars_files: [vars/target.yml]
  become: true
  # What one node needs depends on all of them, so no serial: the role changes a running group one node at a time by
  # itself. A member that is down on purpose: -e '{"keepalived_absent_members": ["web1"]}'.
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ keepalived_members }}"
    - role: steadfast.ha.keepalived
