# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step validate. The state has all that is compared, so a node only sends its probes."""

from __future__ import annotations

from ...pipeline.types import CommonValidation
from .host_firewall import find_blocked
from .types import Config


def validate_node(config: Config) -> CommonValidation:
    """Return the validation of this node."""
    errors = find_blocked(config["probes"])
    is_pending = bool(config["changes"])
    return {"errors": errors, "unmet": [], "warnings": [], "is_pending": is_pending, "diffs": config["diffs"]}
