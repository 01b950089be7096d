# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encode and decode the state that native nodes send in every ``status``.

* ``sf=1``: the sender uses version 1 of the native dialect.
* ``sv=INCARNATION.VERSION``: the run of the daemon, and a counter that increases with each state change.
* ``sp=N``: the number of ping nodes that answer. ``sl=1``: the sender is shutting down.
* ``se=NODE:INCARNATION.VERSION,...``: the last state received from each live peer (the echo).
* ``sg=GROUP:LETTER[CLAIM][FLAGS][>TARGET],...``: every group, except idle groups without flags.

The extensions prevent two holders when nodes have different files or hear different peers.

* ``sd=DIGEST``: the digest of the sender's configuration summary (:mod:`.config_summary`).
* ``sm=...``: the summary. It is sent while a peer needs it, and periodically for peers that are not heard.
* ``sk=DIGEST,...``: the summaries that the sender has received from its peers.
* ``su=1``: the sender was isolated recently, or its interface is flapping.
* ``sz=1``: the sender is drained, and takes no group.
* ``sn=GROUP:MS,...``: how long the sender had held a group when it detected a second holder.
* ``sw=GROUP:NODE,...``: NODE holds the group. This is relayed for peers that do not hear NODE.
* ``sq=N``: the sender has services or health checks, and has counted N pauses and resumes of monitoring.
* ``sr=SERVICE:LETTER,...``: the state of each service that is not stopped on the sender.
* ``sc=GROUP:LETTERS,...``: the :class:`~..health.GroupHealth` of each group with health checks.

Numbers are lower-case hexadecimal. GROUP is a prefix of the SHA-256 of the group's key. The C daemon ignores all
these fields. Decoding never raises: invalid parts are skipped.
"""

from __future__ import annotations

import enum
import hashlib
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache

from ...protocol.events import ServiceState
from ...protocol.message import Message
from ..dialect import NATIVE_FIELD, Pairs
from ..health import GroupHealth, Health
from ..ownership import GroupState, State

VERSION = "1"


class WireState(enum.Enum):
    """The state of a group as sent to peers. It has more steps than :class:`State`."""

    IDLE = "i"
    LEFTOVER = "f"
    CLAIMING = "w"
    TAKING = "t"  # addresses not up yet
    ANNOUNCED = "T"  # addresses up and announced, services still starting
    HELD = "h"
    GIVING = "g"  # services still stopping
    OFFERED = "G"  # services stopped: the target may take the addresses
    RELEASING = "r"
    FAILED = "x"
    STUCK = "s"


#: The sender counts as holder.
HOLDERS = frozenset(
    {WireState.TAKING, WireState.ANNOUNCED, WireState.HELD, WireState.GIVING, WireState.OFFERED, WireState.STUCK}
)
#: ... and the group's addresses are configured there.
ADDRESSED = HOLDERS - {WireState.TAKING}
#: The sender would like to become holder.
CONTENDERS = frozenset({WireState.LEFTOVER, WireState.CLAIMING})

_WIRE_STATES = {
    State.IDLE: WireState.IDLE,
    State.LEFTOVER: WireState.LEFTOVER,
    State.CLAIMING: WireState.CLAIMING,
    State.HELD: WireState.HELD,
    State.RELEASING: WireState.RELEASING,
    State.FAILING: WireState.RELEASING,
    State.FAILED: WireState.FAILED,
    State.STUCK: WireState.STUCK,
}


def to_wire_state(group: GroupState) -> WireState:
    """Convert the local state of a group to the state that is sent to peers."""
    if group.state is State.TAKING:
        return WireState.ANNOUNCED if group.has_addresses else WireState.TAKING
    if group.state is State.GIVING:
        return WireState.OFFERED if group.services_stopped else WireState.GIVING
    return _WIRE_STATES[group.state]


@dataclass(frozen=True)
class Entry:
    """The state of one group on one node.

    ``standby``: the node does not want it. ``asked``: an operator requested a takeover.
    ``cannot_serve``: the node cannot serve it, for example without carrier.
    """

    state: WireState = WireState.IDLE
    claim: int = 0
    to: str | None = None
    standby: bool = False
    asked: bool = False
    cannot_serve: bool = False


IDLE_ENTRY = Entry()

Stamp = tuple[int, int]  # (incarnation, version)


@dataclass(frozen=True)
class GossipExtensions:
    """The fields from ``sd`` on. All are empty if a status has no valid ``digest``."""

    digest: str = ""
    summary: str = field(default="", compare=False)  # sending it again is not a change
    known_digests: frozenset[str] = frozenset()
    unsteady: bool = False
    drained: bool = False
    hold_times: Mapping[str, int] = field(default_factory=dict)
    relayed_holders: Mapping[str, str] = field(default_factory=dict)
    pause_count: int | None = None  # None: the sender does not report services
    services: Mapping[str, ServiceState] = field(default_factory=dict)
    health: Mapping[str, GroupHealth] = field(default_factory=dict)


NO_EXTENSIONS = GossipExtensions()


@dataclass(frozen=True)
class Gossip:
    """The state of one node, from one status."""

    stamp: Stamp
    pings: int = 0
    leaving: bool = False
    echoes: dict[str, Stamp] = field(default_factory=dict)
    entries: Mapping[str, Entry] = field(default_factory=dict)
    extensions: GossipExtensions = NO_EXTENSIONS


def compute_group_ids(keys: Iterable[str]) -> dict[str, str]:
    """Return group key -> unique short id. Nodes with the same haresources compute the same ids."""
    digests = {key: hashlib.sha256(key.encode("utf-8", "surrogateescape")).hexdigest() for key in keys}
    length = 8
    while len({digest[:length] for digest in digests.values()}) < len(digests):
        length += 1
    return {key: digest[:length] for key, digest in digests.items()}


def encode_body(groups: str, pings: int, leaving: bool, extensions: GossipExtensions = NO_EXTENSIONS) -> Pairs:
    """Return the fields whose change increases the version. ``groups`` joins the results of :func:`encode_entry`."""
    pairs = [("sp", f"{pings:x}")] if pings else []
    if leaving:
        pairs.append(("sl", "1"))
    if groups:
        pairs.append(("sg", groups))
    return (*pairs, *_encode_extensions(extensions))


def encode_fields(stamp: Stamp, echoes: Mapping[str, Stamp], body: Pairs, summary: str = "") -> Pairs:
    """Return all native fields of a status in wire order."""
    echo_text = ",".join(f"{node}:{_format_stamp(echo)}" for node, echo in echoes.items())
    head = [(NATIVE_FIELD, VERSION), ("sv", _format_stamp(stamp))]
    if echo_text:
        head.append(("se", echo_text))
    return (*head, *body, ("sm", summary)) if summary else (*head, *body)


def decode(message: Message) -> Gossip | None:
    """Parse the native fields of a status. Return None if they are missing or invalid."""
    stamp = _parse_stamp(message.get("sv"))
    if not message.has(NATIVE_FIELD) or stamp is None:
        return None
    echoes: dict[str, Stamp] = {}
    for item in message.get("se").split(","):
        node, _colon, text = item.rpartition(":")
        echo = _parse_stamp(text)
        if node and echo is not None:
            echoes[node] = echo
    pings = _HEX.fullmatch(message.get("sp"))
    return Gossip(
        stamp=stamp,
        pings=int(pings[0], 16) if pings else 0,
        leaving=message.get("sl") == "1",
        echoes=echoes,
        entries=_parse_entries(message.get("sg")),
        extensions=_decode_extensions(message),
    )


#: If several groups of a peer overlap one of ours, the state that comes first here counts. The peer has all addresses
#: only when its last group is up, and none only when its last group is down.
_STATE_PRECEDENCE = (
    *(
        WireState.TAKING,
        WireState.ANNOUNCED,
        WireState.HELD,
        WireState.GIVING,
        WireState.STUCK,
        WireState.OFFERED,
        WireState.RELEASING,
    ),
    *(WireState.LEFTOVER, WireState.CLAIMING, WireState.FAILED, WireState.IDLE),
)


def merge_entries(entries: Iterable[Entry]) -> Entry:
    """Combine the entries of a peer's groups that overlap one local group."""
    ordered = sorted(entries, key=lambda entry: (_STATE_PRECEDENCE.index(entry.state), -entry.claim))
    if not ordered:
        return IDLE_ENTRY  # the peer has no matching group
    return replace(
        ordered[0],
        standby=any(entry.standby for entry in ordered),
        asked=any(entry.asked for entry in ordered),
        cannot_serve=any(entry.cannot_serve for entry in ordered),
    )


_HEX = re.compile(r"[0-9a-f]{1,16}")
_STAMP = re.compile(r"([0-9a-f]{1,16})\.([0-9a-f]{1,16})")
_ENTRY = re.compile(
    r"(?P<id>[0-9a-f]{8,64}):(?P<letter>[ifwtThgGrxs])(?P<claim>[0-9a-f]{0,16})(?P<flags>[-!~]*)(?:>(?P<to>[^,>]+))?"
)


def encode_entry(group_id: str, entry: Entry) -> str:
    """Return the text of one group for ``sg``. It is empty for an idle group without flags."""
    if entry == IDLE_ENTRY:
        return ""
    claim = f"{entry.claim:x}" if entry.claim else ""
    flags = "-" * entry.standby + "!" * entry.asked + "~" * entry.cannot_serve
    return f"{group_id}:{entry.state.value}{claim}{flags}" + (f">{entry.to}" if entry.to else "")


@lru_cache(maxsize=32)
def _parse_entries(text: str) -> Mapping[str, Entry]:
    """Parse all groups of ``sg``. The result is cached, because most statuses repeat the previous one."""
    return dict(entry for entry in map(_parse_entry, text.split(",")) if entry is not None)


@lru_cache(maxsize=8192)
def _parse_entry(text: str) -> tuple[str, Entry] | None:
    """Parse one group of ``sg``. The result is cached, because a status repeats the groups that did not change."""
    match = _ENTRY.fullmatch(text)
    if match is None:
        return None
    flags = match["flags"]
    return match["id"], Entry(
        state=WireState(match["letter"]),
        claim=int(match["claim"] or "0", 16),
        to=match["to"],
        standby="-" in flags,
        asked="!" in flags,
        cannot_serve="~" in flags,
    )


def _format_stamp(stamp: Stamp) -> str:
    return f"{stamp[0]:x}.{stamp[1]:x}"


def _parse_stamp(text: str) -> Stamp | None:
    match = _STAMP.fullmatch(text)
    return (int(match[1], 16), int(match[2], 16)) if match else None


def _encode_extensions(extensions: GossipExtensions) -> Pairs:
    """Return the non-empty extension fields in wire order, without the configuration summary."""
    pairs = (
        ("sd", extensions.digest),
        ("sk", ",".join(sorted(extensions.known_digests))),
        ("su", "1" if extensions.unsteady else ""),
        ("sz", "1" if extensions.drained else ""),
        ("sn", ",".join(f"{group_id}:{held_ms:x}" for group_id, held_ms in extensions.hold_times.items())),
        ("sw", ",".join(f"{group_id}:{node}" for group_id, node in extensions.relayed_holders.items())),
        ("sq", "" if extensions.pause_count is None else f"{extensions.pause_count:x}"),
        ("sr", ",".join(f"{service}:{state.value}" for service, state in extensions.services.items())),
        ("sc", ",".join(f"{name}:{item.node.value}{item.services.value}" for name, item in extensions.health.items())),
    )
    return tuple((name, value) for name, value in pairs if value)


def _decode_extensions(message: Message) -> GossipExtensions:
    """Parse the extension fields of a status."""
    digest = message.get("sd")
    if not _DIGEST.fullmatch(digest):
        return NO_EXTENSIONS
    return GossipExtensions(
        digest=digest,
        summary=message.get("sm"),
        known_digests=frozenset(item for item in message.get("sk").split(",") if _DIGEST.fullmatch(item)),
        unsteady=message.get("su") == "1",
        drained=message.get("sz") == "1",
        hold_times={match[1]: int(match[2], 16) for match in _HOLD_TIME.finditer(message.get("sn"))},
        relayed_holders={match[1]: match[2] for match in _RELAYED_HOLDER.finditer(message.get("sw"))},
        pause_count=int(message.get("sq"), 16) if _COUNT.fullmatch(message.get("sq")) else None,
        services={match[1]: ServiceState(match[2]) for match in _SERVICE.finditer(message.get("sr"))},
        health={match[1]: GroupHealth(*map(Health, match[2])) for match in _HEALTH.finditer(message.get("sc"))},
    )


_DIGEST = re.compile(r"[0-9a-f]{16}")
_HOLD_TIME = re.compile(r"(?<![^,])([0-9a-f]{8,64}):([0-9a-f]{1,16})(?![^,])")
_RELAYED_HOLDER = re.compile(r"(?<![^,])([0-9a-f]{8,64}):([^,:]+)(?![^,])")
_HEALTH = re.compile(r"(?<![^,])([0-9a-f]{8,64}):([-pufr]{2})(?![^,])")
_COUNT = re.compile(r"[0-9a-f]{1,15}")
_SERVICE = re.compile(r"(?<![^,])([0-9a-f]{8}):([" + "".join(state.value for state in ServiceState) + r"])(?![^,])")
