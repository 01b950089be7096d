---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    role pacemaker - with the agent ``pgsqlms``, Pacemaker does not start on a node that went down as the primary.
    Rebuild that node, or allow the start, as ``docs/examples/postgresql.md`` shows.
  - >-
    role pacemaker - a planned step stops a promoted instance only when another one can be promoted.
    To go on without that, use ``-e ha_accept=no-replica-ready``.
minor_changes:
  - role pacemaker - outputs name the promoted instance, and ``pacemaker_move`` moves the promoted role of a clone.
  - role pacemaker - verify names an instance that cannot be promoted and an alert that has failed, and finds the port of PostgreSQL.
  - role maintain - starts Pacemaker after the reboot if ``pacemaker_enabled`` is false.
bugfixes:
  - role drill - no longer lets the lost primary of a database rejoin. It says beforehand that a rebuild is needed, and ends there.
  - role pacemaker - an operation that an agent recommends no longer causes the error "is used twice".
