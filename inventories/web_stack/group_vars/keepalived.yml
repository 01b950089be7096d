---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_instances:
  - name: web
    virtual_router_id: 51
    addresses: [192.0.2.10/24]
    # the status page of mod_jk, so that a slow Tomcat does not move the VIP
    health_checks: [{url: "http://127.0.0.1:8019/jk-status"}]
