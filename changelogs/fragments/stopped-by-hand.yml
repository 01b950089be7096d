---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - heartbeat, keepalived, pacemaker - a daemon that was stopped or masked by hand stays stopped. The node gets its files, and the run warns.
  - heartbeat, keepalived, pacemaker - an HTTP status of 500 or more at a VIP fails a run and ``verify``. ``ha_client_ports`` takes URLs.
  - pacemaker - bundles, and bans that were made by hand, stay in every scope.
minor_changes:
  - node - a run warns of hosts on one physical machine, and of automatic updates that are not staggered.
  - keepalived - the plan names new checks, real servers and rules that end, moves by preemption, and the ARP settings of direct routing.
  - heartbeat - the plan names addresses that move by failback, or to another interface.
  - pacemaker - the plan names an address that ends, and warns of a new one that another machine has.
bugfixes:
  - verify - with ``--limit`` and a group of another name, it checked only some members and passed. It fails now.
  - keepalived - another multicast group is refused on a running group. A backup whose service does not listen at the VIP fails ``verify`` and a drain.
  - heartbeat - a new node name, and links to addresses that no member has, are refused on a running cluster.
  - pacemaker - ``verify`` fails if no other node could take a resource, unless an operator has chosen that. ``pacemaker_standby`` refuses the last node.
