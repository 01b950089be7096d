# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state for SBD."""

from __future__ import annotations

from typing import Optional
from xml.etree.ElementTree import Element

from ....host import systemd
from ....host.files import read_text
from ..config.sbd.fencing import DISK_AGENT, find_devices
from ..config.sbd.files import is_managed
from ..config.sbd.types import CONFIG_PATHS, SbdState


def read_sbd_state(unit: systemd.Unit, cib: Optional[Element]) -> SbdState:
    """Return the state of sbd on this node. ``unit`` has MainPID and UnitFileState."""
    return SbdState(
        is_running=bool(systemd.get_main_pid(unit)),
        is_enabled=unit.get("UnitFileState") == "enabled",
        is_managed=any(is_managed(read_text(path)) for path in CONFIG_PATHS),
        has_fence_device=cib is not None and bool(find_devices(cib, DISK_AGENT)),
    )
