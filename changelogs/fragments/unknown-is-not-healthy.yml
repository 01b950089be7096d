---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - heartbeat, keepalived, pacemaker - verify fails if a service at a VIP cannot be asked, until ``ha_client_ports`` names a port or is ``[]``.
bugfixes:
  - heartbeat, keepalived, pacemaker - the web server behind a script or an agent is asked. The plan warns of a VIP in ``node_addresses``.
  - heartbeat - the socket, path and timer units of a service are disabled at boot. verify fails if one of them or the service is enabled again.
  - keepalived - the plan warns of a check that its user may not run.
  - pacemaker - an enabled socket, path or timer unit of a resource is refused.
  - pacemaker - verify fails if no node can fence a peer, and if a ban that a move has left rules out the last standby.
  - pacemaker - a run says if a removed node still has the key.
  - drill - a misspelt unit, interface or directory is refused before the first fault. A series that ends early names what it has not measured.
  - heartbeat, keepalived, pacemaker - verify fails if the nodes lack a declared VIP, service or link.
  - all systems - verify warns of a daemon that does not start at boot.
  - pacemaker - the client of the quorum device also stays stopped if its stop has ended with an error.
  - keepalived - a first IPv6 address in a running instance no longer stops the run half-way. The plan names the interruption.
