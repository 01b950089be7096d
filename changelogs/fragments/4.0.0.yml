---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# CHANGELOG.md sorts each section, capital letters first. So in breaking_changes, only the steps begin with one.
release_summary: >-
  The defaults are safer. The crash of a Redis master no longer loses writes that ``WAIT`` has confirmed. A backup of Elasticsearch has the data streams.
  Verify fails without a standby. New clusters of Elasticsearch have a login and TLS, and new Tomcat clusters encrypt their sessions.
  A run takes a harmful change back. Before you upgrade, read the porting guide below.
  From 2.0.0, also read that of 3.0.0. ``docs/limits.md`` has the known limits.

breaking_changes:
  - Step 1 of the upgrade - with your present version, finish each interrupted run, and see that ``SYSTEM_verify`` passes. Back up Redis and Elasticsearch.
  - Step 2 of the upgrade - install 4.0.0 on all controllers, and follow the entries below. Do not run an earlier version on an upgraded node.
  - >-
    Step 3 of the upgrade - take one cluster at a time, back ends first, and keepalived last. Run its main playbook with ``--check --diff``, read the plan, and
    run it without these options. Do that before you use a verb or a drill.
  - >-
    Step 4 of the upgrade - expect these restarts, one node at a time. heartbeat hands over its groups, and restarts; the services of a group restart with each
    move. Each Tomcat restarts. keepalived, Apache, Redis, Elasticsearch, corosync, Pacemaker and their resources keep running.
    If you come from 2.0.0, keepalived restarts, too.
  - >-
    make - the targets of a clone, such as ``make rehearse``, run on Python 3.15 and ansible-core 2.22. They download that Python if the machine has none.
    Without access to the internet, install it first. The collection itself still runs on ansible-core 2.16 and newer.
  - >-
    all roles - verify fails if the cluster would not survive the loss of a node, also if you have stopped or drained the standby, or have named it in
    ``SYSTEM_absent_members``. If a schedule or a play verifies during such work, accept the findings that the error names, such as
    ``-e ha_accept=no-standby``. Main runs, verbs and ``maintain`` still only warn.
  - >-
    redis_cluster - each backup gets a new directory below ``ha_backup``, such as ``backup/20270106T023000Z-db1``, and none is deleted. Change scripts that
    expect the files in ``ha_backup`` itself, and remove old backups yourself. A restore takes the newest one, and still finds a backup of 2.0.0 or 3.0.0.
  - >-
    redis_cluster - after a crash, a master starts only when a replica has taken over. So a kill moves the master, until the failback a minute later.
    While a replica is frozen, its crashed master stays down. Run the playbook once to install this. No instance is restarted for it.
  - >-
    redis_cluster - in AWX, a backup into the directory or the container of the job is refused, because AWX deletes both. Set ``ha_backup`` to a mounted volume.

minor_changes:
  - tomcat - the rule ``parameters-dropped`` refuses a new ``maxPostSize`` or ``maxParameterCount`` of 0. Tomcat then drops what users send; -1 means no limit.
  - all roles - each task that changes a node has a row in the plan. So some plans have more rows than before, for the same work.
  - all roles - a run with nothing to do takes no lock. All clusters are read, planned and verified together.
  - all roles - a change can take longer than with 3.0.0, because the run watches each step. See ``docs/run-times.md``.
  - all roles - from its first change on, a node keeps the compiled code of the modules in ``/run/steadfast-health``.
  - all roles - if the change of one cluster does harm, the run changes no later cluster of that system.
  - all roles - the records on the nodes have a format number. A file of a newer version is refused, and no longer called damaged. See ``docs/stored-files.md``.
  - redis_cluster - a backup records the checksums of its snapshots, and a restore compares them first.

bugfixes:
  - redis_cluster - if ``maxclients`` did not fit ``redis_cluster_limit_nofile``, each later run failed. The run now takes the lower value, as a start does.
  - redis_cluster - if a crashed master was back before the election, its replicas deleted writes that ``WAIT`` had confirmed.
  - redis_cluster - a backup replaced the former one, also with empty snapshots.
  - >-
    redis_cluster - an upgrade to Redis 8.6 or 8.8 took no snapshots for a rollback, and the way back was not refused. A version that the role does not know
    now counts as one with a new data format.
  - examples/site - ``site.yml`` ended with 0 after its own change had ended the service. It now ends with verify. Copy that play into your repository.

security_fixes:
  - >-
    heartbeat - ``heartbeat_to_pacemaker`` copied the password of a ``stonith_host`` line into its output, and into a comment of
    ``pacemaker_from_heartbeat.yml``. If that file is in your repository, remove the comment, and change the password.
  - redis_cluster - ``git add .`` no longer adds a new backup. Check that your repository has no earlier one.
