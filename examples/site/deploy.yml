---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For pairs that site.yml has built. With serial, the cluster roles pass as long as they have nothing to change.
- name: Deploy the web servers, one at a time
  hosts: lb
  serial: 1
  roles: [web, steadfast.ha.keepalived]

# The roles let a play go on if a service was down before them. Verify does not. It needs all members of a cluster.
- name: Verify each pair that is wholly in the play
  hosts: lb
  tasks:
    - name: Verify the VIPs
      ansible.builtin.include_role:
        name: steadfast.ha.keepalived
        tasks_from: verify
      when: groups[keepalived_group] is subset(ansible_play_hosts_all)
