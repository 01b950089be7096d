# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a failover takes at most, by the rules of VRRP (RFC 3768, RFC 5798). Drills take their budgets from it."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import TypedDict

from ....pipeline.types import Variables
from .checks import compute_health_check_s
from .params import parse_instance
from .values import compute_priorities

#: what daemon, kernel and network may add to the timers
REACTION_MS = 100
#: The defaults of the role. An inventory uses this module without them; a test compares both.
PRIORITY_START = 100
PRIORITY_STEP = 10
SCRIPT_INTERVAL_S = 3
HEALTH_CHECK_DEFAULTS = {"interval": 2, "timeout": 1.5, "fall": 3}
#: what steadfast-check needs to restart a service, as in keepalived.conf.j2
_RESTART_S = 2


class _Script(TypedDict, total=False):
    """The keys of an entry of ``keepalived_scripts`` that decide how fast it fails."""

    service: str
    interval: float
    timeout: float
    fall: int


class Bounds(TypedDict):
    """Milliseconds from a fault until any backup has taken over."""

    #: the master disappears: three adverts and the skew
    silent_loss: float
    #: the master announces that it stops: the skew
    clean_stop: float
    #: a check fails: its runs, its timeout and the skew
    check_fault: float


def compute_bounds(
    advert_s: float, version: int, lowest_priority: int, check_s: float = 0, reaction_ms: float = REACTION_MS
) -> Bounds:
    """Return the bounds of one VRRP instance. ``check_s`` is how long its slowest check takes to fail."""
    # Version 2 counts the skew in parts of a second, version 3 in parts of an advert.
    skew_ms = (256 - lowest_priority) / 256 * (1000 * advert_s if version == 3 else 1000) + reaction_ms
    return {"silent_loss": 3000 * advert_s + skew_ms, "clean_stop": skew_ms, "check_fault": 1000 * check_s + skew_ms}


def compute_failover_bounds(
    variables: Variables, members: Sequence[str], reaction_ms: float = REACTION_MS
) -> dict[str, Bounds]:
    """Return the bounds of each entry of ``keepalived_instances`` in a host's variables. Raises ValidationError."""
    start = int(variables.get("keepalived_priority_start") or PRIORITY_START)
    step = int(variables.get("keepalived_priority_step") or PRIORITY_STEP)
    scripts = variables.get("keepalived_scripts") or ()
    bounds = {}
    for entry in variables.get("keepalived_instances") or ():
        instance = parse_instance(entry)
        lowest = min(compute_priorities(instance, members, start, step).values())
        tracked = [name["name"] if isinstance(name, Mapping) else name for name in entry.get("track_scripts") or ()]
        check_s = max((_compute_check_s(script) for script in scripts if script["name"] in tracked), default=0)
        check_s = max([check_s, *map(_compute_health_check_s, entry.get("health_checks") or ())])
        versions = [3 if family == 6 else int(entry.get("version") or 2) for family in instance["families"]]
        advert_s = float(entry.get("advert_interval") or 1)
        candidates = [compute_bounds(advert_s, version, lowest, check_s, reaction_ms) for version in versions]
        bounds[instance["name"]] = max(candidates, key=lambda candidate: candidate["clean_stop"])
    return bounds


def _compute_health_check_s(check: Mapping[str, float]) -> float:
    values = {name: float(check.get(name, default)) for name, default in HEALTH_CHECK_DEFAULTS.items()}
    return compute_health_check_s(math.ceil(values["interval"]), values["timeout"], values["fall"])


def _compute_check_s(script: _Script) -> float:
    """Return the seconds that an entry of ``keepalived_scripts`` takes to fail: its runs, and its timeout."""
    interval = float(script.get("interval") or SCRIPT_INTERVAL_S)
    default_timeout = max(interval, _RESTART_S) if script.get("service") else interval
    return interval * int(script.get("fall") or 1) + float(script.get("timeout") or default_timeout)
