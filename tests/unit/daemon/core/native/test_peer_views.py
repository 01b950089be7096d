# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a peer says something new, all groups of ours that it concerns are found, whatever they are called there."""

from __future__ import annotations

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.config.haresources import parse_haresources
from module_utils.daemon.config.model import Configuration
from module_utils.daemon.core.context import Context
from module_utils.daemon.core.native import gossip
from module_utils.daemon.core.native.config_summary import summarize_config
from module_utils.daemon.core.native.gossip import Entry, Gossip, GossipExtensions, WireState
from module_utils.daemon.core.native.peer_views import PeerViews
from module_utils.daemon.protocol.message import Message

from simulator.samples import build_sample


def build_configuration(text: str) -> Configuration:
    return build_sample(3, groups=parse_haresources(text, ("n1", "n2", "n3")).groups)


OURS = build_configuration("n1 10.0.0.7 10.0.0.8\nn1 10.0.0.9\nn2 10.0.0.10\nn2 drbd\n")
THEIRS = build_configuration("n2 IPaddr::10.0.0.9/24 10.0.0.8\nn1 IPaddr2::10.0.0.7\nn2 10.0.0.10\nn2 drbd\n")
ALIKE = summarize_config(OURS)
OTHER = summarize_config(THEIRS)
IDS = [*gossip.compute_group_ids(group.key for group in (*OURS.groups, *THEIRS.groups)).values(), "0123456789"]


def per_group(values: st.SearchStrategy[object]) -> st.SearchStrategy[dict[str, object]]:
    return st.dictionaries(st.sampled_from(IDS), values, max_size=2)


MORE = st.builds(
    lambda known, **rest: GossipExtensions(
        digest=known.digest,
        summary=known.packed if known is OTHER else "",
        known_digests=frozenset({ALIKE.digest}),
        **rest,
    ),
    st.sampled_from([ALIKE, OTHER, OTHER, OTHER]),
    hold_times=per_group(st.integers(0, 3)),
    relayed_holders=per_group(st.just("n3")),
)
PEER_STATES = st.builds(
    lambda entries, more: Gossip((1, 1), entries=entries, extensions=more),
    per_group(st.builds(Entry, st.sampled_from([WireState.HELD, WireState.CLAIMING]), st.integers(0, 2))),
    MORE,
)


def status(state: Gossip, version: int) -> Message:
    groups = ",".join(gossip.encode_entry(gid, entry) for gid, entry in state.entries.items())
    fields = gossip.encode_fields((1, version), {"n1": (1, 1)}, gossip.encode_body(groups, 0, False, state.extensions))
    return Message.of(("t", "status"), *fields)


@given(PEER_STATES, PEER_STATES, st.booleans())
def test_a_group_of_which_a_peer_says_something_else_is_found(first: Gossip, second: Gossip, same: bool) -> None:
    context = Context("n1", OURS, 0)
    context.membership.record_status("n2", "active", None, 0, restarted=False)
    views = PeerViews(context)
    if same:  # only what is said of groups differs
        more = replace(second.extensions, digest=first.extensions.digest, summary=first.extensions.summary)
        second = replace(second, extensions=more)

    def answers(view: Gossip) -> dict[str, object]:
        return {
            key: (
                views.get_entry(view, key),
                views.get_held_ms(view, key),
                views.find_relayed_holder(key),
                views.has_same_group(view, key),
            )
            for key in views.ids
        }

    before = views.record_status("n2", status(first, 1))
    assert before is not None
    then = answers(before[0])
    after = views.record_status("n2", status(second, 2))
    assert after is not None
    now = answers(after[0])
    changed = set(after[1])
    assert {key for key in now if now[key] != then[key]} <= changed
    assert all(views.get_greatest_claim(key) >= views.get_entry(after[0], key).claim for key in views.ids)
