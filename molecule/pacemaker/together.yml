---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What all members have to share, their cluster's name and how they hear each other, is changed and changed back: corosync restarts on all nodes at once,
# while resources run on. Between the two, somebody stops a node's pacemaker, and a run that has nothing else to do brings it back.
- name: Watch restarts of all nodes at once
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: together

- name: Give the cluster another name and another transport
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &other
    pacemaker_cluster_name: other
    # has one link, and neither signs nor encrypts
    pacemaker_transport: udpu
    pacemaker_addresses: ["{{ lab_addresses.cluster }}"]
    pacemaker_links: []
    pacemaker_crypto_cipher: none
    pacemaker_crypto_hash: none

- name: See that corosync runs with both
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask corosync
      ansible.builtin.command: &keys
        argv: [corosync-cmapctl]
      register: together_keys
      changed_when: false
      failed_when: >-
        'totem.cluster_name (str) = other' not in together_keys.stdout_lines
        or 'totem.transport (str) = udpu' not in together_keys.stdout_lines

    - name: Ask who serves
      steadfast.ha.pacemaker_info:
      register: together_seen

    # the first of them, which would speak for the cluster
    - name: Stop pacemaker by hand where it serves nothing
      ansible.builtin.systemd_service:
        name: pacemaker.service
        state: stopped
        enabled: false
      register: together_stopped
      when: inventory_hostname == groups.pacemaker | reject('in', together_seen.resources['web-server'].nodes) | first

- name: Run without that node
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Start it by hand
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Start pacemaker, which the run has left stopped
      ansible.builtin.systemd_service:
        name: pacemaker.service
        state: started
      register: together_started
      failed_when: together_started is not changed
      when: together_stopped is not skipped

- name: Let it start at boot again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: See that it is back
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask the cluster
      steadfast.ha.pacemaker_info:
        expected_nodes: "{{ groups.pacemaker }}"
        wait: 60
      register: together_whole
      failed_when: together_whole.problems | length > 0

    - name: Ask systemd whether it starts at boot
      ansible.builtin.command:
        argv: [systemctl, is-enabled, pacemaker.service]
      changed_when: false

- name: Change both back
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: See that corosync runs as before
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask corosync again
      ansible.builtin.command: *keys
      register: together_keys
      changed_when: false
      failed_when: >-
        'totem.cluster_name (str) = ' ~ pacemaker_cluster_name not in together_keys.stdout_lines
        or 'totem.transport (str) = knet' not in together_keys.stdout_lines
        or 'totem.crypto_cipher (str) = aes256' not in together_keys.stdout_lines

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: together
    watch_title: Another name and transport, corosync restarted on all nodes
    watch_text: The cluster got another name and another transport and its own again, resources were unmanaged meanwhile; one node's pacemaker was brought back
    watch_budgets: "{{ drill_allowed.untouched }}"
