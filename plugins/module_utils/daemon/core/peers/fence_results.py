# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirm that a silent peer is off, from the result of a fence device or from an operator's command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ...protocol.clock import to_ms
from ...protocol.effects import Level
from .membership import DEAD

if TYPE_CHECKING:
    from ...protocol.events import Command, FenceResult
    from ..context import Context


def handle_fence_result(context: Context, event: FenceResult) -> bool:
    """Record and log the result of a fencing attempt. Return True if a group was waiting for it."""
    name = event.peer
    peer = context.membership.peers.get(name)
    if peer is None:
        return False
    if peer.status != DEAD or name not in context.fencing.pending:
        context.log(Level.NOTICE, "fenced-late", peer=name, detail=event.detail)
        return False
    if event.ok:
        context.fencing.confirm(name)
        context.log(Level.NOTICE, "fenced", peer=name, detail=event.detail)
    else:
        case = context.fencing.record_failure(name, event.detail, context.now)
        seconds = str(to_ms(case.next_ns - context.now) // 1000) if case else "?"
        context.log(Level.ERROR, "fencing-failed", peer=name, detail=event.detail, seconds=seconds)
    return True


def confirm_off(context: Context, command: Command) -> None:
    """Carry out and answer ``hbctl confirm-off NODE``."""
    name = command.key or ""
    peer = context.membership.peers.get(name)
    if peer is None:
        context.answer(command.request, False, f"there is no other node {name} in ha.cf")
    elif peer.status != DEAD:
        context.answer(
            command.request, False, f"{name} is {peer.status}: only a node that counts as dead can be confirmed off"
        )
    else:
        context.fencing.confirm(name)
        context.log(Level.NOTICE, "confirmed-off", peer=name, detail="")
        context.answer(command.request, True, f"{name} counts as off: its groups are taken")
