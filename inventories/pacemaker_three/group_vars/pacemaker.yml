---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_addresses: ["{{ ansible_host }}"]
node_manage_firewall: true
node_packages: [nginx]
node_services: {nginx: cluster}

pacemaker_cluster_name: web
# the network between the servers first, the one to the users if that is lost
pacemaker_links:
  - {number: 0, priority: 10}
  - {number: 1, priority: 5}
# a silent node is lost after 1000 + 650 ms; the others agree within 1980 ms more
pacemaker_totem: {token: 1000}
# one of Debian's agents instead of all of them
pacemaker_agent_packages: [resource-agents, fence-agents-ipmilan]

# A board per server. examples/pacemaker_fencing has the same for iLO and DRAC, a managed power switch, libvirt, and SBD with a disk or without.
pacemaker_fence_devices:
  - {name: board-web1, agent: fence_ipmilan, nodes: [web1], parameters: {ip: "{{ hostvars.web1.board }}", username: fence, lanplus: "1"}}
  - {name: board-web2, agent: fence_ipmilan, nodes: [web2], parameters: {ip: "{{ hostvars.web2.board }}", username: fence, lanplus: "1"}}
  - {name: board-web3, agent: fence_ipmilan, nodes: [web3], parameters: {ip: "{{ hostvars.web3.board }}", username: fence, lanplus: "1"}}
# from a vault
pacemaker_secrets:
  board-web1: {password: "{{ vault_board_password }}"}
  board-web2: {password: "{{ vault_board_password }}"}
  board-web3: {password: "{{ vault_board_password }}"}

pacemaker_web_servers:
  - {name: web, address: 192.0.2.10/24, unit: nginx.service}
