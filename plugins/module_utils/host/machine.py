# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what can make several hosts fail together."""

from __future__ import annotations

import os
import re

from .files import read_text
from .process import Run

#: Hyper-V tells its guests the name of the physical machine here, in records that are filled with zero bytes.
_HYPER_V_VALUES = "/var/lib/hyperv/.kvp_pool_3"
_BOOT_ID = "/proc/sys/kernel/random/boot_id"


def read_machine_id() -> str:
    """Return what hosts on one physical machine have in common. Other hypervisors than Hyper-V do not show it."""
    values = read_text(_HYPER_V_VALUES) if os.access(_HYPER_V_VALUES, os.R_OK) else ""
    name = re.search(r"PhysicalHostName\x00+([^\x00]+)", values)
    return name[1] if name else read_text(_BOOT_ID).strip()


def list_update_timers(run: Run) -> list[str]:
    """Return the timers by which unattended-upgrades or dnf-automatic installs updates on this node."""
    if os.path.exists("/usr/bin/unattended-upgrade"):
        setting = run(["apt-config", "shell", "DAYS", "APT::Periodic::Unattended-Upgrade"])[1].strip()
        timers = [] if setting in ("", "DAYS='0'") else ["apt-daily-upgrade.timer"]
    else:
        settings = read_text("/etc/dnf/automatic.conf")
        timers = ["dnf-automatic-install.timer"] if settings else []
        timers += ["dnf-automatic.timer"] if re.search(r"(?mi)^apply_updates\s*=\s*(yes|true|1)", settings) else []
    return [timer for timer in timers if run(["systemctl", "is-active", timer])[0] == 0]
