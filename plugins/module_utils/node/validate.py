# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate. The state has all that is compared, so a node only sends its probes."""

from __future__ import annotations

import os

from ..pipeline.types import CommonValidation
from ..trust.files import describe_unsafe_files, format_refusal
from .gates import TRAFFIC_BLOCKED
from .host_firewall import find_blocked
from .prerequisites.members import FIREWALL_TOOL
from .types import Config


def validate_node(config: Config) -> CommonValidation:
    """Return the validation of this node."""
    blocked = [
        TRAFFIC_BLOCKED.refuse(config["host"], probe["error"], probe["remedy"], subject=probe["name"]).to_data()
        for probe in find_blocked(config["probes"])
    ]
    reason = "firewall" in config["changes"] and describe_unsafe_files([os.path.dirname(FIREWALL_TOOL)])
    return {
        "errors": [format_refusal(f"{FIREWALL_TOOL} runs", reason)] if reason else [],
        "findings": [*config["findings"], *blocked],
        "unmet": [],
        "warnings": [],
        "is_pending": bool(config["changes"]),
        "diffs": config["diffs"],
    }
