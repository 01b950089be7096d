---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - ``pacemaker_default_properties`` has properties that are set only where the cluster has none, by default ``transition-delay``, with which
    the coordinator no longer sleeps for one or two seconds after the loss of a node before it plans.
  - pacemaker - ``stop_timeout`` of a web server says how long its unit may take to stop, and with that how soon a planned move is over.
bugfixes:
  - pacemaker - a run that was interrupted between the reload of corosync and the restart of ``corosync-qdevice`` is ended by the next one.
  - pacemaker_node - a move has a constraint with an id of its own, so that one which somebody has made by hand is no longer taken for what an interrupted
    move has left; one that would keep the resource from moving is named.
