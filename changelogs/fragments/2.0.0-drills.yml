---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role drill - a ``reboot`` is measured until the node is back, with its failback. It needs no ``settled_command`` for that.
  - role drill - it breaks no Elasticsearch node until its own index has replicas. If they find no place, it says so and ends.
  - role drill - if both the start of a fault and its healing failed, nothing tried again. The auto-heal timer now stays armed.
  - role heartbeat - verify fails if ``heartbeat.pyz`` is damaged or missing while the daemon runs.
  - >-
    roles keepalived, pacemaker, redis_cluster, elasticsearch and tomcat -
    verify warns if a program that starts a running service is missing, empty or not executable.
