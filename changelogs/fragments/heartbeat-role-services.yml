---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - heartbeat role - services are monitored and restarted by default. See ``heartbeat_monitor_interval``, ``heartbeat_service_restarts``,
    ``heartbeat_service_recovery_enabled`` and ``heartbeat_on_stop_failure``.
bugfixes:
  - heartbeat daemon - systemd no longer kills the daemon after 180 s while it waits for a service that stops slowly.
