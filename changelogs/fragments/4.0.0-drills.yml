---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    drill - for each VIP with a check, the standard series also stops and freezes your service on the holder. A cluster that only watches the process
    or the unit now fails, because it misses a frozen service. Add ``health_checks``. To play only the former steps, write them into ``drill_series``.
  - drill - a probe with ``read_command`` fails the drill if an acknowledged write is lost. To allow that, give it a budget with ``lost_writes``.

minor_changes:
  - drill - the plan and the report list what the series does not try. ``drill_vip_unit`` names a service that the drill does not find.
  - drill - ``drill_rejoin_playbook`` rebuilds a lost primary of a database, so that the drill ends with a whole cluster.
  - drill - the probes ``http`` and ``command`` ask less often if their answers are slow. A probe that asks too seldom for its budget is inconclusive.
  - drill - if clients are not served again, the report names the cause.
  - examples - each page in ``docs/examples`` has a directory to rehearse. PostgreSQL and MariaDB get playbooks, and a probe that writes rows.
