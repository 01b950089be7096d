---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# CHANGELOG.md sorts each section, capital letters first. So in breaking_changes, only the steps begin with one.
release_summary: >-
  Closes more ways by which a local user could become root, so upgrade soon. The role of each system works alone, and is faster. ``make rehearse`` tries
  your own inventory in containers. Pacemaker gets SBD. The roles ran on stand-ins for EL 9 and Ubuntu 24.04. Before you upgrade from 2.0.0, read the
  porting guide below.

major_changes:
  - >-
    ``make rehearse`` builds a twin of your inventory in containers, runs your playbook and the drills on it, and writes one report. With ``FROM``,
    it measures the outage of a change. See ``docs/rehearse.md``.
  - >-
    The role of each system works alone. Ports, kernel settings, names, clock, watchdog and SELinux are steps of its own plan, by the same ``node_*``
    variables. A play that also lists ``steadfast.ha.node`` still works.
  - The role ``node`` does the chores that you ask for, such as networks, disks and packages. The playbooks run it only on hosts where it has one.
  - A run plans once, and loads only its own system. ``tasks/cluster.yml`` of each role shows it from top to bottom.
  - A rehearsal can run on stand-ins for EL 9 and Ubuntu 24.04, with ``RELEASE=el9-stand-in`` or ``RELEASE=ubuntu-stand-in``.
  - The playbook ``site`` ends with one summary of all clusters.
  - The role ``pacemaker`` sets up SBD, with the watchdog alone or with shared disks (``pacemaker_sbd_enabled``). One that you set up by hand stays as it is.
    ``node_watchdog_blocked_modules`` keeps other watchdog drivers from loading.

security_fixes:
  - heartbeat, keepalived, pacemaker - the owner of a script became root if a check or a ``cloud_address`` ran it by an interpreter or a wrapper, as in
    ``/bin/sh /opt/app/check.sh``. So did the owner of the interpreter in a ``#!`` line. One rule now judges the whole command. See ``SECURITY.md``.
  - pacemaker - that rule also judges agents of the classes ``service`` and ``nagios``, fence agents such as ``external/ssh``, alerts, and what a check
    runs as ``hacluster``.
  - heartbeat - the daemon asks that rule before each script of a service, fence agent, hook and ``respawn`` command, too.
  - keepalived - while a health check failed on all nodes, any host could take the VIP from them with packets of IP protocol 51.
    ``health_checks`` and ``arp_check`` now believe only the members, and listen to AH only if the instance uses it.
  - tomcat - root converts an application to jakarta only if no other user can change the converter.
  - Verify and the check-up report ``root-command-unsafe`` and ``start-program-unsafe``. A plan also refuses such a command in your own template of a unit.
    The unit of a service that the cluster starts is only reported.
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
  - >-
    heartbeat, keepalived, pacemaker - a local user could decide a health check of a busy service, by a long queue at a Unix socket. Only the connections of
    the service's own accounts count now.
  - node - after a change of ``SYSTEM_service_name``, the former firewall openings stayed. The next run removes them when the former unit is gone.

bugfixes:
  - heartbeat - if a run was interrupted just after it had repaired a unit that was edited by hand, the next run left the daemon with the edited settings.
  - >-
    On Ubuntu 24.04, needrestart restarted the daemons and their services after each update of a library. The roles now exempt them, and ``maintain``
    restarts them on the drained node. See ``docs/systems/updates.md``.
  - The roles' own installation of packages restarts no unit, neither by needrestart nor by the scripts of an RPM.
  - >-
    New warnings name what acts without asking the cluster: ``restarted-by-needrestart``, ``restarted-by-updates`` and ``hosts-file-rewritten`` (cloud-init).
    ``restart-pending`` also sees a replaced library.
  - The lab and the rehearsal work on Ubuntu, which has neither Debian's sources nor the keys of Debian 13.
  - keepalived - with SELinux, your own checks and scripts no longer run in the narrow domain of the daemon, and a stop or reload no longer signals systemd.
  - keepalived - verify fails if the daemon has dropped a check (``check-dropped``).
  - An ansible-core before 2.16 is refused in the first task, with the commands that install a newer one.
  - pacemaker, redis_cluster - the commands in messages also work with systemd 249, without pcs, and with Valkey.
  - heartbeat, keepalived, pacemaker - a ``url`` or ``tcp`` health check no longer takes a service whose workers are all busy for dead.
  - drill - the outage of a service that no probe has asked is "not tested", and ping is shown as the address only.
    No port of ``ha_client_ports`` is dropped in silence.
  - pacemaker - the scope ``full`` no longer removes the property in which the agent of MySQL or Redis notes its primary.
  - pacemaker - on EL, the default stickiness of 100 was never set, because each new CIB there has the value 1. The next run sets it.
  - drill, verify - MariaDB and MySQL are asked by a login that cannot get the client blocked.
  - tomcat - before a planned stop, a Tomcat sends the session values again that were changed without ``setAttribute``.
  - mod_jk - ``mod_jk_max_request_workers`` sets the number of Apache's workers.
  - checkup - the verdict called a cluster safe beside findings with which clients may get no answer, and listed such members as serving.
  - keepalived - ``strict-mode`` is ``high`` if the packets for a service are dropped, now or after a failover. It also knows ``no_accept``.
  - checkup - it names the failover software that it cannot judge, such as Redis Sentinel, Patroni and Galera.
  - >-
    pacemaker - on Debian, ``fence_ipmilan`` could not fence, because nothing installed ``ipmitool``. The role now installs the programs that your fence
    agents run, such as ``ipmitool``, ``snmp`` and ``sg3-utils``.
  - pacemaker - if a fence device does not start, the message says what to check.
  - pacemaker - one failed resource gives one warning. The refusal of a misspelt unit no longer offers the consent ``service-ends``.
  - pacemaker - an init script of the class ``service`` no longer fails the run with ``resource-misplaced``.
  - pacemaker - adopt leaves a resource alone, and says so, if two of its sets with the same score give one name different values.
  - heartbeat - plan and ``hbctl check --live`` warn if a device with IPMI lacks ``ipmitool``.
  - heartbeat - the budget of a drill had no time for fencing, so a sound cluster with a fence device failed it.
  - A sound cluster printed a warning in each run. Advice, accepted risks and most of what was not checked are now notes of verify.
  - A run with changes no longer warns twice of the same finding.
  - A remedy no longer advises a value that the inventory has, and names the role ``node`` where it needs that role.
  - Messages and tables wrap at 120 columns. Commands to paste, paths and diffs stay whole.
  - >-
    redis_cluster - the stop of a master lost acknowledged writes if its replica still loaded. It now waits as long as the replica makes progress,
    within ``TimeoutStopSec``. If it gives up, that replica is not elected until it is in sync again. If that cannot be ensured, the journal says so.
  - redis_cluster - a stop still hands over after a slow reply or a lost election. No hand-over begins while the replica is far behind.
  - redis_cluster - the uninstall did not name the copies of discarded keys, and ``ha_delete_data`` left them on the node.
  - redis_cluster - a stop no longer waits five minutes for a script that does not end.
  - redis_cluster - the failback no longer undoes ``CLUSTER FAILOVER FORCE`` and ``TAKEOVER``.
  - redis_cluster - a local user could delay a hand-over, by a lock on a foreign file in the configuration directory.
  - pacemaker - the test of ``corosync.conf`` no longer writes "Corosync Cluster Engine exiting normally" into the log and the journal.
  - checkup - reading the firewall no longer loads a kernel module of the legacy iptables.
  - checkup - two clusters could get the same name in the report.
  - elasticsearch - verify and the verbs take ``elasticsearch_service_user`` and ``elasticsearch_config_dir`` without ``elasticsearch_install=archive``.
  - elasticsearch - ``elasticsearch-reset-password`` and ``elasticsearch-users`` did not run on a node from an archive. Its next change repairs that.
  - >-
    node - at a boot, the file of a package such as Elasticsearch could overrule our kernel settings. With their next change, these move to
    ``/etc/sysctl.d/zz-steadfast-node.conf``.
  - heartbeat - the time that a busy machine needs to start a check no longer counts against its timeout. A check that has not started kills no service.
  - keepalived - plan and check-up read single quotes and escapes in the line of a script as keepalived does.
  - The refusal of a script that another user can change names that script, and the easy ways first. Give the check another user, or copy the script.
  - drill - the report begins with the failed drills. An event has the message of its log line as its title, repeats are folded, and a column has one unit.
  - drill - the events lacked the logs of mod_jk, Apache, corosync, the services, keepalived's checks, further instances on a node, and the stopped node.
  - drill - passwords, session ids and queries of URLs in a log line are masked in the report.
  - tomcat - the first run no longer warns that the balancers have no VIP. The next plan, verify and the check-up do.
  - >-
    tomcat - a first run could fail with ``sessions-not-copied``, because a Tomcat missed a session of the role's own check. While all start, that check
    leaves none.
  - heartbeat, keepalived - a run ended green although a health check could not pass, as with a wrong port. It now fails if the service answers at the VIP.
  - keepalived - a run that a new check had stopped at a backup gave that check to the master when it was repeated, so that the VIP ended. It is now refused.
  - keepalived - a new check could end the VIP while no standby ran that would have tried it first. That now needs the consent ``new-check-fails``.
  - >-
    keepalived - a run went on, and could end green, before keepalived had judged a new or changed check. A wrong script then ended the VIP.
    Each node now waits as long as that check needs to fail, also if an interrupted run has loaded it.
  - keepalived - a backup counted as ready for some seconds although its health check had never passed.
  - keepalived - the daemon is restarted if an interrupted run has repaired a unit that was edited by hand.
  - keepalived - the message about a failed notify script says what to do if it only logs.
  - heartbeat - a masked service is named as masked, with the command that unmasks it.
  - heartbeat, keepalived, pacemaker - verify and the check-up warn if a running HAProxy or Apache would not start again.
  - The variable ``ha_accept`` counts for a cluster if any of its hosts has it. A refusal points at a name with another subject, which may be misspelt.
  - Verify no longer offers ``ha_accept`` for an outage.
  - Verify gives the reason for each thing that it has not checked.
  - A run that removes a member no longer warns of ``member-unknown`` for it.
  - checkup - with two systems on a host, each was warned of the updates of the other. The report also says that it has sent no request to a VIP.
  - drill - if an outage is not tested, the reason has the answer of the server, such as error 1129 of MariaDB.
  - elasticsearch - an archive that could not be unpacked left its files on the full disk. The message now says where to make room.

breaking_changes:
  - Step 1 of the upgrade - with 2.0.0, finish each interrupted run, and see that ``SYSTEM_verify`` passes. Run ``redis_cluster_backup`` and
    ``elasticsearch_backup``.
  - Step 2 of the upgrade - install 3.0.0 on all controllers, and follow the entries below. Do not run 2.0.0 on an upgraded node. It would take security
    fixes back, and calls ``record.json`` damaged. Do not remove that file.
  - Step 3 of the upgrade - take one cluster at a time, back ends first, and keepalived last. Run its main playbook with ``--check --diff``, read the
    plan, and run it without these options. Do that before you use a verb or a drill.
  - Step 4 of the upgrade - expect these restarts, one node at a time. heartbeat hands over its groups, and restarts; the services of a group restart
    with each move. keepalived and each Tomcat restart. Apache, Redis, Elasticsearch, corosync, Pacemaker and their resources go on.
  - >-
    all roles - a node that 1.0.0 or 0.1.0 has set up is refused by runs, verbs and the uninstall. Uninstall it with its own version first, or upgrade
    it with 2.0.0. The gate ``narrows-members`` is gone, so remove it from ``ha_accept``.
  - heartbeat - on EL, the default of ``heartbeat_hbctl_path`` is ``/usr/sbin/hbctl``, because ``sudo`` does not look in ``/usr/local``.
  - keepalived - on nodes with SELinux, the first run reloads keepalived. An own check that the policy has kept from running then begins to count.
  - drill - ``drill_log_reader`` no longer takes ``log4j``, ``juli`` and ``level``. Write ``any``, which now knows these logs.
  - >-
    mod_jk - a request whose Tomcat dies is no longer repeated, so that it cannot end the next one. It gets 502. To repeat a GET as before, set
    ``recovery_options`` to 19 in ``mod_jk_worker_options``.
  - pacemaker - on EL, resources get the documented stickiness of 100 instead of 1. To keep 1, set it in ``pacemaker_resource_defaults``.
  - >-
    mod_jk - each request has a new connection to Tomcat, so that the loss of a Tomcat does not cost more after many users. ``mod_jk_sysctl`` has
    three new kernel settings for the balancers. To keep the pool, add ``-DisableReuse`` to ``mod_jk_options``. Your own
    templates keep the former behaviour.
  - >-
    tomcat - the AJP connector and ``tomcat_executor`` have up to 1000 threads in place of 200, so that a busy Tomcat still answers the ping.
    As many can send to the peers at once, in place of 25.
    The first run restarts the Tomcats one at a time. In that run, session values that were changed without ``setAttribute`` are still lost.
  - >-
    redis_cluster - ``redis_cluster_require_full_coverage`` is now ``false``, so that the loss of one shard does not stop the others.
    The next run sets it without a restart.
  - checkup - with ``checkup_fail_on``, an outage fails the run even if ``ha_accept`` names it. So does a service that cannot be checked, unless
    ``ha_accept`` names the rule. In ``report.json``, the ``state`` of a member can also be ``failing`` or ``unknown``.
  - >-
    all roles - a play that has the role of a system without ``steadfast.ha.node`` now gets the ports, kernel settings, names, clock, watchdog and
    SELinux settings of
    that system, and those that your ``node_*`` variables ask for. Run it with ``--check --diff`` first. To keep the firewall yours, set
    ``node_manage_firewall`` to ``false``.
  - >-
    node - the role no longer checks the systems that follow it. So a chore may be done before the plan of a system refuses, and ``--check`` says
    "not checked" for what depends on a pending chore.
  - pacemaker - the playbook no longer plans the cluster twice. So it may install and start qnetd before the plan of the cluster refuses.
  - node - the role no longer makes the settings of a system. A task of yours that needs them has to come after the role of that system.
  - >-
    node - ``node_members`` are now the host's own clusters in the inventory, whichever roles the play has. If you name a cluster's group only beside
    its role, move that variable into the inventory, or set ``node_members``.
  - >-
    node - with ``node_manage_ssh_trust``, a member's key is no longer accepted from an address that only the variables of a system name, such as a
    second link of corosync.
  - all roles - the firewall closes for former members and ports at the end of the system's role, and no longer by a handler at the end of the play.
  - filters - ``node_other_sources`` and ``node_ipv6_sources`` are gone. They served only the variables of the roles.
  - >-
    modules - ``cluster_health`` and ``cluster_state`` are internal now. Use ``SYSTEM_info``, or ``tasks_from: verify``. Do not rely on their options and
    results ``absent``, ``baseline``, ``expected``, ``last``, ``msg``, ``notes``, ``parts``, ``problems``, ``state``, ``strict``, ``verdict`` and ``wait``.
  - modules - the internal ``cluster_lock_check`` is now a part of ``cluster_lock``.
  - >-
    elasticsearch - ``elasticsearch_node_roles`` is no longer set by default. A new cluster gets all default roles of its server, also ``ml``,
    ``remote_cluster_client`` and ``transform``. A running one keeps its roles, also if you remove the variable. For the former default, or if your
    own tasks read the variable, set it to ``[master, data, ingest]``.
  - elasticsearch - a template or security role with a built-in name is refused, such as the index template ``logs`` of the former example. Rename it.
  - cluster - the role no longer takes ``cluster_system`` and ``cluster_tasks``. Use the role of the system.
  - >-
    keepalived, pacemaker - the programs ``steadfast-run``, ``steadfast-check``, ``steadfast-arp-check``, ``steadfast-firewall-check``, ``check``,
    ``cloud-address``, ``link``, ``fence-link``, ``start-guard`` and ``root-trust`` are no templates any more. A template of yours with such a name is not used.
  - node_info - the option ``wait`` and the result ``problems`` are gone. Use the playbook ``node_verify``.
  - heartbeat, keepalived, pacemaker - a run is refused while another user can change a script that root runs. Give it another user, or copy it.
  - heartbeat - the Python package in ``heartbeat.pyz`` is now ``module_utils.daemon``. Correct your scripts if they import it.
  - keepalived - ``arp_check`` with multicast needs ``keepalived_addresses`` for a member that is down. In your own template, add the peers to its line.

minor_changes:
  - pacemaker - ``pacemaker_cib_template`` names a template with CIB XML, for bundles, tickets and all else that the variables cannot say.
  - pacemaker - meta attributes, defaults and properties may have your own names. ``ha_accept`` accepts a near miss as ``misspelt-option``.
  - pacemaker - the keys of Pacemaker Remote and ``fence_xvm`` are distributed. See ``pacemaker_remote_key`` and ``pacemaker_fence_xvm_key``.
  - docs - each system has one short page for the first day, with a picture. Topics that few need have pages of their own.

known_issues:
  - >-
    pacemaker - in one early test, an uninstall with SBD running reset the node. No cause was found, and four later tests did not show it. If a reset would
    harm other services of a node, switch SBD off first.
  - >-
    If a host has two clusters of one system, an uninstall can remove only both, because the node has one record for each system. It refuses while the other
    is in use. To keep one, remove the other by hand.
  - all roles - a run takes longer than one of a small role, because it reads and checks all nodes. See ``docs/run-times.md``.
  - all roles - a run that loses its lock finishes its present step before it stops. Half a step could leave a daemon stopped.
  - all roles - as root on a node without sudo, set ``ansible_user`` to root. Ansible leaves sudo out only if it knows the user. The error says so.
  - >-
    all roles - if a task fails in a step of all members, such as the installation, Ansible ends the play for all hosts. It has no way to end it for one
    cluster. To run your handlers then, set ``force_handlers``.
  - >-
    all roles - in your own play, a service that was down before can still fail a restart of Tomcat, or a new VIP, node or health check. The role cannot tell
    that from a fault of its change. Repair the service first.
  - >-
    all roles - to go on without a replica, or without the copies of sessions, you may have to accept several findings in turn. Some arise only from the step
    that you have accepted. Each refusal prints the next.
  - checkup - it sends no request to a VIP, because it does not know the ports and pages of your clients. Run the verify command that it prints.
  - >-
    drill - a stopped service has the budget of a frozen one, because the timers promise no more. For a stricter one, set ``drill_budgets``. A cloud address
    needs a VIP beside it, which the probes ask.
  - >-
    elasticsearch - the role does not check for room before it fetches and unpacks its archive, because that size is known only afterwards. If the disk is full,
    make room and run again.
  - >-
    heartbeat daemon - it does not start while a service of ``haresources`` is masked, because it cannot ask whether that service still runs. Unmask that
    unit, and disable it instead.
  - heartbeat daemon - while the timers of two nodes differ, it can report a link as dead. Each node judges by its own. Finish the run that changes them.
  - >-
    heartbeat daemon - who can record and hold back heartbeats can delay a takeover by some seconds. That looks like a slow network. Give the heartbeats a
    network of their own.
  - >-
    keepalived - a master whose health check fails gives up the VIP also if keepalived is stopped on all peers, or if a router or a cloud hides that they are
    off. A backup is silent in VRRP, so a stopped one looks the same. The VIP returns when the check passes. Drain a peer instead of stopping it. A check in
    ``keepalived_scripts`` without a weight always gives it up.
  - >-
    keepalived - verify does not know the result of a notify line in ``extra`` or in your own template, because keepalived keeps none. It says so. Use the key
    ``notify``, and take its lines from the role's template.
  - >-
    keepalived and heartbeat - the VIP stays on a node whose firewall drops new connections and admits established ones. The node cannot tell that from a rule
    that admits only your clients. Verify fails then, so run it after each change of a firewall.
  - >-
    keepalived, heartbeat and pacemaker - verify tests the configuration of nginx only where it is stopped, because ``nginx -t`` can change the owner of its
    directories. Test it yourself after a change, above all if a notify script restarts it.
  - >-
    keepalived, heartbeat and pacemaker - an nginx that has no connection to spare passes its check, also if its backend is deadlocked. A slow backend looks
    the same. Verify fails then. Add a check that asks the backend itself.
  - >-
    node - ``nft flush ruleset`` removes the rules of the role until the next run or boot. That is what the command does, and verify fails then. Run
    ``systemctl restart steadfast-firewall`` after it.
  - >-
    node - after a change of ``SYSTEM_service_name``, the former openings stay as long as the former unit has a file. It may be a second cluster that is
    stopped. Remove that file. If a package owns it, remove the openings from ``/etc/steadfast/openings.json``. Then run the playbook.
  - >-
    pacemaker - with ``pgsqlms``, the cluster stays down after all nodes have crashed, because an old primary could lose writes. Allow the start as
    ``docs/examples/postgresql.md`` shows.
  - >-
    pacemaker - verify does not miss a resource of ``pacemaker_cib_template`` that an operator has deleted, because it cannot render the templates of your
    play. A run with ``--check`` shows it.
  - >-
    redis_cluster - a master that is back from a power failure before a failover lacks the writes of its last second, and its replica copies that. Redis
    writes its file once a second. Set ``redis_cluster_append_fsync`` to ``always`` if that matters.
  - >-
    redis_cluster, elasticsearch, tomcat - a local user can take the port of a stopped daemon, and read what clients send without TLS, on loopback or where
    the role has closed no cluster port. Linux gives a free port to any user. If you do not trust local users, turn on TLS, or set ``node_manage_firewall`` to
    true for a cluster.
  - >-
    redis_cluster, elasticsearch - ``--check`` does not test whether a restore or the shards of a node have room, and warns of that. The test is a part of the
    step itself. The real run makes it first.
  - redis_cluster - a run only warns of ``masters-on-one-machine``, because the failback ends it. ``redis_cluster_verify`` fails for it.
  - >-
    site - keepalived is always built last, because its checks need the services. If applications need its VIP first, as for a database, run the playbooks of
    the systems in your own order.
  - tomcat - a client that repeats a request which fills the heap can end each Tomcat in turn. No balancer can know what a request will cost.
  - >-
    tomcat - when all Tomcats start at once, one can miss the sessions that users make meanwhile. Tomcat asks only one peer, which may be starting too. Verify
    then fails with ``sessions-not-copied``. Restart the Tomcat that it names, or wait until these sessions have ended.
  - >-
    tomcat - after a cut, a Tomcat lacks the sessions of that time, because Tomcat copies all only at its start. So a second drill can be refused. Run
    ``tomcat_restart`` first.
  - >-
    tomcat - with ``tomcat_send_options=8``, copies lack attributes of many new sessions, because Tomcat then keeps no order. Verify warns, and a restart
    needs your consent. Use 6.
  - tomcat - copies of sessions are compared by their ids and the names of their attributes, and not by values. Equal objects need not have equal bytes.
  - >-
    tomcat - if the inventory has no balancer, only its secret protects the AJP port. The role does not know whom to admit. To close it, set
    ``node_manage_firewall`` to true, and name your balancers in ``node_firewall_openings``.
  - tomcat - Tomcat's farm deployer and its manager application delete the files of a mount inside ``webapps/NAME``. Mount it elsewhere.
  - >-
    tomcat - with ``tomcat_manager=backup``, or with session ids in URLs, a crash during a takeover can end a session. Tomcat changes its id before the user
    learns the new one. Keep ``sticky_session`` on.
  - >-
    keepalived - a wrong check for all real servers of LVS reaches the master, too, and the run fails only at its end. The result on a backup proves
    nothing, because it may lack the address from which the master asks. Change the check of one real server first.
  - >-
    keepalived - a new check that fails only on the holder of a VIP moves that VIP back and forth, and the run fails. No backup can show that, and the role
    cannot tell it from a service that fails at the VIP. Correct the check, and run again.
  - >-
    keepalived - a failed notify script of the master counts as an outage, also if it only logs. The role cannot know what it is for. Let such a script end
    with 0.
  - all roles - in an upgrade, ``--diff`` also prints the role's own scripts, because they change. For the plan alone, use only ``--check``.
