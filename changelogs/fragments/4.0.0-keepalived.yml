---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    keepalived - ``arp_check`` is now on for most new entries of ``keepalived_instances``, so a backup that hears no adverts does not
    become a second master. A running instance keeps its setting, also if you remove the key, and the plan warns if it is off.
    Add ``arp_check: true`` to it, or ``arp_check: false``.
    With multicast, the check needs ``keepalived_addresses`` for a member that is down. See ``docs/systems/keepalived-options.md``.
  - >-
    keepalived - ``arp_check`` waits only for a holder that answers a ping at the VIP, or whose keepalived still runs this check. Let the members ping
    the VIP. A group that has the check is reloaded once, because its timeout is longer.
  - >-
    keepalived, heartbeat and pacemaker - verify fails with ``service-config-invalid`` if a running nginx, HAProxy or Apache would not start again with its
    files. It did not test a running nginx, and only warned of the others. Correct the file that it names.
  - >-
    heartbeat - verify fails with ``network-answers-arp`` if the network answers ARP in place of a peer, because a power loss would move no service.
    Let the nodes ping each other, and set ``heartbeat_network_answers_arp`` to true.

bugfixes:
  - keepalived - keepalived 2.2.7 ignores an interface that was deleted and created again. Verify now fails for that, and a run restarts keepalived.
  - keepalived - ``arp_check`` does not prevent a failover on a network that answers ARP for a dead master.
  - keepalived - ``arp_check`` hears the adverts of an instance with ``auth.type=AH``.
  - keepalived, heartbeat and pacemaker - ``nginx -t`` runs in a private mount namespace, and changes no file and no owner. That needs Linux 5.12.
