---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - elasticsearch_info, elasticsearch_validate, elasticsearch_instance, elasticsearch_node - modules that read, compare and change a node, and prepare
    the cluster for its stop.
  - elasticsearch_objects, elasticsearch_snapshot, elasticsearch_certificate - modules for templates, repositories, policies, roles and users, for
    snapshots and the proof that one can be restored, and for an authority of the cluster's own.
  - failover_probe - kind ``elasticsearch``, numbered documents written through one node after the other; acknowledged ones are counted
    afterwards. Kind ``elasticsearch_master``, whether most nodes follow one elected master who answers. Kind ``elasticsearch_health``,
    whether a shard is without a copy that serves.
