# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is refused before anything is touched, and in which words."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.drill.fault.kinds import KINDS
from module_utils.drill.fault.safety import ACCEPT_QUORUM_LOSS, compute_quorum, validate_arguments

GOOD: dict[str, Any] = {
    "id": "a",
    "target": "n1",
    "confirm": True,
    "max_seconds": 60.0,
    "members": ["n1", "n2", "n3"],
    "peers": ["192.0.2.2"],
}


def list_errors(kind: str = "cut", **changes: Any) -> list[str]:
    return validate_arguments(KINDS[kind], {**GOOD, **changes})


def test_a_good_request_is_not_refused() -> None:
    assert list_errors() == []


def test_target_and_confirmation_are_required() -> None:
    assert list_errors(target=None) == ["target is missing. Set it to the name of the node to break."]
    for answer in (False, None, "yes", 1):
        assert list_errors(confirm=answer) == [
            "This breaks n1 on purpose (cut). Set confirm to true if that is what you want."
        ]


def test_all_errors_are_reported_together() -> None:
    assert len(list_errors(target="", confirm=False, id="../x", max_seconds=0, peers=[])) == 5


@pytest.mark.parametrize("wrong", ["", None, "a b", "a/b", "-a", ".a", "a" * 65, "a\n"])
def test_an_id_is_safe_as_a_file_a_unit_and_a_table(wrong: Any) -> None:
    assert any("needs an id" in reason for reason in list_errors(id=wrong))


@pytest.mark.parametrize("wrong", [0, -1, 24 * 3600 + 1, None])
def test_max_seconds_is_limited(wrong: Any) -> None:
    assert any("max_seconds" in reason for reason in list_errors(max_seconds=wrong))


def test_what_a_kind_needs_is_named() -> None:
    assert list_errors(peers=[]) == ["A fault of kind cut needs peers."]
    assert list_errors("power_off") == ["A fault of kind power_off needs off_command and on_command."]


@pytest.mark.parametrize(("members", "expected"), [(1, 1), (2, 1), (3, 2), (4, 3), (5, 3), (7, 4)])
def test_quorum_is_the_majority_and_one_for_a_pair(members: int, expected: int) -> None:
    assert compute_quorum([f"n{number}" for number in range(members)], None) == expected


def test_a_given_quorum_counts() -> None:
    assert compute_quorum(["a", "b"], 2) == 2


def test_the_first_of_three_may_break_and_the_second_may_not() -> None:
    assert list_errors(faulted=[]) == []
    assert list_errors(faulted=["n1"]) == []  # the same node again
    assert list_errors(faulted=["n2"]) == [
        "With n1 and n2 broken, 1 of 3 members would be left, and 2 are needed. Heal one first, or set "
        f"accept_quorum_loss to {ACCEPT_QUORUM_LOSS!r}."
    ]
    assert list_errors(faulted=["n2"], accept_quorum_loss=ACCEPT_QUORUM_LOSS) == []


def test_one_of_a_pair_may_break_unless_both_are_needed() -> None:
    assert list_errors(members=["n1", "n2"]) == []
    assert len(list_errors(members=["n1", "n2"], faulted=["n2"])) == 1
    assert len(list_errors(members=["n1", "n2"], quorum=2)) == 1


@pytest.mark.parametrize("words", ["yes", "true", ACCEPT_QUORUM_LOSS.upper(), f"{ACCEPT_QUORUM_LOSS}."])
def test_only_the_exact_words_count(words: str) -> None:
    assert list_errors(faulted=["n2"], accept_quorum_loss=words) == [
        f"accept_quorum_loss must be exactly {ACCEPT_QUORUM_LOSS!r}, not {words!r}."
    ]


def test_members_are_required_to_check_the_quorum() -> None:
    assert any("the quorum cannot be checked" in reason for reason in list_errors(members=[]))
    assert list_errors(members=[], accept_quorum_loss=ACCEPT_QUORUM_LOSS) == []


def test_names_must_be_members() -> None:
    assert list_errors(target="n9") == ["n9 is not among the members n1, n2, n3."]
    assert list_errors(faulted=["n8"]) == ["The option 'faulted' names n8, but the members are n1, n2, n3."]


@pytest.mark.parametrize("quorum", [0, 4, -1])
def test_an_impossible_quorum_is_refused(quorum: int) -> None:
    assert list_errors(quorum=quorum) == [f"quorum must be between 1 and 3 (the number of members), not {quorum}."]


@pytest.mark.parametrize(("kind", "options"), [("power_on", {"on_command": ["on"]}), ("service_start", {"unit": "x"})])
def test_a_node_may_always_come_back(kind: str, options: dict[str, Any]) -> None:
    assert list_errors(kind, members=[], **options) == []
    assert list_errors(kind, faulted=["n2", "n3"], **options) == []


def test_only_returns_do_not_disable_a_node() -> None:
    assert {name for name, kind in KINDS.items() if not kind.disables_node} == {"power_on", "service_start"}
