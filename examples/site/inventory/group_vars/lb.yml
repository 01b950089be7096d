---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: web
    interface: "{{ ansible_facts.default_ipv4.interface }}"
    virtual_router_id: "{{ lb_router_id }}"
    addresses: ["{{ lb_vip }}"]
    track_scripts: [chk_nginx]          # restarts an nginx that has ended
    health_checks:                      # moves the VIP if nginx does not answer
      - {url: "http://127.0.0.1/"}
keepalived_scripts:
  - {name: chk_nginx, service: nginx.service}
node_firewall_openings:
  - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
