# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of a change that need the node. Its state has all that is compared."""

from __future__ import annotations

import os
from collections.abc import Sequence

from ..catalogue.finding import FindingData
from ..trust.files import describe_unsafe_files, format_refusal
from .firewall_types import Probe
from .gates import TRAFFIC_BLOCKED
from .host_firewall import find_blocked
from .layout import FIREWALL_TOOL


def send_probes(host: str, probes: Sequence[Probe]) -> list[FindingData]:
    """Return a finding for each probe that the firewall of another member blocks."""
    return [
        TRAFFIC_BLOCKED.refuse(host, probe["error"], probe["remedy"], subject=probe["name"]).to_data()
        for probe in find_blocked(probes)
    ]


def check_tool_directory() -> list[str]:
    """Return an error if another user could replace the firewall tool."""
    reason = describe_unsafe_files([os.path.dirname(FIREWALL_TOOL)])
    return [format_refusal(f"{FIREWALL_TOOL} runs", reason)] if reason else []
