---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: web
    virtual_router_id: 10
    network: 192.0.2.0/24
    # version 3 may advertise faster than once a second: a failover takes less than a second
    version: 3
    advert_interval: 0.2
    addresses:
      - 192.0.2.10/24
      - "2001:db8::10/64"
    track_scripts: [chk_nginx]

# A high process priority keeps the adverts on time when the machine is busy.
keepalived_global_options:
  vrrp_priority: -20

# nginx is restarted once when it fails. If that does not help, the other node gets the addresses.
keepalived_scripts:
  - {name: chk_nginx, service: nginx.service, interval: 1, timeout: 3}

# VRRP is let in from the members only. (nftables; leave it false where something else manages the firewall.)
node_manage_firewall: true
