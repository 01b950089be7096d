---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - The playbook ``site`` builds every system of the inventory, back ends first. ``verify`` checks them all, and ends with one table.
  - drill - Tomcats behind a VIP get one drill, in which a user keeps one session. ``ha_system=all`` drills each cluster, with one report.
breaking_changes:
  - drill - a measure that a probe could not prove has the new verdict ``untested`` in ``report.json``, and so have its run and the report.
    The drill stays green, unless the probe is one of your ``drill_probes``.
  - drill - without ``ha_system`` and ``target``, an inventory with one stack is no longer refused. The stack is drilled.
  - keepalived - a new virtual server with NAT is refused unless the node forwards packets. Add ``net.ipv4.ip_forward`` to ``keepalived_sysctl``.
  - keepalived - verify fails if a virtual server has no real server that serves. If that is intended, add ``real-server-down`` to ``ha_accept``.
  - keepalived - the template sets ``vrrp_higher_prio_send_advert``. Without it, clients could stay at the wrong node after a healed split.
    Copy it into your own template. To leave it out, set it to false in ``keepalived_global_options``.
bugfixes:
  - drill - it warns only of the loss of nodes that a step can break.
