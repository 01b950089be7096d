---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: heartbeat
# The default. RELEASE=NAME chooses another.
release: trixie
nodes:
  node1: {groups: [heartbeat]}
  node2: {groups: [heartbeat]}
  node3: {groups: [heartbeat_spare]}
  client: {groups: [lab_clients], networks: [service]}
