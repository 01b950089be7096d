---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo`: what a client sees when the holder of the VIP is stopped, loses its power, and comes back.

drill_title: "Heartbeat pair: what a failover costs"
drill_client: client
drill_nodes: heartbeat
drill_vip: "{{ lab_networks.service.vips[0] }}"
drill_service: heartbeat.service

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# The rules of the role determine the holder and the health.
ha_system: heartbeat

# The software of a node, for the report.
drill_about_command: >-
  hbctl status --json | python3 -c
  'import json, sys; s = json.load(sys.stdin); print("heartbeat", s["version"], "with configuration", s["configuration_hash"][:16])'

drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
  - {name: connect, kind: tcp, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300}
  - {name: page, kind: http, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300, expect_body: "served by"}

# The budgets follow from the timers of the cluster.
drill_series:
  - {title: Clean stop of the holder, fault: service_stop, target: holder}
  - {title: Power loss of the holder, fault: power_off, target: holder}
  - {title: Return of the lost node, fault: power_on, target: last}
