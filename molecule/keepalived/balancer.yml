---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Drills for the second VIP. It uses preemption, and VRRP version 2 with one advert per second.

- name: Drill the balancers
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_budgets: {}
    drill_vip: "{{ lab_networks.service.vips[1] }}"
    drill_probes:
      - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
      - {name: page, kind: http, target: "{{ drill_vip }}", port: 8080, interval_ms: 5, timeout_ms: 300, expect_body: "served by"}
      - {name: who, kind: neighbour, target: "{{ drill_vip }}", interval_ms: 50, timeout_ms: 45}
    drill_series:
      - title: HAProxy killed on the master
        fault: process_kill
        target: holder
        options: {unit: haproxy.service, processes: all}
        budgets: {"*": 150, page: "{{ drill_room | float * drill_promised.balancer.check_fault }}", who: {outage_ms: 150, moves: 0}}
      - title: HAProxy stopped on the master, and cannot start
        fault: service_stop
        target: holder
        options: {unit: haproxy.service, broken: true}
        budgets:
          "*": "{{ drill_room | float * drill_promised.balancer.clean_stop }}"
          page: "{{ drill_room | float * drill_promised.balancer.check_fault }}"
          who: {outage_ms: "{{ drill_room | float * drill_promised.balancer.clean_stop }}", moves: 1}
      # The node with the higher priority returns and takes the VIP.
      - title: HAProxy can start again
        fault: heal
        target: last
        settled_command: &home test "$NODE" != node2 || test -n "$(ip -o address show to {{ lab_networks.service.vips[1] }})"
        budgets: {"*": 300, who: {outage_ms: 300, moves: 1}}
      - title: Clean stop of the balancer's master
        fault: service_stop
        target: holder
        budgets: {"*": "{{ drill_room | float * drill_promised.balancer.clean_stop }}"}
      - {title: Start of the stopped balancer, fault: service_start, target: last, settled_command: *home, budgets: {"*": 300}}
