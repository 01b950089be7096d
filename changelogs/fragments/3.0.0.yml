---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# CHANGELOG.md sorts each section, capital letters first. So in breaking_changes, only the steps begin with one.
release_summary: >-
  Closes several ways by which a local user could become root, so upgrade soon. The role of each system works alone. ``make rehearse`` tries
  your own inventory in containers. Pacemaker gets SBD, and a template for its CIB.

breaking_changes:
  - >-
    These steps are for an upgrade from 2.0.0. Follow them together with the porting guide of the version that you install. With 2.0.0, first finish each
    interrupted run, and see that ``SYSTEM_verify`` passes.
  - Two versions must not take turns. 2.0.0 would take security fixes back on an upgraded node, and calls its ``record.json`` damaged. Do not remove that file.
  - >-
    all roles - a node that 1.0.0 or 0.1.0 has set up is refused by runs, verbs and the uninstall. Uninstall it with its own version first, or upgrade
    it with 2.0.0. The gate ``narrows-members`` is gone, so remove it from ``ha_accept``.
  - heartbeat, keepalived, tomcat - the first run restarts these daemons, one node at a time. The services of a heartbeat group restart with each move.
  - heartbeat - on EL, the default of ``heartbeat_hbctl_path`` is ``/usr/sbin/hbctl``, because ``sudo`` does not look in ``/usr/local``.
  - keepalived - on nodes with SELinux, the first run reloads keepalived. An own check that the policy has kept from running then begins to count.
  - drill - ``drill_log_reader`` no longer takes ``log4j``, ``juli`` and ``level``. Write ``any``, which now knows these logs.
  - >-
    mod_jk - a request whose Tomcat dies is no longer repeated, so that it cannot end the next one. It gets 502. To repeat a GET as before, set
    ``recovery_options`` to 19 in ``mod_jk_worker_options``.
  - pacemaker - on EL, resources get the documented stickiness of 100 instead of 1. To keep 1, set it in ``pacemaker_resource_defaults``.
  - >-
    mod_jk - each request has a new connection to Tomcat, so that a failover no longer gets slower with the number of idle connections.
    ``mod_jk_sysctl`` has three new kernel settings for the balancers. To keep the pool, add ``-DisableReuse`` to ``mod_jk_options``.
    Your own templates keep the former behaviour.
  - >-
    tomcat - the AJP connector and ``tomcat_executor`` have up to 1000 threads in place of 200, so that a busy Tomcat still answers the ping.
    Up to 1000 threads can send sessions to the peers at once, in place of 25.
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
