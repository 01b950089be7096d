# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.drill.analysis.clock import (
    SAME_CLOCK,
    Exchange,
    KernelIdentity,
    Offset,
    estimate_offset,
    is_same_kernel,
)
from module_utils.drill.analysis.events import (
    LINE_PARSERS,
    LogLine,
    extract_events,
    parse_journal,
    parse_key_values,
    parse_plain_log,
)


@given(
    st.integers(-(10**12), 10**12),
    st.lists(st.tuples(st.integers(0, 10**9), st.integers(0, 10**9)), min_size=1, max_size=6),
)
def test_the_offset_is_never_further_off_than_it_says(ahead_ns: int, journeys: list[tuple[int, int]]) -> None:
    now = 10**18
    exchanges = []
    for there, back in journeys:
        exchanges.append(Exchange(now, now + there + ahead_ns, now + there + back))
        now += there + back
    estimate = estimate_offset(exchanges)
    assert abs(estimate.ns - ahead_ns) <= estimate.uncertainty_ns + 1
    assert estimate.uncertainty_ns == min((there + back + 1) // 2 for there, back in journeys)


def test_one_kernel_has_one_clock() -> None:
    assert estimate_offset([Exchange(0, 10**9, 10)], shares_kernel=True) == SAME_CLOCK
    assert estimate_offset([Exchange(0, 10**9, 10)]) == Offset(10**9 - 5, 5)
    with pytest.raises(ValueError, match="without a reading"):
        estimate_offset([])


def test_a_kernel_is_known_by_its_boot_id_or_by_its_counters() -> None:
    us = KernelIdentity("boot", (100, 7))
    same = KernelIdentity("boot", ())
    other = KernelIdentity("else", (50, 7))
    assert is_same_kernel([(us, same, us)])
    assert not is_same_kernel([(us, other, us)] * 3)
    assert not is_same_kernel([(KernelIdentity(), KernelIdentity(), KernelIdentity())] * 3)
    assert not is_same_kernel([])
    # A container whose boot id is masked: its kernel's counters run on between our own two readings.
    readings = [
        (KernelIdentity("boot", (n, n)), KernelIdentity("mask", (n + 1, n)), KernelIdentity("boot", (n + 2, n + 1)))
        for n in (5, 9)
    ]
    assert is_same_kernel(readings)
    assert not is_same_kernel(readings[:1])
    assert not is_same_kernel(
        [
            *readings,
            (KernelIdentity("boot", (20, 20)), KernelIdentity("mask", (19, 20)), KernelIdentity("boot", (30, 30))),
        ]
    )


def test_pairs_with_quotes_and_escapes() -> None:
    text = r'event=takeover reason="peer \"node 2\" silent" silent_ms=512 links=eth0:512,eth1:530 empty= event=other'
    assert parse_key_values(text) == {
        "event": "takeover",
        "reason": 'peer "node 2" silent',
        "silent_ms": "512",
        "links": "eth0:512,eth1:530",
        "empty": "",
    }


def test_journal_lines_prefer_the_senders_own_time() -> None:
    text = "\n".join(
        [
            json.dumps(
                {"__REALTIME_TIMESTAMP": "2000000", "_SOURCE_REALTIME_TIMESTAMP": "1999000", "MESSAGE": "event=a"}
            ),
            json.dumps({"__REALTIME_TIMESTAMP": "2000001", "MESSAGE": [101, 118, 255]}),
            json.dumps({"__REALTIME_TIMESTAMP": "2000002", "MESSAGE": None}),
            "-- No entries --",
            "7",
        ]
    )
    assert parse_journal(text, "n1") == [
        LogLine(1_999_000_000, "n1", "event=a"),
        LogLine(2_000_001_000, "n1", "ev\ufffd"),
    ]


def test_plain_lines_with_and_without_fractions() -> None:
    text = "1795180000.000250 n1 heartbeat: event=b\n1795180001 x\nno time here\n"
    assert [line.at_ns for line in parse_plain_log(text, "n1")] == [
        1_795_180_000_000_250_000,
        1_795_180_001_000_000_000,
    ]


def test_events_come_in_order_on_our_clock_with_their_uncertainty() -> None:
    lines = [
        LogLine(5_000, "n1", "event=takeover reason=peer-dead add_us=71"),
        LogLine(9_000, "n2", "event=released"),
        LogLine(4_500, "n3", "event=late"),
        LogLine(4_000, "n1", "just chatting"),
    ]
    events = extract_events(lines, "key-value", {"n1": SAME_CLOCK, "n2": Offset(6_000, 300)})
    assert [(e.at_ns, e.node, e.kind, e.reason) for e in events] == [
        (3_000, "n2", "released", "released"),
        (4_500, "n3", "late", "late"),
        (5_000, "n1", "takeover", "takeover: peer-dead"),
    ]
    assert [e.uncertainty_ns for e in events] == [300, 1_000_000_000, 0]
    assert dict(events[2].facts) == {"add_us": "71"}
    with pytest.raises(KeyError):
        extract_events(lines, "tea-leaves", {})


def test_an_entry_that_two_queries_have_found_is_one_event_of_its_program() -> None:
    entry = {"__REALTIME_TIMESTAMP": "1", "MESSAGE": "Ready", "SYSLOG_IDENTIFIER": "redis-server"}
    text = "\n".join(map(json.dumps, [entry, entry, {**entry, "_SYSTEMD_UNIT": "redis@7001.service"}]))
    assert [event.kind for event in extract_events(parse_journal(text, "n"), "any", {})] == [
        "redis-server",
        "redis@7001",
    ]


@pytest.mark.parametrize("reader", LINE_PARSERS)
@pytest.mark.parametrize(
    "text",
    [
        "connecting with password=S3CRET",
        "cannot reach https://user:S3CRET@db/",
        "GET /a;jsessionid=S3CRET.app1 has failed",
        "AH01071: error, referer: https://shop/reset?code=S3CRET",
        f"Manager [/a]: Unable to send session [{'53C' * 11}.app1]",
    ],
)
def test_no_secret_becomes_part_of_an_event(reader: str, text: str) -> None:
    lines = [LogLine(1, "n", text), LogLine(2, "n", f'event=failed why="{text}" detail="{text}"')]
    events = extract_events(lines, reader, {})
    assert events
    assert "S3CRET" not in repr(events)
    assert "53C53C" not in repr(events)


def test_the_message_is_the_reason_and_its_code_stays_in_the_facts() -> None:
    (event,) = extract_events(
        [LogLine(1, "n", 'event=takeover reason=peer-dead why="node1 is silent"')], "key-value", {}
    )
    assert (event.reason, dict(event.facts)) == ("node1 is silent", {"reason": "peer-dead"})
