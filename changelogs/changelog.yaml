ancestor: null
releases:
  0.1.0:
    changes:
      major_changes:
      - drills - break a running cluster on purpose, measure what a client saw meanwhile,
        and judge it against a budget.
      - heartbeat daemon - reads ``ha.cf``, ``authkeys`` and ``haresources``, speaks
        the Linux-HA 3.0.6 wire protocol and moves a VIP with the standard library
        of Python 3.9 and newer alone.
      - role heartbeat - deploys the daemon as one reproducible artefact, validates
        on every node before any node changes, and changes one node at a time.
      release_summary: 'The foundation: a heartbeat pair from bare nodes to a proven
        VIP failover in one command.'
    fragments:
    - 0.1.0-foundation.yml
    release_date: '2026-11-20'
  1.0.0:
    changes:
      breaking_changes:
      - After the upgrade, run your playbook once. Until then, verify fails for prerequisites
        of which a node has no record.
      - The modules ``failover_*`` are now ``drill_*``. The arguments of a fault are
        in ``options``.
      - The playbooks ``heartbeat_switch`` and ``redis_cluster_failover`` are now
        ``SYSTEM_move``. ``pacemaker_standby`` is ``pacemaker_drain``. ``elasticsearch_rolling_restart``
        and ``elasticsearch_snapshot`` are ``elasticsearch_restart`` and ``elasticsearch_backup``.
      - The playbooks take ``ha_node``, ``ha_resource`` and ``ha_backup``, in place
        of ``node``, ``resource``, ``redis_cluster_backup_dir`` and ``elasticsearch_repository``.
      - The variable ``drill_lead_ms`` is now ``drill_baseline_ms``. ``drill_max_downtime``
        replaces ``drill_fault_seconds`` and ``drill_away_seconds``.
      - The variables ``gameday_drills``, ``gameday_seed`` and ``gameday_dir`` are
        now ``drill_gameday``, ``drill_seed`` and ``drill_report_dir``.
      - role elasticsearch - accepts only Elastic's key for the repository. For a
        mirror with its own key, set ``elasticsearch_repository_key_fingerprint``.
      - role elasticsearch - the unit allows a system call that searches of version
        9 need. The first run restarts the nodes one at a time.
      - role heartbeat - refuses files that it did not write. Set ``heartbeat_keep_config``
        or ``heartbeat_replace_config``.
      - role heartbeat - refuses the strategy ``free``. The module ``heartbeat_plan``
        is now ``heartbeat_step``.
      - role heartbeat - verify fails if a service at a VIP cannot be asked, or has
        an HTTP status of 500 or more. See ``ha_client_ports``.
      - role node - ``node_manage_hostname`` is off by default.
      - role node - opens the members' ports in a firewalld or ufw that is on. ``node_manage_firewall``
        set to false keeps it from that.
      - role node - refuses a distribution that is of neither the family Debian nor
        the family RedHat.
      - role node - turning off ``node_manage_firewall`` under a running cluster needs
        ``node_allow_unsafe_change``.
      - role node - turning off ``node_manage_ssh_trust`` or ``node_manage_hosts``
        removes what the role has written.
      bugfixes:
      - A stopped run prints its reason once, and no error of Python, also if there
        are more hosts than forks.
      - With ``serial``, each batch that stops prints its own reason.
      - With ansible-core 2.16 and ``log_path``, a run no longer hangs when it prints
        its plan.
      - heartbeat daemon - a masked service no longer counts as running, and a running
        service whose unit or script is gone does not start on a second node.
      - playbook redis_cluster_spread - right after a boot it waits for the replicas
        that it needs. It ended green without a failover.
      - role drill - the values of ``drill_power_environment`` are no longer hidden
        in all later output.
      - role elasticsearch - on EL, installs ``tar``, and for the repository ``dnf-plugins-core``
        and ``gnupg2``.
      - role keepalived - ``preempt_delay`` had no effect on the preferred node, which
        started in the state MASTER.
      - role keepalived - a run with ``keepalived_version`` no longer fails at an
        undefined variable.
      - role mod_jk - on EL, the default site of ``mod_ssl`` no longer hides a site
        with TLS and without ``server_name``.
      - role node - the verify of each system shows the time source, the offset and
        the disks of the nodes again.
      - role tomcat - compiled JSPs are removed when the version of Tomcat has changed.
      - roles keepalived, redis_cluster - a daemon whose unit was edited by hand is
        restarted with the repaired unit.
      known_issues:
      - role drill - a ``reboot`` does not wait for a failback. If the node is back
        within seconds, the drill can fail although the cluster works. ``docs/drills/run.md``
        shows how to measure both moves.
      - role drill - it does not check that its own Elasticsearch index has replicas.
        On disks above the low watermark it injects the fault, and then fails with
        "the primary is unassigned".
      - role heartbeat - verify does not notice a damaged ``heartbeat.pyz`` while
        the daemon runs. Its next start fails. The main playbook repairs the file.
      major_changes:
      - A step that can lose data or give two holders is refused without consent.
        What was stopped or drained by hand stays so.
      - All systems have the playbooks ``SYSTEM_drain``, ``_undrain``, ``_restart``,
        ``_rotate`` and ``_uninstall``, and where they apply ``_move``, ``_backup``
        and ``_restore``. Their variables are the same, such as ``ha_node``.
      - Before a run installs anything, it asks the package manager for all packages.
        A refusal names package, repository and variable.
      - Each configuration file comes from a template that you can replace.
      - Each run and each verify playbook asks the service as a client would.
      - Each run tests the new files on all nodes, and prints a plan with the effect
        on clients, before it changes a node.
      - New roles ``keepalived``, ``pacemaker``, ``redis_cluster``, ``elasticsearch``,
        ``tomcat`` and ``mod_jk``.
      - The playbook ``checkup`` reports what will hurt on a bad day in any cluster
        of the six systems. ``adopt`` writes the variables to take it over.
      - The playbook ``heartbeat_migrate`` replaces a running Linux-HA pair. ``heartbeat_to_pacemaker``
        moves a pair to Pacemaker.
      - The playbook ``maintain`` patches and reboots the nodes of all clusters, one
        at a time.
      - The roles have the packages, repositories and paths of Ubuntu 22.04 and 24.04,
        and of RHEL, Rocky and Alma 9 and 10. They are only rendered in tests.
      - The secrets are removed from a node that leaves its cluster.
      - With SELinux on Debian, the roles add the rules that its policy lacks. The
        domains of corosync and Pacemaker become permissive.
      - heartbeat daemon - ``hbctl drain`` keeps all groups off a node, also after
        a reboot.
      - heartbeat daemon - a group moves after 30 removals of its addresses in a minute,
        not after 3. So ``netplan apply`` moves nothing.
      - heartbeat daemon - monitors services, fences, and supports IPv6, serial lines,
        hooks, metrics and the tools of Linux-HA.
      - role drill - the playbook ``steadfast.ha.drill`` finds the cluster, and derives
        its budgets from the cluster's timers.
      - role elasticsearch - runs the versions 8 and 9, takes PKCS#12 files, and refuses
        an upgrade that an old index would stop.
      - role node - refuses a first start if a firewall would block the members or
        all clients.
      - role node - sets up networks, bonds, firewall, time, shared disks and SELinux.
      - roles redis_cluster, keepalived - labels and units fit the SELinux policy
        of EL.
      minor_changes:
      - Runs on ansible-core 2.16 to 2.22. ``docs/tested.md`` says which system has
        run on which version and distribution.
      - The callback ``steadfast.ha.brief`` prints plan, changes, warnings and result,
        and not each task.
      - heartbeat daemon - needs less processor time at rest and at its start, and
        takes many addresses faster.
      - role heartbeat - the default timers are ``heartbeat_keepalive=200ms`` and
        ``heartbeat_deadtime=2``. If you have set only a longer keepalive, set the
        deadtime, too.
      release_summary: Six systems from Jinja templates, and a drill in one command
        for each of them.
      removed_features:
      - The command line of the drill, the probe ``stream``, the comparison with an
        earlier report, and the module ``failover_clock``.
      - The filters ``node_hosts``, ``node_openings``, ``node_authorized_keys`` and
        ``node_known_hosts``.
      - The playbook ``tomcat_rolling_deploy``. Change ``tomcat_applications``, and
        run the main playbook.
      - The variables ``elasticsearch_restart_older_than``, ``elasticsearch_snapshot_name``
        and ``pacemaker_rotate_*``.
      - role elasticsearch - version 6.
      security_fixes:
      - Diffs and plans also hide a secret that a change replaces or removes.
      - heartbeat daemon - a flood of unsigned datagrams no longer ends the daemon.
      - heartbeat daemon - heartbeats that were recorded during a partition no longer
        revive a dead node when they are more than 10 s late.
      - heartbeat daemon - replayed datagrams of a dead node no longer keep a starting
        node from taking the VIP.
      - role keepalived - the user of the checks can no longer have the service of
        a removed check restarted.
    fragments:
    - 1.0.0-summary.yml
    modules:
    - description: Find the members of clusters on a host.
      name: checkup_info
      namespace: ''
    - description: Run a step of a check\-up or an adoption.
      name: checkup_step
      namespace: ''
    - description: Connect to the services as a client.
      name: cluster_client
      namespace: ''
    - description: Check that packages are available.
      name: cluster_packages
      namespace: ''
    - description: Plan the change of a cluster.
      name: cluster_plan
      namespace: ''
    - description: Record what a node has before a system changes it.
      name: cluster_record
      namespace: ''
    - description: Render the templates of a host, and test them on its node.
      name: cluster_render
      namespace: ''
    - description: Record the result, and release the lock.
      name: cluster_result
      namespace: ''
    - description: Fail on every host, and print the reason once.
      name: cluster_stop
      namespace: ''
    - description: Return a node to what it had before a system.
      name: cluster_uninstall
      namespace: ''
    - description: Compute the values that depend on several hosts.
      name: cluster_values
      namespace: ''
    - description: Read a node for a drill (internal).
      name: drill_node
      namespace: ''
    - description: Run one phase of a drill (internal).
      name: drill_step
      namespace: ''
    - description: Validate or change an Elasticsearch node.
      name: elasticsearch_step
      namespace: ''
    - description: Do one step of the migration of a heartbeat node.
      name: heartbeat_migration
      namespace: ''
    - description: Run a step of the role heartbeat on a node.
      name: heartbeat_step
      namespace: ''
    - description: Run a module without logging its arguments.
      name: hide_arguments
      namespace: ''
    - description: Decide about a reload of all nodes at the same moment.
      name: keepalived_schedule
      namespace: ''
    - description: Compare a node with its new keepalived configuration.
      name: keepalived_step
      namespace: ''
    - description: Plan a patch night.
      name: maintain_step
      namespace: ''
    - description: Run a step for the prerequisites of a node.
      name: node_step
      namespace: ''
    - description: Carry out one step from heartbeat to Pacemaker, or back (internal).
      name: pacemaker_migration
      namespace: ''
    - description: Decide the next step from heartbeat to Pacemaker, or back (internal).
      name: pacemaker_migration_plan
      namespace: ''
    plugins:
      callback:
      - description: Show plans, changes, warnings and errors, and little else.
        name: brief
        namespace: null
      filter:
      - description: List why hosts have not finished their part of a change.
        name: cluster_failures
        namespace: null
      - description: Read the variables of a role for a distribution.
        name: distribution_vars
        namespace: null
      - description: Replace or add directives in the text of ha.cf.
        name: heartbeat_override
        namespace: null
      - description: Convert the files of heartbeat to variables of the role pacemaker.
        name: heartbeat_to_pacemaker
        namespace: null
      - description: Compute how long a failover of keepalived takes at most.
        name: keepalived_failover_bounds
        namespace: null
      - description: Spell worker options as mod\_jk does.
        name: mod_jk_directives
        namespace: null
      - description: Join an address and a port for Apache.
        name: mod_jk_endpoint
        namespace: null
      - description: List the IPv4 addresses that stay on a node.
        name: node_own_addresses
        namespace: null
      - description: Compute how long corosync needs to notice a lost node.
        name: pacemaker_detection_ms
        namespace: null
      - description: Compute how long Pacemaker waits for its updates about a lost
          node.
        name: pacemaker_settling_ms
        namespace: null
      - description: Write a dictionary as XML attributes.
        name: tomcat_attributes
        namespace: null
      - description: List the addresses from which the balancers reach a Tomcat.
        name: tomcat_balancer_addresses
        namespace: null
      - description: Expand the short name of a valve or an interceptor.
        name: tomcat_class
        namespace: null
      - description: Decide whether verify judges a cluster by what its nodes have.
        name: tomcat_discovery
        namespace: null
      - description: List the ports of one kind of all Tomcat instances on a host.
        name: tomcat_ports
        namespace: null
      - description: Convert the names of send options to Tomcat's number.
        name: tomcat_send_flags
        namespace: null
      lookup:
      - description: List what a drill has to do next (internal).
        name: drill_pending
        namespace: null
    release_date: '2026-12-31'
  2.0.0:
    changes:
      breaking_changes:
      - Step 1 of the upgrade - with 1.0.0, finish each interrupted run, and see that
        ``SYSTEM_verify`` passes. Run ``redis_cluster_backup`` and ``elasticsearch_backup``.
        There is no way back, because 1.0.0 cannot read the records that 2.0.0 writes
        on the nodes.
      - Step 2 of the upgrade - install 2.0.0 on all controllers, and follow the entries
        below. The first example of each system needs no change. Add new features,
        such as ``health_checks``, only after the upgrade. A later run of 1.0.0 takes
        security fixes back, and then calls ``record.json`` damaged. Do not remove
        that file. Run 2.0.0 again.
      - Step 3 of the upgrade - take one cluster at a time, back ends first, and keepalived
        last. Run its main playbook with ``--check --diff``, read the plan, and run
        it without these options. Do that before you use a verb or a drill.
      - Step 4 of the upgrade - expect these restarts, one node at a time. heartbeat
        hands over its groups, and restarts; the services of a group restart with
        each move. Each Redis instance, Elasticsearch node and Tomcat restarts. Apache
        only reloads. So does keepalived, except in the case of scripts that is named
        below. corosync, Pacemaker and their resources go on. If no other node can
        take over, the plan refuses a restart, and prints how to accept it.
      - all playbooks - ``--check`` fails if the cluster is not healthy and the plan
        has no step, as the run itself would. Repair the cluster first.
      - all playbooks - if a verb or verify works on several clusters, ``ha_result``
        has a list in ``clusters``. For one cluster it is as before.
      - all playbooks - without ``target``, a playbook takes all clusters of its system
        that the inventory names in ``SYSTEM_group`` or ``SYSTEM_members``, and not
        only the group with the name of the system. To work on one, add ``-e target=GROUP``.
        A playbook that reaches no host fails.
      - all roles - ``heartbeat_allow_unsafe_change``, ``keepalived_allow_unsafe_change``,
        ``node_allow_unsafe_change``, ``redis_cluster_allow_unsafe_change``, ``elasticsearch_allow_unsafe_change``,
        ``tomcat_allow_unsafe_change`` and ``tomcat_allow_data_loss`` are removed.
        If one is on, the run stops. Delete them. A refusal now prints the ``ha_accept``
        for its one risk.
      - all roles - a change is refused if root would run or load a file that another
        user can change, such as an included file of Apache or a script of heartbeat.
        The refusal names the path. Make root its owner, and let no other user write
        to it.
      - all roles - a directory with entries that the role has not written keeps its
        owner and mode. If these do not fit, the plan refuses, and says what to set.
      - all roles - a host in two clusters of one system is refused. Take it out of
        one.
      - all roles - a plan refuses a ``high`` finding that the change would add, such
        as storage without fencing, or a port without a login. Correct it, or add
        its name to ``ha_accept``. A finding that the cluster has already is a warning
        in the plan.
      - all roles - a run that would leave a serving VIP, service, resource, application
        or mount on no node is refused. If you mean it, add ``-e ha_accept=service-ends:NAME``,
        as the refusal prints it.
      - all roles - a second run, verb or drill on the same cluster is refused. Do
        not let scheduled jobs overlap.
      - all roles - for the variables of the systems, ``mod_jk`` and ``node``, ask
        ``ansible-doc`` for the entry point ``variables``. It was ``main``.
      - 'all roles - in your own play, a role only warns of an outage that was there
        before it began. To fail for it, run the role with ``tasks_from: verify``
        afterwards.'
      - all roles - the internal filter ``load_system`` is removed. If you have copied
        a task that calls it, delete the call.
      - all roles - verify, with which each run ends, fails on each ``high`` finding
        about service or failover, also on those that only the check-up knew. Correct
        it, or add its name to ``ha_accept``. Verify only warns of all others, such
        as a ``keepalived.conf`` that was changed by hand, a reachable AJP port, a
        past failure of Pacemaker, or a node of Elasticsearch that the inventory lacks.
        To fail for these, use ``checkup_fail_on``.
      - all roles - when a role stops on all hosts, the last host of the play has
        the reason in ``ansible_failed_result.msg``. It was the first one. Adapt a
        ``rescue`` that reads it.
      - 'all roles - your own template sees ``{ip: 192.0.2.10/24}`` as the two keys
        ``ip`` and ``prefix``. If it prints only ``ip``, add ``prefix``.'
      - checkup - ``checkup_accepted`` is removed. Put the ``rule`` of each entry
        into ``ha_accept``, and its ``reason`` into a comment. In place of ``cluster``
        and ``host``, set it in the group of that cluster, and use ``rule:subject``
        as the report prints it. Plan and verify then accept that risk, too.
      - checkup - ``report.json`` has the schema version 2. In your scripts, read
        ``level`` for ``severity``, ``places`` for ``evidence``, and ``is_accepted``
        for ``accepted``.
      - checkup - the levels are ``high``, ``medium`` and ``advice``. A limit that
        you have declared is ``medium``, such as one link or one machine. ``no-backup``
        and ``arp-not-repeated`` are ``advice``, and fail no run. Review your ``checkup_fail_on``.
      - drill - ``drill_allow_data_loss`` is removed. Use ``-e ha_accept=drill-destroys-data``.
      - drill - a measure that a probe could not prove has the new verdict ``untested``
        in ``report.json``, and so have its run and the report. Add it to your scripts.
        The drill stays green, unless the probe is one of your ``drill_probes``.
      - drill - without ``ha_system`` and ``target``, an inventory with Tomcats behind
        a VIP is no longer refused. These are drilled. For another cluster, set ``ha_system``.
      - elasticsearch - ``elasticsearch_allow_data_move`` is removed. With ``elasticsearch_leaving``,
        use ``-e ha_accept=removes-node:HOST``.
      - elasticsearch - a change that restarts a node needs ``-e ha_accept=stops-last-copy``
        if allocation rules keep the replica of one of its shards away.
      - elasticsearch - a drain (also in ``maintain``), a removal and a restore are
        refused if the shards do not fit below the disk watermarks. For the former
        behaviour, add ``target-lacks-disk`` to ``ha_accept``. The modules have ``check_disks``.
      - elasticsearch - a silent machine leaves the cluster after 10 s, by TCP keepalive.
        For the former behaviour, set ``transport.tcp.keep_idle``, ``transport.tcp.keep_interval``
        and ``transport.tcp.keep_count`` to -1 in ``elasticsearch_config``.
      - elasticsearch - each version gets ``-XX:+ExitOnOutOfMemoryError``. Copy it
        into a template of your own.
      - elasticsearch, redis_cluster - a server that a user has started by hand gets
        the password of the inventory only if ``elasticsearch_service_user`` or ``redis_cluster_service_user``
        names that user. In your own tasks, give the modules ``service_user`` (Elasticsearch)
        or ``service_users`` (Redis), unless the account is ``elasticsearch``, ``redis``
        or ``valkey``.
      - elasticsearch, tomcat - no switch restarts all nodes at once to save time.
        That happens only if a change needs it, and you have accepted the reason.
      - heartbeat - ``hbctl simulate`` is removed. Use a drill to see what a fault
        does to your cluster.
      - heartbeat - after two nodes have held a group, the winner stops and starts
        each script whose ``status`` exits with 0 even before its start. Such a script
        may call a provider, which went on routing to the loser. To avoid that restart,
        let ``status`` print ``running`` or ``stopped``.
      - heartbeat daemon - the table of ``hbctl status`` shows ``none`` instead of
        ``nobody`` for a group without a holder. The JSON is the same.
      - heartbeat_info - ``service_errors`` and ``is_disabled`` are no longer returned.
        Read ``unusable_units`` and ``boot_units``, and ask ``systemctl is-enabled``.
      - keepalived - a new virtual server with NAT is refused unless the node forwards
        packets. Add ``net.ipv4.ip_forward`` to ``keepalived_sysctl``.
      - keepalived - in a copy of the template, take over the line that sets ``runner``,
        and call ``notify(instance, runner)`` and ``notify(group, runner)``. Until
        then, verify does not know whether a notify script has failed.
      - keepalived - notify scripts start through the role's ``steadfast-run``, as
        the same user as before. It needs ``/usr/bin/python3``. If root runs a notify
        script, or a script names a home directory, the sandbox lets scripts read
        the home directories. The upgrade then restarts one node at a time.
      - keepalived - the notify scripts of an instance with IPv4 and IPv6 addresses
        now also run if it is in ``keepalived_sync_groups``. Delete those that you
        do not want.
      - keepalived - the template sets ``vrrp_higher_prio_send_advert``. Without it,
        clients could stay at the wrong node after a healed split. Copy it into your
        own template. To leave it out, set it to false in ``keepalived_global_options``.
      - keepalived - verify also fails if a check with a weight fails on only some
        nodes. If that is intended, add ``check-fails-on-member`` to ``ha_accept``.
      - keepalived - verify fails for an instance without addresses whose notify line
        is in ``extra`` or in your own template. Use the key ``cloud_address`` or
        ``notify``, or set ``ha_client_ports`` to an empty list.
      - keepalived - verify fails if a check with a weight fails on all nodes, or
        if the notify script of the master has not ended with 0. If that is intended,
        add ``check-fails-everywhere`` or ``notify-script-failed`` to ``ha_accept``.
      - keepalived - verify fails if a real server of LVS cannot answer clients (``real-server-misrouted``).
        It also fails if it cannot tell, as with tunnels or firewall marks; see ``docs/examples/lvs.md``.
        ``ha_client_ports`` with an empty list switches the latter off.
      - keepalived - verify fails if a virtual server has no real server that serves.
        If that is intended, add ``real-server-down`` to ``ha_accept``.
      - mod_jk - a new application that renames its session cookie is refused, until
        ``session_cookie`` of its balancer has that name.
      - mod_jk - on the balancer, only root may change a worker through ``/jk-status``,
        from a port below 1024. Each local user can still read it. In your scripts,
        use ``curl --local-port 600-1023`` as root. The networks in ``mod_jk_status.allow``
        keep their rights.
      - mod_jk, redis_cluster - sources are built in ``steadfast-build`` below ``mod_jk_build_dir``,
        and in ``/usr/local/src/steadfast-FLAVOUR-VERSION``. You can delete the former
        builds.
      - node - ``node_manage_hosts`` is not set by default. It was true. ``/etc/hosts``
        is then written only where a system needs a name that does not resolve rightly.
        A block of 1.0.0 stays, and is kept up to date. If your own templates or scripts
        need the names on new nodes, set it to true.
      - node - ``node_members`` are by default the members of the host's own clusters.
        In your own play, they were all its hosts. If one of these would lose the
        SSH trust or a firewall opening, the plan refuses. Set ``node_members`` in
        that play to keep it, or add ``-e ha_accept=narrows-members``. A value in
        the inventory now also counts in the playbooks of the systems.
      - node - the default of ``node_firewall_addresses`` drops a prefix length from
        ``node_addresses``. You need to do nothing.
      - node - the strategy ``free`` is refused, as in the other roles. Use ``linear``.
      - node - where the cluster ports of Redis, Elasticsearch and Tomcat are closed,
        only root and the service user reach them from a member. Run a monitoring
        check of these ports as root. Only these users can answer on the client ports
        and on AJP at the address of a member.
      - node - while ``node_manage_firewall`` is not set, a new cluster of Redis,
        Elasticsearch or Tomcat gets nftables, and the ports that only members need
        are closed to others. Set it to false to turn that off. A cluster of 1.0.0
        keeps its open ports, and the plan warns of them.
      - node - with ``node_manage_firewall``, the openings leave a chain of nftables
        whose last rule only blocks listed sources. Before the upgrade, check that
        such a chain blocks no member and no client.
      - node_files - write each ``mode`` in ``files`` as octal digits in quotes. Missing
        parents are created for root. A directory with foreign entries keeps its owner
        and mode.
      - pacemaker - a planned step stops a promoted instance only when another one
        can be promoted. To go on without that, use ``-e ha_accept=no-replica-ready``.
      - pacemaker - the agent ``mysql`` promotes any node, also one with old data.
        So a new promotable clone of it is refused (``promotion-ignores-data``), and
        so is the start of such a cluster while all nodes are down (``start-promotes-any-node``).
        ``ha_accept`` allows both.
      - pacemaker - with the agent ``pgsqlms``, Pacemaker does not start on a node
        that went down as the primary. Rebuild that node, or allow the start, as ``docs/examples/postgresql.md``
        shows.
      - redis_cluster - ``redis_cluster_allow_data_move`` is removed. Add ``data-move``
        to ``ha_accept``, and ``member-removal`` for a running member that is not
        declared.
      - redis_cluster - ``target-lacks-memory`` also refuses keys that do not fit
        on the disk, or with ``maxmemory 0`` into the memory of the machine.
      - redis_cluster - a machine with more than its share of masters gives them back
        after a minute of health. To keep a move that you made with 1.0.0, set ``redis_cluster_failback_enabled``
        to false, or repeat ``redis_cluster_move`` after the upgrade.
      - redis_cluster - a master hands over before it stops, so a stop can take 35
        s longer. Each instance gets a second unit, ``steadfast-redis-watch@PORT``.
        Copy ``Wants=``, ``ExecStop=`` and ``SystemCallErrorNumber=`` into a unit
        template of your own.
      - redis_cluster - a move of slots, a new replica and a restore are refused if
        the keys do not fit into ``maxmemory``. They used to evict live keys. For
        a cache, add ``target-lacks-memory`` to ``-e ha_accept``. The modules have
        ``check_memory``.
      - redis_cluster - backup and restore need room for the snapshots of a node in
        ``/var/tmp``.
      - tomcat - Java now ends when its heap is full, and systemd starts it again.
        To keep it running, add ``-XX:-ExitOnOutOfMemoryError`` to ``tomcat_java_options``.
      - tomcat - a version of an application, such as ``shop##1``, is not removed
        while it has sessions. List it beside the new version until they have ended,
        or add ``-e ha_accept=version-has-sessions``.
      - tomcat - another manager, membership, address or encryption of replication
        can end all sessions, and so can ``tomcat_farm``. Such a change now needs
        ``-e ha_accept=replication-changes``. So does turning replication off.
      - tomcat - verify fails, and no Tomcat is drained or stopped, while sessions
        have no copy. A version of an application that cannot read the present sessions
        is rolled back. To go on and lose them, add ``-e ha_accept=sessions-not-copied:PATH``,
        as the refusal prints it.
      bugfixes:
      - A failed rolling change named a node as both "Done" and "Not touched".
      - A playbook that reaches no host fails, also with an empty inventory or a ``--limit``
        beside the cluster. So does a check-up that can read no host.
      - On nodes that are not set up yet, ``verify`` names the playbook that does
        so.
      - Verify, the verbs, ``maintain`` and drills gather all facts, so variables
        that use one work there, too.
      - adopt - of several ``instance_attributes`` of a Pacemaker resource, the one
        with the highest score counts.
      - all roles - a host that the inventory has in another cluster is no longer
        stopped as a former member, and keeps its secrets.
      - all roles - directories for reports, backups and the CA, and the archives
        of Elasticsearch, are checked on the controller before a node is changed.
      - all roles - drills, backups, certificates and the conversion to Pacemaker
        need no sudo on the controller, also with ``ansible_become`` under ``all``.
      - drill - a ``reboot`` is measured until the node is back, with its failback.
        It needs no ``settled_command`` for that.
      - drill - a write to Redis that the probe had given up could arrive after the
        drill.
      - drill - if both the start of a fault and its healing failed, nothing tried
        again. The auto-heal timer now stays armed.
      - drill - it breaks no Elasticsearch node until its own index has replicas.
        If they find no place, it says so and ends.
      - drill - it warns only of the loss of nodes that a step can break.
      - drill - no longer lets the lost primary of a database rejoin. It says beforehand
        that a rebuild is needed, and ends there.
      - drill - the probes of Elasticsearch keep their connections. Their handshakes
        of TLS could overload small nodes.
      - drill - the session probe of a drill took its own cookie for a session. Now
        plan and report say when sessions were not tested, and whose users are logged
        out.
      - elasticsearch - the callback ``brief`` prints an error of all nodes once.
        An expired certificate is reported with the playbook that renews it.
      - elasticsearch, tomcat - the plan did not name the user and the group that
        the run creates.
      - heartbeat - a power loss moves the VIP if the only link is a direct cable,
        and the interface of the VIP has no other address.
      - heartbeat - drain, move and a restart of the holder are refused at once if
        the other node has a masked or missing unit.
      - heartbeat - verify fails if ``heartbeat.pyz`` is damaged or missing while
        the daemon runs.
      - heartbeat - with ``heartbeat_ipfail_enabled``, the return of a ping node that
        was away for all nodes moves nothing.
      - heartbeat daemon - ``haresources`` takes ``IPaddr::10.0.0.9//8/eth0``.
      - heartbeat daemon - a node that stopped right after a hand-over found no successor
        while the node before it was silent.
      - heartbeat daemon - a service that was kept after a failed stop counted as
        running, also if its status failed or its unit was gone.
      - heartbeat daemon - with three or more nodes, a planned move could begin before
        the last one had ended, and three nodes had the address for a moment.
      - keepalived - ``arp_check`` no longer prevents a failover on a network that
        answers each ARP request.
      - keepalived - a reload of all nodes that was cancelled too late left two masters.
        Now the other nodes follow, and a slow controller gets more time.
      - keepalived - run and verify name each check and notify script that fails,
        with its user.
      - keepalived - the diff is against the file that the daemon was started with,
        and the plan names the move back of an instance that preempts.
      - keepalived - the notify scripts of an entry with IPv4 and IPv6 addresses were
        left out if it was in ``keepalived_sync_groups``.
      - keepalived, pacemaker, redis_cluster, elasticsearch and tomcat - verify warns
        if a program that starts a running service is missing, empty or not executable.
      - keepalived, redis_cluster, elasticsearch, tomcat - the plan did not name each
        package that the run asks for.
      - node - ``node_firewall_openings`` and ``node_sysctl`` in the play of one system
        were undone by the play of another.
      - node - a link that is switched off is named as such.
      - node - after a play with two systems, the playbook of one removed the firewall
        openings of the other.
      - node - the first run of an adopted cluster was refused on a host with another
        system of these roles.
      - node - the plan names a port that the firewall will no longer close.
      - node - the plan says when openings go into your own firewall.
      - node - two clusters of one system on a host, or at one qnetd, replaced the
        firewall openings of each other. Run the playbook of each once.
      - pacemaker - an operation that an agent recommends no longer causes the error
        "is used twice".
      - pacemaker - if several sets have the same cluster property, plan, verify and
        adopt now read the one that Pacemaker uses.
      - pacemaker - the plan of a first run did not say that the user hacluster gets
        a password.
      - redis_cluster - a backup no longer passes through the memory of the controller.
      - redis_cluster - a backup with keys of a module can be restored. A snapshot
        that cannot be read is reported with its cause.
      - redis_cluster - a change of the version disabled your own ``redis-server.service``.
      - redis_cluster - a failed snapshot is tried again, so that the instance does
        not refuse writes until its next save point.
      - redis_cluster - a mistyped password no longer offers a restart of all instances
        without a failover.
      - redis_cluster - a move of slots waits up to ten minutes for a replica that
        a large key has forced into a full copy.
      - redis_cluster - a stopped ``redis-server.service`` of yours stays enabled,
        unless it has the port of an instance.
      - redis_cluster - a system call that the unit forbids fails, and no longer ends
        a server with a module.
      - redis_cluster - verify and backup work for a cluster of Redis 8 with TLS that
        the role did not make.
      - redis_cluster - with Redis 7.0, a declared user with several commands was
        reported as changed by hand.
      - tomcat - a page with a login form of the container counted as a Tomcat that
        does not answer.
      - tomcat - a session was lost if a Tomcat died while it took that session over,
        mostly with ``sticky_session=false``.
      - tomcat - a start emptied a mount inside an application if its archive had
        a new date. If you have your own unit template, copy the new ``ExecStartPre``.
      - tomcat - verify no longer advises to mount a page of a site that it was told
        not to ask.
      - tomcat - verify no longer fails for a redirect to a TLS proxy, or for the
        401 of a container login.
      - uninstall - it also removed a second cluster of the same system from a host.
        It now refuses.
      known_issues:
      - If a host has two clusters of one system, an uninstall can remove only both,
        and refuses while the other is in use. To keep one, remove the other by hand.
      - all roles - a run and verify name the rules that they did not check, and do
        not say why. ``docs/reference/rules.md`` explains each rule.
      - all roles - a run costs the controller more time and memory than with 1.0.0.
        See ``docs/run-times.md``.
      - all roles - a run that loses its lock finishes its present step before it
        stops.
      - all roles - as root on a node without sudo, set ``ansible_user`` to root.
      - all roles - if a task fails in a step of all members, such as the installation,
        Ansible ends the play for all hosts. To run your handlers then, set ``force_handlers``.
      - all roles - in the upgrade, ``--diff`` also prints the role's own scripts.
        For the plan alone, use only ``--check``.
      - all roles - in your own play, a service that was down before can still fail
        a restart of Tomcat, or a new VIP, node or health check. Repair the service
        first.
      - all roles - plan, verify and drill read ``ha_accept`` from the first host
        of a cluster. Set it for all its hosts, with Tomcat also for the balancers.
        A misspelt subject gets no hint.
      - all roles - to go on without a replica, or without the copies of sessions,
        you may have to accept several findings in turn. Each refusal prints the next.
      - drill - a stopped service has the budget of a frozen one. For a stricter one,
        set ``drill_budgets``. A cloud address needs a VIP beside it.
      - elasticsearch - the role does not check for room before it copies its archive.
        After "No space left on device", make room and run again.
      - heartbeat daemon - it does not start while a service of ``haresources`` is
        masked. Unmask that unit, and disable it instead.
      - heartbeat daemon - while the timers of two nodes differ, it can report a link
        as dead. Finish the run that changes them.
      - heartbeat daemon - who can record and hold back heartbeats can delay a takeover
        by some seconds. Give the heartbeats a network of their own.
      - keepalived - a failed notify script of the master counts as an outage, also
        if it only logs. Let such a script end with 0.
      - keepalived - a master whose health check fails gives up the VIP also if keepalived
        is stopped on all peers, or if a router or a cloud hides that they are off.
        The VIP returns when the check passes. Drain a peer instead of stopping it.
        A check in ``keepalived_scripts`` without a weight always gives it up.
      - keepalived - if a run is interrupted just after it has repaired a unit that
        was edited by hand, keepalived is not restarted. Run ``keepalived_restart``.
      - keepalived - verify does not know the result of a notify line in ``extra``
        or in your own template, and warns of that. Use the key ``notify``, and take
        its lines from the template of 2.0.0.
      - keepalived and heartbeat - the VIP stays on a node whose firewall drops new
        connections and admits established ones. Verify fails then, so run it after
        each change of a firewall.
      - keepalived, heartbeat and pacemaker - verify tests the configuration of nginx,
        Apache and HAProxy only where they are stopped. Test it yourself after a change,
        above all if a notify script restarts the service.
      - node - ``nft flush ruleset`` removes the rules of the role until the next
        run or boot. Run ``systemctl restart steadfast-firewall`` after it.
      - node - after a change of ``SYSTEM_service_name``, the former openings stay.
        Remove them from ``/etc/steadfast/openings.json``, and run the playbook.
      - pacemaker - a misspelt unit is refused, but the refusal also offers the consent
        ``service-ends`` for the right one. Correct the name, and give no consent.
      - pacemaker - if two sets of one resource have the same score and the same parameter,
        adopt takes the first value, and Pacemaker 2 may use the last. Remove one
        of them.
      - pacemaker - one failed resource gives two warnings. ``pacemaker_cleanup``
        clears the failure.
      - pacemaker - with ``pgsqlms``, the cluster stays down after all nodes have
        crashed. Allow the start as ``docs/examples/postgresql.md`` shows.
      - redis_cluster - a master that is back from a power failure before a failover
        lacks the writes of its last second, and its replica copies that. Set ``redis_cluster_append_fsync``
        to ``always`` if that matters.
      - redis_cluster - a run only warns of ``masters-on-one-machine``, which the
        failback ends. ``redis_cluster_verify`` fails for it.
      - redis_cluster, elasticsearch - ``--check`` does not test whether a restore
        or the shards of a node have room, and warns of that. The real run tests it
        first.
      - redis_cluster, elasticsearch, tomcat - a local user can take the port of a
        stopped daemon, and read what clients send without TLS, on loopback or where
        the role has closed no cluster port. If you do not trust local users, turn
        on TLS, or set ``node_manage_firewall`` to true for a cluster.
      - site - keepalived is always built last. If applications need its VIP first,
        as for a database, run the playbooks of the systems in your own order.
      - tomcat - a client that repeats a request which fills the heap can end each
        Tomcat in turn. So can mod_jk, if Tomcat cannot answer it; ``recovery_options=3``
        in ``mod_jk_worker_options`` prevents that.
      - tomcat - after a cut, a Tomcat lacks the sessions of that time, so a second
        drill can be refused. Run ``tomcat_restart`` first.
      - tomcat - copies of sessions are compared by their ids and the names of their
        attributes, and not by values.
      - tomcat - if the inventory has no balancer, only its secret protects the AJP
        port. To close it, set ``node_manage_firewall`` to true, and name your balancers
        in ``node_firewall_openings``.
      - tomcat - the farm deployer and the manager application delete the files of
        a mount inside ``webapps/NAME``. Mount it elsewhere.
      - tomcat - when all Tomcats start at once, as in the first run, one can miss
        the sessions that the check of ``pages`` makes on its peers. The run then
        fails with ``sessions-not-copied``. Restart the Tomcat that it names, or wait
        until these sessions have ended.
      - tomcat - with ``tomcat_manager=backup``, or with session ids in URLs, a crash
        during a takeover can end a session. Keep ``sticky_session`` on.
      - tomcat - with ``tomcat_send_options=8``, copies lack attributes of many new
        sessions. Verify warns, and a restart needs your consent. Use 6.
      major_changes:
      - A lock on the members refuses a second run, verb or drill on the same cluster.
      - Plan, verify and check-up have one catalogue of rules. A rule has one name,
        and runs wherever its facts are known. ``docs/reference/rules.md`` lists all.
      - The roles work in any linear play, with several clusters, with conditions,
        and beside hosts that are not members.
      - The variable ``ha_accept`` accepts a risk by its name, ``rule`` or ``rule:subject``.
        A refusal prints it ready to paste. Consent to lose data or to end a service
        counts only from extra variables.
      - With ``health_checks``, heartbeat, keepalived and Pacemaker notice a service
        that hangs. With ``cloud_address``, they move an address by the API of a provider.
      minor_changes:
      - A VIP can be written as ``192.0.2.10`` or ``192.0.2.10/24``, also for IPv6.
        A node's own address may have a prefix length, too.
      - A wrong variable is reported once, with its hosts, the entry, and the nearest
        right word.
      - Before a role refuses or stops, the handlers that earlier roles have notified
        run.
      - The README of each role lists what it touches on a machine. ``examples/site``
        shows the roles in a repository of your own.
      - The first example of Elasticsearch has security on, and that of keepalived
        admits VRRP only from the members.
      - The modules ``SYSTEM_info`` have the option ``parts``, which says how much
        they read.
      - The playbook ``site`` builds every system of the inventory, back ends first.
        ``verify`` checks them all, and ends with one table.
      - The variables of well-known public roles are recognised, and the message names
        the playbook ``adopt``.
      - The verdict or the refusal is in the last task, as plain text.
      - With ``--diff``, a plan shows equal diffs once. It only names the role's own
        new units and scripts; ``-v`` shows them.
      - With ``--limit`` or ``serial``, a role passes if the hosts of the batch need
        no change.
      - adopt - the variables leave out defaults, and explain what switches a protection
        off. The command has what only the first run needs.
      - checkup - the report begins with which machine may fail now. Its picture marks
        the member at fault. A difference shows each value, file and line.
      - drill - Tomcats behind a VIP get one drill, in which a user keeps one session.
        ``ha_system=all`` drills each cluster, with one report.
      - drill - the Elasticsearch probe counts the writes that a replica has confirmed.
        Without any, that row is "not tested".
      - drill - the new fault ``service_restart`` restarts a unit.
      - elasticsearch - ``stops-last-copy`` lets one run restart or drain a node whose
        shards have no other copy.
      - heartbeat - a group takes ``health_checks``. A service that hangs is killed
        and restarted, and a VIP without services moves to a node where they pass.
      - heartbeat - a group takes a ``cloud_address``, which your command moves by
        the API of a provider.
      - heartbeat - the command ``hbctl status`` shows how long a group waits for
        its failback.
      - heartbeat - verify names each hook that has failed, and the run warns of scripts
        that the sandbox hides. Hooks and scripts get ``HOME=/root``.
      - heartbeat - with ``heartbeat_network_answers_arp``, a power loss moves a service
        also where the network answers ARP for machines that are off.
      - keepalived - an instance can have ``health_checks``, ``firewall_check`` and
        ``cloud_address``. None is added to an existing inventory.
      - keepalived - an instance with ``cloud_address`` or a notify script needs no
        address.
      - maintain - starts Pacemaker after the reboot if ``pacemaker_enabled`` is false.
      - mod_jk - ``mod_jk_source`` can be a ``file`` on the controller.
      - node - a system under ``import_role`` or ``include_role`` gets its ports and
        settings. A host that is no member gets none.
      - pacemaker - groups and web servers take ``health_checks`` and ``cloud_address``.
      - pacemaker - outputs name the promoted instance, and ``pacemaker_move`` moves
        the promoted role of a clone.
      - pacemaker - verify names an instance that cannot be promoted and an alert
        that has failed, and finds the port of PostgreSQL.
      - redis_cluster - ``no-successor`` can be accepted for one drain, restart or
        patch night.
      - redis_cluster - a master hands over to a replica before a stop, a restart
        or a reboot, and when its disk is full.
      - redis_cluster - the plan warns before it moves a key of 64 MB or more.
      - redis_cluster_info - with the option ``brief``, the report lists only the
        instances that do not answer.
      - tomcat - ``tomcat_realm`` makes container logins work, and ``tomcat_writable_dirs``
        lets applications write files. Warnings name both.
      - tomcat - the first example gives the balancers a VIP.
      - tomcat - verify names errors of session replication that are in the journal.
      - verify and drill - they ask for the page of a health check. The drill also
        asks for a URL in ``ha_client_ports``.
      release_summary: Closes ways by which a local user could become root or get
        a password, so upgrade soon. Plan, verify and check-up share their rules,
        and ``ha_accept`` accepts one risk at a time. The roles work in your own plays.
        Services that hang fail over, and Redis hands over before a stop. Before you
        upgrade from 1.0.0, read the porting guide below.
      removed_features:
      - The variables that accepted many risks at once, the command ``hbctl simulate``,
        and the filter ``load_system``. The porting guide says what to use.
      security_fixes:
      - A directory variable could name a shared directory, which then got another
        owner and mode, or was emptied.
      - adopt - a service account could become root by the paths in its configuration.
        A password in an option of Elasticsearch's Java was written in clear.
      - adopt - secrets in the environment of Elasticsearch went into its unit, which
        all users can read.
      - checkup - a local user could make it hang or fill the memory, with a pipe
        or a device in place of a file. Reads and time are bounded now.
      - checkup, adopt - a local user could become root with a process that had the
        name of Apache, and could append text to any file with one that had the name
        of corosync. Root now runs a file, or hands it to a program, only if no other
        user can change it.
      - checkup, adopt, verify - a local user's fake server got the password of Redis
        or Elasticsearch. It could also hide a real server, or join its cluster.
      - drill - a local user could prepare the directory of the probes in ``/var/tmp``.
        Root now uses ``/var/lib/steadfast-drill``.
      - elasticsearch - root ran the keystore and plugin tools of a home that the
        service account could change, also with ``--check``.
      - heartbeat daemon - the log and the metrics file followed the links of other
        accounts.
      - keepalived - a local user could forge the state of keepalived with a file
        in ``/tmp``.
      - mod_jk - a local user of a balancer could redirect a worker, and so get the
        AJP secret and the requests of all users.
      - node - a local user of a member could use the closed bus of Redis and the
        cluster ports of Tomcat. On the port of a stopped Redis, Elasticsearch or
        Tomcat, they got the passwords of the clients, the AJP secret, and the requests
        of users.
      - node - a stop or the first start of ``nftables.service`` removed the rules
        of the role.
      - node - with ``node_manage_firewall``, the openings were put before the rules
        of an nftables chain that only blocks listed sources, so blocked hosts reached
        the service.
      - pacemaker - a local user who had taken the port of a failed pcsd got the token
        of ``hacluster``.
      - redis_cluster - the account of Redis could become the owner of any file. In
        all roles, root now uses descriptors or the account's own rights in the directories
        of service accounts.
      - redis_cluster - the account of Redis could make a backup fetch any file.
      - redis_cluster, elasticsearch, tomcat - whoever reached the Redis bus could
        take all slots and get the password. A new cluster now has the bus, Elasticsearch's
        transport, Tomcat's receiver and AJP closed to other hosts. Plan and check-up
        report each port that needs no login.
      - tomcat, uninstall - a deployment and the uninstall emptied a file system that
        was mounted below. The plan now refuses, and names the mount point.
      - uninstall - deleted your files beside those of the role without ``ha_delete_data``,
        as in ``conf`` and ``lib`` of a Tomcat instance, or in ``/etc/elasticsearch``.
        They now stay, also on nodes that 1.0.0 has set up.
      - uninstall - purged a package that another application used, with its configuration
        and data.
    fragments:
    - 2.0.0.yml
    modules:
    - description: Gather the facts of a member that is not in the batch.
      name: cluster_facts
      namespace: ''
    - description: Take the lock of a system on one member.
      name: cluster_lock
      namespace: ''
    - description: Sort the hosts into their clusters.
      name: cluster_scopes
      namespace: ''
    - description: Fail if a playbook would reach no host.
      name: cluster_target
      namespace: ''
    - description: Print how a role or a playbook has ended.
      name: cluster_verdict
      namespace: ''
    - description: Fetch a temporary file without holding it in memory.
      name: fetch_large_file
      namespace: ''
    - description: Run a module on the controller, without sudo.
      name: on_controller
      namespace: ''
    - description: Show the health of all clusters.
      name: site_verdict
      namespace: ''
    plugins:
      lookup:
      - description: Find the group of a host in a playbook (internal).
        name: cluster_group
        namespace: null
      - description: Find the hosts of a playbook (internal).
        name: cluster_hosts
        namespace: null
    release_date: '2027-01-03'
  3.0.0:
    changes:
      breaking_changes:
      - Step 1 of the upgrade - with 2.0.0, finish each interrupted run, and see that
        ``SYSTEM_verify`` passes. Run ``redis_cluster_backup`` and ``elasticsearch_backup``.
      - Step 2 of the upgrade - install 3.0.0 on all controllers, and follow the entries
        below. Do not run 2.0.0 on an upgraded node. It would take security fixes
        back, and calls ``record.json`` damaged. Do not remove that file.
      - Step 3 of the upgrade - take one cluster at a time, back ends first, and keepalived
        last. Run its main playbook with ``--check --diff``, read the plan, and run
        it without these options. Do that before you use a verb or a drill.
      - Step 4 of the upgrade - expect these restarts, one node at a time. heartbeat
        hands over its groups, and restarts; the services of a group restart with
        each move. keepalived and each Tomcat restart. Apache, Redis, Elasticsearch,
        corosync, Pacemaker and their resources go on.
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
      - mod_jk - each request has a new connection to Tomcat, so that the loss of
        a Tomcat does not cost more after many users. ``mod_jk_sysctl`` has three
        new kernel settings for the balancers. To keep the pool, add ``-DisableReuse``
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
        in place of 200, so that a busy Tomcat still answers the ping. As many can
        send to the peers at once, in place of 25. The first run restarts the Tomcats
        one at a time. In that run, session values that were changed without ``setAttribute``
        are still lost.
      bugfixes:
      - A remedy no longer advises a value that the inventory has, and names the role
        ``node`` where it needs that role.
      - A run that removes a member no longer warns of ``member-unknown`` for it.
      - A run with changes no longer warns twice of the same finding.
      - A sound cluster printed a warning in each run. Advice, accepted risks and
        most of what was not checked are now notes of verify.
      - An ansible-core before 2.16 is refused in the first task, with the commands
        that install a newer one.
      - Messages and tables wrap at 120 columns. Commands to paste, paths and diffs
        stay whole.
      - 'New warnings name what acts without asking the cluster: ``restarted-by-needrestart``,
        ``restarted-by-updates`` and ``hosts-file-rewritten`` (cloud-init). ``restart-pending``
        also sees a replaced library.'
      - On Ubuntu 24.04, needrestart restarted the daemons and their services after
        each update of a library. The roles now exempt them, and ``maintain`` restarts
        them on the drained node. See ``docs/systems/updates.md``.
      - The lab and the rehearsal work on Ubuntu, which has neither Debian's sources
        nor the keys of Debian 13.
      - The refusal of a script that another user can change names that script, and
        the easy ways first. Give the check another user, or copy the script.
      - The roles' own installation of packages restarts no unit, neither by needrestart
        nor by the scripts of an RPM.
      - The variable ``ha_accept`` counts for a cluster if any of its hosts has it.
        A refusal points at a name with another subject, which may be misspelt.
      - Verify gives the reason for each thing that it has not checked.
      - Verify no longer offers ``ha_accept`` for an outage.
      - checkup - it names the failover software that it cannot judge, such as Redis
        Sentinel, Patroni and Galera.
      - checkup - reading the firewall no longer loads a kernel module of the legacy
        iptables.
      - checkup - the verdict called a cluster safe beside findings with which clients
        may get no answer, and listed such members as serving.
      - checkup - two clusters could get the same name in the report.
      - checkup - with two systems on a host, each was warned of the updates of the
        other. The report also says that it has sent no request to a VIP.
      - drill - if an outage is not tested, the reason has the answer of the server,
        such as error 1129 of MariaDB.
      - drill - passwords, session ids and queries of URLs in a log line are masked
        in the report.
      - drill - the events lacked the logs of mod_jk, Apache, corosync, the services,
        keepalived's checks, further instances on a node, and the stopped node.
      - drill - the outage of a service that no probe has asked is "not tested", and
        ping is shown as the address only. No port of ``ha_client_ports`` is dropped
        in silence.
      - drill - the report begins with the failed drills. An event has the message
        of its log line as its title, repeats are folded, and a column has one unit.
      - drill, verify - MariaDB and MySQL are asked by a login that cannot get the
        client blocked.
      - elasticsearch - ``elasticsearch-reset-password`` and ``elasticsearch-users``
        did not run on a node from an archive. Its next change repairs that.
      - elasticsearch - an archive that could not be unpacked left its files on the
        full disk. The message now says where to make room.
      - elasticsearch - verify and the verbs take ``elasticsearch_service_user`` and
        ``elasticsearch_config_dir`` without ``elasticsearch_install=archive``.
      - heartbeat - a masked service is named as masked, with the command that unmasks
        it.
      - heartbeat - if a run was interrupted just after it had repaired a unit that
        was edited by hand, the next run left the daemon with the edited settings.
      - heartbeat - plan and ``hbctl check --live`` warn if a device with IPMI lacks
        ``ipmitool``.
      - heartbeat - the budget of a drill had no time for fencing, so a sound cluster
        with a fence device failed it.
      - heartbeat - the time that a busy machine needs to start a check no longer
        counts against its timeout. A check that has not started kills no service.
      - heartbeat, keepalived - a run ended green although a health check could not
        pass, as with a wrong port. It now fails if the service answers at the VIP.
      - heartbeat, keepalived, pacemaker - a ``url`` or ``tcp`` health check no longer
        takes a service whose workers are all busy for dead.
      - heartbeat, keepalived, pacemaker - verify and the check-up warn if a running
        HAProxy or Apache would not start again.
      - keepalived - ``strict-mode`` is ``high`` if the packets for a service are
        dropped, now or after a failover. It also knows ``no_accept``.
      - keepalived - a backup counted as ready for some seconds although its health
        check had never passed.
      - keepalived - a new check could end the VIP while no standby ran that would
        have tried it first. That now needs the consent ``new-check-fails``.
      - keepalived - a run that a new check had stopped at a backup gave that check
        to the master when it was repeated, so that the VIP ended. It is now refused.
      - keepalived - a run went on, and could end green, before keepalived had judged
        a new or changed check. A wrong script then ended the VIP. Each node now waits
        as long as that check needs to fail, also if an interrupted run has loaded
        it.
      - keepalived - plan and check-up read single quotes and escapes in the line
        of a script as keepalived does.
      - keepalived - the daemon is restarted if an interrupted run has repaired a
        unit that was edited by hand.
      - keepalived - the message about a failed notify script says what to do if it
        only logs.
      - keepalived - verify fails if the daemon has dropped a check (``check-dropped``).
      - keepalived - with SELinux, your own checks and scripts no longer run in the
        narrow domain of the daemon, and a stop or reload no longer signals systemd.
      - mod_jk - ``mod_jk_max_request_workers`` sets the number of Apache's workers.
      - node - at a boot, the file of a package such as Elasticsearch could overrule
        our kernel settings. With their next change, these move to ``/etc/sysctl.d/zz-steadfast-node.conf``.
      - pacemaker - adopt leaves a resource alone, and says so, if two of its sets
        with the same score give one name different values.
      - pacemaker - an init script of the class ``service`` no longer fails the run
        with ``resource-misplaced``.
      - pacemaker - if a fence device does not start, the message says what to check.
      - pacemaker - on Debian, ``fence_ipmilan`` could not fence, because nothing
        installed ``ipmitool``. The role now installs the programs that your fence
        agents run, such as ``ipmitool``, ``snmp`` and ``sg3-utils``.
      - pacemaker - on EL, the default stickiness of 100 was never set, because each
        new CIB there has the value 1. The next run sets it.
      - pacemaker - one failed resource gives one warning. The refusal of a misspelt
        unit no longer offers the consent ``service-ends``.
      - pacemaker - the scope ``full`` no longer removes the property in which the
        agent of MySQL or Redis notes its primary.
      - pacemaker - the test of ``corosync.conf`` no longer writes "Corosync Cluster
        Engine exiting normally" into the log and the journal.
      - pacemaker, redis_cluster - the commands in messages also work with systemd
        249, without pcs, and with Valkey.
      - redis_cluster - a local user could delay a hand-over, by a lock on a foreign
        file in the configuration directory.
      - redis_cluster - a stop no longer waits five minutes for a script that does
        not end.
      - redis_cluster - a stop still hands over after a slow reply or a lost election.
        No hand-over begins while the replica is far behind.
      - redis_cluster - the failback no longer undoes ``CLUSTER FAILOVER FORCE`` and
        ``TAKEOVER``.
      - redis_cluster - the stop of a master lost acknowledged writes if its replica
        still loaded. It now waits as long as the replica makes progress, within ``TimeoutStopSec``.
        If it gives up, that replica is not elected until it is in sync again. If
        that cannot be ensured, the journal says so.
      - redis_cluster - the uninstall did not name the copies of discarded keys, and
        ``ha_delete_data`` left them on the node.
      - tomcat - a first run could fail with ``sessions-not-copied``, because a Tomcat
        missed a session of the role's own check. While all start, that check leaves
        none.
      - tomcat - before a planned stop, a Tomcat sends the session values again that
        were changed without ``setAttribute``.
      - tomcat - the first run no longer warns that the balancers have no VIP. The
        next plan, verify and the check-up do.
      known_issues:
      - If a host has two clusters of one system, an uninstall can remove only both,
        because the node has one record for each system. It refuses while the other
        is in use. To keep one, remove the other by hand.
      - all roles - a run takes longer than one of a small role, because it reads
        and checks all nodes. See ``docs/run-times.md``.
      - all roles - a run that loses its lock finishes its present step before it
        stops. Half a step could leave a daemon stopped.
      - all roles - as root on a node without sudo, set ``ansible_user`` to root.
        Ansible leaves sudo out only if it knows the user. The error says so.
      - all roles - if a task fails in a step of all members, such as the installation,
        Ansible ends the play for all hosts. It has no way to end it for one cluster.
        To run your handlers then, set ``force_handlers``.
      - all roles - in an upgrade, ``--diff`` also prints the role's own scripts,
        because they change. For the plan alone, use only ``--check``.
      - all roles - in your own play, a service that was down before can still fail
        a restart of Tomcat, or a new VIP, node or health check. The role cannot tell
        that from a fault of its change. Repair the service first.
      - all roles - to go on without a replica, or without the copies of sessions,
        you may have to accept several findings in turn. Some arise only from the
        step that you have accepted. Each refusal prints the next.
      - checkup - it sends no request to a VIP, because it does not know the ports
        and pages of your clients. Run the verify command that it prints.
      - drill - a stopped service has the budget of a frozen one, because the timers
        promise no more. For a stricter one, set ``drill_budgets``. A cloud address
        needs a VIP beside it, which the probes ask.
      - elasticsearch - the role does not check for room before it fetches and unpacks
        its archive, because that size is known only afterwards. If the disk is full,
        make room and run again.
      - heartbeat daemon - it does not start while a service of ``haresources`` is
        masked, because it cannot ask whether that service still runs. Unmask that
        unit, and disable it instead.
      - heartbeat daemon - while the timers of two nodes differ, it can report a link
        as dead. Each node judges by its own. Finish the run that changes them.
      - heartbeat daemon - who can record and hold back heartbeats can delay a takeover
        by some seconds. That looks like a slow network. Give the heartbeats a network
        of their own.
      - keepalived - a failed notify script of the master counts as an outage, also
        if it only logs. The role cannot know what it is for. Let such a script end
        with 0.
      - keepalived - a master whose health check fails gives up the VIP also if keepalived
        is stopped on all peers, or if a router or a cloud hides that they are off.
        A backup is silent in VRRP, so a stopped one looks the same. The VIP returns
        when the check passes. Drain a peer instead of stopping it. A check in ``keepalived_scripts``
        without a weight always gives it up.
      - keepalived - a new check that fails only on the holder of a VIP moves that
        VIP back and forth, and the run fails. No backup can show that, and the role
        cannot tell it from a service that fails at the VIP. Correct the check, and
        run again.
      - keepalived - a wrong check for all real servers of LVS reaches the master,
        too, and the run fails only at its end. The result on a backup proves nothing,
        because it may lack the address from which the master asks. Change the check
        of one real server first.
      - keepalived - verify does not know the result of a notify line in ``extra``
        or in your own template, because keepalived keeps none. It says so. Use the
        key ``notify``, and take its lines from the role's template.
      - keepalived and heartbeat - the VIP stays on a node whose firewall drops new
        connections and admits established ones. The node cannot tell that from a
        rule that admits only your clients. Verify fails then, so run it after each
        change of a firewall.
      - keepalived, heartbeat and pacemaker - an nginx that has no connection to spare
        passes its check, also if its backend is deadlocked. A slow backend looks
        the same. Verify fails then. Add a check that asks the backend itself.
      - keepalived, heartbeat and pacemaker - verify tests the configuration of nginx
        only where it is stopped, because ``nginx -t`` can change the owner of its
        directories. Test it yourself after a change, above all if a notify script
        restarts it.
      - node - ``nft flush ruleset`` removes the rules of the role until the next
        run or boot. That is what the command does, and verify fails then. Run ``systemctl
        restart steadfast-firewall`` after it.
      - node - after a change of ``SYSTEM_service_name``, the former openings stay
        as long as the former unit has a file. It may be a second cluster that is
        stopped. Remove that file. If a package owns it, remove the openings from
        ``/etc/steadfast/openings.json``. Then run the playbook.
      - pacemaker - in one early test, an uninstall with SBD running reset the node.
        No cause was found, and four later tests did not show it. If a reset would
        harm other services of a node, switch SBD off first.
      - pacemaker - verify does not miss a resource of ``pacemaker_cib_template``
        that an operator has deleted, because it cannot render the templates of your
        play. A run with ``--check`` shows it.
      - pacemaker - with ``pgsqlms``, the cluster stays down after all nodes have
        crashed, because an old primary could lose writes. Allow the start as ``docs/examples/postgresql.md``
        shows.
      - redis_cluster - a master that is back from a power failure before a failover
        lacks the writes of its last second, and its replica copies that. Redis writes
        its file once a second. Set ``redis_cluster_append_fsync`` to ``always`` if
        that matters.
      - redis_cluster - a run only warns of ``masters-on-one-machine``, because the
        failback ends it. ``redis_cluster_verify`` fails for it.
      - redis_cluster, elasticsearch - ``--check`` does not test whether a restore
        or the shards of a node have room, and warns of that. The test is a part of
        the step itself. The real run makes it first.
      - redis_cluster, elasticsearch, tomcat - a local user can take the port of a
        stopped daemon, and read what clients send without TLS, on loopback or where
        the role has closed no cluster port. Linux gives a free port to any user.
        If you do not trust local users, turn on TLS, or set ``node_manage_firewall``
        to true for a cluster.
      - site - keepalived is always built last, because its checks need the services.
        If applications need its VIP first, as for a database, run the playbooks of
        the systems in your own order.
      - tomcat - Tomcat's farm deployer and its manager application delete the files
        of a mount inside ``webapps/NAME``. Mount it elsewhere.
      - tomcat - a client that repeats a request which fills the heap can end each
        Tomcat in turn. No balancer can know what a request will cost.
      - tomcat - after a cut, a Tomcat lacks the sessions of that time, because Tomcat
        copies all only at its start. So a second drill can be refused. Run ``tomcat_restart``
        first.
      - tomcat - copies of sessions are compared by their ids and the names of their
        attributes, and not by values. Equal objects need not have equal bytes.
      - tomcat - if the inventory has no balancer, only its secret protects the AJP
        port. The role does not know whom to admit. To close it, set ``node_manage_firewall``
        to true, and name your balancers in ``node_firewall_openings``.
      - tomcat - when all Tomcats start at once, one can miss the sessions that users
        make meanwhile. Tomcat asks only one peer, which may be starting too. Verify
        then fails with ``sessions-not-copied``. Restart the Tomcat that it names,
        or wait until these sessions have ended.
      - tomcat - with ``tomcat_manager=backup``, or with session ids in URLs, a crash
        during a takeover can end a session. Tomcat changes its id before the user
        learns the new one. Keep ``sticky_session`` on.
      - tomcat - with ``tomcat_send_options=8``, copies lack attributes of many new
        sessions, because Tomcat then keeps no order. Verify warns, and a restart
        needs your consent. Use 6.
      major_changes:
      - A rehearsal can run on stand-ins for EL 9 and Ubuntu 24.04, with ``RELEASE=el9-stand-in``
        or ``RELEASE=ubuntu-stand-in``.
      - A run plans once, and loads only its own system. ``tasks/cluster.yml`` of
        each role shows it from top to bottom.
      - The playbook ``site`` ends with one summary of all clusters.
      - The role ``node`` does the chores that you ask for, such as networks, disks
        and packages. The playbooks run it only on hosts where it has one.
      - The role ``pacemaker`` sets up SBD, with the watchdog alone or with shared
        disks (``pacemaker_sbd_enabled``). One that you set up by hand stays as it
        is. ``node_watchdog_blocked_modules`` keeps other watchdog drivers from loading.
      - The role of each system works alone. Ports, kernel settings, names, clock,
        watchdog and SELinux are steps of its own plan, by the same ``node_*`` variables.
        A play that also lists ``steadfast.ha.node`` still works.
      - '``make rehearse`` builds a twin of your inventory in containers, runs your
        playbook and the drills on it, and writes one report. With ``FROM``, it measures
        the outage of a change. See ``docs/rehearse.md``.'
      minor_changes:
      - docs - each system has one short page for the first day, with a picture. Topics
        that few need have pages of their own.
      - pacemaker - ``pacemaker_cib_template`` names a template with CIB XML, for
        bundles, tickets and all else that the variables cannot say.
      - pacemaker - meta attributes, defaults and properties may have your own names.
        ``ha_accept`` accepts a near miss as ``misspelt-option``.
      - pacemaker - the keys of Pacemaker Remote and ``fence_xvm`` are distributed.
        See ``pacemaker_remote_key`` and ``pacemaker_fence_xvm_key``.
      release_summary: Closes more ways by which a local user could become root, so
        upgrade soon. The role of each system works alone, and is faster. ``make rehearse``
        tries your own inventory in containers. Pacemaker gets SBD. The roles ran
        on stand-ins for EL 9 and Ubuntu 24.04. Before you upgrade from 2.0.0, read
        the porting guide below.
      security_fixes:
      - Verify and the check-up report ``root-command-unsafe`` and ``start-program-unsafe``.
        A plan also refuses such a command in your own template of a unit. The unit
        of a service that the cluster starts is only reported.
      - checkup - a local user could keep the real Apache from being read, by an application
        whose name is not UTF-8.
      - checkup - a local user could make up a cluster, and so decide the result of
        ``checkup_fail_on``. A cluster without a system unit now shows its account,
        and does not count if only ordinary users run it. If you start a service by
        hand under such an account, name that in ``tomcat_user``, ``redis_cluster_service_user``
        or ``elasticsearch_service_user``.
      - heartbeat - a local user could block ``hb_addnode`` and ``hb_delnode`` with
        a lock on ``/etc/ha.d``.
      - heartbeat - a local user who flooded the status socket could make ``cl_status``,
        ``heartbeat -k`` and the check-up fail for root.
      - heartbeat - any local user could keep the daemon from starting, by taking
        the name of a socket. The message about a second daemon now names its process.
      - heartbeat - the daemon asks that rule before each script of a service, fence
        agent, hook and ``respawn`` command, too.
      - heartbeat, keepalived, pacemaker - a local user could decide a health check
        of a busy service, by a long queue at a Unix socket. Only the connections
        of the service's own accounts count now.
      - heartbeat, keepalived, pacemaker - the owner of a script became root if a
        check or a ``cloud_address`` ran it by an interpreter or a wrapper, as in
        ``/bin/sh /opt/app/check.sh``. So did the owner of the interpreter in a ``#!``
        line. One rule now judges the whole command. See ``SECURITY.md``.
      - keepalived - after a crash, a local user could keep the daemon from starting,
        by the pid files that it had left. The unit now removes them. The next run
        restarts keepalived for that.
      - keepalived - while a health check failed on all nodes, any host could take
        the VIP from them with packets of IP protocol 51. ``health_checks`` and ``arp_check``
        now believe only the members, and listen to AH only if the instance uses it.
      - node - after a change of ``SYSTEM_service_name``, the former firewall openings
        stayed. The next run removes them when the former unit is gone.
      - pacemaker - that rule also judges agents of the classes ``service`` and ``nagios``,
        fence agents such as ``external/ssh``, alerts, and what a check runs as ``hacluster``.
      - tomcat - root converts an application to jakarta only if no other user can
        change the converter.
    fragments:
    - 3.0.0.yml
    modules:
    - description: Test a change on its node.
      name: cluster_check
      namespace: ''
    - description: Check the variables of a host, and read its node.
      name: cluster_read
      namespace: ''
    - description: Check that this version of the collection can change a node.
      name: cluster_version
      namespace: ''
    - description: Wait until one node is healthy.
      name: cluster_wait
      namespace: ''
    - description: Find the elasticsearch cluster of a host.
      name: elasticsearch_member
      namespace: ''
    - description: Find the heartbeat cluster of a host.
      name: heartbeat_member
      namespace: ''
    - description: Find the keepalived cluster of a host.
      name: keepalived_member
      namespace: ''
    - description: Find the pacemaker cluster of a host.
      name: pacemaker_member
      namespace: ''
    - description: Find the redis\_cluster cluster of a host.
      name: redis_cluster_member
      namespace: ''
    - description: Find the tomcat cluster of a host.
      name: tomcat_member
      namespace: ''
    release_date: '2027-01-04'
