---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

all:
  vars:
    ansible_pipelining: true
  children:
    keepalived:
      hosts:
        lb1: {}
        lb2: {}
    web:
      hosts:
        web1: {}
        web2: {}
