---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    elasticsearch - **backups of earlier versions lack all data streams**, and all indices whose name begins with a dot. On version 7, they also lack closed
    indices. Run ``elasticsearch_backup`` now. ``elasticsearch_snapshot_indices`` is now ``["*"]``. Remove ``-.*`` from your own value, and from your snapshot
    policies. The same holds for the option ``indices`` of the module ``elasticsearch_snapshot``.
  - >-
    elasticsearch - ``elasticsearch_restore_drill`` fails if the snapshot lacks an index or a data stream that existed when it was taken. To test a snapshot
    of a part of your data, name that part in ``elasticsearch_snapshot_indices``.
  - >-
    elasticsearch - a new cluster has a login and TLS, unless you set ``elasticsearch_security_enabled`` to false. The nodes generate the password and the CA,
    and the result says how to read them. A cluster that exists stays as it is, and its plan warns if it is open. To close it, set that variable to true, and
    run with ``-e ha_accept=split-during-change``. In a template of your own, use ``computed.security_enabled`` and ``computed.own_tls``, as that of the role
    does.
  - >-
    elasticsearch - verify fails for ``repository-unwritable``, ``no-replica``, ``copies-on-one-machine`` and ``allocation-off``, and for a shard with one
    copy during a drain. One data node, and an index template of the inventory without replicas, stay warnings. Remove the cause, or name the finding in
    ``ha_accept``.
  - >-
    elasticsearch - the next run removes ``/etc/apt/sources.list.d/steadfast-elasticsearch.sources``. If the machine also had Elastic's own source,
    apt refused all sources. The role now keeps its source to itself. If Kibana or Filebeat came from that file, add Elastic's line.
  - >-
    elasticsearch_info - the return value ``snapshots`` is now ``contents.snapshots``.
security_fixes:
  - >-
    elasticsearch - ``git add .`` took the keys in ``elasticsearch_ca_dir``. The next run writes a ``.gitignore`` there. If the keys are in your repository
    already, remove them, and run ``elasticsearch_rotate -e ha_secrets=ca``. In AWX, a run refuses to write a CA into a directory that ends with the job.
bugfixes:
  - >-
    elasticsearch - a new node took the shared snapshot directory for its own uid, and all snapshots failed. A new account now gets the uid of the others, or
    the run refuses. If verify reports ``repository-unwritable``, give the account one uid on all nodes, and the directory to that uid.
  - >-
    elasticsearch - an upgrade of the package failed if the keystore had an older format, as from 7.17 to 8.19. The node stayed stopped.
  - >-
    elasticsearch - a run assigns shards again that the cluster has given up on.
  - >-
    elasticsearch - verify missed an index without a replica, unless it was on the elected master.
  - >-
    elasticsearch - a backup also has the templates, pipelines and policies of the cluster. Its result names what was left out.
  - >-
    elasticsearch - the restore drill failed for each snapshot with a data stream, and for a closed index. A lifecycle policy no longer works on its copies.
  - >-
    elasticsearch - restore prints the date of its snapshot, names older ones, and replaces closed indices of a data stream.
  - >-
    elasticsearch - a backup first tests that all nodes write to the same repository.
  - >-
    elasticsearch - if the server could not read a repository, backup and restore reported a missing master.
  - >-
    elasticsearch - each run wrote some objects again: templates with ``lifecycle`` or with the ``routing`` of an alias, and roles with ``query`` or
    ``remote_indices``.
  - >-
    elasticsearch - a drain or an undrain damaged ``cluster.routing.allocation.exclude._name`` if an operator had set it as an array.
