---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two links: the cable between the nodes, and the network of the clients. Either may break. The
# addresses are found on the nodes; eth1 could also be written as "network: 10.9.8.0/24" where interfaces differ.
heartbeat_links:
  - type: ucast
    device: eth1
  - type: ucast
    device: eth0

# A heartbeat each half second, dead after three: a crash interrupts the service for about three seconds.
heartbeat_keepalive: 500ms
heartbeat_deadtime: "3"
heartbeat_initdead: "20"

# web1 has the address when it can; web2 takes it when web1 can't. nginx runs on both all the time, so only the address
# moves, and a planned move does not interrupt the service.
heartbeat_vip_groups:
  - node: web1
    addresses:
      - ip: 192.0.2.10
        prefix: 24
        device: eth0

# When web1 comes back, leave the address where it is.
heartbeat_auto_failback: false

# The router shows which node is cut off: when web1 can't reach it and web2 can, web2 gets the address.
heartbeat_pings:
  - 192.0.2.1
heartbeat_ipfail_enabled: true

# Heartbeats are let in from the members only. (nftables; leave it false where something else manages the firewall.)
node_manage_firewall: true
