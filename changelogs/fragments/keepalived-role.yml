---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - role keepalived - nodes share IPv4 and IPv6 addresses by VRRP; peers, source addresses and priorities follow from the inventory
    group, the configuration is tested on every node before any is changed, and a change goes through the nodes one at a time.
minor_changes:
  - keepalived_info, keepalived_validate - modules that read a running keepalived, and that say what a new configuration would take, or who
    else on the segment uses its virtual router id.
  - filter keepalived_failover_bounds - how long a failover of each address takes at most, from the role's variables.
  - playbooks keepalived, keepalived_verify and keepalived_drain.
  - failover_fault - a service can be stopped so that nobody can start it before the fault heals, ``broken``.
