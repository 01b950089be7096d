---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - drill - the fault ``unplug`` switches a port of the network switch off by a hook.
  - keepalived - with ``arp_check``, a backup that hears no adverts does not become master while another machine answers for the VIP.
bugfixes:
  - keepalived - the check of a service never restarted it, so the node stayed in state fault.
  - drill - a web port that is closed on one node is refused. Before, the drill measured only ping, and passed while clients got no page.
  - drill - a killed service that the cluster does not watch is started again.
  - drill - nodes that do not settle share one timeout, so a lasting outage is healed sooner.
  - drill - ``--limit``, a budget for an unknown probe, and ``drill_target`` without ``drill_fault`` are refused.
  - drill - the budget for a dead service of heartbeat follows from ``heartbeat_monitor_interval``, and allows for both checks.
