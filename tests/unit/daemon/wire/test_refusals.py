# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is refused again and again is explained; what happens once, or long ago, is not."""

from __future__ import annotations

import pytest

from daemon.wire.endpoint import Reject
from daemon.wire.errors import Reason
from daemon.wire.refusals import Refusals, explain

SECOND = 1_000_000_000
WRONG_KEY = Reject(Reason.BAD_DIGEST, "the digest does not match key id 1", "eth0")


@pytest.mark.parametrize("reason", Reason)
def test_every_refusal_names_its_source_and_the_detail(reason: Reason) -> None:
    text = explain(Reject(reason, "the detail", "eth0"), "10.0.0.2")
    assert "10.0.0.2" in text
    assert "the detail" in text


def test_a_wrong_key_says_what_to_do_while_it_lasts() -> None:
    refusals = Refusals()
    refusals.note(WRONG_KEY, "10.0.0.2", 0)
    assert refusals.warnings(0) == []
    refusals.note(WRONG_KEY, "10.0.0.2", 3 * SECOND)
    (warning,) = refusals.warnings(4 * SECOND)
    assert "authkeys must be the same on all nodes" in warning
    assert refusals.warnings(30 * SECOND) == []


def test_a_flood_from_everywhere_does_not_fill_the_memory() -> None:
    refusals = Refusals()
    for number in range(5000):
        refusals.note(WRONG_KEY, f"10.0.{number >> 8}.{number & 255}", number)
    assert len(refusals._seen) <= 16


def test_doubts_about_a_peer_are_over_when_it_is_taken_in() -> None:
    refusals = Refusals()
    for now in (0, 3 * SECOND):
        refusals.note(Reject(Reason.REPLAY, "n2 was installed anew", "eth0", "n2"), "10.0.0.2", now)
        refusals.note(WRONG_KEY, "10.0.0.3", now)
    assert len(refusals.warnings(4 * SECOND)) == 2
    refusals.accepted("n2")
    assert [warning.split()[0] for warning in refusals.warnings(4 * SECOND)] == ["10.0.0.3"]
