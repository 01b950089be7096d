---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

pacemaker_enabled: false                # as the agent's makers advise: after a crash, look at the node before it rejoins
pacemaker_agent_packages: [resource-agents, resource-agents-paf, fence-agents-ipmilan]
pacemaker_fence_devices:
  - {name: board-db1, agent: fence_ipmilan, nodes: [db1], parameters: {ip: 203.0.113.11, username: fence}}
  - {name: board-db2, agent: fence_ipmilan, nodes: [db2], parameters: {ip: 203.0.113.12, username: fence}}
pacemaker_secrets:
  board-db1: {password: "{{ vault_board_password }}"}
  board-db2: {password: "{{ vault_board_password }}"}
pacemaker_resources:
  - name: pgsqld
    agent: ocf:heartbeat:pgsqlms
    parameters: {bindir: /usr/lib/postgresql/15/bin, pgdata: /etc/postgresql/15/main, datadir: /var/lib/postgresql/15/main, pghost: /var/run/postgresql}
    operations:
      - {action: monitor, interval: 15s, role: Promoted}
      - {action: monitor, interval: 16s, role: Unpromoted}
  - {name: pg-vip, vip: {address: 192.0.2.10/24}}
pacemaker_clones: [{name: pg-ha, resource: pgsqld, promotable: true, meta: {notify: true}}]
pacemaker_colocations: [{resource: pg-vip, with: pg-ha, with_role: Promoted}]
pacemaker_orders:                       # the VIP stays until the standby has the last changes
  - {first: pg-ha, first_action: promote, then: pg-vip, then_action: start, symmetrical: false}
  - {first: pg-ha, first_action: demote, then: pg-vip, then_action: stop, symmetrical: false}
node_firewall_openings:
  - {name: postgresql, protocol: tcp, port: 5432, from: [192.0.2.0/24]}
