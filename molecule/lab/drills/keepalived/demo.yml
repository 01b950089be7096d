---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=keepalived`: what a client sees when the master's adverts are lost, when it is stopped, when it
# loses its power, and when it comes back.

drill_title: "Keepalived: what a failover costs"
drill_client: client
drill_nodes: keepalived
drill_vip: "{{ lab_networks.service.vips[0] }}"
drill_service: keepalived.service
drill_log_reader: any

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# The rules of the role determine the holder and the health.
ha_system: keepalived
# Besides, the services behind the addresses have to run.
drill_healthy_command: >-
  for unit in nginx haproxy; do systemctl is-active --quiet "$unit.service" || exit 1; done

# The software of a node, for the report.
drill_about_command: >-
  echo "$(keepalived --version 2>&1 | head -n 1), configuration $(sha256sum /etc/keepalived/keepalived.conf | cut -c 1-16)"

drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
  - {name: ping6, kind: icmp, target: "{{ lab_networks.service.vips6[0] }}", interval_ms: 5, timeout_ms: 1000}
  - {name: page, kind: http, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300, identify: "served by (\\S+)"}
  # Detects two masters by ARP. It runs seldom, because the answers also update the client's ARP cache. With two masters, the client could
  # switch after each request.
  - {name: who, kind: neighbour, target: "{{ drill_vip }}", interval_ms: 1600, timeout_ms: 200}

# This probe only detects two masters. It is too slow to measure an outage.
drill_budgets:
  who: 10000

# The failover bounds of VRRP for this group, in milliseconds. Silent loss: three adverts + the skew of the slowest backup + 100 ms. Clean
# stop: the skew + 100 ms. If a service fails, add the time of its check.
# The budgets allow three times these values, for a busy machine. `make figures` does not.
drill_promised: "{{ hostvars[groups.keepalived[0]] | steadfast.ha.keepalived_failover_bounds(groups.keepalived) }}"
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) }}"
drill_series:
  - title: VRRP output of the master dropped
    fault: cut
    target: holder
    from: others
    options: {protocol: vrrp, direction: out, peers: [224.0.0.18, "ff02::12"]}
    # Both masters answer. But a connection breaks when the client switches between them.
    budgets: {"*": 300, page: 1500}
  # When one master steps down, the VIP is not announced. Its clients wait for the next refresh of the other master, at most 5 s.
  - {title: VRRP heard again, fault: heal, target: last, budgets: {"*": 6000}}
  - title: Clean stop of the master
    fault: service_stop
    target: holder
    heal: true
    budgets: {"*": "{{ drill_room | float * drill_promised.web.clean_stop }}"}
  - {title: Power loss of the master, fault: power_off, target: holder, budgets: {"*": "{{ drill_room | float * drill_promised.web.silent_loss }}"}}
  - {title: Return of the lost node, fault: power_on, target: last, budgets: {"*": 150}}
