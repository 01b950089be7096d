---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - elasticsearch - a version to which nodes can't go in turn, or an older one than runs, is refused before anything is changed.
  - elasticsearch - C(elasticsearch_wipe_data) names the node id of the data that may go, so that the words fit once.
bugfixes:
  - elasticsearch - a file system of its own for the data, with its C(lost+found), no longer counts as data of a cluster.
  - elasticsearch - a copied machine whose node runs is repaired too; the cluster is not waited for where the node is what keeps it from being whole.
  - elasticsearch - IPv6 addresses of members are written in brackets.
