---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Change it while it serves, break it on purpose, run the playbook again. What the drills ask and how they switch power is
# in the demo's drill set, which the inventory brings along.

- name: Change the configuration under the eyes of the client
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: change

- name: Take one address away, and change what only a restart brings
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Judge the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: change
    watch_title: A change of the configuration, node by node
    watch_text: One address taken away, daemons restarted
    # every group is handed over twice, before its holder restarts: twice the room that a clean stop has
    watch_budgets: {"*": 300}

- name: Look for the address that was taken away
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Ask the kernel
      ansible.builtin.command:
        argv: [ip, -o, address, show, to, "{{ lab_networks.service.vips[2] }}"]
      register: scenario_removed
      changed_when: false
      failed_when: scenario_removed.stdout | length > 0

- name: Break the cluster on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

# As in the classic tutorial: ICMP dropped on the holder. It does not reach the ping node any more, the other one does.
- name: Take the holder's ping node away
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series:
      - title: ICMP dropped on the holder
        fault: icmp_drop
        target: holder
        # deadping and two rounds of messages; who asks by TCP or HTTP is answered all the time
        budgets: {"*": 150, icmp: 3450}
        settled_command: >-
          hbctl status --json | python3 -c 'import json, os, sys; s = json.load(sys.stdin);
          sys.exit(any(g["holder"] in (None, os.environ["TARGET"]) for g in s["groups"]))'

- name: Stop the holder of the group that has its service inside
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_vip: "{{ lab_networks.service.vips[1] }}"
    drill_probes:
      - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
      - {name: service, kind: http, target: "{{ drill_vip }}", port: 8080, interval_ms: 5, timeout_ms: 300, expect_body: "served by"}
    drill_series:
      # the service's own stop and start are looked up afterwards, and the outage compared with them
      - title: Clean stop of the holder, service inside the group
        fault: service_stop
        target: holder
        heal: true
        budgets: {ping: 150, service: 5000}

- name: Go through the full list
  ansible.builtin.import_playbook: ../lab/gameday.yml
  when: scenario_is_full | bool

- name: Try a template that gives node2 another deadtime
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Expect a refusal
      block:
        - name: Run the role
          ansible.builtin.include_role:
            name: steadfast.ha.heartbeat
          vars:
            heartbeat_config_template: my-ha.cf.j2
            scenario_deadtime: "{{ '700ms' if inventory_hostname == 'node2' else '500ms' }}"
      rescue:
        - name: Note the refusal
          ansible.builtin.set_fact:
            scenario_refusal: "{{ ansible_failed_result.msg }}"

    - name: Check that the refusal names host, file and line
      ansible.builtin.assert:
        that: "'node2: ha.cf:3 (rendered from my-ha.cf.j2): differs' in hostvars.node1.scenario_refusal | default('')"
        quiet: true

# From here on, ha.cf comes from the user's own template.
# Until here a node that came back got nothing back. From here on groups go home: a reload that moves nothing, then a stop
# of the node whose home it is, and its return, which costs the client nothing either.
- name: Let groups go home
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &changed
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed
    heartbeat_auto_failback: true
    heartbeat_config_template: my-ha.cf.j2

- name: Bring the first group home
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_switch
  vars:
    node: node1

- name: Stop a node that gets its groups back
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series:
      - {title: "Clean stop of the holder, failback on", fault: service_stop, target: node1, budgets: {"*": 150}}
      - title: Start of the stopped node, which gets its group back
        fault: service_start
        target: last
        budgets: {"*": 150}
        settled_command: >-
          hbctl status --json | python3 -c 'import json, sys; s = json.load(sys.stdin);
          sys.exit(s["groups"][0]["holder"] != "node1")'

# A run after failovers changes nothing and moves nothing; the verify that follows looks at what it changed.
- name: Note who holds what
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Ask every node
      steadfast.ha.heartbeat_info:
      register: before

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: *changed

- name: Compare
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Ask every node again
      steadfast.ha.heartbeat_info:
      register: after

    - name: Fail if anything moved
      ansible.builtin.assert:
        that:
          - after.holders == before.holders
          - after.status.pid == before.status.pid
        fail_msg: "{{ before.holders }} became {{ after.holders }}, or a daemon was restarted"
        quiet: true
