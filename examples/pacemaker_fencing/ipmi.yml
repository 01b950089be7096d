---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each server has a management board with IPMI. If a server and its board lose power together, fencing fails and the cluster waits.
# To cover that, add a power switch as a second level (pacemaker_fence_levels).
pacemaker_agent_packages: [resource-agents, fence-agents-ipmilan]
pacemaker_fence_devices:
  - {name: board-web1, agent: fence_ipmilan, nodes: [web1], parameters: {ip: 203.0.113.11, username: fence, lanplus: true}}
  - {name: board-web2, agent: fence_ipmilan, nodes: [web2], parameters: {ip: 203.0.113.12, username: fence, lanplus: true}}
  - {name: board-web3, agent: fence_ipmilan, nodes: [web3], parameters: {ip: 203.0.113.13, username: fence, lanplus: true}}
pacemaker_secrets:
  board-web1: {password: "{{ vault_board_password }}"}
  board-web2: {password: "{{ vault_board_password }}"}
  board-web3: {password: "{{ vault_board_password }}"}
