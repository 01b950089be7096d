---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Forms a heartbeat cluster of the hosts in the inventory group "heartbeat", or changes a running one, one node at a time.
# Run it again after every change of variables; a second run reports changed=0 and moves nothing.
- name: Heartbeat cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('heartbeat') }}"
  vars_files: [vars/target.yml]
  become: true
  # What one node needs depends on all of them, so no serial: the role changes a running cluster one node at a time by
  # itself. A member that is down on purpose: -e '{"heartbeat_absent_members": ["web1"]}'.
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ heartbeat_members }}"
    - role: steadfast.ha.heartbeat
