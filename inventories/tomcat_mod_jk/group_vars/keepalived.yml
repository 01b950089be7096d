---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Apache runs on both balancers all the time; only the address moves, also when Apache alone is gone. It is restarted once when it
# fails; if that does not help, the other balancer gets the address.
keepalived_instances:
  - name: web
    virtual_router_id: 51
    version: 3
    advert_interval: 0.2
    network: 192.0.2.0/24
    addresses:
      - 192.0.2.10/24
    track_scripts: [chk_apache]
keepalived_global_options:
  vrrp_priority: -20
keepalived_scripts:
  - {name: chk_apache, service: apache2.service, interval: 1, timeout: 3, fall: 2}
