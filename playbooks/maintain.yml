---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# ansible-playbook -i INVENTORY steadfast.ha.maintain -e maintain_tasks=FILE -e maintain_reboot=yes [-e ha_node=NAME]
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('all') }}"

# Ansible does not connect to a host that is in no cluster.
- name: Patch and reboot the nodes, one at a time
  hosts: *hosts
  become: true
  gather_facts: false
  roles:
    - role: steadfast.ha.maintain
