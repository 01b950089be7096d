---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every member and fails unless the cluster is quorate, all nodes are online, everything runs where it may, and a fence device runs.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"

- name: Health of the pacemaker cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
    pacemaker_group: "{{ lookup('steadfast.ha.cluster_group', 'pacemaker') }}"
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.pacemaker
        tasks_from: verify
