---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - redis_cluster - a master hands over to a replica before a stop, a restart or a reboot, and when its disk is full.
  - drill - the new fault ``service_restart`` restarts a unit.
breaking_changes:
  - >-
    redis_cluster - a machine with more than its share of masters gives them back after a minute of health. To keep a move that you made with 1.0.0,
    run ``redis_cluster_move`` again before the main playbook, or set ``redis_cluster_failback_enabled=false``.
    The units change, so the first run restarts one instance at a time. Copy ``Wants=`` and ``ExecStop=`` into a unit template of your own.
  - >-
    elasticsearch - a silent machine leaves the cluster after 10 s, by TCP keepalive. The first run restarts one node at a time. For the former behaviour,
    set ``transport.tcp.keep_idle``, ``transport.tcp.keep_interval`` and ``transport.tcp.keep_count`` to -1 in ``elasticsearch_config``.
