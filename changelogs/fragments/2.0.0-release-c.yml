---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - role node - where the bus of Redis and the cluster ports of Tomcat are closed, only root and the service user reach them from a member.
    Run a monitoring check of these ports as root.
  - redis_cluster - ``target-lacks-memory`` also refuses keys that do not fit on the disk, or with ``maxmemory 0`` into the memory of the machine.
security_fixes:
  - role node - a local user of a member could use the closed bus of Redis and the cluster ports of Tomcat. On the port of a stopped Redis,
    they got the password from the other members.
  - role node - a stop or the first start of ``nftables.service`` removed the rules of the role.
bugfixes:
  - role node - two clusters of one system on a host, or at one qnetd, replaced the firewall openings of each other. Run the playbook of each once.
  - redis_cluster - a change of the version disabled your own ``redis-server.service``.
  - drill - a write to Redis that the probe had given up could arrive after the drill.
  - tomcat - a session was lost if a Tomcat died while it took that session over, mostly with ``sticky_session=false``.
  - tomcat - a start emptied a mount inside an application if its archive had a new date. If you have your own unit template, copy the new ``ExecStartPre``.
  - A failed rolling change named a node as both "Done" and "Not touched".
known_issues:
  - redis_cluster, elasticsearch - ``--check`` does not test whether a restore or the shards of a node have room, and warns of that. The real run tests it first.
  - redis_cluster - without TLS, a local user who listens on the port of a stopped instance gets the password of clients on hosts that are no members.
    That includes the probe of a drill there. If you do not trust local users, turn on TLS.
  - elasticsearch - the role does not check for room before it copies its archive. After "No space left on device", make room and run again.
  - tomcat - a client that repeats a request which fills the heap can end each Tomcat in turn. So can mod_jk, if Tomcat cannot answer it;
    ``recovery_options=3`` in ``mod_jk_worker_options`` prevents that.
  - tomcat - with ``tomcat_manager=backup``, or with session ids in URLs, a crash during a takeover can end a session. Keep ``sticky_session`` on.
  - tomcat - the farm deployer and the manager application delete the files of a mount inside ``webapps/NAME``. Mount it elsewhere.
  - tomcat - after a cut, a Tomcat lacks the sessions of that time, so a second drill can be refused. Run ``tomcat_restart`` first.
  - tomcat - if the inventory has no balancer, only its secret protects the AJP port. To close it, set ``node_manage_firewall`` to true,
    and name your balancers in ``node_firewall_openings``.
  - role node - ``nft flush ruleset`` removes the rules of the role until the next run or boot. Run ``systemctl restart steadfast-firewall`` after it.
  - role node - after a change of ``SYSTEM_service_name``, the former openings stay. Remove them from ``/etc/steadfast/openings.json``, and run the playbook.
  - redis_cluster - a master that is back from a power failure before a failover lacks the writes of its last second, and its replica copies that.
    Set ``redis_cluster_append_fsync`` to ``always`` if that matters.
  - If a host has two clusters of one system, an uninstall can remove only both, and refuses while the other is in use. To keep one, remove the other by hand.
