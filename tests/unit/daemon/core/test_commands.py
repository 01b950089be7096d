# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from module_utils.daemon.core.commands import Requests, resolve_group_key, resolve_scope
from module_utils.daemon.protocol.events import Command, Verb

from simulator.samples import VIP, WEB, build_sample_groups

BOTH = (VIP, WEB)
MINE = (VIP,)
YOURS = (WEB,)


@pytest.mark.parametrize(
    ("verb", "scope", "key", "keys"),
    [
        (Verb.STANDBY, "all", None, BOTH),
        (Verb.STANDBY, "local", None, MINE),
        (Verb.STANDBY, "foreign", None, YOURS),
        (Verb.STANDBY, "failback", None, YOURS),
        (Verb.TAKEOVER, "local", None, MINE),
        (Verb.TAKEOVER, "foreign", None, YOURS),
        (Verb.TAKEOVER, "failback", None, MINE),
        (Verb.TAKEOVER, "group", WEB, YOURS),
        (Verb.TAKEOVER, "group", "10.9.9.9", None),
        (Verb.TAKEOVER, "group", None, None),
        (Verb.TAKEOVER, "everything", None, None),
    ],
)
def test_scopes_as_n1_sees_them(verb: Verb, scope: str, key: str | None, keys: tuple[str, ...] | None) -> None:
    assert resolve_scope(Command(verb, scope, key), build_sample_groups(), "n1") == keys


@pytest.mark.parametrize("written", ["{ip}", "{ip}/24", "{ip}/24/eth9"])
def test_a_group_may_be_named_by_any_of_its_addresses(written: str) -> None:
    for group in build_sample_groups():
        for address in group.addresses():
            command = Command(Verb.STANDBY, "group", written.format(ip=address.ip))
            assert resolve_group_key(command, build_sample_groups()).key == group.key
    unknown = Command(Verb.STANDBY, "group", "10.9.9.9")
    assert resolve_group_key(unknown, build_sample_groups()) == unknown


@pytest.fixture(name="answers")
def _answers() -> list[tuple[int, bool, str]]:
    return []


@pytest.fixture(name="requests")
def _requests(answers: list[tuple[int, bool, str]]) -> Requests:
    return Requests(lambda *answer: answers.append(answer))


def test_the_answer_comes_with_the_last_group(requests: Requests, answers: list[tuple[int, bool, str]]) -> None:
    requests.add(Command(Verb.STANDBY, request=7), BOTH, 0)
    requests.set_result(Verb.STANDBY, VIP, True, "moved to n2")
    assert answers == []
    requests.set_result(Verb.TAKEOVER, WEB, True, "another verb")
    assert answers == []
    requests.set_result(Verb.STANDBY, WEB, True, "moved to n2")
    assert answers == [(7, True, f"{VIP}: moved to n2; {WEB}: moved to n2")]
    requests.set_result(Verb.STANDBY, WEB, False, "too late")
    assert len(answers) == 1


def test_one_failure_makes_the_answer_no(requests: Requests, answers: list[tuple[int, bool, str]]) -> None:
    requests.add(Command(Verb.STANDBY, request=7), BOTH, 0)
    requests.set_result(Verb.STANDBY, VIP, True, "moved to n2")
    requests.set_result(Verb.STANDBY, WEB, False, "failed to stop")
    assert answers == [(7, False, f"{WEB}: failed to stop")]


def test_nothing_to_do_is_an_answer(requests: Requests, answers: list[tuple[int, bool, str]]) -> None:
    requests.answer_if_complete(requests.add(Command(Verb.STANDBY, request=7), (), 0))
    assert answers == [(7, True, "nothing to move")]


def test_close_all_of_one_kind(requests: Requests, answers: list[tuple[int, bool, str]]) -> None:
    requests.add(Command(Verb.STANDBY, request=1), MINE, 0)
    requests.add(Command(Verb.TAKEOVER, request=2), YOURS, 0)
    requests.close_all(False, "shutting down", Verb.TAKEOVER)
    assert answers == [(2, False, "shutting down")]
    requests.close_all(True, "done")
    assert answers[1:] == [(1, True, "done")]
