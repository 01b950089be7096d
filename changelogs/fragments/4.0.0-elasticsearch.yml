---
breaking_changes:
  - >-
    elasticsearch - **backups of earlier versions lack all data streams**, and all indices whose name begins with a dot. On version 7, they also lack closed indices.
    Run ``elasticsearch_backup`` now. ``elasticsearch_snapshot_indices`` is now ``["*"]``. Remove ``-.*`` from your own value, and from your snapshot policies.
  - >-
    elasticsearch - ``elasticsearch_restore_drill`` fails if the snapshot lacks an index or a data stream that existed when it was taken. To test a snapshot of a
    part of your data, name that part in ``elasticsearch_snapshot_indices``.
  - elasticsearch_info - the return value ``snapshots`` is now ``contents.snapshots``.
bugfixes:
  - elasticsearch - a backup also has the templates, pipelines and policies of the cluster. Its result names what was left out.
  - elasticsearch - the restore drill failed for each snapshot with a data stream, and for a closed index. A lifecycle policy no longer works on its copies.
  - elasticsearch - restore prints the date of its snapshot, names older ones, and replaces closed indices of a data stream.
  - elasticsearch - if the server could not read a repository, backup and restore reported a missing master.
  - elasticsearch - each run wrote a template with ``lifecycle`` or with the ``routing`` of an alias again, and so a role with ``query`` or ``remote_indices``.
  - elasticsearch - a drain or an undrain damaged ``cluster.routing.allocation.exclude._name`` if an operator had set it as an array.
