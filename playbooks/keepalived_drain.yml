---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes a node give up all addresses and take none, or ends that:
#   ansible-playbook steadfast.ha.keepalived_drain -e node=web2
#   ansible-playbook steadfast.ha.keepalived_drain -e node=web2 -e drained=false
# The switch is a file that the daemon watches, so it holds across reboots and needs no change of the configuration.
- name: Maintenance of one node
  # With an unknown name, Ansible would skip the play and report success.
  hosts: "{{ node if node is defined and query('ansible.builtin.inventory_hostnames', node) else 'localhost' }}"
  become: true
  gather_facts: false
  vars:
    members: "{{ keepalived_members | default(groups[keepalived_group | default('keepalived')] | default([])) }}"
    is_drain: "{{ drained | default(true) | bool }}"
  tasks:
    - name: Refuse without a target
      ansible.builtin.assert:
        that:
          - node is defined and query('ansible.builtin.inventory_hostnames', node) | length > 0
          - ansible_play_hosts_all | length == 1
        fail_msg: Say which one node is meant, -e node=NAME. NAME has to be a host of the inventory.
        quiet: true

    - name: Read the state of the node
      steadfast.ha.keepalived_info:
      register: told

    - name: Read the state of the others, who could take over
      steadfast.ha.keepalived_info:
      loop: "{{ members | reject('in', [inventory_hostname]) | list }}"
      delegate_to: "{{ item }}"
      register: others
      ignore_unreachable: true
      when: is_drain

    - name: Refuse what would not work, or leave nobody with the addresses
      ansible.builtin.assert:
        that:
          - told.maintenance_file | length > 0
          - not is_drain or others.results | selectattr('running', 'defined') | selectattr('running') | rejectattr('is_in_maintenance')
            | selectattr('problems', 'equalto', []) | list | length > 0
        fail_msg: >-
          Nothing was changed.
          {{ (told.maintenance_file | length == 0) | ternary(
            'keepalived on ' ~ inventory_hostname ~ ' watches no file that would drain it. Run the playbook steadfast.ha.keepalived first.',
            'No other node is well and not drained itself, so nobody would have the addresses.') }}
        quiet: true

    - name: Drain
      ansible.builtin.copy:
        dest: "{{ told.maintenance_file }}"
        content: "1\n"
        owner: root
        group: root
        mode: "0644"
      when: is_drain

    - name: End the drain
      ansible.builtin.file:
        path: "{{ told.maintenance_file }}"
        state: absent
      when: not is_drain

    - name: Wait until the node says so
      steadfast.ha.keepalived_info:
      register: told_after
      until:
        - told_after.running
        - not is_drain or told_after.held_here | length == 0
        - is_drain or told_after.problems | length == 0
      retries: 30
      delay: 1
      when: not ansible_check_mode
