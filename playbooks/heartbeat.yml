---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Forms a heartbeat cluster of the hosts in the inventory group "heartbeat", or changes a running one, one node at a time.
# Run it again after every change of variables; a second run reports changed=0 and moves nothing.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'heartbeat') }}"
    __target_has_tags: true

- name: Heartbeat cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    heartbeat_group: "{{ lookup('steadfast.ha.cluster_group', 'heartbeat') }}"
  # What one node needs depends on all of them, so no serial: the role changes a running cluster one node at a time by
  # itself. A member that is down on purpose: -e '{"heartbeat_absent_members": ["web1"]}'.
  tasks:
    - name: Run the role node, if it has chores
      ansible.builtin.import_tasks: tasks/chores.yml

    - name: Run the role heartbeat, which checks its variables itself
      ansible.builtin.import_role: {name: steadfast.ha.heartbeat, rolespec_validate: false}
