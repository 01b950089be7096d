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

# Holder and health are judged by the rules that the role uses.
ha_system: keepalived
# Besides, the services behind the addresses have to run.
drill_healthy_command: >-
  for unit in nginx haproxy; do systemctl is-active --quiet "$unit.service" || exit 1; done

# Beside the figures: what runs on a node.
drill_about_command: >-
  echo "$(keepalived --version 2>&1 | head -n 1), configuration $(sha256sum /etc/keepalived/keepalived.conf | cut -c 1-16)"

drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
  - {name: ping6, kind: icmp, target: "{{ lab_networks.service.vips6[0] }}", interval_ms: 5, timeout_ms: 1000}
  - {name: page, kind: http, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300, identify: "served by (\\S+)"}
  # Asks the segment who has the address, and so sees two masters. Seldom, because the client learns from the answers as well,
  # and with two of them would change its mind after each question.
  - {name: who, kind: neighbour, target: "{{ drill_vip }}", interval_ms: 1600, timeout_ms: 200}

# It is there for the two, and too slow to tell an outage.
drill_budgets:
  who: 10000

# What VRRP promises with the group's own variables, in milliseconds: three adverts, the skew of the slowest backup and 100 ms
# after a silent loss; the skew and 100 ms after a clean stop; a check's time on top where a service fails. A busy machine gets
# three times that; `make figures` holds its reports to what is promised.
drill_promised: "{{ hostvars[groups.keepalived[0]] | steadfast.ha.keepalived_failover_bounds(groups.keepalived) }}"
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) | float }}"
drill_series:
  - title: VRRP output of the master dropped
    fault: cut
    target: holder
    from: others
    options: {protocol: vrrp, direction: out, peers: [224.0.0.18, "ff02::12"]}
    # Two masters, and whoever is asked answers; but a connection does not live through a client's change of mind.
    budgets: {"*": 300, page: 1500}
  # Nobody announces the address when one master steps back: a client that had believed that one waits for the other's next
  # refresh, at most 5 s.
  - {title: VRRP heard again, fault: heal, target: last, budgets: {"*": 6000}}
  - {title: Clean stop of the master, fault: service_stop, target: holder, heal: true, budgets: {"*": "{{ drill_room * drill_promised.web.clean_stop }}"}}
  - {title: Power loss of the master, fault: power_off, target: holder, budgets: {"*": "{{ drill_room * drill_promised.web.silent_loss }}"}}
  - {title: Return of the lost node, fault: power_on, target: last, budgets: {"*": 150}}
