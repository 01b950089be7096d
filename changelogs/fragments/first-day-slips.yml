---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - role keepalived - replacing a configuration could give two masters for seconds, if the instance got a new name, or the old file used
    ``include`` or ``vrrp_version``. Such a change is refused now.
  - role heartbeat - ``heartbeat_link_addresses`` had no effect on the default link, so a run without a dead member was not possible.
  - playbooks heartbeat_switch, keepalived_drain, pacemaker_move, pacemaker_standby - fail if ``node`` is not in the inventory.
minor_changes:
  - roles heartbeat, keepalived - refuse the default gateway as VIP, and an empty list of VIPs on a cluster that serves. Warn if another
    machine answers at a new VIP.
  - role keepalived - refuses a check of a service that is not installed. Warns of a new VIP outside of the node's networks.
