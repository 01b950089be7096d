---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

mod_jk_sites:
  - {name: shop, server_name: shop.example.org, mounts: [/shop/*]}
node_firewall_openings:
  - {name: web, protocol: tcp, port: 80, from: [0.0.0.0/0, "::/0"]}
