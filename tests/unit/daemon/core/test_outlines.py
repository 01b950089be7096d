# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups of a peer whose file is written differently are known again."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daemon.config import identity as settings_identity
from daemon.config.haresources import parse_haresources
from daemon.config.identity import identity, successors
from daemon.config.model import Configuration, Group
from daemon.core import gossip, gossip_more
from daemon.core.gossip_more import More
from daemon.core.native import config_differences as differences
from daemon.core.native.config_summary import MAX_PACKED, outline, read
from daemon.core.native.peer_configs import TOO_LONG, Outlines
from daemon.protocol.message import Message
from daemon.simulator.samples import sample

DIGESTS = st.from_regex(r"[0-9a-f]{16}", fullmatch=True)
IDS = st.from_regex(r"[0-9a-f]{8}", fullmatch=True)


def configured(text: str) -> Configuration:
    return sample(groups=parse_haresources(text, ("n1", "n2")).groups)


def known(ours: Configuration, theirs: Configuration) -> tuple[Outlines, More]:
    """Our outlines after a peer has told its own, and what the peer told."""
    mine, other = Outlines(), outline(theirs)
    mine.configure(ours)
    told = More(digest=other.digest, outline=other.packed, known=frozenset({mine.own.digest}))
    mine.learn(told)
    return mine, told


def key_ids(configuration: Configuration) -> dict[str, str]:
    return gossip.group_ids(group.key for group in configuration.groups)


def test_an_address_is_the_same_however_it_is_written() -> None:
    ours = configured("n1 IPaddr::10.0.0.9/24/eth0 httpd\nn1 10.0.0.8\nn2 drbd\n")
    theirs = configured("n2 10.0.0.7 10.0.0.9/25\nn2 IPaddr2::10.0.0.8\nn2 drbd\n")
    mine, told = known(ours, theirs)
    ids = key_ids(theirs)
    assert mine.alike(told.digest, "IPaddr::10.0.0.9/24/eth0") == (ids["10.0.0.7"],)
    assert mine.alike(told.digest, "10.0.0.8") == (ids["IPaddr2::10.0.0.8"],)
    assert mine.alike(told.digest, "drbd") == (ids["drbd"],)
    assert mine.understood(told)
    assert not mine.understood(replace(told, known=frozenset()))
    assert not mine.agrees(told.digest, "10.0.0.8")  # other preferred node
    assert mine.agrees(told.digest, "drbd")


def test_a_group_that_a_peer_does_not_have_concerns_nobody_there() -> None:
    mine, told = known(configured("n1 10.0.0.9\n"), configured("n1 10.0.0.8\n"))
    assert mine.alike(told.digest, "10.0.0.9") == ()


def test_after_a_reload_peers_with_the_former_file_are_still_understood() -> None:
    before, after = configured("n1 10.0.0.9/25\n"), configured("n1 10.0.0.9/24\n")
    mine = Outlines()
    mine.configure(before)
    former = mine.own.digest
    mine.configure(after)
    assert mine.alike(former, "10.0.0.9/24") == tuple(key_ids(before).values())


def test_the_outline_travels_only_while_a_peer_needs_it() -> None:
    mine, told = known(configured("n1 10.0.0.9\n"), configured("n1 10.0.0.8\n"))

    def said(peers: list[More], unasked: bool = False) -> More:
        return mine.told(peers, unasked=unasked, unsteady=False, tenures={}, witnessed={})

    assert said([More(digest=mine.own.digest), More()]).outline == ""
    assert said([replace(told, known=frozenset())]).outline == mine.own.packed
    assert said([told]) == More(digest=mine.own.digest, known=frozenset({told.digest}))
    assert said([told]).outline == ""
    assert said([], unasked=True).outline == mine.own.packed  # somebody may hear us whom we do not hear


def test_an_outline_that_is_too_long_or_cannot_be_read_leaves_the_names() -> None:
    many = sample(groups=tuple(Group(f"{number * 7919**9:x}", "n1", ()) for number in range(5000)))
    assert len(outline(many).packed) <= MAX_PACKED
    mine = Outlines()
    mine.configure(many)
    mine.own = replace(mine.own, packed="")
    told = mine.told([More(digest="0" * 16)], unasked=False, unsteady=False, tenures={}, witnessed={})
    assert told.outline == TOO_LONG
    ours = configured("n1 10.0.0.9\n")
    mine.configure(ours)
    mine.learn(More(digest="0" * 16, outline=TOO_LONG))
    assert mine.alike("0" * 16, "10.0.0.9") == tuple(key_ids(ours).values())


@given(st.text(max_size=60))
def test_noise_is_an_outline_without_groups(noise: str) -> None:
    assert read("0" * 16, noise.encode("utf-8", "replace").decode()).groups == ()


def test_what_is_told_is_what_is_read() -> None:
    ours = outline(configured("n1 IPaddr::10.0.0.9/24/eth0 httpd::a\nn2 fd00::1\n"))
    read_back = read(ours.digest, ours.packed)
    assert [(g.key, g.preferred, identity(g)) for g in read_back.groups] == [
        (g.key, g.preferred, identity(g)) for g in ours.groups
    ]
    assert read_back.settings == ours.settings


@given(
    st.builds(
        More,
        digest=DIGESTS,
        known=st.frozensets(DIGESTS, max_size=2),
        unsteady=st.booleans(),
        tenures=st.dictionaries(IDS, st.integers(0, 2**63), max_size=3),
        witnessed=st.dictionaries(IDS, st.from_regex(r"[a-z0-9][a-z0-9.-]{0,9}", fullmatch=True), max_size=3),
    )
)
def test_more_is_read_as_it_was_told(more: More) -> None:
    assert gossip_more.decode(Message.of(*gossip_more.pairs(more))) == more


def test_a_line_that_begins_with_another_word_is_the_same_group() -> None:
    before = configured("n1 10.0.0.9/25 web\nn1 10.0.0.8\nn1 10.0.0.7\n").groups
    after = configured("n1 10.0.0.6 10.0.0.9/24 web\nn1 10.0.0.8\n").groups
    assert successors(before, after) == {"10.0.0.9/25": "10.0.0.6"}


def test_what_differs_is_said_in_the_words_of_the_files() -> None:
    ours = configured("n1 IPaddr::10.0.0.9/24/eth0 10.0.0.8 web\nn1 10.0.0.7\nn1 10.0.0.6\nn1 10.0.0.5 a b\n")
    theirs = configured("n2 IPaddr::10.0.0.9/25/eth0 10.0.0.8 web\nn1 10.0.0.7/24/eth1\nn1 10.0.0.5 b a\nn1 db\n")
    theirs = replace(theirs, settings=replace(theirs.settings, deadtime_ms=3000))
    mine, told = known(ours, theirs)
    found = mine.differences("n2", told)
    assert {(item.where, item.field, item.ours, item.theirs) for item in found} == {
        ("ha.cf", "deadtime", "1000ms", "3000ms"),
        ("IPaddr::10.0.0.9/24/eth0", "the preferred node", "n1", "n2"),
        ("IPaddr::10.0.0.9/24/eth0", "the mask of 10.0.0.9", "24", "25"),
        ("10.0.0.7", "the mask of 10.0.0.7", "not given", "24"),
        ("10.0.0.7", "the interface of 10.0.0.7", "not given", "eth1"),
        ("10.0.0.6", "the group", "in haresources", "not given"),
        ("10.0.0.5", "the order", "10.0.0.5 a b", "10.0.0.5 b a"),
        ("db", "the group", "not given", "in haresources"),
    }
    assert mine.differences("n2", More(digest=mine.own.digest)) == ()


def test_what_a_machine_worked_out_is_no_difference() -> None:
    written = configured("n1 10.0.0.9\nn1 IPaddr::fd00::9/64\n")
    located = replace(
        written,
        groups=tuple(
            replace(group, resources=tuple(replace(item, prefix=24, device="ens3") for item in group.addresses()))
            for group in written.groups
        ),
    )
    assert outline(located).digest == outline(written).digest


def test_thousands_of_groups_are_compared_while_heartbeats_are_due(monkeypatch: pytest.MonkeyPatch) -> None:
    """Four times the groups cost four times the work, not sixteen times."""
    calls = [0]

    def counted(group: Group) -> frozenset[str]:
        calls[0] += 1
        return identity(group)

    for module in (differences, settings_identity):
        monkeypatch.setattr(module, "identity", counted)

    def work(count: int) -> int:
        ours = "".join(f"n1 10.0.{number // 250}.{number % 250 + 1}\n" for number in range(count))
        mine, told = known(configured(ours), configured(ours.replace("n1 ", "n2 IPaddr::")))
        before = calls[0]
        assert len(mine.differences("n2", told)) == count
        assert len(successors(mine.own.groups, read(told.digest, told.outline).groups)) == count
        return calls[0] - before

    assert work(400) <= 4 * work(100)
