# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a silent peer becomes dead for certain: a fence device has reset it, or the operator has seen that it is off."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..protocol.clock import to_ms
from ..protocol.effects import Level
from .membership import DEAD

if TYPE_CHECKING:
    from ..protocol.events import Command, Fenced
    from .context import Desk


def note_fence_result(desk: Desk, event: Fenced) -> bool:
    """Take in the end of a try to reset a peer. True: a group waited for it."""
    name = event.peer
    peer = desk.membership.peers.get(name)
    if peer is None:
        return False
    if peer.status != DEAD or name not in desk.fencing.cases:
        desk.log(Level.NOTICE, "fenced-late", peer=name, detail=event.detail)
        return False
    if event.ok:
        desk.fencing.confirm(name)
        desk.log(Level.NOTICE, "fenced", peer=name, detail=event.detail)
    else:
        case = desk.fencing.failed(name, event.detail, desk.now)
        seconds = str(to_ms(case.next_ns - desk.now) // 1000) if case else "?"
        desk.log(Level.ERROR, "fencing-failed", peer=name, detail=event.detail, seconds=seconds)
    return True


def confirm_off(desk: Desk, command: Command) -> None:
    """Carry out and answer ``hbctl confirm-off NODE``."""
    name = command.key or ""
    peer = desk.membership.peers.get(name)
    if peer is None:
        desk.answer(command.request, False, f"there is no other node {name} in ha.cf")
    elif peer.status != DEAD:
        desk.answer(command.request, False, f"{name} is {peer.status}: it was heard lately, or is still waited for")
    else:
        desk.fencing.confirm(name)
        desk.log(Level.NOTICE, "confirmed-off", peer=name, detail="")
        desk.answer(command.request, True, f"{name} counts as off: what it held is taken")
