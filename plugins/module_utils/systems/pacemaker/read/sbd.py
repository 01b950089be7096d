# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state for SBD."""

from __future__ import annotations

from typing import Optional
from xml.etree.ElementTree import Element

from ....host import systemd
from ....host.files import read_text
from ....host.process import Run
from ..config.sbd.fencing import DISK_AGENT, find_devices
from ..config.sbd.files import is_managed, list_devices, parse_present_settings
from ..config.sbd.types import CONFIG_PATHS, SbdState
from .sbd_devices import has_readable_header


def read_sbd_state(run: Run, unit: systemd.Unit, cib: Optional[Element]) -> SbdState:
    """Return the state of sbd on this node. ``unit`` has MainPID and UnitFileState."""
    is_running = bool(systemd.get_main_pid(unit))
    texts = [read_text(path) for path in CONFIG_PATHS]
    disks = list_devices(parse_present_settings(next(filter(None, texts), ""))) if is_running else []
    return SbdState(
        is_running=is_running,
        is_enabled=unit.get("UnitFileState") == "enabled",
        is_managed=any(map(is_managed, texts)),
        has_fence_device=cib is not None and bool(find_devices(cib, DISK_AGENT)),
        disks=disks,
        lost_disks=[path for path in disks if not has_readable_header(run, path)],
    )
