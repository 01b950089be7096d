---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - heartbeat daemon - ``rc.d/status`` of the C package is no longer run, nor is a script that calls ``mach_down`` or ``ResourceManager``.
    It took the VIP of a healthy peer.
  - heartbeat daemon - a VIP that goes back to a C node is announced for that node. After a partition it stays here while the C daemon restarts.
  - heartbeat daemon - with ``dialect classic`` or a C peer, fast restarts, lost messages and one-way links no longer end with two holders or none.
  - heartbeat daemon - a node that starts with a wrong key leaves the VIP with its holder.
  - heartbeat daemon - when the peer of a node and its clone dies, only one of the two takes the VIP.
minor_changes:
  - heartbeat role - variables for serial links, IPv6 links and ping nodes, ``failfast`` and ``stonith_host``.
    A ``ha.cf`` with ``stonith_host`` gets mode 0600, and its passwords are in no log or diff.
