---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - pacemaker - ``corosync.conf`` and the environment of Pacemaker come from templates. Replace them with ``pacemaker_config_template`` and
    ``pacemaker_environment_template``. The role checks the rendered text of all hosts, and names host, file and line in an error.
breaking_changes:
  - pacemaker - the playbooks ``pacemaker_add_node``, ``pacemaker_remove_node`` and ``pacemaker_replace_node`` are gone. ``steadfast.ha.pacemaker``
    does what the inventory says. It stops a running node only if ``pacemaker_removed_members`` names it, and it lets a new machine replace a node only
    if the cluster knows that the old one is off.
  - pacemaker - the variables have their final names, for example ``pacemaker_default_properties``, ``pacemaker_maintenance``, ``pacemaker_upgrade``,
    ``pacemaker_rotate_authkey`` and ``pacemaker_enabled``.
bugfixes:
  - pacemaker - nodes without ``nodeid`` in an existing ``corosync.conf`` are seen, and an ``interface`` section with ``ringnumber``, which corosync 3
    applies to link 0, is refused.
