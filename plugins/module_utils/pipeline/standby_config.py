# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whose configuration a standby node tests, and judges whether it could start these services. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping

from ..host.service_config import NO_RESULT, TEST_COMMANDS
from .clients import Offers
from .types import Findings

#: A file or an address that is missing now may come with the takeover: a shared disk, or the VIP.
_INCONCLUSIVE = re.compile(
    "no such file|not exist|not a directory|must be a|not accessible|cannot (access|open)|unable to (stat|load)|"
    f"assign requested address|permission denied|{NO_RESULT}",
    re.IGNORECASE,
)


def list_units(host: str, offers: Offers) -> list[str]:
    """Return the units that serve on other nodes. A program that another unit has started may read other files."""
    return sorted(
        {
            name
            for holder, held in offers.items()
            for offer in held
            for name, listeners in offer["listeners"].items()
            if host in offers and holder != host and name in TEST_COMMANDS
            if any(listener["owners"] == [name] for listener in listeners)
        }
    )


def check_config_tests(results: Mapping[str, Mapping[str, str]]) -> Findings:
    """Return errors if no standby node could start a unit, else warnings. ``results``: node -> unit -> error or ''."""
    errors, warnings = list[str](), list[str]()
    for host, own in results.items():
        for unit, error in own.items():
            cause = f"'{' '.join(TEST_COMMANDS[unit])}' says: {error}"
            if _INCONCLUSIVE.search(error):
                warnings.append(f"{host}: not checked whether {unit} would start in a takeover. {cause}")
            elif error:
                outcomes = [other[unit] for other in results.values() if unit in other]
                has_standby = any(not outcome or _INCONCLUSIVE.search(outcome) for outcome in outcomes)
                (warnings if has_standby else errors).append(
                    f"{host}: {unit} would not start in a takeover. Correct its configuration. {cause}"
                )
    return Findings(errors, warnings)
