---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's cluster. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @molecule/lab/drills/pacemaker/demo.yml \
#     -e @molecule/lab/drills/pacemaker/gameday.yml -e drill_confirm=yes
#
# The budgets are those of the demo. pacemakerd restarts a killed daemon, and no resource is affected. pacemaker-based is left out: other
# daemons exit with it, and pacemakerd may not restart them. Then the node cannot stop cleanly. The scenario's long list covers it.

drill_gameday:
  - name: resource-killed
    steps:
      # The monitor detects the failure within 10 s. nginx restarts on the same node.
      - title: nginx killed on the serving node
        fault: process_kill
        target: holder
        options: {unit: nginx.service, processes: all}
        budgets:
          "*": "{{ drill_allowed.untouched['*'] }}"
          page: {outage_ms: "{{ drill_room | float * (10000 + drill_promised.planned_move) }}", moves: 0, blind_ms: "{{ drill_blind_ms }}"}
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
      # the other link stays up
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
