---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - >-
    heartbeat, keepalived - a run and verify let another node connect to the services at the VIPs, and fail if they do not answer.
    ``ha_client_ports`` names the ports, if the ones that the services listen on are not right.
  - heartbeat, keepalived - verify warns of drained and absent members, and if no node could take over.
  - heartbeat - the plan warns of services with one link and no fencing, of services that are not restarted, and of a VIP network that is not watched.
  - keepalived - the plan warns of an instance without a check.
  - elasticsearch - verify warns of indices with one copy, of a node without which no master can be elected, and of allocation that is off.
  - heartbeat, pacemaker - verify runs the configuration test of nginx, HAProxy or Apache on the standby nodes.
  - A refusal is printed once, as the last message before the recap.
bugfixes:
  - heartbeat - a daemon that starts does not start a service while the machine of a silent peer still has any VIP.
  - heartbeat - a group with an address on a direct cable stays where it is when that cable is pulled, and still moves if its service fails.
  - heartbeat - a holder that is cut off from the network of its VIP also gives way if it hears only one of two peers.
  - elasticsearch - a run and verify fail while writes are blocked. The plan says when clients need another port, address, scheme or a password.
  - keepalived - the plan names a single address, a virtual server or a route that ends.
  - keepalived - a change that would end the maintenance of a drained node, or start a second daemon on one file, is refused.
  - heartbeat - another ``heartbeat_config_dir`` is refused until it has the files of the running daemon. The role would have made a new key.
  - node - the plan names the time daemon whose package is removed. Time servers whose names do not resolve are refused before that.
