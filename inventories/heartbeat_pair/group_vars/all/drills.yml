---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of this pair: what may break, and what it may cost the clients. Nothing here breaks anything by itself;
#
#   ansible-playbook -i inventories/heartbeat_pair playbooks/gameday.yml -e drill_confirm=yes           # all of it
#   ansible-playbook -i inventories/heartbeat_pair playbooks/gameday.yml --check --diff                 # say what
#
# drill_client is a host of the inventory that is none of the nodes: what it sees is what the report says.
drill_title: Two web servers and one address
drill_client: client1
drill_nodes: heartbeat
drill_become: true
drill_vip: 192.0.2.10
drill_service: heartbeat.service
drill_addresses: ["{{ hostvars[node].ansible_host }}"]

# How to switch a node's power, from the controller: here by the servers' management boards.
drill_power_off_command: [fence_ipmilan, --ip, "{{ node }}-bmc", --lanplus, --password-script, /etc/fence/password, --action, "off"]
drill_power_on_command: [fence_ipmilan, --ip, "{{ node }}-bmc", --lanplus, --password-script, /etc/fence/password, --action, "on"]

# Beside the figures of a report: what runs on a node.
drill_about_command: >-
  hbctl status --json | python3 -c
  'import json, sys; s = json.load(sys.stdin); print("heartbeat", s["version"], "with configuration", s["configuration_hash"][:16])'

drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}"}
  - {name: page, kind: http, target: "{{ drill_vip }}", expect_body: Welcome}

# Holder and health are judged by the rules that the role uses.
ha_system: heartbeat
gameday_verify_role: steadfast.ha.heartbeat

# Milliseconds without an answer. A move after silence takes deadtime (3 s here) and a little; the rest costs nothing.
gameday_drills:
  - name: clean-stop
    steps:
      - {title: Clean stop of the holder, fault: service_stop, target: holder, budgets: {"*": 100}}
      - {title: Start of the stopped node, fault: service_start, target: last, budgets: {"*": 100}}
  - name: crash
    steps:
      - {title: Power loss of the holder, fault: power_off, target: holder, budgets: {"*": 3500}}
      - {title: Return of the lost node, fault: power_on, target: last, budgets: {"*": 100}}
  - name: killed
    steps:
      - {title: Daemon of the holder killed, fault: process_kill, target: holder, budgets: {"*": 3500}}
  - name: frozen
    steps:
      - {title: Daemon of the holder frozen, fault: freeze, target: holder, budgets: {"*": 3500}}
      - {title: Frozen daemon goes on, fault: heal, target: last, budgets: {"*": 100}}
  - name: link
    steps:
      - {title: One of two links lost, fault: nic_down, target: holder, options: {interface: eth1}, budgets: {"*": 100}}
      - {title: Link comes back, fault: heal, target: last, budgets: {"*": 100}}
  - name: loss
    steps:
      - title: 20 % loss on one of two links
        fault: loss
        target: holder
        options: {percent: 20, interfaces: [eth1]}
        budgets: {"*": 100}
