# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state machine of each group on this node: one transition per (state, input), each with its reason.

Invariant: the host runs at most one operation per group. Only a release may interrupt a start or a hand-over. Late
reports of the interrupted operation are ignored. Addresses and services are separate steps, so
``GroupState.has_addresses`` is tracked apart from the state.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Union

from ..config.identity import identify_group
from ..config.model import Group
from ..protocol.effects import AbandonGroup, Level, ReleaseGroup, StopAnnouncing, StopServices, TakeGroup
from ..protocol.events import Stage


class BrokenInvariant(AssertionError):
    """An internal error. Invalid input never causes it."""


def ensure(condition: bool, message: str) -> None:
    """Raise :class:`BrokenInvariant` unless the condition holds."""
    if not condition:
        raise BrokenInvariant(message)


class State(enum.Enum):
    """What this node is doing with a group."""

    IDLE = "idle"  # nothing of it is here
    LEFTOVER = "found"  # its addresses are here, left by a crash; not decided yet
    CLAIMING = "claiming"  # claimed, waiting until every live peer has seen the claim
    TAKING = "taking"  # the host brings it up
    HELD = "held"  # all of it runs here
    GIVING = "giving"  # services stop or have stopped, addresses stay until the target has them
    RELEASING = "releasing"  # the host takes everything down
    FAILING = "failing"  # the same, because a service cannot run here
    FAILED = "failed"  # failed to start here; nothing of it is left here
    STUCK = "stuck"  # failed to stop here; must not be given away


class Action(enum.Enum):
    """What a dialect does with a group. TAKE starts a group here. CLAIM informs the peers before that."""

    CLAIM = "claim"
    WITHDRAW = "withdraw"
    TAKE = "take"
    GIVE = "give"
    RELEASE = "release"
    CLEAR_FAILURE = "clear-failure"
    ABANDON = "abandon"
    # The native dialect also decides these. They have no transition of their own.
    KEEP = "keep"
    FENCE = "fence"
    NOTHING = "nothing"


Input = Union[Action, Stage]
#: The effects that a transition can request from the host.
HostEffect = Union[TakeGroup, StopAnnouncing, StopServices, ReleaseGroup, AbandonGroup]


@dataclass(frozen=True)
class Transition:
    """The outcome of one input in one state. ``address``: None leaves ``GroupState.has_addresses`` as it is."""

    next: State
    why: str
    effect_type: type[HostEffect] | None = None
    address: bool | None = None


_S = State
_A = Action
_G = Stage

TABLE: dict[tuple[State, Input], Transition] = {
    # nothing here
    (_S.IDLE, _G.LEFTOVER): Transition(_S.LEFTOVER, "a crash left the addresses here", address=True),
    (_S.IDLE, _A.CLAIM): Transition(_S.CLAIMING, "no node holds it and this node is next"),
    (_S.IDLE, _A.TAKE): Transition(_S.TAKING, "no live peer could object, or its holder hands it over", TakeGroup),
    (_S.IDLE, _G.ADDRESSES_UP): Transition(
        _S.RELEASING, "it came up without a request: release it", ReleaseGroup, True
    ),
    # leftover
    (_S.LEFTOVER, _A.TAKE): Transition(_S.TAKING, "no other node holds it: adopt its addresses", TakeGroup),
    (_S.LEFTOVER, _A.RELEASE): Transition(_S.RELEASING, "a peer holds it: remove the leftover addresses", ReleaseGroup),
    # claimed
    (_S.CLAIMING, _A.TAKE): Transition(_S.TAKING, "every live peer has seen the claim", TakeGroup),
    (_S.CLAIMING, _A.WITHDRAW): Transition(_S.IDLE, "another node's claim goes first"),
    # coming up
    (_S.TAKING, _G.ADDRESSES_UP): Transition(_S.TAKING, "addresses are announced, services follow", address=True),
    (_S.TAKING, _G.STARTED): Transition(_S.HELD, "everything runs", address=True),
    (_S.TAKING, _G.START_FAILED): Transition(_S.FAILED, "failed to start, and was stopped", address=False),
    (_S.TAKING, _G.STOP_FAILED): Transition(_S.STUCK, "failed to start, then failed to stop", address=True),
    (_S.TAKING, _G.ADDRESS_LOST): Transition(_S.TAKING, "another program removed an address: add it again", TakeGroup),
    (_S.TAKING, _A.TAKE): Transition(_S.TAKING, "its definition changed: start what is new", TakeGroup),
    (_S.TAKING, _A.GIVE): Transition(_S.GIVING, "shutdown: started services stop, addresses stay", StopServices),
    (_S.TAKING, _A.RELEASE): Transition(_S.RELEASING, "another node holds it, or this node shuts down", ReleaseGroup),
    (_S.TAKING, _G.SERVICE_FAILED): Transition(_S.HELD, "a service did not start", address=True),
    (_S.TAKING, _A.ABANDON): Transition(_S.FAILING, "a service cannot stop on a peer", AbandonGroup),
    # held
    (_S.HELD, _A.ABANDON): Transition(_S.FAILING, "a service does not run, and another node is able", AbandonGroup),
    (_S.HELD, _A.GIVE): Transition(_S.GIVING, "planned move: services stop first, addresses stay", StopServices),
    (_S.HELD, _A.TAKE): Transition(_S.TAKING, "its definition changed: start what is new", TakeGroup),
    (_S.HELD, _A.RELEASE): Transition(_S.RELEASING, "another node holds it, or this node shuts down", ReleaseGroup),
    (_S.HELD, _G.ADDRESS_LOST): Transition(_S.TAKING, "another program removed an address: add it again", TakeGroup),
    (_S.HELD, _G.START_FAILED): Transition(_S.FAILED, "a resource died and failed to restart", address=False),
    (_S.HELD, _G.STOP_FAILED): Transition(_S.STUCK, "a resource died and the others failed to stop"),
    # planned move
    (_S.GIVING, _G.SERVICES_STOPPED): Transition(_S.GIVING, "the target may take the addresses now"),
    (_S.GIVING, _A.TAKE): Transition(_S.TAKING, "the target is gone or does not take it: keep it", TakeGroup),
    (_S.GIVING, _A.RELEASE): Transition(_S.RELEASING, "the target has the addresses, or we cannot wait", ReleaseGroup),
    (_S.GIVING, _G.STOP_FAILED): Transition(_S.STUCK, "its services failed to stop: it stays here"),
    (_S.GIVING, _G.STOPPED): Transition(_S.IDLE, "nothing of it is left", address=False),
    (_S.GIVING, _G.START_FAILED): Transition(_S.FAILED, "it failed during the hand-over", address=False),
    # going down
    (_S.RELEASING, _G.STOPPED): Transition(_S.IDLE, "nothing of it is left", address=False),
    (_S.RELEASING, _G.STOP_FAILED): Transition(_S.STUCK, "failed to stop"),
    (_S.RELEASING, _G.ADDRESSES_DOWN): Transition(_S.RELEASING, "another node holds it; services stop", address=False),
    (_S.FAILING, _G.START_FAILED): Transition(_S.FAILED, "its services cannot run here", address=False),
    (_S.FAILING, _G.STOP_FAILED): Transition(_S.STUCK, "failed to run, then failed to stop"),
    # failed to start
    (_S.FAILED, _A.TAKE): Transition(_S.TAKING, "requested, or no other node can run it: try again", TakeGroup),
    (_S.FAILED, _A.CLEAR_FAILURE): Transition(_S.IDLE, "the failure is old, or the operator cleared it"),
    (_S.FAILED, _G.ADDRESSES_UP): Transition(
        _S.RELEASING, "it came up without a request: release it", ReleaseGroup, True
    ),
    # failed to stop
    (_S.STUCK, _A.RELEASE): Transition(_S.RELEASING, "try to stop it once more", ReleaseGroup),
    (_S.STUCK, _A.TAKE): Transition(_S.TAKING, "the operator wants it up here", TakeGroup),
    (_S.STUCK, _G.STOPPED): Transition(_S.IDLE, "it stopped after all", address=False),
}

#: How each report of the host is logged.
STAGE_LOG_CODES: dict[Stage, tuple[Level, str]] = {
    Stage.LEFTOVER: (Level.NOTICE, "group-found"),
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
_WITH_ADDRESS = frozenset({State.LEFTOVER, State.HELD, State.GIVING})


@dataclass
class GroupState:
    """The state of one group on this node.

    ``to``: the target of a hand-over. ``former_key``: its key before a reload, which the host uses until the next
    take.
    """

    key: str
    state: State = State.IDLE
    has_addresses: bool = False
    services_stopped: bool = False
    to: str | None = None
    since_ns: int = 0
    why: str = ""
    former_key: str = ""

    def is_held(self) -> bool:
        """Return whether this node counts as the holder."""
        return self.state in HOLDING

    def can_apply_changes(self) -> bool:
        """Return whether the group can be taken again to apply a changed definition."""
        return self.state in (State.TAKING, State.HELD) or self.services_stopped


class Ownership:
    """The states of all configured groups, and of removed groups until they have stopped."""

    def __init__(self, groups: Iterable[Group], now: int) -> None:
        self.groups: dict[str, Group] = {}
        self.states: dict[str, GroupState] = {}
        self._host_keys: dict[str, str] = {}  # former key of a group -> its current key
        self._removed: dict[str, frozenset[str]] = {}  # key of a group that a reload removed -> its identity
        self._awaited: dict[str, set[str]] = {}  # key -> the removed groups that share an address with it
        #: Keys of the groups that have changed, in order. The dialect clears it.
        self.changed: dict[str, None] = {}
        self.reconfigure(groups, now)

    def __getitem__(self, key: str) -> GroupState:
        return self.states[key]

    def __contains__(self, key: str) -> bool:
        return key in self.states

    def list_configured(self) -> tuple[str, ...]:
        """Return the keys of the configured groups in file order."""
        return tuple(self.groups)

    def list_held(self) -> tuple[str, ...]:
        """Return the keys of the groups that this node holds: starting, running, being handed over or stuck."""
        return tuple(key for key, group in self.states.items() if group.is_held())

    def list_present(self) -> tuple[str, ...]:
        """Return the keys of the groups that may have resources on this machine."""
        return tuple(self.iter_present_reversed())[::-1]

    def iter_present_reversed(self) -> Iterator[str]:
        """Iterate over the groups that may have resources on this machine, last group first."""
        return (key for key, group in reversed(self.states.items()) if group.state not in _WITHOUT_ADDRESS)

    def rename(self, names: Mapping[str, str]) -> tuple[str, ...]:
        """Rename the held groups after a reload. ``names``: old key -> new key.

        Return the new keys of the groups that must be taken again. This excludes groups whose services are stopping.
        """
        held = [old for old in names if old in self.states and self.states[old].is_held()]
        # The host may still know another group by the new name. Then this one is released and taken later.
        renamed = [old for old in held if self._host_keys.get(names[old], old) == old]
        for old in renamed:
            group = self.states.pop(old)
            group.key = names[old]
            group.former_key = group.former_key or old
            self.states[group.key] = group
            self._host_keys[group.former_key] = group.key
        return tuple(names[old] for old in renamed if self.states[names[old]].can_apply_changes())

    def find_key(self, host_key: str) -> str | None:
        """Return the current key of the group that the host knows as ``host_key``, or None."""
        return self._host_keys.get(host_key, host_key if host_key in self.states else None)

    def has_stopping_predecessor(self, key: str) -> bool:
        """Return whether resources of this group are still stopping here under a former key."""
        is_name_in_use = self._host_keys.get(key, key) != key
        return is_name_in_use or any(former in self._removed for former in self._awaited.get(key, ()))

    def list_removed(self) -> tuple[str, ...]:
        """Return the keys of the groups that are no longer configured and have not stopped yet."""
        return tuple(self._removed)

    def reconfigure(self, groups: Iterable[Group], now: int) -> tuple[str, ...]:
        """Apply a new list of groups. Return the keys of the removed groups that still have resources here."""
        before = self.groups
        self.groups = {group.key: group for group in groups}
        for key in self.groups:
            self.states.setdefault(key, GroupState(key, since_ns=now))
        for key in [key for key in self.states if key not in self.groups]:
            self._drop_if_removed(key)
        removed = [key for key in self.states if key not in self.groups]
        self._removed = {key: self._removed.get(key) or identify_group(before[key]) for key in removed}
        owners = {part: key for key, parts in self._removed.items() for part in parts}
        self._awaited = {}
        if owners:
            for key, group in self.groups.items():
                self._awaited[key] = {owners[part] for part in identify_group(group) if part in owners}
        return tuple(removed)

    def apply(self, key: str, trigger: Input, now: int, to: str | None = None) -> tuple[HostEffect, ...] | None:
        """Run one transition and return its effects. Return None if the current state does not allow the input."""
        group = self.states.get(key)
        if group is None:
            return None
        transition = TABLE.get((group.state, trigger))
        if transition is None:
            return None
        if trigger is Action.TAKE and group.state is State.GIVING and not group.services_stopped:
            return None  # one operation at a time: the stop must end before a start
        if trigger is Action.GIVE and not group.has_addresses:
            return None  # there is nothing to hand over yet
        if group.state is not transition.next:
            group.since_ns = now
        group.state = transition.next
        group.why = transition.why
        if transition.address is not None:
            group.has_addresses = transition.address
        effect_type = transition.effect_type
        group.to = (to or group.to) if transition.next is State.GIVING else None
        if transition.next is not State.GIVING:
            group.services_stopped = False
        elif trigger is Stage.SERVICES_STOPPED:
            group.services_stopped = True
        elif trigger is Action.GIVE and key in self.groups and not self.groups[key].services():
            group.services_stopped = True
            effect_type = StopAnnouncing
        self.changed[key] = None
        self.check_invariants(key)
        self._drop_if_removed(key)
        former_key = group.former_key
        if former_key and (effect_type is TakeGroup or transition.next in _WITHOUT_ADDRESS):
            group.former_key = ""
            self._host_keys.pop(former_key, None)
            if former_key in self.groups:
                self.changed[former_key] = None
        if effect_type is TakeGroup:
            return (TakeGroup(key, former_key),)
        return () if effect_type is None else (effect_type(former_key or key),)

    def check_invariants(self, key: str) -> None:
        """Raise :class:`BrokenInvariant` if the state of the group is inconsistent."""
        group = self.states[key]
        if group.state in _WITHOUT_ADDRESS:
            ensure(not group.has_addresses, f"{group.key}: {group.state.value} with an address")
        if group.state in _WITH_ADDRESS:
            ensure(group.has_addresses, f"{group.key}: {group.state.value} without an address")
        giving = group.state is State.GIVING
        ensure((group.to is not None) is giving, f"{group.key}: a target while {group.state.value}")
        ensure(giving or not group.services_stopped, f"{group.key}: offered while {group.state.value}")

    def _drop_if_removed(self, key: str) -> None:
        """Delete a group that is no longer configured and has no resources here."""
        if key not in self.groups and self.states[key].state in _WITHOUT_ADDRESS:
            del self.states[key]
            if self._removed.pop(key, None) is not None:
                self.changed.update(
                    {successor: None for successor, former_keys in self._awaited.items() if key in former_keys}
                )
