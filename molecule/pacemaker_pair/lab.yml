---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: pacemaker_pair
# The default. RELEASE=NAME chooses another.
release: bookworm
# storage that all nodes reach
shared: /srv/shared
nodes:
  node1: {groups: [pacemaker]}
  node2: {groups: [pacemaker]}
  arbiter: {groups: [pacemaker_qnetd]}
  client: {groups: [lab_clients], networks: [service]}
