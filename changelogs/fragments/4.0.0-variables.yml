---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    all roles - a variable whose name is nearly one of ours is refused, such as ``redis_cluster_tls`` for ``redis_cluster_tls_enabled``. Run ``--check`` once.
    Before you correct such a name, read what the right variable will change. If the variable is your own and none of your files reads it, add its name to
    ``ha_accept``. See ``docs/systems/variables.md``.
  - all roles - a timer far outside of its plausible range is refused. Correct its unit, or add the name of the variable to ``ha_accept``.
  - all roles - a playbook that does not use ``ha_resource`` now refuses it. All playbooks refuse an empty ``-e target``. Remove these from your commands.

bugfixes:
  - all roles - with a misspelt ``-e target``, a verb worked on all clusters.
  - pacemaker - ``pacemaker_maintenance`` took a value of ``maintenance`` that is no boolean for false, and ended maintenance mode.
  - pacemaker - ``pacemaker_maintenance``, ``pacemaker_cleanup`` and ``pacemaker_clear`` failed if ``pacemaker_absent_members`` was no list.
