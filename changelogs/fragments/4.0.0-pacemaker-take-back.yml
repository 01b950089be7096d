---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    pacemaker - a change after which a resource fails is taken back, also if Pacemaker could start that resource on another node.
    See ``docs/systems/pacemaker-take-back.md``.
  - >-
    pacemaker - a new service or address starts before the resources that depend on it get their constraints. So these are no longer restarted. Restart
    a service yourself if it has to notice the new resource.
minor_changes:
  - pacemaker - a run refuses a new link whose address does not answer a ping (``new-link-fails``), and waits for corosync before it starts Pacemaker.
  - pacemaker - a run watches as long as a changed monitor, health check or timer needs to fail. The plan prints that time, and marks what cannot be undone.
bugfixes:
  - pacemaker - a new resource that could not start stopped the resources that depend on it, and the former inventory did not bring them back.
  - pacemaker - if the nodes did not join after a change of ``corosync.conf``, the cluster stayed in maintenance mode. The former file now returns.
