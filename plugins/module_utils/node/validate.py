# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of a change that need the node, and are the same for all systems."""

from __future__ import annotations

import os
from typing import Any, Optional, TypedDict

from ..catalogue.facts import Machine
from ..catalogue.finding import FindingData
from ..catalogue.machine import MemberQuery, read_machine
from ..host.inspection import Inspector
from ..host.process import Run
from ..host.systemd import UnitReport, verify_changed_units
from ..trust.files import describe_unsafe_files, format_refusal
from ..uninstall.record import check_needs
from ..uninstall.types import Footprint
from .gates import TRAFFIC_BLOCKED
from .host_firewall import find_blocked
from .layout import FIREWALL_TOOL
from .state_types import Probe


class CheckRequest(TypedDict, total=False):
    """The options of the module cluster_check."""

    host: str
    probes: list[Probe]
    installs_tool: bool
    units: dict[str, str]
    members: Optional[list[MemberQuery]]
    system: str
    #: a ``Footprint`` as plain data
    footprint: Any


class CheckReport(TypedDict):
    """Its result."""

    #: the probes that the firewall of another member blocks
    findings: list[FindingData]
    #: why the firewall tool must not be installed
    tool_errors: list[str]
    #: by the path of each unit that was tested
    units: dict[str, UnitReport]
    machine: Optional[Machine]
    #: why the system cannot use its directories
    directory_errors: list[str]


def check_change(run: Run, request: CheckRequest) -> CheckReport:
    """Change nothing. Raises HostError and OSError."""
    reason = describe_unsafe_files([os.path.dirname(FIREWALL_TOOL)]) if request.get("installs_tool") else ""
    footprint = request.get("footprint")
    members = request.get("members")
    return CheckReport(
        findings=[
            TRAFFIC_BLOCKED.refuse(request["host"], probe["error"], probe["remedy"], subject=probe["name"]).to_data()
            for probe in find_blocked(request.get("probes", []))
        ],
        tool_errors=[format_refusal(f"{FIREWALL_TOOL} runs", reason)] if reason else [],
        units=verify_changed_units(run, request.get("units", {})),
        machine=None if members is None else read_machine(Inspector.for_module(run), members),
        directory_errors=check_needs(request["system"], Footprint(**footprint)) if footprint else [],
    )
