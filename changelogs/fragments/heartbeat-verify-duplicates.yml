---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
bugfixes:
  - heartbeat daemon - a node that starts and does not hear its peer no longer fences it while the VIP answers there.
  - heartbeat role - a rolling restart no longer stops when the holder has not yet noticed that its peer is back.
  - heartbeat daemon - a holder without carrier also hands over to a node that lost addresses or its carrier lately. The VIP was down for up to a minute.
  - heartbeat and keepalived playbooks - a run that finds no host fails.
  - heartbeat role - a run and ``heartbeat_verify`` fail when another machine has a VIP too.
  - heartbeat role - the holder is not restarted when its group has failed on all other nodes.
