---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - role pacemaker - the agent ``mysql`` promotes any node, also one with old data. So a new promotable clone of it is refused (``promotion-ignores-data``),
    and so is the start of such a cluster while all nodes are down (``start-promotes-any-node``). ``ha_accept`` allows both.
  - role keepalived - verify fails if a real server of LVS cannot answer clients (``real-server-misrouted``). It also fails if it cannot tell, as with
    tunnels or firewall marks; see ``docs/examples/lvs.md``. ``ha_client_ports`` with an empty list switches the latter off.
  - role keepalived - verify fails for an instance without addresses whose notify line is in ``extra`` or in your own template.
    Use the key ``cloud_address`` or ``notify``, or set ``ha_client_ports`` to an empty list.
  - role keepalived - verify also fails if a check with a weight fails on only some nodes. If that is intended, add ``check-fails-on-member`` to ``ha_accept``.
  - daemon - the table of ``hbctl status`` shows ``none`` instead of ``nobody`` for a group without a holder. The JSON is the same.
bugfixes:
  - role pacemaker - if several sets have the same cluster property, plan, verify and adopt now read the one that Pacemaker uses.
  - daemon - a service that was kept after a failed stop counted as running, also if its status failed or its unit was gone.
known_issues:
  - role keepalived - a master whose health check fails gives up the VIP also if keepalived is stopped on all peers, or if a router or a cloud hides that they
    are off. The VIP returns when the check passes. Drain a peer instead of stopping it. A check in ``keepalived_scripts`` without a weight always gives it up.
  - roles keepalived and heartbeat - the VIP stays on a node whose firewall drops new connections and admits established ones.
    Verify fails then, so run it after each change of a firewall.
  - role keepalived - verify does not know the result of a notify line in ``extra`` or in your own template, and warns of that. Use the key ``notify``.
  - roles keepalived, heartbeat and pacemaker - verify tests the configuration of nginx, Apache and HAProxy only where they are stopped.
    Test it yourself after a change, above all if a notify script restarts the service.
  - role pacemaker - with ``pgsqlms``, the cluster stays down after all nodes have crashed. Allow the start as ``docs/examples/postgresql.md`` shows.
  - role pacemaker - a failed health check can stop a group that only a colocation, a capacity or an opt-in cluster keeps off the other nodes.
    Ban the group from these nodes. ``crm_resource --refresh`` starts it again.
  - role pacemaker - if two sets of one resource have the same score and the same parameter, adopt takes the first value, and Pacemaker 2 may use the last.
    Remove one of them.
  - daemon - who can record and hold back heartbeats can delay a takeover by some seconds. Give the heartbeats a network of their own.
  - role keepalived - if a run is interrupted just after it has repaired a unit that was edited by hand, keepalived is not restarted. Run ``keepalived_restart``.
  - daemon - it does not start while a service of ``haresources`` is masked. Unmask that unit, and disable it instead.
