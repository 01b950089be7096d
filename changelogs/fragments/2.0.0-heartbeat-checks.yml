---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - heartbeat - a group takes ``health_checks``. A service that hangs is killed and restarted, and a VIP without services moves to a node where they pass.
  - heartbeat - a group takes a ``cloud_address``, which your command moves by the API of a provider.
  - heartbeat - with ``heartbeat_network_answers_arp``, a power loss moves a service also where the network answers ARP for machines that are off.
  - heartbeat - verify names each hook that has failed, and the run warns of scripts that the sandbox hides. Hooks and scripts get ``HOME=/root``.
bugfixes:
  - heartbeat - a power loss moves the VIP if the only link is a direct cable, and the interface of the VIP has no other address.
  - heartbeat - with ``heartbeat_ipfail_enabled``, the return of a ping node that was away for all nodes moves nothing.
breaking_changes:
  - heartbeat - after two nodes have held a group, the winner stops and starts each script whose ``status`` exits with 0 even before its start.
    Such a script may call a provider, which went on routing to the loser. To avoid that restart, let ``status`` print ``running`` or ``stopped``.
