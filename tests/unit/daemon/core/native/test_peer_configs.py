# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups of a peer whose file is written differently are matched to ours."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.config import identity
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.identity import find_renamed_groups, identify_group
from module_utils.daemon.config.model import Configuration, Group
from module_utils.daemon.core.native import config_differences, gossip
from module_utils.daemon.core.native.config_summary import MAX_PACKED, parse_summary, summarize_config
from module_utils.daemon.core.native.gossip import GossipExtensions
from module_utils.daemon.core.native.peer_configs import TOO_LONG, PeerConfigs
from module_utils.daemon.protocol.message import Message

from simulator.samples import build_sample

DIGESTS = st.from_regex(r"[0-9a-f]{16}", fullmatch=True)
IDS = st.from_regex(r"[0-9a-f]{8}", fullmatch=True)


def build_configuration(text: str) -> Configuration:
    return build_sample(groups=parse_haresources(text, ("n1", "n2")).groups)


def exchange_summaries(ours: Configuration, theirs: Configuration) -> tuple[PeerConfigs, GossipExtensions]:
    """Return our summaries after a peer has sent its own, and the peer's extension fields."""
    configs = PeerConfigs()
    other = summarize_config(theirs)
    configs.configure(ours)
    extensions = GossipExtensions(
        digest=other.digest, summary=other.packed, known_digests=frozenset({configs.local.digest})
    )
    configs.add_peer_summary(extensions)
    return configs, extensions


def key_ids(configuration: Configuration) -> dict[str, str]:
    return gossip.compute_group_ids(group.key for group in configuration.groups)


def test_an_address_is_the_same_however_it_is_written() -> None:
    ours = build_configuration("n1 IPaddr::10.0.0.9/24/eth0 httpd\nn1 10.0.0.8\nn2 drbd\n")
    theirs = build_configuration("n2 10.0.0.7 10.0.0.9/25\nn2 IPaddr2::10.0.0.8\nn2 drbd\n")
    configs, extensions = exchange_summaries(ours, theirs)
    ids = key_ids(theirs)
    assert configs.find_peer_ids(extensions.digest, "IPaddr::10.0.0.9/24/eth0") == (ids["10.0.0.7"],)
    assert configs.find_peer_ids(extensions.digest, "10.0.0.8") == (ids["IPaddr2::10.0.0.8"],)
    assert configs.find_peer_ids(extensions.digest, "drbd") == (ids["drbd"],)
    assert configs.is_exchanged(extensions)
    assert not configs.is_exchanged(replace(extensions, known_digests=frozenset()))
    assert not configs.has_same_group(extensions.digest, "10.0.0.8")  # other preferred node
    assert configs.has_same_group(extensions.digest, "drbd")


def test_a_group_that_a_peer_lacks_has_no_match() -> None:
    configs, extensions = exchange_summaries(build_configuration("n1 10.0.0.9\n"), build_configuration("n1 10.0.0.8\n"))
    assert configs.find_peer_ids(extensions.digest, "10.0.0.9") == ()


def test_after_a_reload_peers_with_the_former_file_are_still_understood() -> None:
    before = build_configuration("n1 10.0.0.9/25\n")
    after = build_configuration("n1 10.0.0.9/24\n")
    configs = PeerConfigs()
    configs.configure(before)
    former = configs.local.digest
    configs.configure(after)
    assert configs.find_peer_ids(former, "10.0.0.9/24") == tuple(key_ids(before).values())


def test_the_summary_is_sent_only_while_a_peer_needs_it() -> None:
    configs, extensions = exchange_summaries(build_configuration("n1 10.0.0.9\n"), build_configuration("n1 10.0.0.8\n"))

    def build_extensions(peers: list[GossipExtensions], unasked: bool = False) -> GossipExtensions:
        return configs.build_extensions(
            peers, include_summary=unasked, unsteady=False, hold_times={}, relayed_holders={}
        )

    assert build_extensions([GossipExtensions(digest=configs.local.digest), GossipExtensions()]).summary == ""
    assert build_extensions([replace(extensions, known_digests=frozenset())]).summary == configs.local.packed
    assert build_extensions([extensions]) == GossipExtensions(
        digest=configs.local.digest, known_digests=frozenset({extensions.digest})
    )
    assert build_extensions([extensions]).summary == ""
    assert build_extensions([], unasked=True).summary == configs.local.packed  # for peers that we do not hear


def test_without_a_usable_summary_groups_match_by_key() -> None:
    many = build_sample(groups=tuple(Group(f"{number * 7919**9:x}", "n1", ()) for number in range(5000)))
    assert len(summarize_config(many).packed) <= MAX_PACKED
    configs = PeerConfigs()
    configs.configure(many)
    configs.local = replace(configs.local, packed="")
    extensions = configs.build_extensions(
        [GossipExtensions(digest="0" * 16)], include_summary=False, unsteady=False, hold_times={}, relayed_holders={}
    )
    assert extensions.summary == TOO_LONG
    ours = build_configuration("n1 10.0.0.9\n")
    configs.configure(ours)
    configs.add_peer_summary(GossipExtensions(digest="0" * 16, summary=TOO_LONG))
    assert configs.find_peer_ids("0" * 16, "10.0.0.9") == tuple(key_ids(ours).values())


@given(st.text(max_size=60))
def test_an_invalid_summary_has_no_groups(noise: str) -> None:
    assert parse_summary("0" * 16, noise.encode("utf-8", "replace").decode()).groups == ()


def test_summary_round_trip() -> None:
    ours = summarize_config(build_configuration("n1 IPaddr::10.0.0.9/24/eth0 httpd::a\nn2 fd00::1\n"))
    read_back = parse_summary(ours.digest, ours.packed)
    assert [(g.key, g.preferred, identify_group(g)) for g in read_back.groups] == [
        (g.key, g.preferred, identify_group(g)) for g in ours.groups
    ]
    assert read_back.settings == ours.settings


@given(
    st.builds(
        GossipExtensions,
        digest=DIGESTS,
        known_digests=st.frozensets(DIGESTS, max_size=2),
        unsteady=st.booleans(),
        hold_times=st.dictionaries(IDS, st.integers(0, 2**63), max_size=3),
        relayed_holders=st.dictionaries(IDS, st.from_regex(r"[a-z0-9][a-z0-9.-]{0,9}", fullmatch=True), max_size=3),
    )
)
def test_extensions_round_trip(more: GossipExtensions) -> None:
    assert gossip._decode_extensions(Message.of(*gossip._encode_extensions(more))) == more


def test_a_line_that_begins_with_another_word_is_the_same_group() -> None:
    before = build_configuration("n1 10.0.0.9/25 web\nn1 10.0.0.8\nn1 10.0.0.7\n").groups
    after = build_configuration("n1 10.0.0.6 10.0.0.9/24 web\nn1 10.0.0.8\n").groups
    assert find_renamed_groups(before, after) == {"10.0.0.9/25": "10.0.0.6"}


def test_differences_name_the_setting_and_both_values() -> None:
    ours = build_configuration("n1 IPaddr::10.0.0.9/24/eth0 10.0.0.8 web\nn1 10.0.0.7\nn1 10.0.0.6\nn1 10.0.0.5 a b\n")
    theirs = build_configuration(
        "n2 IPaddr::10.0.0.9/25/eth0 10.0.0.8 web\nn1 10.0.0.7/24/eth1\nn1 10.0.0.5 b a\nn1 db\n"
    )
    theirs = replace(theirs, settings=replace(theirs.settings, deadtime_ms=3000))
    configs, extensions = exchange_summaries(ours, theirs)
    differences = configs.list_differences("n2", extensions)
    assert {(item.where, item.field, item.ours, item.theirs) for item in differences} == {
        ("ha.cf", "deadtime", "1000ms", "3000ms"),
        ("IPaddr::10.0.0.9/24/eth0", "the preferred node", "n1", "n2"),
        ("IPaddr::10.0.0.9/24/eth0", "the mask of 10.0.0.9", "24", "25"),
        ("10.0.0.7", "the mask of 10.0.0.7", "not given", "24"),
        ("10.0.0.7", "the interface of 10.0.0.7", "not given", "eth1"),
        ("10.0.0.6", "the group", "in haresources", "not given"),
        ("10.0.0.5", "the order", "10.0.0.5 a b", "10.0.0.5 b a"),
        ("db", "the group", "not given", "in haresources"),
    }
    assert configs.list_differences("n2", GossipExtensions(digest=configs.local.digest)) == ()


def test_derived_values_are_not_compared() -> None:
    written = build_configuration("n1 10.0.0.9\nn1 IPaddr::fd00::9/64\n")
    located = replace(
        written,
        groups=tuple(
            replace(group, resources=tuple(replace(item, prefix=24, device="ens3") for item in group.addresses()))
            for group in written.groups
        ),
    )
    assert summarize_config(located).digest == summarize_config(written).digest


def test_thousands_of_groups_are_compared_while_heartbeats_are_due(monkeypatch: pytest.MonkeyPatch) -> None:
    """Four times the groups cost four times the work, not sixteen times."""
    calls = [0]

    def counted(group: Group) -> frozenset[str]:
        calls[0] += 1
        return identify_group(group)

    for module in (config_differences, identity):
        monkeypatch.setattr(module, "identify_group", counted)

    def work(count: int) -> int:
        ours = "".join(f"n1 10.0.{number // 250}.{number % 250 + 1}\n" for number in range(count))
        configs, extensions = exchange_summaries(
            build_configuration(ours), build_configuration(ours.replace("n1 ", "n2 IPaddr::"))
        )
        before = calls[0]
        assert len(configs.list_differences("n2", extensions)) == count
        assert (
            len(find_renamed_groups(configs.local.groups, parse_summary(extensions.digest, extensions.summary).groups))
            == count
        )
        return calls[0] - before

    assert work(400) <= 4 * work(100)
