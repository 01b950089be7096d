---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - heartbeat role - services are monitored and restarted by default. See ``heartbeat_monitor_interval``, ``heartbeat_service_restarts``,
    ``heartbeat_service_recovery_enabled`` and ``heartbeat_on_stop_failure``.
bugfixes:
  - heartbeat daemon - systemd no longer kills the daemon after 180 s while it waits for a service that stops slowly.
  - heartbeat daemon - a service with an init script and a unit, such as nginx, runs in its unit. The role disables the start at boot of
    these units; they need not be in ``heartbeat_service_units``.
  - heartbeat daemon - IPv6 announcements have the router flag if the interface forwards, so clients keep their default route.
  - heartbeat daemon - an IPv6 VIP is no longer the source of the holder's own connections.
  - heartbeat daemon - a link-local VIP such as ``fe80::1`` can be on several interfaces.
  - heartbeat daemon - the check and the migration accept a VIP that is also on ``lo``, a dummy or a tunnel (LVS with direct routing).
  - heartbeat daemon - ``hbctl status`` stops reporting a duplicate address within a second of its removal.
  - heartbeat role - ``heartbeat_verify`` fails on each problem that ``hbctl status`` reports. The metrics have these problems and the
    states of services.
  - heartbeat daemon - a service no longer runs on two nodes after a slow or failed stop, a reload, or a crash of the daemon. New commands
    are ``hbctl pause``, ``hbctl resume`` and ``hbctl cleanup``.
  - heartbeat daemon - a firewall on a standby no longer takes the VIP from its holder.
  - heartbeat daemon - ``hbctl status`` exits 1 for a dead link or service, and says why a group has no holder.
