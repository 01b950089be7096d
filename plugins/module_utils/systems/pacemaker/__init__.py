# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the collection knows about corosync and Pacemaker. Standard library only.

The steps of the role, in their order, and where to change them:

* ``state``: what is true on a node; ``tools`` runs the programs
* ``request``: what is wrong with the variables of one host
* ``draft``: the files; ``identity`` knows which machine is which node, ``corosync_change`` what a change takes
* ``trial``: what a node lacks or objects to; ``cib`` compares the CIB with what ``compose`` makes of the variables
* ``plan``: who does what, and when; ``gates`` says why not
* ``health``: is the cluster well, and who holds what? For plan, gates, verify and drills
"""
