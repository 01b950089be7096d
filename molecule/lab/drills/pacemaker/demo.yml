---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=pacemaker`: what a client sees when the node that serves loses its power and is fenced, when it is put
# on standby, and when it comes back.

drill_title: "Pacemaker: what a failover costs, fencing included"
drill_client: client
drill_nodes: pacemaker
drill_vip: "{{ lab_networks.service.vips[0] }}"
drill_service: pacemaker.service
drill_log_reader: any

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

ha_system: pacemaker

# The software of a node, for the report.
drill_about_command: >-
  echo "pacemaker $(pacemakerd --version | sed -n 's/^Pacemaker //p'), $(corosync -v | sed -n "s/.*version '\(.*\)'/corosync \1/p"),
  corosync.conf $(sha256sum /etc/corosync/corosync.conf | cut -c 1-16)"

drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 10, timeout_ms: 1000}
  - {name: page, kind: http, target: "{{ drill_vip }}", port: 80, interval_ms: 10, timeout_ms: 300, identify: "served by (\\S+)"}

# The failover bounds, in milliseconds.
# silent_loss: corosync's token + consensus, 500 for the lab's power service, 1500 for scheduling, the start and the client's retry.
# planned_move: 1000 until Pacemaker checks that the unit has stopped, 500 for two reloads of systemd (Pacemaker removes its drop-in before
# the stop and writes it before the start), 1200 for the address, the start and the client.
# The budgets allow three times these values, for a busy machine. `make figures` does not.
drill_promised:
  silent_loss: "{{ hostvars[groups.pacemaker[0]].pacemaker_totem | steadfast.ha.pacemaker_detection_ms(groups.pacemaker | length) + 500 + 1500 }}"
  planned_move: 2700
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) }}"
# Each action of Pacemaker on a running unit starts with a stop, which it checks after 1000 ms. A shorter gap in the probes hides nothing.
drill_blind_ms: "{{ 300 * drill_room | float }}"
drill_allowed:
  untouched:
    "*": {outage_ms: 150, blind_ms: "{{ drill_blind_ms }}"}
    page: {outage_ms: 150, moves: 0, blind_ms: "{{ drill_blind_ms }}"}
  moved:
    "*": "{{ drill_room | float * drill_promised.planned_move }}"
    page: {outage_ms: "{{ drill_room | float * drill_promised.planned_move }}", moves: 1, blind_ms: "{{ drill_blind_ms }}"}
  lost:
    "*": "{{ drill_room | float * drill_promised.silent_loss | float }}"
    page: {outage_ms: "{{ drill_room | float * drill_promised.silent_loss | float }}", moves: 1, blind_ms: "{{ drill_blind_ms }}"}
drill_series:
  - {title: Clean stop of the serving node, fault: service_stop, target: holder, budgets: "{{ drill_allowed.moved }}"}
  - {title: Start of the stopped node, fault: service_start, target: last, budgets: "{{ drill_allowed.untouched }}"}
  - {title: Power loss of the serving node, fault: power_off, target: holder, budgets: "{{ drill_allowed.lost }}"}
  - {title: Return of the lost node, fault: power_on, target: last, budgets: "{{ drill_allowed.untouched }}"}
