---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - the entry point ``verify`` names constraints that moves have left, and complains of ``enable-startup-probes`` when it is off and not
    declared, as ``pacemaker_maintenance`` leaves it.
  - pacemaker_corosync - returns ``pacemaker_running``.
bugfixes:
  - pacemaker - a run brings pacemaker back where corosync runs without it, and what ``pacemaker_enabled`` says, also where corosync needs no change; it
    speaks with the cluster where pacemaker runs, so that a run that was interrupted between a stop and a start is ended by the next one on any node.
  - pacemaker - check mode no longer fails when settings of the quorum device change.
  - pacemaker - chrony, where ``pacemaker_manage_time_sync`` brings it, also runs.
  - pacemaker - the entry point ``verify`` knows absent members whose ``pacemaker_node_name`` is another than their name in the inventory.
  - pacemaker_cib - when a change takes longer than ``wait_timeout``, the message says that the cluster has the new configuration.
  - pacemaker_node - a move that failed no longer leaves its constraint, which would have moved the resource as soon as the failure was forgotten; one that
    takes too long says that it is still there.
  - pacemaker_node - ``maintenance`` takes over what an interrupted run has left unmanaged, so that the next run does not end it.
