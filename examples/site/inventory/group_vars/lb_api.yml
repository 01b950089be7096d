---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_group: lb_api
lb_router_id: 52
lb_vip: 192.0.2.20/24
