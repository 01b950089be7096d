---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's cluster. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @inventories/lab/pacemaker/demo.yml \
#     -e @inventories/lab/pacemaker/gameday.yml -e drill_confirm=yes
#
# Budgets are the demo's. A daemon that is killed is started again by pacemakerd and touches no resource. pacemaker-based is none of those here:
# pacemakerd may give up others that end with it, and then the node can't be stopped in an orderly way. The scenario's full list kills it too.

drill_gameday:
  - name: resource-killed
    steps:
      # the monitor finds it within 10 s, and it is started where it was
      - title: nginx killed on the serving node
        fault: process_kill
        target: holder
        options: {unit: nginx.service, processes: all}
        budgets:
          "*": "{{ drill_allowed.untouched['*'] }}"
          page: {outage_ms: "{{ drill_room * (10000 + drill_promised.planned_move) }}", moves: 0, blind_ms: "{{ drill_blind_ms }}"}
  - name: clean-stop
    steps:
      - title: Clean stop of the serving node
        fault: service_stop
        target: holder
        budgets: "{{ drill_allowed.moved }}"
      - {title: Start of the stopped node, fault: service_start, target: last, budgets: "{{ drill_allowed.untouched }}"}
  - name: crash
    steps:
      - {title: Power loss of the serving node, fault: power_off, target: holder, budgets: "{{ drill_allowed.lost }}"}
      - title: Return of the lost node
        fault: power_on
        target: last
        budgets: "{{ drill_allowed.untouched }}"
  - name: link
    steps:
      # the other link goes on
      - title: Cluster link of the serving node down
        fault: nic_down
        target: holder
        options: {interface: eth1}
        budgets: "{{ drill_allowed.untouched }}"
      - {title: Cluster link up again, fault: heal, target: last, budgets: "{{ drill_allowed.untouched }}"}
  - name: controld-killed
    steps:
      - title: pacemaker-controld of another node killed
        fault: process_kill
        target: other
        options: {pattern: /usr/lib/pacemaker/pacemaker-controld, limit: 1}
        budgets: "{{ drill_allowed.untouched }}"
  - name: execd-killed
    steps:
      - title: pacemaker-execd of the serving node killed
        fault: process_kill
        target: holder
        options: {pattern: /usr/lib/pacemaker/pacemaker-execd, limit: 1}
        budgets: "{{ drill_allowed.untouched }}"
