# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of daemon and metrics, what ha.cf needs of the daemon's sandbox, and how the role knows its own files."""

from __future__ import annotations

import os

from ..common.files import text_of
from ..heartbeat.settings.ha_cf import parse_ha_cf

UNIT, METRICS = "/etc/systemd/system/heartbeat.service", "/etc/systemd/system/heartbeat-metrics.service"
#: first line of each file
MARK = "# Ansible managed: role steadfast.ha.heartbeat"
_OPENINGS = "# Log files and devices of ha.cf.\n"


def is_foreign(path: str) -> bool:
    """Tell whether there is a file that the role did not write."""
    return os.path.exists(path) and MARK not in text_of(path)


def opened(unit: str, ha_cf: str) -> str:
    """Return the unit with access to the log files, the watchdog and the serial lines that this ha.cf names."""
    settings = parse_ha_cf(ha_cf).draft
    logs = (settings.logging.logfile, settings.logging.debugfile)
    lines = [f"ReadWritePaths=-{os.path.dirname(path)}" for path in logs if path]
    devices = [f"DeviceAllow={line.device} rw" for line in settings.serials]
    devices += [f"DeviceAllow={settings.watchdog} w"] if settings.watchdog else []
    lines += ["DevicePolicy=closed", *devices] if devices else ["PrivateDevices=true"]
    return unit.replace(_OPENINGS, _OPENINGS + "".join(f"{line}\n" for line in dict.fromkeys(lines)))
