# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of Linux-HA heartbeat 3.0.6 as front ends of this daemon.

Standard output and exit codes are those of Debian's package, as recorded. Error messages are our own.
"""

from __future__ import annotations
