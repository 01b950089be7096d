---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lb:
  children:
    lb_shop:
      hosts:
        shop1: {ansible_host: 192.0.2.11}
        shop2: {ansible_host: 192.0.2.12}
    lb_api:
      hosts:
        api1: {ansible_host: 192.0.2.21}
        api2: {ansible_host: 192.0.2.22}
cache:
  hosts:
    cache1: {ansible_host: 192.0.2.31}
    cache2: {ansible_host: 192.0.2.32}
    cache3: {ansible_host: 192.0.2.33}
