---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the role node without a system: -e target=GROUP. The playbook of a system runs it if a chore is asked for.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('node') }}"
    __target_has_tags: true

- name: Nodes of a cluster
  hosts: *hosts
  become: true
  gather_facts: true
  vars:
    __cluster_is_own_playbook: true
  roles:
    - role: steadfast.ha.node
      vars:
        # also with --limit
        node_members: "{{ groups[target | default('node')] | default(ansible_play_hosts_all) }}"
