---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_addresses: ["{{ ansible_host }}"]
node_manage_firewall: true
# on EL: nfs-utils
node_packages: [nfs-kernel-server]
node_services: {nfs-server: cluster}

pacemaker_cluster_name: db
pacemaker_qdevice: {host: 192.0.2.13, qnetd: arbiter, algorithm: ffsplit}

# Both servers are plugged into one power switch. The quorum device gives one server the quorum, and only that one fences. Without the
# device both would fence, so one would need a delay (see "Two nodes" in the role's page).
pacemaker_agent_packages: [resource-agents, fence-agents-apc-snmp]
pacemaker_fence_devices:
  - name: switch
    agent: fence_apc_snmp
    ports: {db1: "1", db2: "2"}
    parameters: {ip: 203.0.113.5}

# a shared disk; the server that mounts it also exports it
pacemaker_resources:
  - {name: share-disk, filesystem: {device: /dev/disk/by-id/shared, directory: /srv/share, type: ext4}}
  - {name: share-nfs, service: {unit: nfs-server.service}}
  - {name: share-vip, vip: {address: 192.0.2.10, prefix: 24}}
pacemaker_groups:
  - {name: share, members: [share-disk, share-nfs, share-vip]}
