---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - heartbeat daemon - ``rc.d/status`` of the C package is no longer run, nor is a script that calls ``mach_down`` or ``ResourceManager``.
    It took the VIP of a healthy peer.
