---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_manage_hostname: true
node_manage_hosts: true
node_manage_ssh_trust: true
node_time_servers: [192.168.122.1]
node_manage_firewall: true
node_firewall_openings:
  - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
node_packages: [nginx]
node_services: {nginx: cluster}

pacemaker_cluster_name: web
# node1 is fenced 5 s later, so it survives when the nodes cannot hear each other
pacemaker_fence_devices:
  - {name: board1, agent: fence_ipmilan, nodes: [node1], parameters: {ip: 203.0.113.11, username: fence, lanplus: true, pcmk_delay_base: 5s}}
  - {name: board2, agent: fence_ipmilan, nodes: [node2], parameters: {ip: 203.0.113.12, username: fence, lanplus: true}}
pacemaker_secrets:
  board1: {password: "{{ vault_board_password }}"}
  board2: {password: "{{ vault_board_password }}"}
pacemaker_web_servers:
  - {name: web, address: 192.168.122.170/24, unit: nginx.service}
