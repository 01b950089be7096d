# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the command and its files are on a node."""

from __future__ import annotations

PROGRAM = "/usr/local/bin/steadfast-health"
SERVICE = "steadfast-health.service"
TIMER = "steadfast-health.timer"
#: A file for each cluster of the node. Only root can read it.
SETTINGS_DIR = "/etc/steadfast/health"
#: a file for each system
DRILLS_DIR = "/var/lib/steadfast-health"
RUNTIME_DIR = "/run/steadfast-health"
#: the last result, which all users can read
RESULT = f"{RUNTIME_DIR}/result.json"

#: The timer starts a run every 60 s.
TIME_LIMIT_S = 45
#: An older result says nothing. The alert rules have the same number.
MAX_AGE_S = 150
