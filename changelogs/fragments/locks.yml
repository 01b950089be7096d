---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

security_fixes:
  - heartbeat - any local user could keep the daemon from starting, by taking the name of a socket. The message about a second daemon now names its process.
  - heartbeat - a local user could block ``hb_addnode`` and ``hb_delnode`` with a lock on ``/etc/ha.d``.
  - heartbeat - a local user who flooded the status socket could make ``cl_status``, ``heartbeat -k`` and the check-up fail for root.
  - >-
    keepalived - after a crash, a local user could keep the daemon from starting, by the pid files that it had left. The unit now removes them.
    The next run restarts keepalived for that.
  - >-
    checkup - a local user could make up a cluster, and so decide the result of ``checkup_fail_on``. A cluster without a system unit now shows its account,
    and does not count if only ordinary users run it. If you start a service by hand under such an account, name that in ``tomcat_user``,
    ``redis_cluster_service_user`` or ``elasticsearch_service_user``.
  - checkup - a local user could keep the real Apache from being read, by an application whose name is not UTF-8.
bugfixes:
  - pacemaker - the test of ``corosync.conf`` no longer writes "Corosync Cluster Engine exiting normally" into the log and the journal.
  - checkup - reading the firewall no longer loads a kernel module of the legacy iptables.
  - checkup - two clusters could get the same name in the report.
