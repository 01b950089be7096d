---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role tomcat - a Tomcat adds a restarted peer again, also if the peer missed the first test. ``TcpPingInterceptor`` is on by default.
