---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

release_summary: >-
  Six systems from Jinja templates, and a drill in one command for each of them.
major_changes:
  - New roles ``keepalived``, ``pacemaker``, ``redis_cluster``, ``elasticsearch``, ``tomcat`` and ``mod_jk``.
  - The playbook ``checkup`` reports what will hurt on a bad day in any cluster of the six systems. ``adopt`` writes the variables to take it over.
  - All systems have the playbooks ``SYSTEM_drain``, ``_undrain``, ``_restart``, ``_rotate`` and ``_uninstall``, and where they apply ``_move``,
    ``_backup`` and ``_restore``. Their variables are the same, such as ``ha_node``.
  - The playbook ``maintain`` patches and reboots the nodes of all clusters, one at a time.
  - The secrets are removed from a node that leaves its cluster.
  - heartbeat daemon - ``hbctl drain`` keeps all groups off a node, also after a reboot.
  - Each configuration file comes from a template that you can replace.
  - Each run tests the new files on all nodes, and prints a plan with the effect on clients, before it changes a node.
  - A step that can lose data or give two holders is refused without consent. What was stopped or drained by hand stays so.
  - Each run and each verify playbook asks the service as a client would.
  - The roles have the packages, repositories and paths of Ubuntu 22.04 and 24.04, and of RHEL, Rocky and Alma 9 and 10. They are only rendered in tests.
  - Before a run installs anything, it asks the package manager for all packages. A refusal names package, repository and variable.
  - role drill - the playbook ``steadfast.ha.drill`` finds the cluster, and derives its budgets from the cluster's timers.
  - role node - sets up networks, bonds, firewall, time, shared disks and SELinux.
  - role node - refuses a first start if a firewall would block the members or all clients.
  - roles redis_cluster, keepalived - labels and units fit the SELinux policy of EL.
  - With SELinux on Debian, the roles add the rules that its policy lacks. The domains of corosync and Pacemaker become permissive.
  - heartbeat daemon - a group moves after 30 removals of its addresses in a minute, not after 3. So ``netplan apply`` moves nothing.
  - heartbeat daemon - monitors services, fences, and supports IPv6, serial lines, hooks, metrics and the tools of Linux-HA.
  - The playbook ``heartbeat_migrate`` replaces a running Linux-HA pair. ``heartbeat_to_pacemaker`` moves a pair to Pacemaker.
  - role elasticsearch - runs the versions 8 and 9, takes PKCS#12 files, and refuses an upgrade that an old index would stop.
minor_changes:
  - role heartbeat - the default timers are ``heartbeat_keepalive=200ms`` and ``heartbeat_deadtime=2``. If you have set only a longer keepalive, set
    the deadtime, too.
  - heartbeat daemon - needs less processor time at rest and at its start, and takes many addresses faster.
  - The callback ``steadfast.ha.brief`` prints plan, changes, warnings and result, and not each task.
  - Runs on ansible-core 2.16 to 2.22. ``docs/tested.md`` says which system has run on which version and distribution.
bugfixes:
  - heartbeat daemon - a masked service no longer counts as running, and a running service whose unit or script is gone does not start on a second node.
  - roles keepalived, redis_cluster - a daemon whose unit was edited by hand is restarted with the repaired unit.
  - With ansible-core 2.16 and ``log_path``, a run no longer hangs when it prints its plan.
  - role node - the verify of each system shows the time source, the offset and the disks of the nodes again.
  - With ``serial``, each batch that stops prints its own reason.
  - playbook redis_cluster_spread - right after a boot it waits for the replicas that it needs. It ended green without a failover.
  - role keepalived - a run with ``keepalived_version`` no longer fails at an undefined variable.
  - A stopped run prints its reason once, and no error of Python, also if there are more hosts than forks.
  - role keepalived - ``preempt_delay`` had no effect on the preferred node, which started in the state MASTER.
  - role mod_jk - on EL, the default site of ``mod_ssl`` no longer hides a site with TLS and without ``server_name``.
  - role elasticsearch - on EL, installs ``tar``, and for the repository ``dnf-plugins-core`` and ``gnupg2``.
  - role drill - the values of ``drill_power_environment`` are no longer hidden in all later output.
  - role tomcat - compiled JSPs are removed when the version of Tomcat has changed.
breaking_changes:
  - The playbooks take ``ha_node``, ``ha_resource`` and ``ha_backup``, in place of ``node``, ``resource``, ``redis_cluster_backup_dir`` and
    ``elasticsearch_repository``.
  - The playbooks ``heartbeat_switch`` and ``redis_cluster_failover`` are now ``SYSTEM_move``. ``pacemaker_standby`` is ``pacemaker_drain``.
    ``elasticsearch_rolling_restart`` and ``elasticsearch_snapshot`` are ``elasticsearch_restart`` and ``elasticsearch_backup``.
  - role elasticsearch - accepts only Elastic's key for the repository. For a mirror with its own key, set ``elasticsearch_repository_key_fingerprint``.
  - role elasticsearch - the unit allows a system call that searches of version 9 need. The first run restarts the nodes one at a time.
  - role heartbeat - refuses files that it did not write. Set ``heartbeat_keep_config`` or ``heartbeat_replace_config``.
  - role heartbeat - refuses the strategy ``free``. The module ``heartbeat_plan`` is now ``heartbeat_step``.
  - role heartbeat - verify fails if a service at a VIP cannot be asked, or has an HTTP status of 500 or more. See ``ha_client_ports``.
  - role node - refuses a distribution that is of neither the family Debian nor the family RedHat.
  - role node - ``node_manage_hostname`` is off by default.
  - role node - opens the members' ports in a firewalld or ufw that is on. ``node_manage_firewall`` set to false keeps it from that.
  - role node - turning off ``node_manage_ssh_trust`` or ``node_manage_hosts`` removes what the role has written.
  - role node - turning off ``node_manage_firewall`` under a running cluster needs ``node_allow_unsafe_change``.
  - After the upgrade, run your playbook once. Until then, verify fails for prerequisites of which a node has no record.
  - The modules ``failover_*`` are now ``drill_*``. The arguments of a fault are in ``options``.
  - The variables ``gameday_drills``, ``gameday_seed`` and ``gameday_dir`` are now ``drill_gameday``, ``drill_seed`` and ``drill_report_dir``.
  - The variable ``drill_lead_ms`` is now ``drill_baseline_ms``. ``drill_max_downtime`` replaces ``drill_fault_seconds`` and ``drill_away_seconds``.
removed_features:
  - The playbook ``tomcat_rolling_deploy``. Change ``tomcat_applications``, and run the main playbook.
  - The variables ``elasticsearch_restart_older_than``, ``elasticsearch_snapshot_name`` and ``pacemaker_rotate_*``.
  - role elasticsearch - version 6.
  - The command line of the drill, the probe ``stream``, the comparison with an earlier report, and the module ``failover_clock``.
  - The filters ``node_hosts``, ``node_openings``, ``node_authorized_keys`` and ``node_known_hosts``.
security_fixes:
  - heartbeat daemon - a flood of unsigned datagrams no longer ends the daemon.
  - heartbeat daemon - replayed datagrams of a dead node no longer keep a starting node from taking the VIP.
  - Diffs and plans also hide a secret that a change replaces or removes.
  - heartbeat daemon - heartbeats that were recorded during a partition no longer revive a dead node when they are more than 10 s late.
  - role keepalived - the user of the checks can no longer have the service of a removed check restarted.
known_issues:
  - role drill - a ``reboot`` does not wait for a failback. If the node is back within seconds, the drill can fail although the cluster works.
    ``docs/drills/run.md`` shows how to measure both moves.
  - role heartbeat - verify does not notice a damaged ``heartbeat.pyz`` while the daemon runs. Its next start fails. The main playbook repairs the file.
  - role drill - it does not check that its own Elasticsearch index has replicas. On disks above the low watermark it injects the fault, and then fails
    with "the primary is unassigned".
