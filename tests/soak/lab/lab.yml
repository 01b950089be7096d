---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

lab: soak
release: trixie
shared: /srv/shared
nodes:
  node1: {groups: [heartbeat]}
  node2: {groups: [heartbeat]}
