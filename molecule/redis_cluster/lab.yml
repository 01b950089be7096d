---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: redis_cluster
# The default. RELEASE=NAME chooses another.
release: trixie
nodes:
  node1: {groups: [redis_cluster], networks: [service]}
  node2: {groups: [redis_cluster], networks: [service]}
  node3: {groups: [redis_cluster], networks: [service]}
  client: {groups: [lab_clients], networks: [service]}
