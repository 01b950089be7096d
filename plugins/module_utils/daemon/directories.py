# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The default directories."""

from __future__ import annotations

CONFIG_DIRECTORY = "/etc/ha.d"
RUNTIME_DIRECTORY = "/run/heartbeat"
STATE_DIRECTORY = "/var/lib/heartbeat"
