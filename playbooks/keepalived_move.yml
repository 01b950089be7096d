---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.keepalived_move -e ha_node=NAME [-e ha_resource=NAME]
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'keepalived') }}"

- name: Let another node of the keepalived group serve
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    keepalived_group: "{{ lookup('steadfast.ha.cluster_group', 'keepalived') }}"
  tasks:
    - name: Plan and run the verb move
      ansible.builtin.import_role: {name: steadfast.ha.keepalived, tasks_from: verb}
      vars: {ha_verb: move}
