---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's pair. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i … playbooks/gameday.yml -e @molecule/lab/drills/heartbeat/demo.yml \
#     -e @molecule/lab/drills/heartbeat/gameday.yml -e drill_confirm=yes
#
# The budgets allow for a busy machine. A move may cost 3 * (deadtime + 150 ms). A fault without a move may cost 150 ms.


# The last probe shows which node answers for the VIP, and for how long two nodes did.
drill_probes:
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 5, timeout_ms: 1000}
  - {name: connect, kind: tcp, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300}
  - {name: page, kind: http, target: "{{ drill_vip }}", port: 80, interval_ms: 5, timeout_ms: 300, expect_body: "served by"}
  - {name: holder, kind: neighbour, target: "{{ drill_vip }}", interval_ms: 50}

drill_gameday:
  - name: clean-stop
    steps:
      - {title: Clean stop of the holder, fault: service_stop, target: holder, budgets: {"*": 150}}
      - {title: Start of the stopped node, fault: service_start, target: last, budgets: {"*": 150}}
  - name: crash
    steps:
      - {title: Power loss of the holder, fault: power_off, target: holder, budgets: {"*": 1950}}
      - {title: Return of the lost node, fault: power_on, target: last, budgets: {"*": 150}}
  - name: killed
    steps:
      - {title: Daemon of the holder killed, fault: process_kill, target: holder, budgets: {"*": 1950}}
  - name: frozen
    steps:
      # Its kernel keeps the address; clients follow the announcements of the new holder.
      - {title: Daemon of the holder frozen, fault: freeze, target: holder, budgets: {"*": 1950}}
      - {title: Frozen daemon goes on, fault: heal, target: last, budgets: {"*": 150}}
  - name: link
    steps:
      - title: One of two links lost
        fault: nic_down
        target: holder
        options: {interface: eth1}
        budgets: {"*": 150}
      - {title: Link comes back, fault: heal, target: last, budgets: {"*": 150}}
  - name: deaf
    steps:
      - title: Holder no longer hears its peer on one link
        fault: cut
        target: holder
        from: others
        options: {direction: in, interfaces: [eth1]}
        budgets: {"*": 150}
  - name: loss
    steps:
      - title: 20 % loss between the peers
        fault: loss
        target: holder
        options: {percent: 20, interfaces: [eth1]}
        budgets: {"*": 150}
  - name: standby-frozen
    steps:
      - {title: Daemon of the other node frozen, fault: freeze, target: other, budgets: {"*": 1950}}
  - name: icmp
    steps:
      # The classic test: the holder loses its ping node and hands over. TCP and HTTP clients are served all the time.
      - title: ICMP dropped on the holder
        fault: icmp_drop
        target: holder
        budgets: {"*": 150, ping: 3450}
        settled_command: >-
          hbctl status --json | python3 -c 'import json, os, sys; s = json.load(sys.stdin);
          sys.exit(any(g["holder"] in (None, os.environ["TARGET"]) for g in s["groups"]))'
  - name: partition
    steps:
      # Both links are cut, so each node declares the other dead. Without fencing, there are two holders until the partition ends.
      - title: Nodes cut off from each other
        fault: cut
        target: holder
        from: others
        budgets: {"*": 1950}
        settled_command: >-
          hbctl status --json | python3 -c
          'import json, sys; s = json.load(sys.stdin); sys.exit(any(p["state"] != "dead" for p in s["peers"]))'
      - title: Nodes hear each other again
        fault: heal
        target: last
        budgets: {"*": 1950, holder: {two_holders_ms: 1500}}
