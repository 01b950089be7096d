---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - >-
    all systems - a run watches each step as a client, and takes a harmful change back. The next run finishes or undoes an interrupted change.
    See ``docs/systems/take-back.md``.

breaking_changes:
  - >-
    all systems - a failed change no longer stays in force. If a later role of your play completes it, set ``ha_keep_failed_change`` to true.
    If a right change is taken back because your service is slow, raise ``SYSTEM_settle_timeout``.
  - all systems - verify fails with ``unfinished-change`` after an interrupted run. Run the playbook of the system again.
  - >-
    all systems - a firewall change that admits fewer sources to the port of a running service needs consent. Add
    ``-e ha_accept=shuts-out-clients`` for that run.
  - >-
    keepalived - the plan refuses a new ``no_accept`` or ``vrrp_strict`` for a VIP at which a checked service listens. If you mean that, add
    ``strict-mode`` to ``ha_accept``.
  - >-
    keepalived, heartbeat, pacemaker - the plan refuses a VIP on the interface of another network (``vip-on-wrong-interface``), and verify fails
    for it. Clients do not learn of a failover there. Correct the interface. If both interfaces are in the same VLAN, add this name to
    ``ha_accept``. If the interface has no fixed address, only a run that puts the VIP there is refused, and verify warns.
  - >-
    keepalived, heartbeat, pacemaker - the plan refuses a VIP whose prefix takes the route to other members away, such as a ``/24`` on ``lo``
    (``vip-hides-members``). Pacemaker fenced one node after the other for it. Correct the prefix or the interface.

minor_changes:
  - node - a timer on the node undoes a firewall rule for the SSH port, or a kernel setting in ``net.*``, if it cuts Ansible off.
  - >-
    all systems - a run no longer refuses a step because of an outage if clients are already without service, or if you return to the former
    configuration. It warns instead.
