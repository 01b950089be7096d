---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Lets the hosts of the inventory group "keepalived" share addresses by VRRP, or changes a running group. Run it again
# after every change of variables; a second run reports changed=0 and moves nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'keepalived') }}"
    __target_has_tags: true

- name: Keepalived group
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    keepalived_group: "{{ lookup('steadfast.ha.cluster_group', 'keepalived') }}"
  # What one node needs depends on all of them, so no serial: the role changes a running group one node at a time by
  # itself. A member that is down on purpose: -e '{"keepalived_absent_members": ["web1"]}'.
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role keepalived, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.keepalived, rolespec_validate: false}
