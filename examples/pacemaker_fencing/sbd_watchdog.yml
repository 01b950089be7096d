---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# No disk and no board: a node that has lost the quorum, or hangs, is reset by its own watchdog, and the others assume that after a timeout. For three
# nodes or more, or two with a quorum device: without a majority somewhere it gives no protection. First set this up on each node yourself:
#   * the package sbd, and a watchdog in hardware: a device such as /dev/watchdog whose driver is loaded at boot
#   * /etc/default/sbd (EL: /etc/sysconfig/sbd): no SBD_DEVICE, SBD_WATCHDOG_DEV=/dev/watchdog, SBD_WATCHDOG_TIMEOUT=5
#   * systemctl enable sbd.service: it starts and stops with corosync, so all nodes are stopped in turn for it
# Pacemaker stops a node where this is declared and sbd does not run.
pacemaker_agent_packages: [resource-agents]
pacemaker_fence_devices:
  # pacemaker's own: the name has to be this one
  - {name: watchdog, agent: fence_watchdog, nodes: [web1, web2, web3]}
pacemaker_properties:
  # twice SBD_WATCHDOG_TIMEOUT: until then nothing of a lost node is started elsewhere
  stonith-watchdog-timeout: 10s
