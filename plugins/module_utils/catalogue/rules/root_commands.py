# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for commands that root runs. The node judges them, by ``trust``."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any, Optional

from ...trust.commands import describe_unsafe_command, is_root, select_root_part
from ..facts import Facts
from ..finding import Finding, Stake
from ..rule import Rule

_COPY = (
    "a copy of the script in /usr/local/sbin, with an interpreter of the system. "
    "If no other user needs that path, give it to root, without the right to write for group and others"
)


def check_root_command(
    name: str,
    command: Sequence[str],
    location: str = "",
    *,
    user: str = "",
    stake: Optional[Stake] = None,
    admins: Collection[int] = (),
) -> list[Finding]:
    """Return a finding if root must not run a command.

    ``name`` is such as ``the health check of web``. ``user`` is its user, if the operator can choose that.
    ``admins`` are the uids of the accounts that can become root by the cluster software. They count as root.
    """
    owners = (0, *admins)
    command = select_root_part(command, "root" if not user or is_root(user, owners) else user)
    reason = describe_unsafe_command(command, owners=owners)
    if not reason:
        return []
    text = f"{name} ({command[0]}) is for {'an account that can become root' if admins else 'root'}, but {reason}"
    remedy = f"Give it another user than root, such as the owner of that path. Or use {_COPY}" if is_root(user) else ""
    subject = reason.split()[-1]
    return [Finding("", text, location, subject, rule=ROOT_COMMAND_UNSAFE.name, stake=stake, remedy=remedy)]


def _check_units(facts: Facts[Any, Any]) -> Iterator[Finding]:
    for member in facts.running:
        units = {programs["unit"]: programs["unsafe"] for programs in member.start_programs}
        if member.host in facts.machines:
            services = facts.machines[member.host]["unsafe_services"]
            units.update({name: services[name] for name in member.services if name in services})
        for unit, reasons in units.items():
            for reason in reasons:
                text = f"{unit} runs a command as root, and {reason}"
                yield Finding(member.host, text, f"systemctl cat {unit}", unit, member.instance)


START_PROGRAM_UNSAFE: Rule[Any, Any] = Rule(
    "start-program-unsafe",
    "high",
    "access",
    needs=["runtime"],
    check=_check_units,
    title="Another user can change a program that a unit runs as root",
    consequence="That user can become root at the next start or stop",
    remedy=f"Use {_COPY}",
    source="SECURITY.md",
)


ROOT_COMMAND_UNSAFE: Rule[Any, Any] = Rule(
    "root-command-unsafe",
    "high",
    "access",
    needs=["files"],
    check=None,
    title="Another user can change a check or script of root",
    consequence="Our programs do not run it. Where the cluster software runs it, that user can become root",
    remedy=f"Use {_COPY}",
    source="SECURITY.md",
    refusal="always",
)
