# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares what stands beside the daemon on a node: users, hooks, services of the cluster, metrics."""

from __future__ import annotations

import grp
import os
import pwd
import re
from collections.abc import Mapping
from typing import Any

from ..common import systemd
from ..common.files import differing, sum_of, text_of
from ..common.network import Run
from ..common.revision import revision_in, revision_of
from .tools import Tools
from .units import METRICS

#: properties of units
ASKED = ("ActiveState", "FragmentPath", "LoadState", "MainPID", "UnitFileState")


def missing(run: Run, draft: Mapping[str, Any]) -> tuple[list[str], list[str]]:
    """Return what has to be there beside the daemon and is not, and what has to be repaired by somebody else first."""
    found = [f"group {draft['group']}"] if draft["group"] not in {entry.gr_name for entry in grp.getgrall()} else []
    found += [f"user {draft['user']}"] if draft["user"] not in {entry.pw_name for entry in pwd.getpwall()} else []
    found += [f"file {path}" for path in differing(draft["files"])]
    found += [f"file {path}" for path, wanted in draft["secrets"].items() if sum_of(path) != wanted]
    found += ["cl_status and the other tools of Linux-HA"] if Tools(run, draft["tools"]).pending() else []
    unknown = []
    for name in draft["services"]:
        unit = _unit(run, name)
        if unit.get("LoadState") == "not-found":
            unknown.append(f"heartbeat_service_units: systemd knows no unit {name} here. Install its package first")
        elif _starts_at_boot(run, name, unit):
            found.append(f"{name} must not start at boot by itself")
    return found, unknown


def _unit(run: Run, name: str) -> Mapping[str, str]:
    """A unit's properties, also when the name is an alias of it."""
    return next(iter(systemd.units(run(systemd.show([name], *ASKED))[1]).values()), {})


def _starts_at_boot(run: Run, name: str, unit: Mapping[str, str]) -> bool:
    if unit.get("UnitFileState") == "generated":  # from an init script
        return run(["systemctl", "is-enabled", name])[0] == 0
    return unit.get("UnitFileState") in ("enabled", "enabled-runtime")


def metrics(run: Run, draft: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return ``metrics``, why the service that writes them has to be changed, and ``left``, what it has left behind."""
    wanted, present, unit = draft["metrics"].get("content", ""), text_of(METRICS), _unit(run, os.path.basename(METRICS))
    reasons = []
    if differing([draft["metrics"]]):
        reasons.append("its unit differs" if wanted else "no metrics are wanted")
    elif wanted and not systemd.runs(unit):
        reasons.append("it does not run")
    elif wanted and revision_in(int(unit["MainPID"])) != revision_of(wanted):
        reasons.append("it was started from an earlier version of its files")
    elif wanted and draft["is_enabled"] != (unit.get("UnitFileState") == "enabled"):
        reasons.append("its start at boot differs")
    return {"metrics": reasons, "left": sorted(metrics_files(present) - metrics_files(wanted))}


def metrics_files(unit: str) -> set[str]:
    """Return the files that a unit writes metrics to."""
    return {f"{folder}/heartbeat.prom" for folder in re.findall(r"--textfile (\S+)", unit)}
