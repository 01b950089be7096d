# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who has a group here: one table of transitions, one row per (state, input), each with its reason.

Invariant: at most one operation of a group is outstanding at the host, except that a release may cut a start or a
hand-over short; reports of the cut operation that still arrive change nothing. Addresses and services are separate
steps: ``Hold.address`` says whether the group's addresses are configured here, whatever the state.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Union

from ..config.identity import identity
from ..config.model import Group
from ..protocol.effects import AbandonGroup, Level, ReleaseGroup, Silence, StopServices, TakeGroup
from ..protocol.events import Stage


class BrokenInvariant(AssertionError):
    """A defect of this program, never of its input."""


def ensure(condition: bool, what: str) -> None:
    """Raise :class:`BrokenInvariant` unless the condition holds."""
    if not condition:
        raise BrokenInvariant(what)


class State(enum.Enum):
    """What this node is doing with a group."""

    IDLE = "idle"  # nothing of it is here
    FOUND = "found"  # its addresses are here, left by a crash; not decided yet
    CLAIMING = "claiming"  # claimed, waiting until every live peer has seen the claim
    TAKING = "taking"  # the host brings it up
    HELD = "held"  # all of it runs here
    GIVING = "giving"  # services stop or have stopped, addresses stay until the target has them
    RELEASING = "releasing"  # the host takes everything down
    FAILING = "failing"  # the same, because a service cannot run here
    FAILED = "failed"  # would not start here; nothing of it is left here
    STUCK = "stuck"  # would not stop here; must not be given away


class Ask(enum.Enum):
    """What a dialect asks of the table. To *take* a group is to bring it up here, whatever the reason; a *claim* tells
    the peers beforehand."""

    CLAIM = "claim"
    WITHDRAW = "withdraw"
    TAKE = "take"
    GIVE = "give"
    RELEASE = "release"
    FORGIVE = "forgive"
    ABANDON = "abandon"


Input = Union[Ask, Stage]
#: What the host is told to do in consequence.
Order = Union[TakeGroup, Silence, StopServices, ReleaseGroup, AbandonGroup]


@dataclass(frozen=True)
class Row:
    """The outcome of one input in one state. ``address``: None leaves ``Hold.address`` as it is."""

    next: State
    why: str
    order: type[Order] | None = None
    address: bool | None = None


_S, _A, _G = State, Ask, Stage

TABLE: dict[tuple[State, Input], Row] = {
    # nothing here
    (_S.IDLE, _G.FOUND): Row(_S.FOUND, "a crash left the addresses here", address=True),
    (_S.IDLE, _A.CLAIM): Row(_S.CLAIMING, "nobody holds it and this node is next"),
    (_S.IDLE, _A.TAKE): Row(_S.TAKING, "no live peer could object, or its holder hands it over", TakeGroup),
    (_S.IDLE, _G.ADDRESSES_UP): Row(_S.RELEASING, "nobody asked for it: take it down", ReleaseGroup, True),
    # leftover
    (_S.FOUND, _A.TAKE): Row(_S.TAKING, "nobody else holds it: adopt what is here", TakeGroup),
    (_S.FOUND, _A.RELEASE): Row(_S.RELEASING, "a peer holds it: sweep what is here", ReleaseGroup),
    # claimed
    (_S.CLAIMING, _A.TAKE): Row(_S.TAKING, "every live peer has seen the claim", TakeGroup),
    (_S.CLAIMING, _A.WITHDRAW): Row(_S.IDLE, "another node's claim goes first"),
    # coming up
    (_S.TAKING, _G.ADDRESSES_UP): Row(_S.TAKING, "addresses are announced, services follow", address=True),
    (_S.TAKING, _G.STARTED): Row(_S.HELD, "everything runs", address=True),
    (_S.TAKING, _G.START_FAILED): Row(_S.FAILED, "would not start, stopped again", address=False),
    (_S.TAKING, _G.STOP_FAILED): Row(_S.STUCK, "would not start, nor stop again", address=True),
    (_S.TAKING, _G.ADDRESS_LOST): Row(_S.TAKING, "somebody removed an address: put it back", TakeGroup),
    (_S.TAKING, _A.TAKE): Row(_S.TAKING, "its definition changed: start what is new", TakeGroup),
    (_S.TAKING, _A.GIVE): Row(_S.GIVING, "we leave: what has started stops again, addresses stay", StopServices),
    (_S.TAKING, _A.RELEASE): Row(_S.RELEASING, "another node holds it, or we leave", ReleaseGroup),
    (_S.TAKING, _G.SERVICE_FAILED): Row(_S.HELD, "a service did not start", address=True),
    (_S.TAKING, _A.ABANDON): Row(_S.FAILING, "a service cannot stop on a peer", AbandonGroup),
    # held
    (_S.HELD, _A.ABANDON): Row(_S.FAILING, "a service does not run, and another node is able", AbandonGroup),
    (_S.HELD, _A.GIVE): Row(_S.GIVING, "planned move: services stop first, addresses stay", StopServices),
    (_S.HELD, _A.TAKE): Row(_S.TAKING, "its definition changed: start what is new", TakeGroup),
    (_S.HELD, _A.RELEASE): Row(_S.RELEASING, "another node holds it, or we leave", ReleaseGroup),
    (_S.HELD, _G.ADDRESS_LOST): Row(_S.TAKING, "somebody removed an address: put it back", TakeGroup),
    (_S.HELD, _G.START_FAILED): Row(_S.FAILED, "a resource died and would not come back", address=False),
    (_S.HELD, _G.STOP_FAILED): Row(_S.STUCK, "a resource died and its rest would not stop"),
    # planned move
    (_S.GIVING, _G.SERVICES_STOPPED): Row(_S.GIVING, "the target may take the addresses now"),
    (_S.GIVING, _A.TAKE): Row(_S.TAKING, "the target is gone or will not: keep it", TakeGroup),
    (_S.GIVING, _A.RELEASE): Row(_S.RELEASING, "the target has the addresses, or we cannot wait", ReleaseGroup),
    (_S.GIVING, _G.STOP_FAILED): Row(_S.STUCK, "its services would not stop: it stays here"),
    (_S.GIVING, _G.STOPPED): Row(_S.IDLE, "nothing of it is left", address=False),
    (_S.GIVING, _G.START_FAILED): Row(_S.FAILED, "it died while being given", address=False),
    # going down
    (_S.RELEASING, _G.STOPPED): Row(_S.IDLE, "nothing of it is left", address=False),
    (_S.RELEASING, _G.STOP_FAILED): Row(_S.STUCK, "would not stop"),
    (_S.RELEASING, _G.ADDRESSES_DOWN): Row(_S.RELEASING, "another node holds it; services stop", address=False),
    (_S.FAILING, _G.START_FAILED): Row(_S.FAILED, "its services cannot run here", address=False),
    (_S.FAILING, _G.STOP_FAILED): Row(_S.STUCK, "would not run, nor stop"),
    # would not start
    (_S.FAILED, _A.TAKE): Row(_S.TAKING, "the operator, or the last resort: try again", TakeGroup),
    (_S.FAILED, _A.FORGIVE): Row(_S.IDLE, "the failure is old, or the operator cleared it"),
    (_S.FAILED, _G.ADDRESSES_UP): Row(_S.RELEASING, "nobody asked for it: take it down", ReleaseGroup, True),
    # would not stop
    (_S.STUCK, _A.RELEASE): Row(_S.RELEASING, "try to stop it once more", ReleaseGroup),
    (_S.STUCK, _A.TAKE): Row(_S.TAKING, "the operator wants it up here", TakeGroup),
    (_S.STUCK, _G.STOPPED): Row(_S.IDLE, "it stopped after all", address=False),
}

#: How each report of the host is logged.
LOGGED: dict[Stage, tuple[Level, str]] = {
    Stage.FOUND: (Level.NOTICE, "group-found"),
    Stage.ADDRESSES_UP: (Level.NOTICE, "group-up"),
    Stage.STARTED: (Level.INFO, "group-started"),
    Stage.START_FAILED: (Level.ERROR, "group-start-failed"),
    Stage.SERVICE_FAILED: (Level.ERROR, "group-service-failed"),
    Stage.ADDRESSES_DOWN: (Level.NOTICE, "group-addresses-down"),
    Stage.SERVICES_STOPPED: (Level.INFO, "group-services-stopped"),
    Stage.STOPPED: (Level.NOTICE, "group-stopped"),
    Stage.STOP_FAILED: (Level.CRITICAL, "group-stop-failed"),
    Stage.ADDRESS_LOST: (Level.WARNING, "group-address-lost"),
}

#: States in which this node counts as the group's holder.
HOLDING = frozenset({State.TAKING, State.HELD, State.GIVING, State.STUCK})

_WITHOUT_ADDRESS = frozenset({State.IDLE, State.CLAIMING, State.FAILED})
_WITH_ADDRESS = frozenset({State.FOUND, State.HELD, State.GIVING})


@dataclass
class Hold:
    """The row of one group in the table of this node. ``to``: the target while giving. ``formerly``: the name under
    which the host knows it, until it is taken again."""

    key: str
    state: State = State.IDLE
    address: bool = False
    services_stopped: bool = False
    to: str | None = None
    since_ns: int = 0
    why: str = ""
    formerly: str = ""

    def holding(self) -> bool:
        """Does this node count as the holder?"""
        return self.state in HOLDING

    def changeable(self) -> bool:
        """May it be taken once more, because its definition has changed?"""
        return self.state in (State.TAKING, State.HELD) or self.services_stopped


class Ownership:
    """The table of this node: every configured group, and vanished ones until they are down."""

    def __init__(self, groups: Iterable[Group], now: int) -> None:
        self.groups: dict[str, Group] = {}
        self.holds: dict[str, Hold] = {}
        self._host_keys: dict[str, str] = {}  # ``formerly`` of a row -> its key
        self._removed: dict[str, frozenset[str]] = {}  # key of a group that a reload removed -> its identity
        self._awaited: dict[str, set[str]] = {}  # key -> the removed groups that share an address with it
        #: Keys whose row has changed, in that order; whoever acts on it clears it.
        self.changed: dict[str, None] = {}
        self.reconfigure(groups, now)

    def __getitem__(self, key: str) -> Hold:
        return self.holds[key]

    def __contains__(self, key: str) -> bool:
        return key in self.holds

    def configured(self) -> tuple[str, ...]:
        """Keys of the configured groups, in file order."""
        return tuple(self.groups)

    def held(self) -> tuple[str, ...]:
        """Keys of the groups this node holds (coming up, up, being given, stuck), in table order."""
        return tuple(key for key, hold in self.holds.items() if hold.holding())

    def present(self) -> tuple[str, ...]:
        """Keys of which something is, or may be, on this machine."""
        return tuple(self.present_backwards())[::-1]

    def present_backwards(self) -> Iterator[str]:
        """The same from the end, one by one."""
        return (key for key, hold in reversed(self.holds.items()) if hold.state not in _WITHOUT_ADDRESS)

    def rename(self, names: Mapping[str, str]) -> tuple[str, ...]:
        """Old key -> new key of groups whose lines are written differently now. What this node holds is renamed.

        Returns the new keys of those that have to be taken again: not those whose services stop."""
        held = [old for old in names if old in self.holds and self.holds[old].holding()]
        # The host may still know another group by the new name. Then this one is released and taken later.
        renamed = [old for old in held if self._host_keys.get(names[old], old) == old]
        for old in renamed:
            hold = self.holds.pop(old)
            hold.key, hold.formerly = names[old], hold.formerly or old
            self.holds[hold.key], self._host_keys[hold.formerly] = hold, hold.key
        return tuple(names[old] for old in renamed if self.holds[names[old]].changeable())

    def find_key(self, host_key: str) -> str | None:
        """The key of the group that the host knows by this name; None if there is none."""
        return self._host_keys.get(host_key, host_key if host_key in self.holds else None)

    def awaits(self, key: str) -> bool:
        """Is something of this group still here under its former name, and on its way down?"""
        is_name_in_use = self._host_keys.get(key, key) != key
        return is_name_in_use or any(former in self._removed for former in self._awaited.get(key, ()))

    def list_removed(self) -> tuple[str, ...]:
        """Keys of the groups that are no longer configured, and have not stopped yet."""
        return tuple(self._removed)

    def reconfigure(self, groups: Iterable[Group], now: int) -> tuple[str, ...]:
        """Take in a new list of groups; returns the keys that vanished but still have something here."""
        before, self.groups = self.groups, {group.key: group for group in groups}
        for key in self.groups:
            self.holds.setdefault(key, Hold(key, since_ns=now))
        for key in [key for key in self.holds if key not in self.groups]:
            self._forget(key)
        removed = [key for key in self.holds if key not in self.groups]
        self._removed = {key: self._removed.get(key) or identity(before[key]) for key in removed}
        owners = {part: key for key, parts in self._removed.items() for part in parts}
        self._awaited = {
            key: {owners[part] for part in identity(group) if part in owners}
            for key, group in (self.groups.items() if owners else ())
        }
        return tuple(removed)

    def apply(self, key: str, what: Input, now: int, to: str | None = None) -> tuple[Order, ...] | None:
        """Put one input through the table; returns what the host has to do. None: this input means nothing in this
        state, nothing changed."""
        hold = self.holds.get(key)
        if hold is None:
            return None
        row = TABLE.get((hold.state, what))
        if row is None:
            return None
        if what is Ask.TAKE and hold.state is State.GIVING and not hold.services_stopped:
            return None  # one operation at a time: the stop must end before a start
        if what is Ask.GIVE and not hold.address:
            return None  # there is nothing to hand over yet
        if hold.state is not row.next:
            hold.since_ns = now
        hold.state, hold.why = row.next, row.why
        if row.address is not None:
            hold.address = row.address
        order = row.order
        hold.to = (to or hold.to) if row.next is State.GIVING else None
        if row.next is not State.GIVING:
            hold.services_stopped = False
        elif what is Stage.SERVICES_STOPPED:
            hold.services_stopped = True
        elif what is Ask.GIVE and key in self.groups and not self.groups[key].services():
            hold.services_stopped, order = True, Silence
        self.changed[key] = None
        self.check_invariants(key)
        self._forget(key)
        formerly = hold.formerly
        if formerly and (order is TakeGroup or row.next in _WITHOUT_ADDRESS):
            hold.formerly = ""
            self._host_keys.pop(formerly, None)
            if formerly in self.groups:
                self.changed[formerly] = None
        if order is TakeGroup:
            return (TakeGroup(key, formerly),)
        return () if order is None else (order(formerly or key),)

    def check_invariants(self, key: str) -> None:
        """What must be true of a row between any two events; an AssertionError is a defect of this program."""
        hold = self.holds[key]
        if hold.state in _WITHOUT_ADDRESS:
            ensure(not hold.address, f"{hold.key}: {hold.state.value} with an address")
        if hold.state in _WITH_ADDRESS:
            ensure(hold.address, f"{hold.key}: {hold.state.value} without an address")
        giving = hold.state is State.GIVING
        ensure((hold.to is not None) is giving, f"{hold.key}: a target while {hold.state.value}")
        ensure(giving or not hold.services_stopped, f"{hold.key}: offered while {hold.state.value}")

    def _forget(self, key: str) -> None:
        """Drop a vanished group of which nothing is left here."""
        if key not in self.groups and self.holds[key].state in _WITHOUT_ADDRESS:
            del self.holds[key]
            if self._removed.pop(key, None) is not None:
                self.changed.update({heir: None for heir, formers in self._awaited.items() if key in formers})
