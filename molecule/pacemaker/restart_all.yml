---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes the cluster name and the transport, and restores them. Each time corosync restarts on all nodes at once, while the resources keep
# running. In between, an operator stops and starts Pacemaker on one node.
- name: Watch restarts of all nodes at once
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: restart_all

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

- name: Check the new name and transport, and stop a node
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the runtime settings of corosync
      ansible.builtin.command: &keys
        argv: [corosync-cmapctl]
      register: restart_all_keys
      changed_when: false
      failed_when: >-
        'totem.cluster_name (str) = other' not in restart_all_keys.stdout_lines
        or 'totem.transport (str) = udpu' not in restart_all_keys.stdout_lines

    - name: Find the serving node
      steadfast.ha.pacemaker_info:
      register: restart_all_state

    # The first idle node, which the role would otherwise use to change the cluster.
    - name: Stop Pacemaker by hand on an idle node
      ansible.builtin.systemd_service:
        name: pacemaker.service
        state: stopped
        enabled: false
      register: restart_all_stopped
      when: inventory_hostname == groups.pacemaker | reject('in', restart_all_state.resources['web-server'].nodes) | first

- name: Run without that node
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Start the node by hand
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Start pacemaker, which the run has left stopped
      ansible.builtin.systemd_service:
        name: pacemaker.service
        state: started
      register: restart_all_started
      failed_when: restart_all_started is not changed
      when: restart_all_stopped is not skipped

- name: Let the role enable Pacemaker at boot
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Check that the node has joined again
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
        expected_nodes: "{{ groups.pacemaker }}"
        wait: 60
      register: restart_all_health
      failed_when: restart_all_health.problems | length > 0

    - name: Check that Pacemaker starts at boot
      ansible.builtin.command:
        argv: [systemctl, is-enabled, pacemaker.service]
      changed_when: false

- name: Restore the name and the transport
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Check that corosync runs as before
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the runtime settings of corosync again
      ansible.builtin.command: *keys
      register: restart_all_keys
      changed_when: false
      failed_when: >-
        'totem.cluster_name (str) = ' ~ pacemaker_cluster_name not in restart_all_keys.stdout_lines
        or 'totem.transport (str) = knet' not in restart_all_keys.stdout_lines
        or 'totem.crypto_cipher (str) = aes256' not in restart_all_keys.stdout_lines

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: restart_all
    watch_title: Another name and transport, corosync restarted on all nodes
    watch_text: The cluster got another name and another transport and its own again, resources were unmanaged meanwhile; one node's pacemaker was brought back
    watch_budgets: "{{ drill_allowed.untouched }}"
