# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a peer says something new, all groups of ours that it concerns are found, whatever they are called there."""

from __future__ import annotations

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from daemon.config.haresources import parse_haresources
from daemon.config.model import Configuration
from daemon.core import gossip
from daemon.core.context import Desk
from daemon.core.gossip import Entry, Gossip, Letter
from daemon.core.gossip_more import More
from daemon.core.native.config_summary import outline
from daemon.core.native.view import Views
from daemon.protocol.message import Message
from daemon.simulator.samples import sample


def configured(text: str) -> Configuration:
    return sample(3, groups=parse_haresources(text, ("n1", "n2", "n3")).groups)


OURS = configured("n1 10.0.0.7 10.0.0.8\nn1 10.0.0.9\nn2 10.0.0.10\nn2 drbd\n")
THEIRS = configured("n2 IPaddr::10.0.0.9/24 10.0.0.8\nn1 IPaddr2::10.0.0.7\nn2 10.0.0.10\nn2 drbd\n")
ALIKE, OTHER = outline(OURS), outline(THEIRS)
IDS = [*gossip.group_ids(group.key for group in (*OURS.groups, *THEIRS.groups)).values(), "0123456789"]


def about(values: st.SearchStrategy[object]) -> st.SearchStrategy[dict[str, object]]:
    return st.dictionaries(st.sampled_from(IDS), values, max_size=2)


MORE = st.builds(
    lambda known, **rest: More(
        digest=known.digest, outline=known.packed if known is OTHER else "", known=frozenset({ALIKE.digest}), **rest
    ),
    st.sampled_from([ALIKE, OTHER, OTHER, OTHER]),
    tenures=about(st.integers(0, 3)),
    witnessed=about(st.just("n3")),
)
TOLD = st.builds(
    lambda entries, more: Gossip((1, 1), entries=entries, more=more),
    about(st.builds(Entry, st.sampled_from([Letter.HELD, Letter.CLAIMING]), st.integers(0, 2))),
    MORE,
)


def status(told: Gossip, version: int) -> Message:
    groups = ",".join(gossip.entry_text(gid, entry) for gid, entry in told.entries.items())
    fields = gossip.fields((1, version), {"n1": (1, 1)}, gossip.body(groups, 0, False, told.more))
    return Message.of(("t", "status"), *fields)


@given(TOLD, TOLD, st.booleans())
def test_a_group_of_which_a_peer_says_something_else_is_found(first: Gossip, second: Gossip, same: bool) -> None:
    desk = Desk("n1", OURS, 0)
    desk.membership.status("n2", "active", None, 0, restarted=False)
    views = Views(desk)
    if same:  # only what is said of groups differs
        more = replace(second.more, digest=first.more.digest, outline=first.more.outline)
        second = replace(second, more=more)

    def answers(view: Gossip) -> dict[str, object]:
        return {
            key: (views.entry(view, key), views.held_ms(view, key), views.witness(key), views.agrees(view, key))
            for key in views.ids
        }

    before = views.take_in("n2", status(first, 1))
    assert before is not None
    then = answers(before[0])
    after = views.take_in("n2", status(second, 2))
    assert after is not None
    now, changed = answers(after[0]), set(after[1])
    assert {key for key in now if now[key] != then[key]} <= changed
    assert all(views.greatest_claim(key) >= views.entry(after[0], key).claim for key in views.ids)
