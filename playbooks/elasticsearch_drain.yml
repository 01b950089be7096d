---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.elasticsearch_drain -e ha_node=NAME
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'elasticsearch') }}"

- name: Drain a node of the Elasticsearch cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    elasticsearch_group: "{{ lookup('steadfast.ha.cluster_group', 'elasticsearch') }}"
  tasks:
    - name: Plan and run the verb drain
      ansible.builtin.import_role: {name: steadfast.ha.elasticsearch, tasks_from: verb}
      vars: {ha_verb: drain}
