---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes nothing on the hosts: ansible-playbook -i INVENTORY steadfast.ha.checkup [-e checkup_fail_on=high]
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('all') }}"

- name: Check the clusters on the hosts
  hosts: *hosts
  become: true
  gather_facts: false
  tasks:
    - name: Find what will hurt on a bad day
      ansible.builtin.import_role: {name: steadfast.ha.checkup, tasks_from: main, rolespec_validate: false}
