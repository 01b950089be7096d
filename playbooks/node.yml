---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the role node without a system: -e target=GROUP. The playbook of each system runs it, too.
- name: Nodes of a cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('node') }}"
  vars_files: [vars/target.yml]
  become: true
  roles:
    - role: steadfast.ha.node
      vars:
        # also with --limit
        node_members: "{{ groups[__target] | default(ansible_play_hosts_all) }}"
