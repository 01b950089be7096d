# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repeated rejections cause a warning. Single or old ones do not."""

from __future__ import annotations

import pytest
from module_utils.daemon.wire.errors import Reason
from module_utils.daemon.wire.refusals import Refusals, describe_rejection
from module_utils.daemon.wire.results import Rejection

SECOND = 1_000_000_000
WRONG_KEY = Rejection(Reason.BAD_DIGEST, "the digest does not match key id 1", "eth0")


@pytest.mark.parametrize("reason", Reason)
def test_every_refusal_names_its_source_and_the_detail(reason: Reason) -> None:
    text = describe_rejection(Rejection(reason, "the detail", "eth0"), "10.0.0.2")
    assert "10.0.0.2" in text
    assert "the detail" in text


def test_a_wrong_key_says_what_to_do_while_it_lasts() -> None:
    refusals = Refusals()
    refusals.record_rejection(WRONG_KEY, "10.0.0.2", 0)
    assert refusals.list_warnings(0) == []
    refusals.record_rejection(WRONG_KEY, "10.0.0.2", 3 * SECOND)
    (warning,) = refusals.list_warnings(4 * SECOND)
    assert "authkeys must be the same on all nodes" in warning
    assert refusals.list_warnings(30 * SECOND) == []


def test_a_flood_from_everywhere_does_not_fill_the_memory() -> None:
    refusals = Refusals()
    for number in range(5000):
        refusals.record_rejection(WRONG_KEY, f"10.0.{number >> 8}.{number & 255}", number)
    assert len(refusals._by_source) <= 16


def test_replay_warnings_end_when_the_peer_is_accepted() -> None:
    refusals = Refusals()
    for now in (0, 3 * SECOND):
        refusals.record_rejection(Rejection(Reason.REPLAY, "n2 was reinstalled", "eth0", "n2"), "10.0.0.2", now)
        refusals.record_rejection(WRONG_KEY, "10.0.0.3", now)
    assert len(refusals.list_warnings(4 * SECOND)) == 2
    refusals.clear_replay_warnings("n2")
    assert [warning.split()[0] for warning in refusals.list_warnings(4 * SECOND)] == ["10.0.0.3"]
