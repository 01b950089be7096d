---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - The playbook ``steadfast.ha.drill`` needs no variables but ``drill_confirm``. It finds the cluster, a client, the probes and the budgets.
  - Drills and game days are the role ``drill``. The new fault ``isolate`` stands in for a power loss where there is no power switch.
minor_changes:
  - The steps of ``heartbeat_to_pacemaker`` come from a plan in Python, which decides again after each step.
breaking_changes:
  - The modules ``failover_fault``, ``failover_probe`` and ``failover_report`` are ``drill_fault``, ``drill_probe`` and ``drill_report``.
  - The arguments of a kind of fault are in ``options``. ``drill_probe`` waits for a steady service when it starts and when it collects.
  - "``gameday_drills`` is ``drill_gameday``, ``gameday_seed`` is ``drill_seed``, ``gameday_dir`` is ``drill_report_dir``."
  - "``drill_lead_ms`` is ``drill_baseline_ms``. ``drill_max_downtime`` replaces ``drill_fault_seconds`` and ``drill_away_seconds``."
removed_features:
  - The command line of the drill, the probe ``stream``, the comparison with an earlier report, and the module ``failover_clock``.
bugfixes:
  - A drill tells within seconds why a probe is not answered. Time in which the client did not look is no part of an outage.
  - The probe ``redis`` needs no library on the client, and removes its keys. The probes for Elasticsearch can use TLS and a password.
  - In the HTML report, the labels of close events do not overlap.
