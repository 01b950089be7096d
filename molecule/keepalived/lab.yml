---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: keepalived
# The default. RELEASE=NAME chooses another.
release: bookworm
nodes:
  node1: {groups: [keepalived]}
  node2: {groups: [keepalived]}
  node3: {groups: [keepalived]}
  client: {groups: [lab_clients], networks: [service]}
