---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Work beside an operator
  ansible.builtin.import_playbook: operators.yml

# What make test leaves out: each change of what all members share, and of who is a member, on a running cluster. The
# client goes on asking, and each node writes down which addresses it has: tests_after/test_holders.py looks at that.

- name: Watch the client
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: members

- name: Watch the addresses of all machines
  hosts: heartbeat:heartbeat_spare
  gather_facts: false
  tasks:
    - name: Write down each address that comes and goes
      ansible.builtin.command:
        argv: [systemd-run, --unit=scenario-addresses, sh, -c, ip -o address; exec ip -ts -o monitor address]
      changed_when: true

    - name: Note when it begins
      ansible.builtin.set_fact:
        scenario_since: "{{ now(utc=true).strftime('%Y-%m-%d %H:%M:%S UTC') }}"

# First a longer dead time: a machine that is busy with Ansible must not be taken for dead.
- name: Change mask, order, number and device of addresses
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed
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

- name: Change the preferred nodes, and back what was changed before
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    scenario_homes: [node2, node1]

- name: Add a third node
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    target: heartbeat:heartbeat_spare
    heartbeat_members: "{{ groups.heartbeat + groups.heartbeat_spare }}"

- name: Restart all three, those that hold something, too
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=three
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"
    target: heartbeat:heartbeat_spare
    heartbeat_members: "{{ groups.heartbeat + groups.heartbeat_spare }}"

- name: Let the third node hold everything
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_switch
  vars:
    node: node3

- name: Remove it
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &two
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=three
    heartbeat_auto_failback: true
    heartbeat_deadtime: "5"

- name: Read the key, as docs/roles/heartbeat.md says
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Read authkeys
      ansible.builtin.command:
        argv: [awk, '$1 == 1 {print $3}', /etc/ha.d/authkeys]
      register: scenario_old_key
      changed_when: false
      no_log: true

    - name: See that the node that left is stopped for good
      ansible.builtin.command:
        argv: [systemctl, is-enabled, heartbeat.service]
      delegate_to: "{{ groups.heartbeat_spare[0] }}"
      run_once: true
      register: scenario_left
      changed_when: false
      failed_when: scenario_left.stdout != 'disabled'

- name: Let all nodes know a new key
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    <<: *two
    scenario_new_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_extra_keys: [{id: 2, secret: "{{ scenario_new_key }}"}]

- name: Sign with it
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    <<: *two
    heartbeat_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_key_id: 2
    heartbeat_extra_keys: [{id: 1, secret: "{{ scenario_old_key.stdout }}"}]

- name: Forget the old key
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &last
    <<: *two
    heartbeat_key: "{{ 'not secret' | hash('sha256') }}"
    heartbeat_key_id: 2

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: *last

- name: Keep what the machines have written down
  hosts: heartbeat:heartbeat_spare
  gather_facts: false
  tasks:
    - name: Read which addresses came and went
      ansible.builtin.command:
        argv: [journalctl, --unit=scenario-addresses, --output=cat, --no-pager]
      register: scenario_seen
      changed_when: false

    - name: Read what the daemon decided
      ansible.builtin.command:
        argv: [journalctl, --unit=heartbeat, "--since={{ scenario_since }}", --output=cat, --no-pager]
      register: scenario_decided
      changed_when: false

    - name: Write it beside the records of the scenario
      ansible.builtin.copy:
        content: "{{ item.value }}\n"
        dest: "{{ scenario_proof }}/{{ inventory_hostname }}.{{ item.key }}"
        mode: "0644"
      loop: "{{ {'addresses': scenario_seen.stdout, 'events': scenario_decided.stdout} | dict2items }}"
      loop_control:
        label: "{{ item.key }}"
      delegate_to: localhost

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: members
    watch_title: Members, addresses and keys changed
    watch_text: Nine changes, one after the other
    # addresses are handed over ten times and more, and a busy machine does not run the probes all the time
    watch_budgets: {"*": 3000}
