---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: heartbeat
# `make test` uses this release. `make test-all` uses all releases.
release: trixie
nodes:
  node1: {groups: [heartbeat]}
  node2: {groups: [heartbeat]}
  node3: {groups: [heartbeat_spare]}
  client: {groups: [lab_clients], networks: [service]}
