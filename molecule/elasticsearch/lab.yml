---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: elasticsearch
# The default. RELEASE=NAME chooses another. Debian 12 has no Java for Elasticsearch 9, and runs 8.
release: trixie
# where snapshots go
shared: /srv/shared
nodes:
  node1: {groups: [elasticsearch], networks: [service]}
  node2: {groups: [elasticsearch], networks: [service]}
  node3: {groups: [elasticsearch], networks: [service]}
  # joins, and leaves again, in the long list
  node4: {groups: [elasticsearch_spare], networks: [service]}
  client: {groups: [lab_clients], networks: [service]}
