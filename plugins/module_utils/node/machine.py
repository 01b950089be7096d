# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies the planned settings to the facts of a machine, so that the rules judge it as a daemon will find it."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable

from ..catalogue.exposure import Exposure
from ..catalogue.facts import Machine
from .member_ports import is_opened, judge_exposure
from .types import Config, State


def apply_settings(machine: Machine, exposures: Iterable[Exposure], state: State, config: Config) -> Machine:
    """Return the machine with the kernel settings and the openings of this run."""
    planned = machine.copy()
    changes = config["changes"]
    if "sysctl" in changes:
        planned["sysctl"] = {**machine["sysctl"], **changes["sysctl"]["wanted"]}
    if "firewall" in changes or "last" in changes:
        closed = machine["closed_ports"]
        planned["closed_ports"] = {port: closed[port] for port in closed if not is_opened(port, state, config)}
        planned["exposures"] = {
            f"{exposure['rule']} {exposure['port']}": judge_exposure(exposure, state, config) for exposure in exposures
        }
    return planned


def drop_unknown(machine: Machine, pending: Collection[str]) -> Machine:
    """Return the machine without the facts that depend on a pending prerequisite. They count as not known."""
    known = machine.copy()
    if any(name in pending for name in ("network", "hostname", "hosts")):
        known["addresses"] = {}
    if "network" in pending:
        known["closed_ports"] = {}
    if "updates" in pending:
        known["update_time"] = ""
    if "needrestart" in pending:
        known["needrestart_units"] = []
    if "hosts" in pending:
        known["lost_names"] = []
    if "time" in pending:
        known["clock"] = [math.inf, -math.inf]
    return known
