# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log entries that become events, and what of them is remembered."""

from __future__ import annotations

import json

import pytest
from module_utils.daemon.control.telemetry import MAX_EVENTS, EventLog
from module_utils.daemon.host.process.logs import Log
from module_utils.daemon.protocol.effects import Level
from module_utils.daemon.protocol.public_events import KINDS, MAX_FACT_LENGTH, PublicEvent
from module_utils.daemon.protocol.reasons import CATALOGUE, format_reason


def event(code: str = "peer-silent", **facts: str) -> PublicEvent:
    return PublicEvent(1, 1_700_000_000_123, "n1", "notice", code, KINDS[code], format_reason(code, facts), facts)


def test_every_code_of_an_event_is_a_code_of_the_log() -> None:
    assert set(KINDS) - set(CATALOGUE) == set()


def test_a_failing_hook_is_not_an_event() -> None:
    """Else it would be called for its own failure, for ever."""
    assert "hook-failed" not in KINDS


def test_every_reason_to_move_a_group_is_an_event() -> None:
    begin = list(CATALOGUE).index("peer-silent")
    end = list(CATALOGUE).index("group-found")
    quiet = {"claimed", "claim-withdrawn", "interface-back", "retry", "stop-again"}
    assert {code for code in list(CATALOGUE)[begin:end] if code not in KINDS} == quiet


def test_json_and_environment_say_the_same() -> None:
    entry = event(group="10.0.0.9", peer="n2")
    assert json.loads(json.dumps(entry.as_dict())) == {
        "schema_version": 1,
        "number": 1,
        "unix_ms": 1_700_000_000_123,
        "node": "n1",
        "level": "notice",
        "kind": "taken",
        "event": "peer-silent",
        "group": "10.0.0.9",
        "peer": "n2",
        "why": "10.0.0.9: taken because n2, which held it, fell silent",
        "facts": {"group": "10.0.0.9", "peer": "n2"},
    }
    environment = entry.build_environment()
    assert environment["HB_EVENT"] == "peer-silent"
    assert environment["HB_KIND"] == "taken"
    assert environment["HB_GROUP"] == "10.0.0.9"
    assert environment["HB_WHY"] == entry.why


def test_an_event_about_no_group_says_so() -> None:
    entry = event("woke", gap_ms="812")
    assert entry.as_dict()["group"] is None
    assert entry.build_environment()["HB_GROUP"] == ""


def test_environment_carries_no_control_characters() -> None:
    entry = event("group-start-failed", group="web", detail="line\nline\x00\x1b[31m")
    assert entry.build_environment()["HB_WHY"] == "web: failed to start: line line  [31m"


@pytest.mark.parametrize(
    ("first", "second", "same"),
    [
        (event("peer-dead", peer="n2"), event("peer-returned", peer="n2"), True),
        (event("peer-dead", peer="n2"), event("peer-dead", peer="n3"), False),
        (event("link-up", peer="n2", link="eth0"), event("link-dead", peer="n2", link="eth0"), True),
        (event("link-up", peer="n2", link="eth0"), event("link-up", peer="n2", link="eth1"), False),
        (event("ping-up", ping="gw"), event("ping-dead", ping="gw"), True),
        (event("carrier-up", device="eth0"), event("carrier-down", device="eth0"), True),
    ],
)
def test_events_with_the_same_subject_replace_each_other(first: PublicEvent, second: PublicEvent, same: bool) -> None:
    assert (first.get_subject() == second.get_subject()) is same


@pytest.mark.parametrize("code", ["peer-silent", "group-started", "conflict-won", "started", "reload-done", "command"])
def test_what_happens_to_groups_and_node_is_never_replaced(code: str) -> None:
    assert event(code).get_subject() is None


def create_event_log() -> EventLog:
    return EventLog("n1", lambda: 7)


def test_the_last_events_are_remembered_and_numbered() -> None:
    received: list[int] = []
    event_log = create_event_log()
    event_log.add_listener(lambda entry: received.append(entry.number))
    for number in range(MAX_EVENTS + 10):
        event_log.record(Level.NOTICE, "group-started", {"group": str(number)}, "…")
    events = event_log.as_dict()["events"]
    assert [entry["number"] for entry in events] == list(range(11, MAX_EVENTS + 11))
    assert received == list(range(1, MAX_EVENTS + 11))


def test_other_log_entries_are_ignored() -> None:
    event_log = create_event_log()
    event_log.record(Level.WARNING, "bad-packet", {}, "…")
    assert event_log.as_dict() == {"schema_version": 1, "node": "n1", "events": []}


def test_long_facts_are_cut() -> None:
    event_log = create_event_log()
    event_log.record(Level.ERROR, "group-start-failed", {"detail": "x" * (MAX_FACT_LENGTH + 1)}, "…")
    assert event_log.as_dict()["events"][0]["facts"]["detail"] == "x" * MAX_FACT_LENGTH + "…"


def test_the_log_passes_each_entry_to_its_listener() -> None:
    class Target:
        def send(self, data: bytes) -> None:
            raise BlockingIOError  # also when the log itself cannot keep up

    log = Log(Target, lambda: 0, format_reason)  # type: ignore[arg-type]
    received: list[tuple[str, str]] = []
    log.listener = lambda level, code, facts, why: received.append((code, why))
    log.emit(Level.NOTICE, "peer-left", {"peer": "n2"})
    log.emit(Level.DEBUG, "claimed", {"group": "x"})
    assert received == [("peer-left", "n2 has released all groups and is shutting down")]
    assert log.dropped == 1
