---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_addresses: ["{{ ansible_host }}"]
node_manage_firewall: true

pacemaker_cluster_name: san
# the agents need targetcli to configure the kernel's iSCSI target
pacemaker_agent_packages: [resource-agents, fence-agents-ipmilan, targetcli-fb]

pacemaker_fence_devices:
  - {name: board-san1, agent: fence_ipmilan, nodes: [san1], parameters: {ip: 203.0.113.11, username: fence, lanplus: true}}
  - {name: board-san2, agent: fence_ipmilan, nodes: [san2], parameters: {ip: 203.0.113.12, username: fence, lanplus: true}}
  - {name: board-san3, agent: fence_ipmilan, nodes: [san3], parameters: {ip: 203.0.113.13, username: fence, lanplus: true}}
pacemaker_secrets:
  board-san1: {password: "{{ vault_board_password }}"}
  board-san2: {password: "{{ vault_board_password }}"}
  board-san3: {password: "{{ vault_board_password }}"}

# The port is blocked while the target starts or stops. So an initiator waits and retries, and is never refused.
# The address starts just before the port is unblocked.
pacemaker_resources:
  - name: lun-closed
    agent: ocf:heartbeat:portblock
    parameters: {ip: 192.0.2.10, portno: 3260, protocol: tcp, action: block}
  - name: lun-target
    agent: ocf:heartbeat:iSCSITarget
    parameters:
      implementation: lio-t
      iqn: iqn.2026-01.com.example:san
      # only these machines may log in
      allowed_initiators: iqn.2026-01.com.example:app1 iqn.2026-01.com.example:app2
  - name: lun-disk
    agent: ocf:heartbeat:iSCSILogicalUnit
    parameters: {implementation: lio-t, target_iqn: iqn.2026-01.com.example:san, lun: 1, path: /dev/disk/by-id/shared}
  - {name: lun-vip, vip: {address: 192.0.2.10, prefix: 24}}
  - name: lun-open
    agent: ocf:heartbeat:portblock
    parameters: {ip: 192.0.2.10, portno: 3260, protocol: tcp, action: unblock}
pacemaker_groups:
  - {name: lun, members: [lun-closed, lun-target, lun-disk, lun-vip, lun-open]}
