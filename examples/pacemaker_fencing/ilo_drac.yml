---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# HPE's iLO 5 and Dell's iDRAC. Their agents use IPMI, and are in the package of the IPMI agent. Enable IPMI on each board.
# The user only needs the right to switch the power.
pacemaker_agent_packages: [resource-agents, fence-agents-ipmilan]
pacemaker_fence_devices:
  - {name: ilo-web1, agent: fence_ilo5, nodes: [web1], parameters: {ip: 203.0.113.11, username: fence, privlvl: operator}}
  - {name: ilo-web2, agent: fence_ilo5, nodes: [web2], parameters: {ip: 203.0.113.12, username: fence, privlvl: operator}}
  - {name: drac-web3, agent: fence_idrac, nodes: [web3], parameters: {ip: 203.0.113.13, username: fence, privlvl: operator}}
pacemaker_secrets:
  ilo-web1: {password: "{{ vault_ilo_password }}"}
  ilo-web2: {password: "{{ vault_ilo_password }}"}
  drac-web3: {password: "{{ vault_drac_password }}"}
