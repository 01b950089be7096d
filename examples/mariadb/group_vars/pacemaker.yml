---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

pacemaker_agent_packages: [resource-agents, fence-agents-ipmilan]
pacemaker_fence_devices:
  - {name: board-db1, agent: fence_ipmilan, nodes: [db1], parameters: {ip: 203.0.113.11, username: fence}}
  - {name: board-db2, agent: fence_ipmilan, nodes: [db2], parameters: {ip: 203.0.113.12, username: fence}}
pacemaker_secrets:
  board-db1: {password: "{{ vault_board_password }}"}
  board-db2: {password: "{{ vault_board_password }}"}
pacemaker_resources:
  - {name: db-disk, filesystem: {device: /srv/shared/mysql, directory: /var/lib/mysql, type: none, options: bind}}
  - {name: db-vip, vip: 192.0.2.10/24}
  - name: db-server
    service: {unit: mariadb.service}
    operations:                         # after a crash, the start takes as long as the recovery
      - {action: start, timeout: 600s}
      - {action: stop, timeout: 600s}
pacemaker_groups:
  - name: db
    members: [db-disk, db-vip, db-server]
    health_checks:                      # a server that does not answer for 30 s is killed and restarted
      - {command: /usr/bin/mariadb-admin ping, user: mysql, interval: 5, timeout: 5}
node_firewall_openings:
  - {name: mariadb, protocol: tcp, port: 3306, from: [192.0.2.0/24]}
