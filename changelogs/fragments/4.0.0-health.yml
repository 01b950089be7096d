---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - >-
    all systems - each node gets the command ``steadfast-health``, and a timer that runs it once a minute. It says whether the node serves and could
    take over, with the exit codes of Nagios. The next run installs it, and restarts no daemon for that.
  - >-
    all systems - with ``ha_metrics_directory``, each node writes the result of ``steadfast-health`` for node_exporter. One file of alert rules and one
    dashboard serve all systems. See ``docs/systems/monitoring.md``.

minor_changes:
  - keepalived - ``examples/prometheus/keepalived-exporter.conf`` lets an exporter read the status files in the sandbox.
  - elasticsearch - ``steadfast-health`` keeps one hidden index with one document, ``steadfast-verify-health-*``, for its test write.

bugfixes:
  - pacemaker - runs and verify waited without end for a frozen Pacemaker or corosync. They now fail after 30 s, and name the daemon.
  - all roles - while a member is down, verify no longer offers ``ha_accept`` for other findings, which may be consequences.
