---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
bugfixes:
  - heartbeat role - a run and ``heartbeat_verify`` fail when another machine has a VIP too.
  - heartbeat role - the holder is not restarted when its group has failed on all other nodes.
