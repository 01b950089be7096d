---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

all:
  vars:
    ansible_pipelining: true
  children:
    redis_cluster:
      hosts:
        db1: {ansible_host: 192.0.2.11}
        db2: {ansible_host: 192.0.2.12}
        db3: {ansible_host: 192.0.2.13}
