---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: heartbeat_interop
# The default. RELEASE=NAME chooses another.
release: bookworm
nodes:
  node1: {groups: [heartbeat]}
  node2: {groups: [heartbeat]}
  client: {groups: [lab_clients], networks: [service]}
