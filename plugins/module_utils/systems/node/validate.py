# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate. The state has all that is compared, so a node only sends its probes."""

from __future__ import annotations

from ...pipeline.types import CommonValidation
from .gates import TRAFFIC_BLOCKED
from .host_firewall import find_blocked
from .types import Config


def validate_node(config: Config) -> CommonValidation:
    """Return the validation of this node."""
    blocked = [
        TRAFFIC_BLOCKED.refuse(config["host"], probe["error"], probe["remedy"], subject=probe["name"]).to_data()
        for probe in find_blocked(config["probes"])
    ]
    return {
        "errors": [],
        "findings": [*config["findings"], *blocked],
        "unmet": [],
        "warnings": [],
        "is_pending": bool(config["changes"]),
        "diffs": config["diffs"],
    }
