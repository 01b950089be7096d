---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

node_manage_firewall: true
node_firewall_openings:
  - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
node_packages: [nginx]
node_services: {nginx: started}

keepalived_instances:
  - name: VI_1
    interface: ens33
    virtual_router_id: 51
    mode: multicast
    # the master takes the address back when it returns
    preempt: true
    # VRRP would send only the first eight characters of a longer password; keep it in a vault
    auth: {password: aminglin}
    addresses:
      - 192.168.188.100
    track_scripts: [chk_nginx]
keepalived_scripts:
  - {name: chk_nginx, service: nginx.service, interval: 3}
keepalived_mail:
  to: [admin@example.com]
  from: keepalived@example.com
  server: 127.0.0.1
  timeout: 30
keepalived_router_id: LVS_DEVEL
