# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve the scope of an operator's command, and track the command until it is answered.

A command is answered when each of its groups has a result: moved, failed or refused. The scopes are those of
``hb_standby`` and ``hb_takeover`` (as measured), plus ``group``. One difference: ``takeover failback`` moves only
the groups that prefer this node. The Linux-HA script drops that argument and moves all groups.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Callable

from ..config.model import Group
from ..protocol.events import Command, Verb

AnswerCallback = Callable[[int, bool, str], None]

SCOPES = ("all", "local", "foreign", "failback", "group")


def resolve_scope(command: Command, groups: Sequence[Group], name: str) -> tuple[str, ...] | None:
    """Return the keys of the groups that a command selects, in file order. None: unknown scope or key."""
    if command.scope == "group":
        return (command.key,) if command.key is not None and any(g.key == command.key for g in groups) else None
    if command.scope not in SCOPES:
        return None
    wants_local = command.scope == "local" or (command.scope == "failback" and command.verb is Verb.TAKEOVER)
    if command.scope == "all":
        return tuple(group.key for group in groups)
    return tuple(group.key for group in groups if (group.preferred == name) is wants_local)


def resolve_group_key(command: Command, groups: Sequence[Group]) -> Command:
    """Replace an address in ``command.key`` with the key of its group. A suffix such as ``/24`` is ignored."""
    if command.key is None or any(group.key == command.key for group in groups):
        return command
    ip = command.key.partition("/")[0].lower()
    keys = [group.key for group in groups if any(address.ip == ip for address in group.addresses())]
    return replace(command, key=keys[0]) if keys else command


def format_unknown_group(name: str) -> str:
    """Return the error message for a group that does not exist."""
    return f"there is no group {name}; name a group by its address, or as 'hbctl status' does"


@dataclass
class Request:
    """An unanswered command. ``outcome``: group key -> (ok, message), or None while there is no result."""

    number: int
    verb: Verb
    since_ns: int
    outcome: dict[str, tuple[bool, str] | None] = field(default_factory=dict)

    def list_open_keys(self) -> tuple[str, ...]:
        """Return the groups that have no result yet."""
        return tuple(key for key, outcome in self.outcome.items() if outcome is None)

    def is_open(self, key: str) -> bool:
        """Return whether the command waits for this group."""
        return key in self.outcome and self.outcome[key] is None


class Requests:
    """The unanswered commands of one dialect."""

    def __init__(self, answer: AnswerCallback) -> None:
        self._answer = answer
        self._open: list[Request] = []

    def add(self, command: Command, keys: Sequence[str], now: int) -> Request:
        """Track a command. If it has no groups, the caller must call :meth:`close` or :meth:`answer_if_complete`."""
        request = Request(command.request, command.verb, now, dict.fromkeys(keys))
        self._open.append(request)
        return request

    def list_open(self, verb: Verb) -> tuple[Request, ...]:
        """Return the unanswered commands with this verb."""
        return tuple(request for request in self._open if request.verb is verb)

    def set_result(self, verb: Verb, key: str, ok: bool, text: str) -> None:
        """Record the result of a group, and answer the commands that are now complete."""
        for request in self.list_open(verb):
            if request.is_open(key):
                request.outcome[key] = (ok, text)
                self.answer_if_complete(request)

    def rename(self, old: str, new: str) -> None:
        """Update the open commands after a reload has renamed a group."""
        for request in self._open:
            if old in request.outcome:
                request.outcome[new] = request.outcome.pop(old)

    def answer_if_complete(self, request: Request) -> None:
        """Answer a command if all its groups have a result. If any has failed, list only the failures."""
        if None in request.outcome.values():
            return
        outcomes = [(key, outcome) for key, outcome in request.outcome.items() if outcome is not None]
        failed = [f"{key}: {text}" for key, (ok, text) in outcomes if not ok]
        done = [f"{key}: {text}" for key, (ok, text) in outcomes if ok]
        self.close(request, not failed, "; ".join(failed or done) or "nothing to move")

    def close(self, request: Request, ok: bool, text: str) -> None:
        """Answer a command now, even if some groups have no result."""
        self._open.remove(request)
        self._answer(request.number, ok, text)

    def close_all(self, ok: bool, text: str, verb: Verb | None = None) -> None:
        """Answer all open commands, or only those with ``verb``."""
        for request in tuple(self._open):
            if verb in (None, request.verb):
                self.close(request, ok, text)
