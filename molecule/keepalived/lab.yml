---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: keepalived
# `make test` uses this release. `make test-all` uses all releases.
release: bookworm
nodes:
  node1: {groups: [keepalived]}
  node2: {groups: [keepalived]}
  node3: {groups: [keepalived]}
  client: {groups: [lab_clients], networks: [service]}
