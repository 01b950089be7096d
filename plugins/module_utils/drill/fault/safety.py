# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the arguments of a fault before anything is broken. No I/O."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Optional

from .model import Kind
from .types import Arguments

ACCEPT_QUORUM_LOSS = "yes, I accept losing quorum"
ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,63}")
MAX_SECONDS = 24 * 3600


def compute_quorum(members: Sequence[str], configured: Optional[int]) -> int:
    """Return how many members must stay without a fault: the configured number, or the majority.

    For a pair it is 1, because heartbeat and VRRP go on with one node.
    """
    if configured is not None:
        return configured
    return 1 if len(members) == 2 else len(members) // 2 + 1


def validate_arguments(kind: Kind, arguments: Arguments) -> list[str]:
    """Return all errors in the arguments of a fault, including a loss of quorum."""
    errors = []
    if not ID.fullmatch(str(arguments.get("id") or "")):
        errors.append("The fault needs an id of letters, digits, dots, dashes and underscores, at most 64.")
    if not arguments.get("target"):
        errors.append("target is missing. Set it to the name of the node to break.")
    if arguments.get("confirm") is not True:
        errors.append(
            f"This breaks {arguments.get('target') or 'a node'} on purpose ({kind.name}). "
            "Set confirm to true if that is what you want."
        )
    seconds = arguments.get("max_seconds") or 0
    if not 0 < seconds <= MAX_SECONDS:
        errors.append(f"max_seconds must be more than 0 and at most {MAX_SECONDS}, not {seconds:g}.")
    missing = [name for name in kind.required_options if arguments.get(name) in (None, "", [])]
    if missing:
        errors.append(f"A fault of kind {kind.name} needs {' and '.join(missing)}.")
    return errors + _check_quorum(kind, arguments)


def _check_quorum(kind: Kind, arguments: Arguments) -> list[str]:
    accepted = arguments.get("accept_quorum_loss") or ""
    if accepted and accepted != ACCEPT_QUORUM_LOSS:
        return [f"accept_quorum_loss must be exactly {ACCEPT_QUORUM_LOSS!r}, not {accepted!r}."]
    if not kind.disables_node:
        return []
    members = list(arguments.get("members") or [])
    target = arguments.get("target")
    if not members:
        if accepted:
            return []
        return [
            "Without members, the quorum cannot be checked. List the nodes of the cluster in members, or set "
            f"accept_quorum_loss to {ACCEPT_QUORUM_LOSS!r}."
        ]
    if target and target not in members:
        return [f"{target} is not among the members {', '.join(members)}."]
    unknown_nodes = sorted(set(arguments.get("faulted") or []) - set(members))
    if unknown_nodes:
        return [f"The option 'faulted' names {', '.join(unknown_nodes)}, but the members are {', '.join(members)}."]
    quorum = compute_quorum(members, arguments.get("quorum"))
    if not 1 <= quorum <= len(members):
        return [f"quorum must be between 1 and {len(members)} (the number of members), not {quorum}."]
    broken = sorted(set(arguments.get("faulted") or []) | ({target} if target else set()))
    remaining = len(members) - len(broken)
    if remaining < quorum and not accepted:
        return [
            f"With {' and '.join(broken)} broken, {remaining} of {len(members)} members would be left, "
            f"and {quorum} are "
            f"needed. Heal one first, or set accept_quorum_loss to {ACCEPT_QUORUM_LOSS!r}."
        ]
    return []
