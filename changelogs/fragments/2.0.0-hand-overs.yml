---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - heartbeat daemon - with three or more nodes, a planned move could begin before the last one had ended, and three nodes had the address for a moment.
  - heartbeat daemon - a node that stopped right after a hand-over found no successor while the node before it was silent.
