# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the services behind a VIP: whether a standby node could start them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from ...host.listeners import Listener, is_listening_at
from ...host.service_config import NO_RESULT, TEST_COMMANDS
from ..facts import AnyFacts, Member
from ..finding import Finding, NotChecked, Outcome
from ..rule import Rule

#: What the programs say of an address that is missing. It may be the VIP.
_LACKS_ADDRESS = re.compile("assign requested address", re.IGNORECASE)
#: The same for a file, which may be on a shared disk.
_LACKS_FILE = re.compile(
    "no such file|not exist|not a directory|must be a|not accessible|cannot (access|open)|unable to (stat|load)|"
    "permission denied",
    re.IGNORECASE,
)


def _is_inconclusive(member: Member[Any, Any], error: str) -> bool:
    """Return whether the error of a configuration test may go away with the takeover."""
    return NO_RESULT in error or bool(
        _LACKS_ADDRESS.search(error) or (member.may_get_files and _LACKS_FILE.search(error))
    )


def _list_started_elsewhere(facts: AnyFacts) -> set[str]:
    """Return the services that another unit has started on a holder. They may read other files than the test does."""
    return {
        name
        for member in facts.members
        for offer in member.offers
        for name, listeners in offer["listeners"].items()
        if all(listener["owners"] != [name] for listener in listeners)
    }


def _judge_restart(host: str, unit: str, error: str) -> Outcome:
    """Return what the test of a running service means. It may get a missing address with the VIP."""
    if error.startswith(NO_RESULT):
        return NotChecked(f"{unit} runs, and {error}", host)
    text = f"{unit} runs, but would not start again: {error}"
    return Finding(host, text, subject=unit, level="medium" if _LACKS_ADDRESS.search(error) else None)


def _check_config_tests(facts: AnyFacts) -> Iterator[Outcome]:
    errors: dict[str, dict[str, str]] = {}
    able: dict[str, list[str]] = {}
    foreign = _list_started_elsewhere(facts)
    for member in facts.running:
        for unit, error in facts.machines[member.host]["restart_errors"].items():
            if unit in member.services and unit not in foreign:
                yield _judge_restart(member.host, unit, error)
        for unit, error in facts.machines[member.host]["config_tests"].items():
            if unit not in member.services or unit in foreign:
                continue
            if error and not _is_inconclusive(member, error):
                errors.setdefault(unit, {})[member.host] = error
                continue
            able.setdefault(unit, []).append(member.host)
            if error:
                yield NotChecked(f"what {unit} lacks may come with the takeover: {error}", member.host)
    for unit, by_host in errors.items():
        has_standby = len(able.get(unit, ())) > 1
        for host, error in by_host.items():
            yield Finding(
                host,
                f"{unit} would not start in a takeover: {error}",
                subject=unit,
                command=" ".join(TEST_COMMANDS[unit]),
                level="medium" if has_standby else None,
            )


SERVICE_CONFIG: Rule[Any, Any] = Rule(
    "service-config-invalid",
    "high",
    "failover",
    needs=["runtime", "machine"],
    check=_check_config_tests,
    title="A service would not start with its files",
    consequence="A takeover or a restart fails",
    remedy="Correct its configuration there",
    source="the program's own test",
)


def _check_free_ports(facts: AnyFacts) -> Iterator[Finding]:
    for holder in facts.running:
        standbys = [member.host for member in facts.running if member.host != holder.host]
        for offer in holder.offers:
            for service, needed in offer["listeners"].items():
                blockers = {
                    host: other
                    for host in standbys
                    for other in facts.machines[host]["sockets"]
                    if any(_is_blocked_by(listener, other) for listener in needed)
                }
                for host, other in blockers.items():
                    yield Finding(
                        host,
                        f"{service} would not start in a takeover: {other['owners'][0]} listens on {other['port']}",
                        subject=service,
                        command=f"ss -ltnp sport = :{other['port']}",
                        level=None if len(blockers) == len(standbys) else "medium",
                    )


#: for the systems that start a service in a takeover
SERVICE_PORT: Rule[Any, Any] = Rule(
    "service-port-taken",
    "high",
    "failover",
    needs=["runtime", "machine"],
    check=_check_free_ports,
    title="Another program has the port of a service on a standby node",
    consequence="The takeover fails",
    remedy="Stop that program, or give it another port",
    source="bind(2)",
)


def _is_blocked_by(needed: Listener, other: Listener) -> bool:
    is_other_program = bool(other["owners"]) and set(other["owners"]).isdisjoint(needed["owners"])
    is_same_address = is_listening_at(other, needed["address"]) or is_listening_at(needed, other["address"])
    return is_other_program and is_same_address and (needed["protocol"], needed["port"]) == ("tcp", other["port"])
