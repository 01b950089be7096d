---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Two balancers with HAProxy, which you install, and two addresses. Each balancer prefers one address, and takes both if the
# other balancer is down.
all:
  vars:
    # one SSH call for a task instead of several
    ansible_pipelining: true
  children:
    keepalived:
      hosts:
        lb1:
          ansible_host: 192.0.2.11
        lb2:
          ansible_host: 192.0.2.12
