---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - a certificate of the quorum device that is for another name of the cluster or from another authority than qnetd's is renewed, and the client
    of the device restarted for it, one node at a time.
  - pacemaker - ``pacemaker_firewall_openings`` lets in ports of ``pacemaker_links`` outside of 5404 to 5412, and the playbook opens the port that
    ``pacemaker_qdevice`` names.
bugfixes:
  - heartbeat_to_pacemaker - the cluster is let go only where nothing of what heartbeat ran, addresses and filesystems, was left behind on any node.
  - heartbeat_to_pacemaker, pacemaker - ``corosync-qdevice`` is stopped and disabled too, which would have asked for corosync at the next boot.
  - pacemaker - ``pacemaker_upgrade`` reads the lists of packages again, looks into the repository that is enabled for the installation, and is no longer
    passed over in a run that restarts all nodes together.
