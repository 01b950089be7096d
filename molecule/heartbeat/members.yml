---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes shared settings and the members of a running cluster. The client keeps probing, and each node logs its addresses.

# A node that is busy with Ansible must not be declared dead.
- name: Use a longer dead time, and enable failback
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"

- name: Watch the client
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: members

- name: Watch the addresses of all machines
  hosts: heartbeat:heartbeat_spare
  gather_facts: false
  tasks:
    - name: Log each address that is added or removed
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-addresses, sh, -c, ip -o address; exec ip -ts -o monitor address]
      changed_when: true

    - name: Record the start time
      ansible.builtin.set_fact:
        scenario_since: "{{ now(utc=true).strftime('%Y-%m-%d %H:%M:%S UTC') }}"

- name: Change mask, order, number and device of addresses
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    heartbeat_vip_groups:
      - node: node1
        addresses:
          - {ip: "{{ lab_networks.service.vips[3] }}", prefix: 32, device: "{{ lab_interfaces.cluster }}"}
          - {ip: "{{ lab_networks.service.vips6[0] }}", prefix: "{{ lab_networks.service.prefix6 }}", device: "{{ lab_interfaces.service }}"}
          - {ip: "{{ lab_networks.service.vips[0] }}", prefix: 25, device: "{{ lab_interfaces.service }}"}
      - node: node2
        addresses: [{ip: "{{ lab_networks.service.vips[1] }}", prefix: 25, device: "{{ lab_interfaces.service }}"}]
        services: [steadfast-page]

- name: Swap the preferred nodes, and restore the addresses
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    scenario_preferred_nodes: [node2, node1]

- name: Add a third node
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    target: heartbeat:heartbeat_spare
    heartbeat_members: "{{ groups.heartbeat + groups.heartbeat_spare }}"

- name: Restart all three nodes, including the holders
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=three
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    target: heartbeat:heartbeat_spare
    heartbeat_members: "{{ groups.heartbeat + groups.heartbeat_spare }}"

- name: Move all groups to the third node
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_move
  vars:
    ha_node: node3
    target: heartbeat:heartbeat_spare
    heartbeat_members: "{{ groups.heartbeat + groups.heartbeat_spare }}"

- name: Remove the third node
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &two
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=three
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"

- name: Read the key
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Read authkeys
      ansible.builtin.command:
        argv: [awk, '$1 == 1 {print $3}', /etc/ha.d/authkeys]
      register: scenario_old_key
      changed_when: false
      no_log: true

    - name: Check that the daemon of the removed node is disabled
      ansible.builtin.command:
        argv: [systemctl, is-enabled, heartbeat.service]
      delegate_to: "{{ groups.heartbeat_spare[0] }}"
      run_once: true
      register: scenario_unit_state
      changed_when: false
      failed_when: scenario_unit_state.stdout != 'disabled'

- name: Add a new key on all nodes
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    <<: *two
    scenario_new_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_extra_keys: [{id: 2, secret: "{{ scenario_new_key }}"}]

- name: Sign with the new key
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    <<: *two
    heartbeat_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_key_id: 2
    heartbeat_extra_keys: [{id: 1, secret: "{{ scenario_old_key.stdout }}"}]

- name: Remove the old key
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &last
    <<: *two
    heartbeat_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_key_id: 2

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: *last

- name: Collect the logs of the nodes
  hosts: heartbeat:heartbeat_spare
  gather_facts: false
  tasks:
    - name: Read the address log
      ansible.builtin.command:
        argv: [journalctl, --unit=scenario-addresses, --output=cat, --no-pager]
      register: scenario_address_log
      changed_when: false

    - name: Read the log of the daemon
      ansible.builtin.command:
        argv: [journalctl, --unit=heartbeat, "--since={{ scenario_since }}", --output=cat, --no-pager]
      register: scenario_daemon_log
      changed_when: false

    - name: Save both logs for the test
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars:
        record_name: logs
        record_data:
          addresses: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['scenario_address_log', 'stdout']))) }}"
          events: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['scenario_daemon_log', 'stdout']))) }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: members
    watch_title: Members, addresses and keys changed
    watch_text: Nine changes, one after the other
    # The addresses move ten times or more, and a busy machine delays the probes.
    watch_budgets: {"*": 3000}
