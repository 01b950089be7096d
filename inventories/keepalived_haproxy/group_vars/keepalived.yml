---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: front1
    virtual_router_id: 21
    network: 192.0.2.0/24
    preferred: lb1
    preempt: true
    preempt_delay: 30
    addresses: [192.0.2.21/24]
    track_scripts: [chk_haproxy]
  - name: front2
    virtual_router_id: 22
    network: 192.0.2.0/24
    preferred: lb2
    preempt: true
    preempt_delay: 30
    addresses: [192.0.2.22/24]
    track_scripts: [chk_haproxy]
keepalived_scripts:
  - {name: chk_haproxy, service: haproxy.service, interval: 2, fall: 2}
node_manage_firewall: true
