# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every kind of fault by its name."""

from __future__ import annotations

from collections.abc import Mapping

from .clock import CLOCK, CLOCK_PREPARE
from .interfaces import ISOLATE, NIC_DOWN
from .model import Kind
from .packets import CUT, ICMP_DROP, LOSS
from .power import POWER_OFF, POWER_ON, REBOOT, UNPLUG
from .processes import FREEZE, PROCESS_KILL
from .resources import CPU, DISK_FULL
from .service import SERVICE_RESTART, SERVICE_START, SERVICE_STOP

KINDS: Mapping[str, Kind] = {
    kind.name: kind
    for kind in (
        SERVICE_STOP,
        SERVICE_START,
        SERVICE_RESTART,
        PROCESS_KILL,
        FREEZE,
        POWER_OFF,
        POWER_ON,
        REBOOT,
        NIC_DOWN,
        UNPLUG,
        CUT,
        ISOLATE,
        ICMP_DROP,
        LOSS,
        CPU,
        DISK_FULL,
        CLOCK,
        CLOCK_PREPARE,
    )
}
