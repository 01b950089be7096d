---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Virtual machines: the agent logs in to the hypervisor by SSH, and switches the machine off. Put the SSH key at the same path on every node.
pacemaker_agent_packages: [resource-agents, fence-agents-virsh]
pacemaker_fence_devices:
  # a machine that moves between hosts needs a device for each host; the one that has it answers
  - name: host-a
    agent: fence_virsh
    # the nodes with the names of their machines
    ports: {web1: vm-web1, web2: vm-web2}
    parameters: {ip: 203.0.113.6, username: fence, identity_file: /etc/pacemaker/fence_key, use_sudo: true}
  - name: host-b
    agent: fence_virsh
    ports: {web3: vm-web3}
    parameters: {ip: 203.0.113.7, username: fence, identity_file: /etc/pacemaker/fence_key, use_sudo: true}
