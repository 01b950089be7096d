---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: pacemaker
# The default. RELEASE=NAME chooses another.
release: trixie
nodes:
  node1: {groups: [pacemaker]}
  node2: {groups: [pacemaker]}
  node3: {groups: [pacemaker]}
  client: {groups: [lab_clients], networks: [service]}
