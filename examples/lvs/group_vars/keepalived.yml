---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: web
    virtual_router_id: 51
    addresses: [192.0.2.10/24, 198.51.100.1/24]     # for clients; the gateway of the real servers behind NAT
keepalived_virtual_servers:
  - ip: 192.0.2.10
    port: 80
    protocol: TCP
    scheduler: rr
    method: DR
    delay_loop: 3
    real_servers:
      - {ip: 192.0.2.21, port: 80, checks: [{type: TCP_CHECK}]}
      - {ip: 192.0.2.22, port: 80, checks: [{type: TCP_CHECK}]}
  - ip: 192.0.2.10
    port: 8080
    protocol: TCP
    scheduler: rr
    method: NAT
    delay_loop: 3
    real_servers:
      - {ip: 198.51.100.21, port: 80, checks: [{type: TCP_CHECK}]}
      - {ip: 198.51.100.22, port: 80, checks: [{type: TCP_CHECK}]}
keepalived_sysctl:
  net.ipv4.ip_nonlocal_bind: 1
  net.ipv4.ip_forward: 1                            # only for NAT
node_manage_firewall: true
