---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes the cluster while it serves, runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which
# defines the probes and the power commands.

- name: Watch a change of the configuration
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: change

- name: Remove one address, and make a change that needs a restart
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars:
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: change
    watch_title: A change of the configuration, node by node
    watch_text: One address taken away, daemons restarted
    # Each group moves twice, each time before its holder restarts. So this is twice the budget of a clean stop.
    watch_budgets: {"*": 300}

- name: Check that the removed address is gone
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Fail if the kernel still has the address
      ansible.builtin.command:
        argv: [ip, -o, address, show, to, "{{ lab_networks.service.vips[2] }}"]
      register: scenario_removed
      changed_when: false
      failed_when: scenario_removed.stdout | length > 0

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

# As in the classic tutorial: the holder drops ICMP. Then only the other node reaches the ping node.
- name: Cut the holder off from the ping node
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_series:
      - title: ICMP dropped on the holder
        fault: icmp_drop
        target: holder
        # deadping plus two rounds of messages. TCP and HTTP clients are served all the time.
        budgets: {"*": 150, icmp: 3450}
        settled_command: >-
          hbctl status --json | python3 -c 'import json, os, sys; s = json.load(sys.stdin);
          sys.exit(any(g["holder"] in (None, os.environ["TARGET"]) for g in s["groups"]))'

- name: Stop the holder of the group that includes its service
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_vip: "{{ lab_networks.service.vips[1] }}"
    drill_probes:
      - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
      - {name: service, kind: http, target: "{{ drill_vip }}", port: 8080, interval_ms: 5, timeout_ms: 300, expect_body: "served by"}
    drill_series:
      # A test compares the outage with the stop time and start time of the service.
      - title: Clean stop of the holder, service inside the group
        fault: service_stop
        target: holder
        heal: true
        budgets: {ping: 150, service: 5000}

- name: Try a template that gives node2 another deadtime
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Expect a refusal
      ansible.builtin.include_tasks: ../lab/tasks/expect_refusal.yml
      vars:
        step: {refusal: 'deadtime differs.*node2 has 700 ms [(]ha[.]cf:3 [(]rendered from my-ha[.]cf[.]j2'}
        heartbeat_config_template: my-ha.cf.j2
        scenario_deadtime: "{{ '700ms' if inventory_hostname == 'node2' else '500ms' }}"

# From here on, ha.cf comes from the user's template, and failback is on. The reload moves nothing. Then the preferred node stops and
# returns. Clients must notice neither.
- name: Enable failback
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: &changed
    scenario_has_third_address: false
    heartbeat_unit_extra: Environment=STEADFAST_SCENARIO=changed
    heartbeat_auto_failback: true
    heartbeat_config_template: my-ha.cf.j2

- name: Move the first group to its preferred node
  ansible.builtin.import_playbook: steadfast.ha.heartbeat_move
  vars:
    ha_node: node1
    ha_resource: "{{ lab_networks.service.vips[0] }}"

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

# A run after failovers must change nothing and move nothing. The tests check its changes.
- name: Record the holders
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.heartbeat_info:
      register: before

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.heartbeat
  vars: *changed

- name: Record the holders again
  hosts: heartbeat
  gather_facts: false
  tasks:
    - name: Read the cluster state again
      steadfast.ha.heartbeat_info:
      register: after

    - name: Save both states of each node
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars:
        record_name: rerun
        record_data: "{{ ansible_play_hosts | map('extract', hostvars, 'before') | zip(ansible_play_hosts | map('extract', hostvars, 'after')) | list }}"
