---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every member and fails unless every instance has exactly one master, whose hardware address answers.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'keepalived') }}"

- name: Health of the keepalived group
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    keepalived_group: "{{ lookup('steadfast.ha.cluster_group', 'keepalived') }}"
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.keepalived
        tasks_from: verify
