---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A disk that all nodes reach, with a message slot for each, and a watchdog that resets a node which does not read its slot any more. The role declares
# the device; first set this up on each node yourself:
#   * the package sbd, and a watchdog: a device such as /dev/watchdog whose driver is loaded at boot (softdog only where there is no other)
#   * /etc/default/sbd (EL: /etc/sysconfig/sbd): SBD_DEVICE="/dev/disk/by-id/shared", SBD_WATCHDOG_DEV=/dev/watchdog, SBD_WATCHDOG_TIMEOUT=5
#   * sbd -d /dev/disk/by-id/shared -1 5 -4 10 create, once, on one node: it erases the beginning of the disk
#   * systemctl enable sbd.service: it starts and stops with corosync, so all nodes are stopped in turn for it
pacemaker_agent_packages: [resource-agents, fence-agents-sbd]
pacemaker_fence_devices:
  - {name: disk, agent: fence_sbd, nodes: [web1, web2, web3], parameters: {devices: /dev/disk/by-id/shared}}
pacemaker_properties:
  # longer than the time after which a message counts as delivered, 10 s (msgwait, -4 above), with a fifth more
  stonith-timeout: 15s
