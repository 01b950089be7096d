---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

keepalived_group: lb_shop
lb_router_id: 51
lb_vip: 192.0.2.10/24
