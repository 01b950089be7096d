---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every node and fails unless there is one cluster with one master, all nodes and votes are there, no fault keeps a shard unassigned,
# and what is written through each node is read from every copy.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'elasticsearch') }}"

- name: Health of the Elasticsearch cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    elasticsearch_group: "{{ lookup('steadfast.ha.cluster_group', 'elasticsearch') }}"
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.elasticsearch
        tasks_from: verify
