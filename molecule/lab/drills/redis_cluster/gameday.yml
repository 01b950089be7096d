---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A game day on the lab's cluster. It takes the probes and hooks of the demo:
#
#   ansible-playbook -i ... playbooks/gameday.yml -e @molecule/lab/drills/redis_cluster/demo.yml \
#     -e @molecule/lab/drills/redis_cluster/gameday.yml -e drill_confirm=yes
#
# The loss of a master costs at most 1.5 * cluster-node-timeout + 2 s, which is 5 s here. The budgets allow twice that. A step without a
# failover may cost 1 s. Between drills, the demo's drill_healthy_command checks the health and spreads the masters.

drill_gameday:
  - name: killed
    steps:
      - title: Both instances of a machine killed
        fault: process_kill
        target: holder
        options: {pattern: "(valkey|redis)-server .*:700[01] ", limit: 2}
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
  - name: frozen
    steps:
      - title: An instance frozen
        fault: freeze
        target: holder
        options: {unit: steadfast-redis@7000.service}
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
      - {title: The frozen instance goes on, fault: heal, target: last, budgets: {"*": 1000, keys: {outage_ms: 1000, lost_protected_writes: 0}}}
  - name: stopped
    steps:
      - title: An instance stopped in order
        fault: service_stop
        target: holder
        options: {unit: steadfast-redis@7000.service}
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
      - title: Start of the stopped instance
        fault: service_start
        target: last
        options: {unit: steadfast-redis@7000.service}
        budgets: {"*": 1000, keys: {outage_ms: 1000, errors: 0, blind_ms: 1000, lost_protected_writes: 0}}
  - name: crash
    steps:
      - title: Power loss of a machine with a master
        fault: power_off
        target: holder
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
      - title: Return of the lost machine
        fault: power_on
        target: last
        budgets: {"*": 1000, keys: {outage_ms: 1000, errors: 0, blind_ms: 1000, lost_protected_writes: 0}}
  - name: minority
    steps:
      - title: A machine with a master cut off from the others and from the client
        fault: cut
        target: holder
        from: others
        options: {peers: ["{{ hostvars.client.lab_addresses.service }}"]}
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
      - {title: The cut ends, fault: heal, target: last, budgets: {"*": 1000, keys: {outage_ms: 1000, lost_protected_writes: 0}}}
  - name: one-way
    steps:
      - title: A machine with a master no longer hears anybody
        fault: cut
        target: holder
        from: others
        options: {direction: in, peers: ["{{ hostvars.client.lab_addresses.service }}"]}
        budgets: {"*": 10000, keys: {outage_ms: 10000, lost_protected_writes: 0}}
