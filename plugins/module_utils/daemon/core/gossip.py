# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What our own nodes tell each other in every ``status``: the fields ``sf``, ``sv``, ``sp``, ``sl``, ``se``, ``sg``.

* ``sf=1``: this node speaks the native dialect, version 1;
* ``sv=INCARNATION.VERSION``: which run of the daemon this is, and a counter that rises with every change of the state
  told;
* ``sp=N``: answering ping nodes; ``sl=1``: leaving;
* ``se=NODE:INCARNATION.VERSION,...``: for every peer that we hold alive, the last state of it that we have taken in;
* ``sg=GROUP:LETTER[CLAIM][FLAGS][>TARGET],...``: every group that is not plainly idle.

More fields are in :mod:`.gossip_more`. All numbers are lower-case hexadecimal. GROUP is the beginning of the SHA-256 of
the group's key. The C daemon ignores all of these. Decoding is total: what cannot be understood is left out.
"""

from __future__ import annotations

import enum
import hashlib
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import lru_cache

from ..protocol.message import Message
from . import gossip_more
from .dialect import MARK, Pairs
from .gossip_more import NOTHING_MORE, More
from .ownership import Hold, State

VERSION = "1"


class Letter(enum.Enum):
    """The state of a group as told to peers; finer than :class:`State` where the peer has to know."""

    IDLE = "i"
    FOUND = "f"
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
HOLDERS = frozenset({Letter.TAKING, Letter.ANNOUNCED, Letter.HELD, Letter.GIVING, Letter.OFFERED, Letter.STUCK})
#: ... and the group's addresses are configured there.
ADDRESSED = HOLDERS - {Letter.TAKING}
#: The sender would like to become holder.
CONTENDERS = frozenset({Letter.FOUND, Letter.CLAIMING})

_PLAIN = {
    State.IDLE: Letter.IDLE,
    State.FOUND: Letter.FOUND,
    State.CLAIMING: Letter.CLAIMING,
    State.HELD: Letter.HELD,
    State.RELEASING: Letter.RELEASING,
    State.FAILING: Letter.RELEASING,
    State.FAILED: Letter.FAILED,
    State.STUCK: Letter.STUCK,
}


def letter(hold: Hold) -> Letter:
    """How a row of our table is told."""
    if hold.state is State.TAKING:
        return Letter.ANNOUNCED if hold.address else Letter.TAKING
    if hold.state is State.GIVING:
        return Letter.OFFERED if hold.services_stopped else Letter.GIVING
    return _PLAIN[hold.state]


@dataclass(frozen=True)
class Entry:
    """One group as one node tells it. ``standby``: does not want it; ``asked``: was told to take it; ``unable``: no
    carrier."""

    letter: Letter = Letter.IDLE
    claim: int = 0
    to: str | None = None
    standby: bool = False
    asked: bool = False
    unable: bool = False


IDLE_ENTRY = Entry()

Stamp = tuple[int, int]  # (incarnation, version)


@dataclass(frozen=True)
class Gossip:
    """One node's state as told in one status."""

    stamp: Stamp
    pings: int = 0
    leaving: bool = False
    echoes: dict[str, Stamp] = field(default_factory=dict)
    entries: Mapping[str, Entry] = field(default_factory=dict)
    more: More = NOTHING_MORE


def group_ids(keys: Iterable[str]) -> dict[str, str]:
    """Key -> short id, unique among these keys (all nodes have the same haresources, so they agree)."""
    digests = {key: hashlib.sha256(key.encode("utf-8", "surrogateescape")).hexdigest() for key in keys}
    length = 8
    while len({digest[:length] for digest in digests.values()}) < len(digests):
        length += 1
    return {key: digest[:length] for key, digest in digests.items()}


def body(groups: str, pings: int, leaving: bool, more: More = NOTHING_MORE) -> Pairs:
    """The part of the fields whose change raises the version. ``groups``: what :func:`entry_text` says of each."""
    pairs = [("sp", f"{pings:x}")] if pings else []
    if leaving:
        pairs.append(("sl", "1"))
    if groups:
        pairs.append(("sg", groups))
    return (*pairs, *gossip_more.pairs(more))


def fields(stamp: Stamp, echoes: Mapping[str, Stamp], told: Pairs, outline: str = "") -> Pairs:
    """All native fields of a status, in wire order."""
    seen = ",".join(f"{node}:{_stamp(echo)}" for node, echo in echoes.items())
    head = [(MARK, VERSION), ("sv", _stamp(stamp))]
    if seen:
        head.append(("se", seen))
    return (*head, *told, ("sm", outline)) if outline else (*head, *told)


def decode(message: Message) -> Gossip | None:
    """The gossip of a status; None when it carries none that we understand."""
    stamp = _read_stamp(message.get("sv"))
    if not message.has(MARK) or stamp is None:
        return None
    echoes: dict[str, Stamp] = {}
    for item in message.get("se").split(","):
        node, _colon, text = item.rpartition(":")
        echo = _read_stamp(text)
        if node and echo is not None:
            echoes[node] = echo
    pings = _HEX.fullmatch(message.get("sp"))
    return Gossip(
        stamp=stamp,
        pings=int(pings[0], 16) if pings else 0,
        leaving=message.get("sl") == "1",
        echoes=echoes,
        entries=_read_entries(message.get("sg")),
        more=gossip_more.decode(message),
    )


#: Of several groups of a peer that concern one of ours, the first of these tells how far the peer is with it: it may
#: have all addresses only once the last of them is up there, and none before the last of them is down.
_MOST_FIRST = (
    *(Letter.TAKING, Letter.ANNOUNCED, Letter.HELD, Letter.GIVING, Letter.STUCK, Letter.OFFERED, Letter.RELEASING),
    *(Letter.FOUND, Letter.CLAIMING, Letter.FAILED, Letter.IDLE),
)


def joined(entries: Iterable[Entry]) -> Entry:
    """Several groups of a peer as one."""
    found = sorted(entries, key=lambda entry: (_MOST_FIRST.index(entry.letter), -entry.claim))
    if not found:
        return IDLE_ENTRY  # it has nothing of this
    return replace(
        found[0],
        standby=any(entry.standby for entry in found),
        asked=any(entry.asked for entry in found),
        unable=any(entry.unable for entry in found),
    )


_HEX = re.compile(r"[0-9a-f]{1,16}")
_STAMP = re.compile(r"([0-9a-f]{1,16})\.([0-9a-f]{1,16})")
_ENTRY = re.compile(
    r"(?P<id>[0-9a-f]{8,64}):(?P<letter>[ifwtThgGrxs])(?P<claim>[0-9a-f]{0,16})(?P<flags>[-!~]*)(?:>(?P<to>[^,>]+))?"
)


def entry_text(gid: str, entry: Entry) -> str:
    """One group in ``sg``; empty when it is plainly idle."""
    if entry == IDLE_ENTRY:
        return ""
    claim = f"{entry.claim:x}" if entry.claim else ""
    flags = "-" * entry.standby + "!" * entry.asked + "~" * entry.unable
    return f"{gid}:{entry.letter.value}{claim}{flags}" + (f">{entry.to}" if entry.to else "")


@lru_cache(maxsize=32)
def _read_entries(text: str) -> Mapping[str, Entry]:
    """All groups of ``sg``. Remembered, because most statuses repeat the last one of their sender."""
    return dict(found for found in map(_read_entry, text.split(",")) if found is not None)


@lru_cache(maxsize=8192)
def _read_entry(text: str) -> tuple[str, Entry] | None:
    """One group of ``sg``. Remembered, because a status in which one of many groups has changed repeats the others."""
    found = _ENTRY.fullmatch(text)
    if found is None:
        return None
    flags = found["flags"]
    return found["id"], Entry(
        letter=Letter(found["letter"]),
        claim=int(found["claim"] or "0", 16),
        to=found["to"],
        standby="-" in flags,
        asked="!" in flags,
        unable="~" in flags,
    )


def _stamp(stamp: Stamp) -> str:
    return f"{stamp[0]:x}.{stamp[1]:x}"


def _read_stamp(text: str) -> Stamp | None:
    found = _STAMP.fullmatch(text)
    return (int(found[1], 16), int(found[2], 16)) if found else None
