---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - ``pacemaker_default_resource_defaults`` has the default stickiness, which is set only where neither ``pacemaker_resource_defaults`` nor the
    running cluster has one; it no longer replaces the value of a cluster that is taken over.
  - pacemaker - a fence device and its package, or a node and what is declared about it, can be added in one run.
  - pacemaker - the entry point ``verify`` complains of ``maintenance-mode`` unless it is declared or ``pacemaker_maintenance``.
  - pacemaker_cib - ``needs_agents`` and ``nodes`` say what a request may be about that is not there yet.
bugfixes:
  - heartbeat_to_pacemaker - the cluster is let go only once heartbeat has stopped on all other members, and the way back stops everything before it ends
    a maintenance; a verdict on one node is one on all.
  - pacemaker - a host that fails or is lost stops all of them before the cluster is changed any further.
  - pacemaker - a run that was interrupted while resources were unmanaged is ended by the next one; a maintenance of the operator's stays.
  - pacemaker - a node that can't be reached and that the others see online or unclean is no longer forgotten.
  - pacemaker_node - what an interrupted move has left is cleared once the resource is where it should be.
  - pacemaker - more names of parameters are taken for secrets, and whatever is in ``pacemaker_secrets`` is hidden under any name.
  - pacemaker - a variable that leaves ``pacemaker_environment`` takes effect, and a ``link_mode`` that was not written down restarts nobody.
