---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

all:
  vars:
    ansible_pipelining: true
  children:
    keepalived:
      hosts:
        lb1: {ansible_host: 192.0.2.11}
        lb2: {ansible_host: 192.0.2.12}
    direct:
      hosts:
        web1: {ansible_host: 192.0.2.21}
        web2: {ansible_host: 192.0.2.22}
    nat:
      hosts:
        web3: {ansible_host: 198.51.100.21}
        web4: {ansible_host: 198.51.100.22}
