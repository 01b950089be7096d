# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system pacemaker: corosync and Pacemaker. ``system.py`` lists its steps.

* ``corosync/`` parses corosync.conf, and decides what a change of it takes; ``rules`` checks it
* ``cib/`` patches the CIB
* ``identity`` finds out which machine is which node; ``preconditions`` refuses unsafe changes
* ``operations`` and ``moves`` are the day-two verbs; ``cli`` runs Pacemaker's tools
"""
