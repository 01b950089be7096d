# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How often a probe asks. If attempts overlap, they load the client and the service, and cause their own outage."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from ..probe.spec import KINDS, ProbeOptions
from .types import Settings

#: These kinds begin each attempt on time, however many are open. Kind -> its interval, in times of the fastest answer.
#: An attempt of a command is mostly processor time: for the process, and for a login at the server.
_FACTORS = {"http": 2, "command": 5}
#: the interval while the time of an answer is not known yet
TRIAL_INTERVAL_MS = 1000


def get_interval_ms(probe: ProbeOptions) -> float:
    """Return the milliseconds between two attempts."""
    return float(probe.get("interval_ms") or KINDS[probe["kind"]].interval_ms)


def is_paced(settings: Settings, probe: ProbeOptions) -> bool:
    """Return whether the drill chooses the interval of a probe. One that the user has set stays."""
    return probe["kind"] in _FACTORS and not (settings.probes and probe.get("interval_ms"))


def choose_intervals(
    settings: Settings, probes: Sequence[ProbeOptions], latencies_ms: Mapping[str, float]
) -> dict[str, float]:
    """Return name -> interval for the probes whose answers are too slow for their usual one."""
    intervals = {}
    for probe in probes:
        needed_ms = 10.0 * math.ceil(_FACTORS.get(probe["kind"], 0) * latencies_ms.get(probe["name"], 0) / 10)
        if is_paced(settings, probe) and needed_ms > get_interval_ms(probe):
            intervals[probe["name"]] = needed_ms
    return intervals
