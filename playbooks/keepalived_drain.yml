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
  module_defaults:
    steadfast.ha.keepalived_info:
      service_name: "{{ keepalived_service_name | default('keepalived') }}"
  tasks:
    - name: Fail unless the variable 'node' names one host
      steadfast.ha.cluster_stop:
        msg: Name one node with -e node=NAME. NAME has to be a host of the inventory.
      when: node is not defined or query('ansible.builtin.inventory_hostnames', node) | length == 0 or ansible_play_hosts_all | length != 1

    - name: Read the state of the node
      steadfast.ha.keepalived_info:
      register: state_before

    - name: Read the state of all members, to see which could take over
      steadfast.ha.keepalived_info:
      loop: "{{ members }}"
      delegate_to: "{{ item }}"
      register: states
      ignore_unreachable: true
      when: is_drain

    - name: Stop if the node cannot be drained, or if no other node can take over
      steadfast.ha.cluster_stop:
        msg: >-
          Nothing was changed.
          {{ (state_before.maintenance_file | length == 0) | ternary(
            'keepalived on ' ~ inventory_hostname ~ ' watches no file that would drain it. Run the playbook steadfast.ha.keepalived first.',
            'All other nodes are unhealthy or drained, so clients would not be served. steadfast.ha.keepalived_verify says why.') }}
      when: >-
        state_before.maintenance_file | length == 0
        or (is_drain and states.results | steadfast.ha.keepalived_ready_nodes | reject('eq', inventory_hostname) | list | length == 0)

    - name: Drain the node
      ansible.builtin.copy:
        dest: "{{ state_before.maintenance_file }}"
        content: "1\n"
        owner: root
        group: root
        mode: "0644"
      when: is_drain

    - name: Undrain the node
      ansible.builtin.file:
        path: "{{ state_before.maintenance_file }}"
        state: absent
      when: not is_drain

    - name: Wait until keepalived has noticed the change
      steadfast.ha.keepalived_info:
        wait: "{{ is_drain | ternary(0, 30) }}"
      register: state_after
      until: not is_drain or state_after.held_here | length == 0
      retries: 30
      delay: 1
      when: not ansible_check_mode

    - name: Fail if keepalived is stopped, or if the undrained node is unhealthy
      steadfast.ha.cluster_stop:
        msg: >-
          The drain has {{ is_drain | ternary('begun', 'ended') }}, but: {{ state_after.problems | join('; ') }}.
          See 'journalctl -u keepalived' on {{ inventory_hostname }}.
      when: not ansible_check_mode and (not state_after.running or (not is_drain and state_after.problems | length > 0))
