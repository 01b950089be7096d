---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - heartbeat - stop scripts and hooks now run at a reboot or shutdown of the node. Before, the peer started services that were still running here.
  - heartbeat - after a failed stop, a service no longer counts as stopped if its ``status`` cannot be called or does not end in time.
