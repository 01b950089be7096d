---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - keepalived - an instance can have ``health_checks``, ``firewall_check`` and ``cloud_address``. None is added to an existing inventory.
  - keepalived - an instance with ``cloud_address`` or a notify script needs no address.
  - tomcat - the first example gives the balancers a VIP.
breaking_changes:
  - keepalived - verify fails if a check with a weight fails on all nodes, or if the notify script of the master has not ended with 0.
    If that is intended, add ``check-fails-everywhere`` or ``notify-script-failed`` to ``ha_accept``.
  - keepalived - if root runs a notify script, or a script names a home directory, the sandbox lets scripts read the home directories.
    The first run then restarts one node at a time.
bugfixes:
  - keepalived - run and verify name each check and notify script that fails, with its user.
  - keepalived - the notify scripts of an entry with IPv4 and IPv6 addresses were left out if it was in ``keepalived_sync_groups``.
  - keepalived - ``arp_check`` no longer prevents a failover on a network that answers each ARP request.
