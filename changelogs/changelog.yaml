ancestor: 2.0.0
releases:
  3.0.0:
    changes:
      breaking_changes:
      - These steps are for an upgrade from 2.0.0. Follow them together with the porting
        guide of the version that you install. With 2.0.0, first finish each interrupted
        run, and see that ``SYSTEM_verify`` passes.
      - Two versions must not take turns. 2.0.0 would take security fixes back on
        an upgraded node, and calls its ``record.json`` damaged. Do not remove that
        file.
      - all roles - a node that 1.0.0 or 0.1.0 has set up is refused by runs, verbs
        and the uninstall. Uninstall it with its own version first, or upgrade it
        with 2.0.0. The gate ``narrows-members`` is gone, so remove it from ``ha_accept``.
      - all roles - a play that has the role of a system without ``steadfast.ha.node``
        now gets the ports, kernel settings, names, clock, watchdog and SELinux settings
        of that system, and those that your ``node_*`` variables ask for. Run it with
        ``--check --diff`` first. To keep the firewall yours, set ``node_manage_firewall``
        to ``false``.
      - all roles - the firewall closes for former members and ports at the end of
        the system's role, and no longer by a handler at the end of the play.
      - checkup - with ``checkup_fail_on``, an outage fails the run even if ``ha_accept``
        names it. So does a service that cannot be checked, unless ``ha_accept`` names
        the rule. In ``report.json``, the ``state`` of a member can also be ``failing``
        or ``unknown``.
      - cluster - the role no longer takes ``cluster_system`` and ``cluster_tasks``.
        Use the role of the system.
      - drill - ``drill_log_reader`` no longer takes ``log4j``, ``juli`` and ``level``.
        Write ``any``, which now knows these logs.
      - elasticsearch - ``elasticsearch_node_roles`` is no longer set by default.
        A new cluster gets all default roles of its server, also ``ml``, ``remote_cluster_client``
        and ``transform``. A running one keeps its roles, also if you remove the variable.
        For the former default, or if your own tasks read the variable, set it to
        ``[master, data, ingest]``.
      - elasticsearch - a template or security role with a built-in name is refused,
        such as the index template ``logs`` of the former example. Rename it.
      - filters - ``node_other_sources`` and ``node_ipv6_sources`` are gone. They
        served only the variables of the roles.
      - heartbeat - on EL, the default of ``heartbeat_hbctl_path`` is ``/usr/sbin/hbctl``,
        because ``sudo`` does not look in ``/usr/local``.
      - heartbeat - the Python package in ``heartbeat.pyz`` is now ``module_utils.daemon``.
        Correct your scripts if they import it.
      - heartbeat, keepalived, pacemaker - a run is refused while another user can
        change a script that root runs. Give it another user, or copy it.
      - heartbeat, keepalived, tomcat - the first run restarts these daemons, one
        node at a time. The services of a heartbeat group restart with each move.
      - keepalived - ``arp_check`` with multicast needs ``keepalived_addresses`` for
        a member that is down. In your own template, add the peers to its line.
      - keepalived - on nodes with SELinux, the first run reloads keepalived. An own
        check that the policy has kept from running then begins to count.
      - keepalived, pacemaker - the programs ``steadfast-run``, ``steadfast-check``,
        ``steadfast-arp-check``, ``steadfast-firewall-check``, ``check``, ``cloud-address``,
        ``link``, ``fence-link``, ``start-guard`` and ``root-trust`` are no templates
        any more. A template of yours with such a name is not used.
      - mod_jk - a request whose Tomcat dies is no longer repeated, so that it cannot
        end the next one. It gets 502. To repeat a GET as before, set ``recovery_options``
        to 19 in ``mod_jk_worker_options``.
      - mod_jk - each request has a new connection to Tomcat, so that a failover no
        longer gets slower with the number of idle connections. ``mod_jk_sysctl``
        has three new kernel settings for the balancers. To keep the pool, add ``-DisableReuse``
        to ``mod_jk_options``. Your own templates keep the former behaviour.
      - 'modules - ``cluster_health`` and ``cluster_state`` are internal now. Use
        ``SYSTEM_info``, or ``tasks_from: verify``. Do not rely on their options and
        results ``absent``, ``baseline``, ``expected``, ``last``, ``msg``, ``notes``,
        ``parts``, ``problems``, ``state``, ``strict``, ``verdict`` and ``wait``.'
      - modules - the internal ``cluster_lock_check`` is now a part of ``cluster_lock``.
      - node - ``node_members`` are now the host's own clusters in the inventory,
        whichever roles the play has. If you name a cluster's group only beside its
        role, move that variable into the inventory, or set ``node_members``.
      - node - the role no longer checks the systems that follow it. So a chore may
        be done before the plan of a system refuses, and ``--check`` says "not checked"
        for what depends on a pending chore.
      - node - the role no longer makes the settings of a system. A task of yours
        that needs them has to come after the role of that system.
      - node - with ``node_manage_ssh_trust``, a member's key is no longer accepted
        from an address that only the variables of a system name, such as a second
        link of corosync.
      - node_info - the option ``wait`` and the result ``problems`` are gone. Use
        the playbook ``node_verify``.
      - pacemaker - on EL, resources get the documented stickiness of 100 instead
        of 1. To keep 1, set it in ``pacemaker_resource_defaults``.
      - pacemaker - the playbook no longer plans the cluster twice. So it may install
        and start qnetd before the plan of the cluster refuses.
      - redis_cluster - ``redis_cluster_require_full_coverage`` is now ``false``,
        so that the loss of one shard does not stop the others. The next run sets
        it without a restart.
      - tomcat - the AJP connector and ``tomcat_executor`` have up to 1000 threads
        in place of 200, so that a busy Tomcat still answers the ping. Up to 1000
        threads can send sessions to the peers at once, in place of 25. The first
        run restarts the Tomcats one at a time. In that run, session values that were
        changed without ``setAttribute`` are still lost.
      release_summary: Closes several ways by which a local user could become root,
        so upgrade soon. The role of each system works alone. ``make rehearse`` tries
        your own inventory in containers. Pacemaker gets SBD, and a template for its
        CIB.
    fragments:
    - 3.0.0.yml
    release_date: '2027-01-04'
  4.0.0:
    changes:
      breaking_changes:
      - Step 1 of the upgrade - with your present version, finish each interrupted
        run, and see that ``SYSTEM_verify`` passes. Back up Redis and Elasticsearch.
      - Step 2 of the upgrade - install 4.0.0 on all controllers, and follow the entries
        below. Do not run an earlier version on an upgraded node.
      - Step 3 of the upgrade - take one cluster at a time, back ends first, and keepalived
        last. Run its main playbook with ``--check --diff``, read the plan, and run
        it without these options. Do that before you use a verb or a drill.
      - Step 4 of the upgrade - expect these restarts, one node at a time. heartbeat
        hands over its groups, and restarts; the services of a group restart with
        each move. Each Tomcat restarts. keepalived, Apache, Redis, Elasticsearch,
        corosync, Pacemaker and their resources keep running. If you come from 2.0.0,
        keepalived restarts, too.
      - all roles - a playbook that does not use ``ha_resource`` now refuses it. All
        playbooks refuse an empty ``-e target``. Remove these from your commands.
      - all roles - a timer far outside of its plausible range is refused. Correct
        its unit, or add the name of the variable to ``ha_accept``.
      - all roles - a value is refused if it has a character that its configuration
        file cannot hold. Examples are a blank or ``%`` in a directory of a service,
        ``{`` in ``corosync.conf``, ``${`` in a password of Tomcat, or ``{#`` without
        ``!unsafe``. The message names the variable and the character. Choose another
        value.
      - 'all roles - a value that YAML or an INI inventory has changed is refused,
        such as the password ``0123``, the version ``8.10`` or ``051`` as a router
        id. So is ``yes`` or ``true`` as a password or in an environment, and, before
        ansible-core 2.19, each password that is a number without quotes. Run ``--check``
        once. A running cluster has the changed value. To keep it, write that value
        in quotes: ``''83''`` for ``0123``, and ``''True''`` for ``true``. ``ansible
        HOST -m debug -a var=NAME`` shows it. See ``docs/systems/variables.md``.'
      - all roles - a variable whose name is nearly one of ours is refused, such as
        ``redis_cluster_tls`` for ``redis_cluster_tls_enabled``. Run ``--check`` once.
        Before you correct such a name, read what the right variable will change.
        If the variable is your own and none of your files reads it, add its name
        to ``ha_accept``. See ``docs/systems/variables.md``.
      - all roles - each parser has limits of size, nesting, includes and expansion.
        ``docs/your-files.md`` lists them.
      - all roles - verify fails if the cluster would not survive the loss of a node,
        also if you have stopped or drained the standby, or have named it in ``SYSTEM_absent_members``.
        If a schedule or a play verifies during such work, accept the findings that
        the error names, such as ``-e ha_accept=no-standby``. Main runs, verbs and
        ``maintain`` still only warn.
      - all roles - your own templates have to be in UTF-8. Convert another one with
        ``iconv -f ISO-8859-1 -t UTF-8``. A BOM is dropped, and CRLF becomes LF. An
        XML file that declares another encoding now declares UTF-8, in which it is
        written. A file that changes by this causes one reload or restart.
      - all systems - a failed change no longer stays in force. If a later role of
        your play completes it, set ``ha_keep_failed_change`` to true. If a right
        change is taken back because your service is slow, raise ``SYSTEM_settle_timeout``.
      - all systems - a firewall change that admits fewer sources to the port of a
        running service needs consent. Add ``-e ha_accept=shuts-out-clients`` for
        that run.
      - all systems - verify fails with ``unfinished-change`` after an interrupted
        run. Run the playbook of the system again.
      - drill - a probe with ``read_command`` fails the drill if an acknowledged write
        is lost. To allow that, give it a budget with ``lost_writes``.
      - drill - for each VIP with a check, the standard series also stops and freezes
        your service on the holder. A cluster that only watches the process or the
        unit now fails, because it misses a frozen service. Add ``health_checks``.
        To play only the former steps, write them into ``drill_series``.
      - elasticsearch - **backups of earlier versions lack all data streams**, and
        all indices whose name begins with a dot. On version 7, they also lack closed
        indices. Run ``elasticsearch_backup`` now. ``elasticsearch_snapshot_indices``
        is now ``["*"]``. Remove ``-.*`` from your own value, and from your snapshot
        policies. The same holds for the option ``indices`` of the module ``elasticsearch_snapshot``.
      - elasticsearch - ``${NAME}`` in ``elasticsearch_config`` is refused if the
        unit does not set that variable. If a drop-in of your own sets it, move the
        line to ``elasticsearch_unit_extra``.
      - elasticsearch - ``elasticsearch_restore_drill`` fails if the snapshot lacks
        an index or a data stream that existed when it was taken. To test a snapshot
        of a part of your data, name that part in ``elasticsearch_snapshot_indices``.
      - elasticsearch - a new cluster has a login and TLS, unless you set ``elasticsearch_security_enabled``
        to false. The nodes generate the password and the CA, and the result says
        how to read them. A cluster that exists stays as it is, and its plan warns
        if it is open. To close it, set that variable to true, and run with ``-e ha_accept=split-during-change``.
        In a template of your own, use ``computed.security_enabled`` and ``computed.own_tls``,
        as that of the role does.
      - elasticsearch - another HTTP port, fewer addresses, a switch of TLS for HTTP,
        a certificate with fewer names, a new password in ``elasticsearch_users``,
        and fewer rights for a user or a role need ``-e ha_accept=shuts-out-clients``.
      - elasticsearch - the next run removes ``/etc/apt/sources.list.d/steadfast-elasticsearch.sources``.
        If the machine also had Elastic's own source, apt refused all sources. The
        role now keeps its source to itself. If Kibana or Filebeat came from that
        file, add Elastic's line.
      - elasticsearch - verify fails for ``repository-unwritable``, ``no-replica``,
        ``copies-on-one-machine`` and ``allocation-off``, and for a shard with one
        copy during a drain. One data node, and an index template of the inventory
        without replicas, stay warnings. Remove the cause, or name the finding in
        ``ha_accept``.
      - elasticsearch_info - the return value ``snapshots`` is now ``contents.snapshots``.
      - 'heartbeat - the daemon no longer reads files in UTF-16, and the plan refuses
        a node that has one, before any restart. Convert each such file on the node:
        ``text=$(iconv -f UTF-16 -t UTF-8 FILE) && printf ''%s\n'' "$text" > FILE``.
        That keeps its mode.'
      - heartbeat - verify fails with ``network-answers-arp`` if the network answers
        ARP in place of a peer, because a power loss would move no service. Let the
        nodes ping each other, and set ``heartbeat_network_answers_arp`` to true.
      - heartbeat, keepalived, pacemaker - the holder of a cloud address asks its
        provider every 90 s, and no longer every 10 s. Without ``status_command``,
        it repeats ``assign_command`` every 6 minutes. So it takes longer to notice
        that another node has taken the address. If your provider allows more calls,
        set ``interval`` to 10 in ``cloud_address``. Run the playbook of the system
        once; the holder then assigns the address again.
      - 'keepalived - ``arp_check`` is now on for most new entries of ``keepalived_instances``,
        so a backup that hears no adverts does not become a second master. A running
        instance keeps its setting, also if you remove the key, and the plan warns
        if it is off. Add ``arp_check: true`` to it, or ``arp_check: false``. With
        multicast, the check needs ``keepalived_addresses`` for a member that is down.
        See ``docs/systems/keepalived-options.md``.'
      - keepalived - ``arp_check`` waits only for a holder that answers a ping at
        the VIP, or whose keepalived still runs this check. Let the members ping the
        VIP. A group that has the check is reloaded once, because its timeout is longer.
      - keepalived - in the list ``keepalived_scripts[].check``, an entry with a blank
        is refused, because keepalived would split it. The first entry may have blanks,
        and so may an option with its value. Write an entry for each argument, or
        put single quotes into the entry.
      - keepalived - the plan refuses a new ``no_accept`` or ``vrrp_strict`` for a
        VIP at which a checked service listens. If you mean that, add ``strict-mode``
        to ``ha_accept``.
      - keepalived, heartbeat and pacemaker - verify fails with ``service-config-invalid``
        if a running nginx, HAProxy or Apache would not start again with its files.
        It did not test a running nginx, and only warned of the others. Correct the
        file that it names.
      - keepalived, heartbeat, pacemaker - the plan refuses a VIP on the interface
        of another network (``vip-on-wrong-interface``), and verify fails for it.
        Clients do not learn of a failover there. Correct the interface. If both interfaces
        are in the same VLAN, add this name to ``ha_accept``. If the interface has
        no fixed address, only a run that puts the VIP there is refused, and verify
        warns.
      - keepalived, heartbeat, pacemaker - the plan refuses a VIP whose prefix takes
        the route to other members away, such as a ``/24`` on ``lo`` (``vip-hides-members``).
        Pacemaker fenced one node after the other for it. Correct the prefix or the
        interface.
      - make - the targets of a clone, such as ``make rehearse``, run on Python 3.15
        and ansible-core 2.22. They download that Python if the machine has none.
        Without access to the internet, install it first. The collection itself still
        runs on ansible-core 2.16 and newer.
      - pacemaker - a change after which a resource fails is taken back, also if Pacemaker
        could start that resource on another node. See ``docs/systems/pacemaker-take-back.md``.
      - pacemaker - a new service or address starts before the resources that depend
        on it get their constraints. So these are no longer restarted. Restart a service
        yourself if it has to notice the new resource.
      - 'pacemaker - values that a fence agent does not understand are refused: seconds
        with a unit, ``y``, ``n``, ``t`` or ``f`` for a boolean, and a plug with a
        blank. Write ``10`` for ``10s``, ``true`` or ``false``, and the number or
        UUID of the plug.'
      - 'pacemaker - verify fails for a resource of ``pacemaker_cib_template`` that
        an operator has deleted or stopped. Run the role once after the upgrade: it
        records the resources and locations of the template on the nodes. Until then,
        a ban in the template counts as made by hand.'
      - pacemaker - verify fails if no other node would use a fence device for a member.
        It asks the fencer, so it notices a device that does not know the name of
        a node, or is banned from the others. All devices of one fence level have
        to answer. Correct ``nodes``, ``ports`` or the ban.
      - pacemaker - verify fails with ``no-takeover`` if a ban that was made by hand
        leaves a resource without a standby, and with ``maintenance-left-on`` for
        a resource that was set to unmanaged by hand. If you want that limit, declare
        it in ``pacemaker_locations`` or in the ``meta`` of the resource.
      - pacemaker - verify fails with ``sbd-disk-lost`` if a node cannot read most
        disks of SBD. While sbd would reset a node for that, an uninstall refuses,
        and so does a run that stops Pacemaker. Bring the disks back, or see ``docs/systems/pacemaker-sbd.md``.
      - redis_cluster - a change needs your consent if it takes a login, a right,
        an address or a command from a connected client, or asks it for a certificate.
        Change that client first, or add ``-e ha_accept=user-loses-rights`` or ``-e
        ha_accept=shuts-out-clients``, as the refusal says.
      - redis_cluster - a run is refused if the inventory gives all instances other
        ports. It formed an empty second cluster, and its firewall no longer closed
        the ports of the first one. If you want a second cluster on these hosts, add
        ``-e ha_accept=second-cluster``.
      - redis_cluster - after a crash, a master starts only when a replica has taken
        over. So a kill moves the master, until the failback a minute later. While
        a replica is frozen, its crashed master stays down. Run the playbook once
        to install this. No instance is restarted for it.
      - redis_cluster - each backup gets a new directory below ``ha_backup``, such
        as ``backup/20270106T023000Z-db1``, and none is deleted. Change scripts that
        expect the files in ``ha_backup`` itself, and remove old backups yourself.
        A restore takes the newest one, and still finds a backup of 2.0.0 or 3.0.0.
      - redis_cluster - in AWX, a backup into the directory or the container of the
        job is refused, because AWX deletes both. Set ``ha_backup`` to a mounted volume.
      - redis_cluster - the plan refuses a new ``min-replicas-to-write`` above ``redis_cluster_replicas``,
        because each write would fail. Lower it, or accept ``writes-need-all-replicas``
        if each shard has enough replicas.
      - tomcat - a new cluster encrypts its sessions with a generated key. A running
        cluster stays as it is, and its plan warns. To switch it, set ``tomcat_encryption_enabled``
        to true, and run once with ``-e ha_accept=replication-changes``; that ends
        all sessions. Set it to false to keep clear text.
      - tomcat - the default of ``tomcat_firewall_check_enabled`` is false, and no
        longer empty, if ``node_manage_firewall`` is null. You need no step.
      - tomcat - the plan refuses to stop or drain a Tomcat of a cluster that still
        runs with the files of 2.0.0, because it cannot send the session values that
        were changed in place. Its first restart loses those values. So choose a time
        with few users, and add ``-e ha_accept=sessions-not-copied:unknown`` to that
        run.
      - tomcat - the shell of ``catalina.sh`` no longer acts on ``tomcat_java_options``,
        and on ``JAVA_OPTS`` in ``tomcat_environment``. Quotes, ``$CATALINA_BASE``
        and the variables of ``tomcat_environment`` work as before. Set other variables
        in ``tomcat_environment``, and replace ``$(command)`` by a fact of Ansible
        or a linked ``bin/setenv.sh``. If a quote is in the middle of an option, put
        the whole option into quotes. If the shell has changed an option of an instance
        until now, that instance restarts.
      - tomcat - to change the access rules of a running site, add ``-e ha_accept=shuts-out-clients``.
        To remove a port that has no mounted page, add ``-e ha_accept=service-ends``.
      - tomcat - verify fails with ``directory-not-writable`` if only some Tomcats
        can write to a directory of ``tomcat_writable_dirs``. If the hosts share it,
        give the user of Tomcat the same id on all.
      - tomcat - verify fails with ``sessions-out-of-date`` while a Tomcat lacks session
        writes; it only warned. Until step 3 of the upgrade, no Tomcat restarts itself,
        and each Tomcat that was cut off counts as out of date.
      - tomcat - with encrypted sessions, an upgrade from a Tomcat before 10.1.56
        to a later one needs your consent, because the two cannot read each other's
        messages. Add the ``ha_accept`` that the refusal prints. Verify names such
        a mix as ``encryption-versions-differ``.
      - tomcat, elasticsearch - in a first run, in a run on a cluster that serves
        no client, and in ``tomcat_rotate``, a node that fails keeps its new files.
        So does an Elasticsearch node that fails in an upgrade.
      bugfixes:
      - adopt - **values that were not in UTF-8 were garbled without a warning**,
        also passwords. XML is now read in the encoding that it declares, and such
        a value in another file is refused with file and line. Search the directories
        that adopt has written, and their vaults, for the character U+FFFD.
      - all roles - the error for a password with ``{{`` could show a part of it.
      - all roles - while a member is down, verify no longer offers ``ha_accept``
        for other findings, which may be consequences.
      - all roles - with a misspelt ``-e target``, a verb worked on all clusters.
      - elasticsearch - a backup also has the templates, pipelines and policies of
        the cluster. Its result names what was left out.
      - elasticsearch - a backup first tests that all nodes write to the same repository.
      - elasticsearch - a drain or an undrain damaged ``cluster.routing.allocation.exclude._name``
        if an operator had set it as an array.
      - elasticsearch - a new node took the shared snapshot directory for its own
        uid, and all snapshots failed. A new account now gets the uid of the others,
        or the run refuses. If verify reports ``repository-unwritable``, give the
        account one uid on all nodes, and the directory to that uid.
      - elasticsearch - a run assigns shards again that the cluster has given up on.
      - elasticsearch - an upgrade of the package failed if the keystore had an older
        format, as from 7.17 to 8.19. The node stayed stopped.
      - 'elasticsearch - each run wrote some objects again: templates with ``lifecycle``
        or with the ``routing`` of an alias, and roles with ``query`` or ``remote_indices``.'
      - elasticsearch - if the server could not read a repository, backup and restore
        reported a missing master.
      - elasticsearch - restore prints the date of its snapshot, names older ones,
        and replaces closed indices of a data stream.
      - elasticsearch - the restore drill failed for each snapshot with a data stream,
        and for a closed index. A lifecycle policy no longer works on its copies.
      - elasticsearch - verify missed an index without a replica, unless it was on
        the elected master.
      - examples/site - ``site.yml`` ended with 0 after its own change had ended the
        service. It now ends with verify. Copy that play into your repository.
      - heartbeat - a password of a fence device that is not in UTF-8 reaches the
        agent unchanged.
      - heartbeat, keepalived, pacemaker - a cloud address no longer uses up the provider's
        quota, which could prevent the next failover. Calls that fail are repeated
        with growing pauses, and a ``status_command`` that does not know no longer
        causes a move each time.
      - keepalived - ``arp_check`` does not prevent a failover on a network that answers
        ARP for a dead master.
      - keepalived - ``arp_check`` hears the adverts of an instance with ``auth.type=AH``.
      - keepalived - keepalived 2.2.7 ignores an interface that was deleted and created
        again. Verify now fails for that, and a run restarts keepalived.
      - keepalived, heartbeat and pacemaker - ``nginx -t`` runs in a private mount
        namespace, and changes no file and no owner. That needs Linux 5.12.
      - keepalived, tomcat, checkup - files that include each other are refused at
        once. Reading them could take minutes.
      - node - your lines in ``/etc/hosts`` and similar files keep their line ends.
        A form feed no longer ends a comment.
      - pacemaker - ``pacemaker_maintenance`` took a value of ``maintenance`` that
        is no boolean for false, and ended maintenance mode.
      - pacemaker - ``pacemaker_maintenance``, ``pacemaker_cleanup`` and ``pacemaker_clear``
        failed if ``pacemaker_absent_members`` was no list.
      - pacemaker - a new resource that could not start stopped the resources that
        depend on it, and the former inventory did not bring them back.
      - pacemaker - an uninstall could fence a node whose resource did not stop. It
        now goes on only when fencing is off, and names that resource.
      - pacemaker - if the nodes did not join after a change of ``corosync.conf``,
        the cluster stayed in maintenance mode. The former file now returns.
      - pacemaker - runs and verify waited without end for a frozen Pacemaker or corosync.
        They now fail after 30 s, and name the daemon.
      - pacemaker - values of ``pacemaker_environment`` and ``pacemaker_sbd_options``
        are quoted where they need it.
      - pacemaker - verify did not notice a missing standby in a cluster without fencing,
        or for a clone that ran on one node only.
      - pacemaker - verify failed for sound clusters with SBD and the watchdog alone,
        with ``fence_sbd`` without ``devices``, and with a slow fence device.
      - pacemaker - with Pacemaker 3.0.2, ``fencing-enabled`` and the other new names
        in the CIB won over the properties of the role. A run now sets both names.
      - redis_cluster - a backup replaced the former one, also with empty snapshots.
      - redis_cluster - an upgrade to Redis 8.6 or 8.8 took no snapshots for a rollback,
        and the way back was not refused. A version that the role does not know now
        counts as one with a new data format.
      - redis_cluster - blanks and quotes in ``tls-key-file-pass``, and in other directives
        of ``redis_cluster_config`` that take one text, reach the server.
      - redis_cluster - if ``maxclients`` did not fit ``redis_cluster_limit_nofile``,
        each later run failed. The run now takes the lower value, as a start does.
      - redis_cluster - if a crashed master was back before the election, its replicas
        deleted writes that ``WAIT`` had confirmed.
      - redis_cluster - with ``redis_cluster_keep_clear_port`` and Redis 7.2 or newer,
        a drill called all members unreachable. It asked them by TLS at the port without
        TLS.
      - tomcat - ``-Dpw=Tr0ub$dor`` in ``tomcat_java_options`` reached Java as ``-Dpw=Tr0ub``,
        and a URL with ``&`` broke the start.
      - tomcat - a Tomcat that starts takes the sessions from a peer that serves and
        has all writes. It took them from the oldest peer, which could lack some.
      - tomcat - a cut or a pause in which no user wrote no longer makes a restart
        need your consent.
      - tomcat - a new host no longer gives a shared ``tomcat_application_dir`` to
        its own group, after which the other hosts could not read it. The plan refuses.
      - tomcat - with asynchronous copies, a rolling change could fail for attributes
        that a copy lacked. A Tomcat now sends them again before it stops.
      - tomcat, checkup - an ``Include`` of Apache is also followed if its line is
        continued, or its path has a blank.
      major_changes:
      - all systems - a run watches each step as a client, and takes a harmful change
        back. The next run finishes or undoes an interrupted change. See ``docs/systems/take-back.md``.
      - all systems - each node gets the command ``steadfast-health``, and a timer
        that runs it once a minute. It says whether the node serves and could take
        over, with the exit codes of Nagios. The next run installs it, and restarts
        no daemon for that.
      - all systems - with ``ha_metrics_directory``, each node writes the result of
        ``steadfast-health`` for node_exporter. One file of alert rules and one dashboard
        serve all systems. See ``docs/systems/monitoring.md``.
      - elasticsearch - a run writes a test document through each node after each
        step. After a harm, all nodes that it has changed go back, and so do the declared
        templates, repositories, policies and roles. See ``docs/systems/elasticsearch-changes.md``.
      - redis_cluster - a setting that needs no restart goes to one shard first, and
        each step is judged by a write. See ``docs/systems/redis-cluster-changes.md``.
      - tomcat - a Tomcat that lacks session writes after a cut or a pause restarts
        itself. It does so only if it has no write that a peer lacks, and if a peer
        serves. Only one restarts at a time, and at most five times in 15 minutes.
        See ``docs/systems/tomcat-sessions.md``.
      - tomcat - a run asks for the pages through the balancers after each step. After
        a harm, all Tomcats and balancers that it has changed go back, and not only
        the one that has failed. See ``docs/systems/tomcat-changes.md``.
      minor_changes:
      - all roles - a change can take longer than with 3.0.0, because the run watches
        each step. See ``docs/run-times.md``.
      - all roles - a run with nothing to do takes no lock. All clusters are read,
        planned and verified together.
      - all roles - each task that changes a node has a row in the plan. So some plans
        have more rows than before, for the same work.
      - all roles - from its first change on, a node keeps the compiled code of the
        modules in ``/run/steadfast-health``.
      - all roles - if the change of one cluster does harm, the run changes no later
        cluster of that system.
      - all roles - the records on the nodes have a format number. A file of a newer
        version is refused, and no longer called damaged. See ``docs/stored-files.md``.
      - all systems - a run no longer refuses a step because of an outage if clients
        are already without service, or if you return to the former configuration.
        It warns instead.
      - drill - ``drill_rejoin_playbook`` rebuilds a lost primary of a database, so
        that the drill ends with a whole cluster.
      - drill - if clients are not served again, the report names the cause.
      - drill - the plan and the report list what the series does not try. ``drill_vip_unit``
        names a service that the drill does not find.
      - drill - the probes ``http`` and ``command`` ask less often if their answers
        are slow. A probe that asks too seldom for its budget is inconclusive.
      - elasticsearch - ``steadfast-health`` keeps one hidden index with one document,
        ``steadfast-verify-health-*``, for its test write.
      - elasticsearch - if a setting changes that acts only on the master, a changed
        node becomes the master before the former one restarts.
      - examples - each page in ``docs/examples`` has a directory to rehearse. PostgreSQL
        and MariaDB get playbooks, and a probe that writes rows.
      - heartbeat, keepalived, pacemaker - ``cloud_address`` has the new key ``interval``,
        the seconds between two calls of ``status_command``.
      - keepalived - ``examples/prometheus/keepalived-exporter.conf`` lets an exporter
        read the status files in the sandbox.
      - node - a timer on the node undoes a firewall rule for the SSH port, or a kernel
        setting in ``net.*``, if it cuts Ansible off.
      - pacemaker - a run refuses a new link whose address does not answer a ping
        (``new-link-fails``), and waits for corosync before it starts Pacemaker.
      - pacemaker - a run watches as long as a changed monitor, health check or timer
        needs to fail. The plan prints that time, and marks what cannot be undone.
      - redis_cluster - a backup records the checksums of its snapshots, and a restore
        compares them first.
      - rehearsal - ``rehearse run PLAYBOOK`` runs any playbook on a kept twin while
        a client watches. ``shell``, ``list`` and ``remove`` manage kept twins.
      - rehearsal - ``shared`` in ``rehearsal.yml`` gives all machines of a twin one
        directory.
      - rehearsal - the installed collection has the command ``rehearsal/rehearse``,
        which uses your own Ansible. It needs no clone. See ``docs/rehearse.md``.
      - rehearsal - with ``--from``, ``report.md`` is a short text for a merge request.
        It has both commits, what clients noticed, the plan, the changed tasks and
        their diffs. The chart shows the whole run. A change that was taken back fails,
        also if a play rescues it.
      - tomcat - the rule ``parameters-dropped`` refuses a new ``maxPostSize`` or
        ``maxParameterCount`` of 0. Tomcat then drops what users send; -1 means no
        limit.
      release_summary: The defaults are safer. The crash of a Redis master no longer
        loses writes that ``WAIT`` has confirmed. A backup of Elasticsearch has the
        data streams. Verify fails without a standby. New clusters of Elasticsearch
        have a login and TLS, and new Tomcat clusters encrypt their sessions. A run
        takes a harmful change back. Before you upgrade, read the porting guide below.
        From 2.0.0, also read that of 3.0.0. ``docs/limits.md`` has the known limits.
      security_fixes:
      - elasticsearch - ``git add .`` took the keys in ``elasticsearch_ca_dir``. The
        next run writes a ``.gitignore`` there. If the keys are in your repository
        already, remove them, and run ``elasticsearch_rotate -e ha_secrets=ca``. In
        AWX, a run refuses to write a CA into a directory that ends with the job.
      - heartbeat - ``heartbeat_to_pacemaker`` copied the password of a ``stonith_host``
        line into its output, and into a comment of ``pacemaker_from_heartbeat.yml``.
        If that file is in your repository, remove the comment, and change the password.
      - mod_jk - on Debian and Ubuntu, systemd creates ``/run/lock/apache2`` at boot.
        A local user could take that name first, and Apache then did not start.
      - pacemaker - a removed member loses the keys for ``fence_xvm`` and Pacemaker
        Remote, and each copy of the CIB, also in an adopted cluster. It also loses
        ``pacemaker.log`` if the CIB has passwords. Members that an earlier version
        has removed may still have these. Delete them there, or replace them.
      - redis_cluster - ``git add .`` no longer adds a new backup. Check that your
        repository has no earlier one.
    fragments:
    - 4.0.0-cloud.yml
    - 4.0.0-drills.yml
    - 4.0.0-elasticsearch.yml
    - 4.0.0-files.yml
    - 4.0.0-health.yml
    - 4.0.0-keepalived.yml
    - 4.0.0-pacemaker-take-back.yml
    - 4.0.0-pacemaker.yml
    - 4.0.0-redis-take-back.yml
    - 4.0.0-rehearsal.yml
    - 4.0.0-take-back-tomcat-elasticsearch.yml
    - 4.0.0-take-back.yml
    - 4.0.0-text.yml
    - 4.0.0-tomcat.yml
    - 4.0.0-variables.yml
    - 4.0.0.yml
    modules:
    - description: Save the state of a node before a change, or restore it.
      name: cluster_checkpoint
      namespace: ''
    - description: Decide whether a step has done harm.
      name: cluster_judge
      namespace: ''
    - description: Compose the last message of a failed change.
      name: cluster_report
      namespace: ''
    - description: Check and convert the variables of a playbook that runs no role.
      name: cluster_variables
      namespace: ''
    - description: Ask as a client, and read the node, for one round of a watch.
      name: cluster_watch
      namespace: ''
    - description: Plan the way back of a failed change.
      name: cluster_way_back
      namespace: ''
    - description: Note the result of a series of drills on a node.
      name: drill_record
      namespace: ''
    - description: Install the command steadfast\-health and its timer.
      name: health_command
      namespace: ''
    plugins:
      filter:
      - description: Choose what a node does with its checkpoint after a failed change.
        name: cluster_last_step
        namespace: null
      - description: Quote a value for an environment file.
        name: environment_value
        namespace: null
      - description: Write the arguments of a directive of redis.conf.
        name: redis_cluster_arguments
        namespace: null
      - description: Escape options of Java for catalina.sh.
        name: tomcat_shell_options
        namespace: null
    release_date: '2027-01-06'
