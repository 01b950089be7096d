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
    - description: Check the variables of one host.
      name: cluster_params
      namespace: ''
    - description: Plan the change of a whole cluster.
      name: cluster_plan
      namespace: ''
    - description: Record what a node has before a system changes it.
      name: cluster_record
      namespace: ''
    - description: Render the templates of one host.
      name: cluster_render
      namespace: ''
    - description: Report how a verb has ended.
      name: cluster_result
      namespace: ''
    - description: Fail on every host, and print the reason once.
      name: cluster_stop
      namespace: ''
    - description: Return a node to what it had before a system.
      name: cluster_uninstall
      namespace: ''
    - description: Test new systemd units.
      name: cluster_units
      namespace: ''
    - description: Validate the rendered files on the node.
      name: cluster_validate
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
    - description: Judge the prerequisites of all nodes.
      name: node_health
      namespace: ''
    - description: Collect what the systems of a play need of the role node.
      name: node_needs
      namespace: ''
    - description: Test whether the firewalls of the other members let this node in.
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
      - description: Import the code of a system, and return its name.
        name: load_system
        namespace: null
      - description: Spell worker options as mod\_jk does.
        name: mod_jk_directives
        namespace: null
      - description: Join an address and a port for Apache.
        name: mod_jk_endpoint
        namespace: null
      - description: List the addresses that the IPv6 packets of a node come from.
        name: node_ipv6_sources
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
      - A Redis or Elasticsearch that a user has started by hand gets the password
        of the inventory only if ``redis_cluster_service_user`` or ``elasticsearch_service_user``
        names that user.
      - A new cluster of Redis, Elasticsearch or Tomcat gets nftables, and rules for
        the ports that only members need. ``node_manage_firewall=false`` turns that
        off. A cluster that exists keeps what it has.
      - A role refuses a change if root would run or load a file that another user
        can change, such as an included file of Apache or a script of heartbeat. Give
        the path that it names to root.
      - Sources are built in ``steadfast-build`` below ``mod_jk_build_dir``, and in
        ``/usr/local/src/steadfast-FLAVOUR-VERSION``.
      - The modules for Redis need ``service_users`` in your own tasks, unless the
        account is ``redis`` or ``valkey``.
      - node_files - takes only octal modes, and creates missing parents for root.
        A directory with foreign entries keeps its owner and mode.
      - role mod_jk - on the balancer, only root may change a worker through the status
        worker. ``mod_jk_status.allow`` admits others.
      - role redis_cluster - backup and restore need room for the snapshots of a node
        in ``/var/tmp``.
      - role tomcat - the unit changes, so the next run restarts the instances, one
        at a time.
      bugfixes:
      - Verify and backup work for a cluster of Redis 8 with TLS that the role did
        not make.
      - heartbeat daemon - a node that stopped right after a hand-over found no successor
        while the node before it was silent.
      - heartbeat daemon - with three or more nodes, a planned move could begin before
        the last one had ended, and three nodes had the address for a moment.
      - role drill - a ``reboot`` is measured until the node is back, with its failback.
        It needs no ``settled_command`` for that.
      - role drill - if both the start of a fault and its healing failed, nothing
        tried again. The auto-heal timer now stays armed.
      - role drill - it breaks no Elasticsearch node until its own index has replicas.
        If they find no place, it says so and ends.
      - role heartbeat - verify fails if ``heartbeat.pyz`` is damaged or missing while
        the daemon runs.
      - role pacemaker - the plan of a first run did not say that the user hacluster
        gets a password.
      - roles elasticsearch, tomcat - the plan did not name the user and the group
        that the run creates.
      - roles keepalived, pacemaker, redis_cluster, elasticsearch and tomcat - verify
        warns if a program that starts a running service is missing, empty or not
        executable.
      - roles keepalived, redis_cluster, elasticsearch, tomcat - the plan did not
        name each package that the run asks for.
      minor_changes:
      - The first example of Elasticsearch has security on, and that of keepalived
        admits VRRP only from the members.
      release_summary: Not released yet. Safe to run as root on a machine that others
        use.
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
      - heartbeat daemon - the log and the metrics file followed the links of other
        accounts.
      - role drill - a local user could prepare the directory of the probes in ``/var/tmp``.
        Root now uses ``/var/lib/steadfast-drill``.
      - role elasticsearch - root ran the keystore and plugin tools of a home that
        the service account could change, also with ``--check``.
      - role keepalived - a local user could forge the state of keepalived with a
        file in ``/tmp``.
      - role mod_jk - a local user of a balancer could redirect a worker, and so get
        the AJP secret and the requests of all users.
      - role node - with ``node_manage_firewall``, the openings were put before the
        rules of an nftables chain that only blocks listed sources, so blocked hosts
        reached the service. The next run takes them out of such a chain. Check first
        that it does not block the members.
      - role pacemaker - a local user who had taken the port of a failed pcsd got
        the token of ``hacluster``.
      - role redis_cluster - the account of Redis could become the owner of any file.
        In all roles, root now uses descriptors or the account's own rights in the
        directories of service accounts.
      - role redis_cluster - the account of Redis could make a backup fetch any file.
      - role tomcat, uninstall - a deployment and the uninstall emptied a file system
        that was mounted below. The plan now refuses, and names the mount point.
      - roles redis_cluster, elasticsearch, tomcat - whoever reached the Redis bus
        could take all slots and get the password. A new cluster now has the bus,
        Elasticsearch's transport, Tomcat's receiver and AJP closed to other hosts.
        Plan and check-up report each port that needs no login.
      - uninstall - deleted your files in ``conf`` and ``lib`` of a Tomcat instance
        without ``ha_delete_data``.
      - uninstall - purged a package that another application used, with its configuration
        and data.
    fragments:
    - 2.0.0-block-lists.yml
    - 2.0.0-drills.yml
    - 2.0.0-hand-overs.yml
    - 2.0.0-plans.yml
    - 2.0.0-security.yml
    plugins:
      filter:
      - description: List further addresses that the packets of a node come from.
        name: node_other_sources
        namespace: null
    release_date: '2027-01-01'
