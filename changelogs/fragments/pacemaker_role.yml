---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - role pacemaker - a corosync and pacemaker cluster from typed variables, on Debian and Ubuntu as well as EL; a change of corosync.conf is
    reloaded where corosync can do that, and else carried out while resources are unmanaged, so that none of them stops. Fencing is on.
  - pacemaker_corosync, pacemaker_password - modules that check corosync.conf and its key on a node and plan their change, and that give a system
    user a password which no command line shows.
minor_changes:
  - playbooks pacemaker, pacemaker_verify, pacemaker_standby, pacemaker_maintenance, pacemaker_move and pacemaker_rotate.
  - pacemaker - worked inventories for three nodes, for a pair with a quorum device that exports NFS, and for an iSCSI target.
  - pacemaker - on Debian 12, where one package has all fence agents, ``fence-agents-NAME`` in ``pacemaker_agent_packages`` means that one.
