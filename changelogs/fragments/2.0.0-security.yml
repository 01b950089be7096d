---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

release_summary: >-
  Not released yet. Safe to run as root on a machine that others use.
security_fixes:
  - checkup, adopt - a local user could become root with a process that had the name of Apache, and could append text to any file with one that had the
    name of corosync. Root now runs a file, or hands it to a program, only if no other user can change it.
  - checkup, adopt, verify - a local user's fake server got the password of Redis or Elasticsearch. It could also hide a real server, or join its cluster.
  - checkup - a local user could make it hang or fill the memory, with a pipe or a device in place of a file. Reads and time are bounded now.
  - role redis_cluster - the account of Redis could become the owner of any file. In all roles, root now uses descriptors or the account's own rights
    in the directories of service accounts.
  - role elasticsearch - root ran the keystore and plugin tools of a home that the service account could change, also with ``--check``.
  - roles redis_cluster, elasticsearch, tomcat - whoever reached the Redis bus could take all slots and get the password. A new cluster now has the bus,
    Elasticsearch's transport, Tomcat's receiver and AJP closed to other hosts. Plan and check-up report each port that needs no login.
  - role tomcat, uninstall - a deployment and the uninstall emptied a file system that was mounted below. The plan now refuses, and names the mount point.
  - uninstall - purged a package that another application used, with its configuration and data.
  - A directory variable could name a shared directory, which then got another owner and mode, or was emptied.
  - role drill - a local user could prepare the directory of the probes in ``/var/tmp``. Root now uses ``/var/lib/steadfast-drill``.
  - role keepalived - a local user could forge the state of keepalived with a file in ``/tmp``.
  - heartbeat daemon - the log and the metrics file followed the links of other accounts.
  - role mod_jk - a local user of a balancer could redirect a worker, and so get the AJP secret and the requests of all users.
  - adopt - a service account could become root by the paths in its configuration. A password in an option of Elasticsearch's Java was written in clear.
  - role redis_cluster - the account of Redis could make a backup fetch any file.
  - role pacemaker - a local user who had taken the port of a failed pcsd got the token of ``hacluster``.
  - adopt - secrets in the environment of Elasticsearch went into its unit, which all users can read.
  - uninstall - deleted your files in ``conf`` and ``lib`` of a Tomcat instance without ``ha_delete_data``.
minor_changes:
  - The first example of Elasticsearch has security on, and that of keepalived admits VRRP only from the members.
bugfixes:
  - Verify and backup work for a cluster of Redis 8 with TLS that the role did not make.
breaking_changes:
  - role mod_jk - on the balancer, only root may change a worker through the status worker. ``mod_jk_status.allow`` admits others.
  - role tomcat - the unit changes, so the next run restarts the instances, one at a time.
  - The modules for Redis need ``service_users`` in your own tasks, unless the account is ``redis`` or ``valkey``.
  - node_files - takes only octal modes, and creates missing parents for root. A directory with foreign entries keeps its owner and mode.
  - Sources are built in ``steadfast-build`` below ``mod_jk_build_dir``, and in ``/usr/local/src/steadfast-FLAVOUR-VERSION``.
  - A role refuses a change if root would run or load a file that another user can change, such as an included file of Apache or a script of heartbeat.
    Give the path that it names to root.
  - A new cluster of Redis, Elasticsearch or Tomcat gets nftables, and rules for the ports that only members need. ``node_manage_firewall=false`` turns
    that off. A cluster that exists keeps what it has.
  - A Redis or Elasticsearch that a user has started by hand gets the password of the inventory only if ``redis_cluster_service_user`` or
    ``elasticsearch_service_user`` names that user.
  - role redis_cluster - backup and restore need room for the snapshots of a node in ``/var/tmp``.
