---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - a run prints its plan before it changes anything, names what is not declared, and ends with a health check.
  - pacemaker - new playbooks ``pacemaker_clear`` and ``pacemaker_cleanup``. Drills take ``ha_system=pacemaker``.
  - pacemaker - a host name that differs from the node name is a warning now, not a refusal.
breaking_changes:
  - pacemaker - a ``corosync.conf`` that the role did not write is replaced only with ``pacemaker_replace_config``.
  - pacemaker_cib - ``state=checked`` is gone; use check mode.
  - pacemaker_corosync - it no longer plans; ``pacemaker_validate`` and the plan of the role do.
  - pacemaker_info - maintenance mode, links that are down and a lost quorum device are problems, unless ``tolerates`` names them.
bugfixes:
  - pacemaker - a renamed host was fenced, and a changed address blocked all later changes. Both are now done while resources run on.
  - pacemaker - the old CIB of a new member replaced that of the cluster. It is now named, and set aside with ``pacemaker_reset_members``.
  - pacemaker - a running member that was removed from the group was fenced. It is now stopped first.
  - pacemaker_move - a move by hand whose lifetime is over, or that points to the same node, is no longer in the way.
