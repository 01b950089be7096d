---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: web
    virtual_router_id: 51
    addresses: [192.0.2.10/24]
    health_checks: [{url: "http://127.0.0.1:8404/alive"}]
node_manage_firewall: true
node_firewall_openings:
  - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
