# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens the sandbox of the daemon's unit for what ha.cf names: log files, the watchdog, serial lines.

From the text of ha.cf and not from variables, because the text may be the operator's own.
"""

from __future__ import annotations

import os

from ..heartbeat.settings.ha_cf import parse_ha_cf

_FILES, _DEVICES = "ProtectSystem=strict\n", "PrivateDevices=true\n"


def opened(unit: str, ha_cf: str) -> str:
    """Return the unit with the lines that this ha.cf needs."""
    settings = parse_ha_cf(ha_cf).draft
    logs = [path for path in (settings.logging.logfile, settings.logging.debugfile) if path]
    folders = dict.fromkeys(os.path.dirname(path) for path in logs if not path.startswith("/dev/"))
    if folders:
        lines = [f"ReadWritePaths=-{folder}\n" for folder in folders]
        lines += ["# Log files of the C daemon belong to hacluster.\n", "CapabilityBoundingSet=CAP_DAC_OVERRIDE\n"]
        unit = unit.replace(_FILES, "".join([_FILES, *lines]), 1)
    devices = [f"DeviceAllow={settings.watchdog} w\n"] if settings.watchdog else []
    devices += [f"DeviceAllow={line.device} rw\n" for line in settings.serials]
    if devices:
        lines = ["# Like PrivateDevices, and the devices of ha.cf.\n", "DevicePolicy=closed\n", *devices]
        unit = unit.replace(_DEVICES, "".join(lines), 1)
    return unit
