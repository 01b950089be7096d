# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for commands that root runs. The node judges them, by ``trust``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Optional

from ...trust.commands import describe_unsafe_command
from ..facts import Facts
from ..finding import Finding, Stake
from ..rule import Rule

_COPY = "a copy of the script in /usr/local/sbin, with an interpreter of the system. Or let only root change that path"


def check_root_command(
    name: str, command: Sequence[str], location: str = "", *, has_user: bool = False, stake: Optional[Stake] = None
) -> list[Finding]:
    """Return a finding if root must not run a command.

    ``name`` is such as ``the health check of web``. ``has_user``: whether the operator can give it another user.
    """
    reason = describe_unsafe_command(command)
    if not reason:
        return []
    text = f"{name} ({command[0]}) is for root, but {reason}"
    remedy = f"Give it another user than root, such as the owner of that path. Or use {_COPY}" if has_user else ""
    subject = reason.split()[-1]
    return [Finding("", text, location, subject, rule=ROOT_COMMAND_UNSAFE.name, stake=stake, remedy=remedy)]


def _check_units(facts: Facts[Any, Any]) -> Iterator[Finding]:
    for member in facts.running:
        for programs in member.start_programs:
            unit = programs["unit"]
            for reason in programs["unsafe"]:
                text = f"{unit} runs a command as root, and {reason}"
                yield Finding(member.host, text, f"systemctl cat {unit}", unit, member.instance)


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
