# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whose configuration a standby node tests, and judges whether it could start these services. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from ..host.listeners import Listener, is_listening_at
from ..host.service_config import NO_RESULT, TEST_COMMANDS
from .clients import Offers
from .types import Findings

#: These start a service in a takeover. With keepalived, each node runs its own all the time.
STARTING_SYSTEMS = ("heartbeat", "pacemaker")
#: A file or an address that is missing now may come with the takeover: a shared disk, or the VIP.
_INCONCLUSIVE = re.compile(
    "no such file|not exist|not a directory|must be a|not accessible|cannot (access|open)|unable to (stat|load)|"
    f"assign requested address|permission denied|{NO_RESULT}",
    re.IGNORECASE,
)


def is_inconclusive(error: str) -> bool:
    """Return whether the error of a configuration test may go away with the takeover."""
    return bool(_INCONCLUSIVE.search(error))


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
    errors = list[str]()
    warnings = list[str]()
    for host, errors_by_unit in results.items():
        for unit, error in errors_by_unit.items():
            cause = f"'{' '.join(TEST_COMMANDS[unit])}' says: {error}"
            if is_inconclusive(error):
                warnings.append(f"{host}: not checked whether {unit} would start in a takeover. {cause}")
            elif error:
                outcomes = [other[unit] for other in results.values() if unit in other]
                has_standby = any(not outcome or is_inconclusive(outcome) for outcome in outcomes)
                (warnings if has_standby else errors).append(
                    f"{host}: {unit} would not start in a takeover. Correct its configuration. {cause}"
                )
    return Findings(errors, warnings)


def check_free_ports(offers: Offers, sockets: Mapping[str, Sequence[Listener]]) -> Findings:
    """Return errors if other programs have a service's port on all standby nodes, else warnings.

    ``sockets``: node -> its TCP sockets.
    """
    errors = list[str]()
    warnings = list[str]()
    for holder, held in offers.items():
        standbys = [host for host in offers if host != holder]
        for service, needed in (item for offer in held for item in offer["listeners"].items()):
            messages = {
                host: f"{host}: {service} would not start in a takeover, because {other['owners'][0]} listens on "
                f"port {other['port']}. Stop that program, or give it another port"
                for host in standbys
                for other in sockets.get(host, ())
                if any(_is_blocked_by(listener, other) for listener in needed)
            }
            (errors if len(messages) == len(standbys) else warnings).extend(messages.values())
    return Findings(errors, warnings)


def _is_blocked_by(needed: Listener, other: Listener) -> bool:
    is_other_program = bool(other["owners"]) and set(other["owners"]).isdisjoint(needed["owners"])
    is_same_address = is_listening_at(other, needed["address"]) or is_listening_at(needed, other["address"])
    return is_other_program and is_same_address and (needed["protocol"], needed["port"]) == ("tcp", other["port"])
