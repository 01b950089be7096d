---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's group. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @molecule/lab/drills/keepalived/demo.yml \
#     -e @molecule/lab/drills/keepalived/gameday.yml -e drill_confirm=yes
#
# The budgets are those of the demo. A fault without a move may cost 150 ms.
# After a partition, a client may have to wait up to 5 s for the next announcement.

drill_gameday:
  - name: service-killed
    steps:
      # The check restarts the service, and the VIP stays.
      - title: nginx killed on the master
        fault: process_kill
        target: holder
        options: {unit: nginx.service, processes: all}
        budgets: {"*": 150, page: {outage_ms: "{{ drill_room | float * drill_promised.web.check_fault }}", moves: 0}}
  - name: service-stopped
    steps:
      - title: nginx stopped on the master
        fault: service_stop
        target: holder
        options: {unit: nginx.service}
        budgets: {"*": 150, page: {outage_ms: "{{ drill_room | float * drill_promised.web.check_fault }}", moves: 0}}
  - name: service-broken
    steps:
      - title: nginx stopped on the master, and cannot start
        fault: service_stop
        target: holder
        options: {unit: nginx.service, broken: true}
        budgets:
          "*": "{{ drill_room | float * drill_promised.web.clean_stop }}"
          page: {outage_ms: "{{ drill_room | float * drill_promised.web.check_fault }}", moves: 1}
      - {title: nginx can start again, fault: heal, target: last, budgets: {"*": 150}}
  - name: clean-stop
    steps:
      - {title: Clean stop of the master, fault: service_stop, target: holder, budgets: {"*": "{{ drill_room | float * drill_promised.web.clean_stop }}"}}
      - {title: Start of the stopped node, fault: service_start, target: last, budgets: {"*": 150}}
  - name: crash
    steps:
      - {title: Power loss of the master, fault: power_off, target: holder, budgets: {"*": "{{ drill_room | float * drill_promised.web.silent_loss }}"}}
      - {title: Return of the lost node, fault: power_on, target: last, budgets: {"*": 150}}
  - name: killed
    steps:
      # The killed daemon leaves its addresses behind. The health check verifies that the next start removes them.
      - title: Daemon of the master killed
        fault: process_kill
        target: holder
        options: {processes: all}
        budgets: {"*": "{{ drill_room | float * drill_promised.web.silent_loss }}"}
  - name: nic
    steps:
      - title: Network card of the master down
        fault: nic_down
        target: holder
        options: {interface: eth0}
        budgets: {"*": "{{ drill_room | float * drill_promised.web.silent_loss }}"}
      - {title: Network card up again, fault: heal, target: last, budgets: {"*": 300}}
  - name: vrrp-output
    steps:
      - title: VRRP output of the master dropped
        fault: cut
        target: holder
        from: others
        options: {protocol: vrrp, direction: out, peers: [224.0.0.18, "ff02::12"]}
        budgets: {"*": 300, page: 1500}
      - {title: VRRP heard again, fault: heal, target: last, budgets: {"*": 6000}}
  - name: vrrp-partition
    steps:
      - title: No VRRP between the master and the others
        fault: cut
        target: holder
        from: others
        options: {protocol: vrrp, peers: [224.0.0.18, "ff02::12"]}
        budgets: {"*": 300, page: 1500}
      - {title: No partition any more, fault: heal, target: last, budgets: {"*": 6000}}
