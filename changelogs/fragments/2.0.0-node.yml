---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - role node - ``/etc/hosts`` is written only where a system needs a name that does not resolve rightly. A block of an earlier run stays, and is kept
    up to date. If your own templates or scripts need the names on new nodes, set ``node_manage_hosts`` to true.
  - role node - by default ``node_members`` are the members of the host's own clusters, and not all hosts of the play.
    A value in the inventory now also counts in the playbooks of the systems.
minor_changes:
  - role node - a system under ``import_role`` or ``include_role`` gets its ports and settings. A host that is no member gets none.
  - The README of each role lists what it touches on a machine. ``examples/site`` shows the roles in a repository of your own.
bugfixes:
  - role node - after a play with two systems, the playbook of one removed the firewall openings of the other.
  - role node - ``node_firewall_openings`` and ``node_sysctl`` in the play of one system were undone by the play of another.
  - role node - the first run of an adopted cluster was refused on a host with another system of these roles.
  - role node - the plan names a package once, and says when openings go into your own firewall.
  - role redis_cluster - a stopped ``redis-server.service`` of yours stays enabled, unless it has the port of an instance.
