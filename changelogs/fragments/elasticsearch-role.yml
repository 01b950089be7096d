---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - role elasticsearch - an Elasticsearch cluster that forms once, which is asked of its nodes and their data directories, and is changed
    one node at a time, the elected master last, each when the cluster is green. See its page for what has been seen to work.
minor_changes:
  - role elasticsearch - certificates of an authority of the cluster's own or brought ones, roles, users and secure settings, all declared.
  - playbooks elasticsearch, elasticsearch_verify, elasticsearch_rolling_restart,
    elasticsearch_snapshot and elasticsearch_restore_drill.
