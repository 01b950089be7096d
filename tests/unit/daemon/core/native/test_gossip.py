# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import hashlib

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.core.native import gossip
from module_utils.daemon.core.native.gossip import IDLE_ENTRY, Entry, Gossip, WireState
from module_utils.daemon.core.ownership import GroupState, State
from module_utils.daemon.protocol.message import Message

NUMBERS = st.integers(0, 2**64 - 1)
NAMES = st.from_regex(r"[a-z0-9][a-z0-9.-]{0,20}", fullmatch=True)
STAMPS = st.tuples(NUMBERS, NUMBERS)
ENTRIES = st.builds(
    Entry,
    state=st.sampled_from(WireState),
    claim=NUMBERS,
    to=st.none() | NAMES,
    standby=st.booleans(),
    asked=st.booleans(),
    cannot_serve=st.booleans(),
)
IDS = st.from_regex(r"[0-9a-f]{8}", fullmatch=True)


def status(*pairs: tuple[str, str]) -> Message:
    return Message.of(("t", "status"), ("st", "active"), *pairs)


def texts(entries: dict[str, Entry]) -> str:
    return ",".join(filter(None, (gossip.encode_entry(gid, entry) for gid, entry in entries.items())))


@given(
    STAMPS,
    st.integers(0, 100),
    st.booleans(),
    st.dictionaries(NAMES, STAMPS, max_size=3),
    st.dictionaries(IDS, ENTRIES, max_size=4),
)
def test_gossip_round_trip(
    stamp: gossip.Stamp,
    pings: int,
    leaving: bool,
    echoes: dict[str, gossip.Stamp],
    entries: dict[str, Entry],
) -> None:
    fields = gossip.encode_fields(stamp, echoes, gossip.encode_body(texts(entries), pings, leaving))
    plain = {gid: entry for gid, entry in entries.items() if entry != IDLE_ENTRY}
    assert gossip.decode(status(*fields)) == Gossip(stamp, pings, leaving, echoes, plain)


@given(st.dictionaries(st.sampled_from(["sf", "sv", "sp", "sl", "se", "sg"]), st.text(max_size=60)))
def test_decoding_random_text_never_raises(noise: dict[str, str]) -> None:
    gossip.decode(status(*((name, text.encode("utf-8", "replace").decode()) for name, text in noise.items())))


def test_a_typical_status_stays_small() -> None:
    entries = {f"0000000{number}": Entry(WireState.HELD, 5) for number in range(3)}
    fields = gossip.encode_fields((10**12, 40), {"node2": (10**12, 41)}, gossip.encode_body(texts(entries), 1, False))
    assert sum(len(f"(0){name}={value}") + 4 for name, value in fields) < 160


@pytest.mark.parametrize("missing", ["sf", "sv"])
def test_a_peer_without_mark_or_stamp_tells_nothing(missing: str) -> None:
    fields = gossip.encode_fields((1, 2), {}, ())
    assert gossip.decode(status(*fields)) is not None
    assert gossip.decode(status(*(pair for pair in fields if pair[0] != missing))) is None


def test_what_cannot_be_understood_is_left_out() -> None:
    message = status(
        ("sf", "1"),
        ("sv", "1.2"),
        ("sp", "many"),
        ("se", "n1:zz,:1.1,n2:3.4"),
        ("sg", "0123abcd:h5,0123abcd,zz:h1,89abcdef:q1,89abcdef:g7-!~>n2,11111111:h1?"),
    )
    assert gossip.decode(message) == Gossip(
        (1, 2),
        0,
        False,
        {"n2": (3, 4)},
        {"0123abcd": Entry(WireState.HELD, 5), "89abcdef": Entry(WireState.GIVING, 7, "n2", True, True, True)},
    )


@pytest.mark.parametrize(
    ("hold", "letter"),
    [
        (GroupState("k", State.TAKING), WireState.TAKING),
        (GroupState("k", State.TAKING, has_addresses=True), WireState.ANNOUNCED),
        (GroupState("k", State.GIVING, has_addresses=True, to="n2"), WireState.GIVING),
        (GroupState("k", State.GIVING, has_addresses=True, services_stopped=True, to="n2"), WireState.OFFERED),
        (GroupState("k", State.STUCK), WireState.STUCK),
    ],
)
def test_wire_states(hold: GroupState, letter: WireState) -> None:
    assert gossip.to_wire_state(hold) is letter
    assert {state for state in State if state not in (State.TAKING, State.GIVING)} == set(gossip._WIRE_STATES)


def test_short_ids_grow_until_they_differ(monkeypatch: pytest.MonkeyPatch) -> None:
    assert {len(gid) for gid in gossip.compute_group_ids(["a", "b"]).values()} == {8}

    class Twins:
        def __init__(self, data: bytes) -> None:
            self._data = data

        def hexdigest(self) -> str:
            return "0" * 10 + self._data.hex()

    monkeypatch.setattr(hashlib, "sha256", Twins)
    assert gossip.compute_group_ids(["a", "b"]) == {"a": "0" * 10 + "61", "b": "0" * 10 + "62"}
