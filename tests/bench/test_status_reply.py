# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the daemon takes to answer `status`, measured at its socket, without the start of an interpreter."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from module_utils.daemon.control.client import send_request

if TYPE_CHECKING:
    from pathlib import Path

    from netns import Cluster

TARGET_MS = 10
REPLIES = 1000
PAGE = """# How long `hbctl status` waits for the daemon

{replies} requests, one after the other, each on a connection of its own, to the holder of an address in a running pair
(keepalive 50 ms). The target is {target} ms. Written by `make bench`.

| median | 99 of 100 | longest |
| --- | --- | --- |
| {median:.2f} ms | {most:.2f} ms | {longest:.2f} ms |

{about}
"""


def test_a_status_reply_takes_less_than_ten_milliseconds(
    cluster: Cluster, machine_facts: dict[str, str], pages_directory: Path
) -> None:
    cluster.configure()
    cluster.start()
    runtime = str(cluster.n1.runtime)
    times = sorted(measure_reply_ms(runtime) for _ in range(REPLIES))
    median = times[REPLIES // 2]
    percentile_99 = times[REPLIES * 99 // 100]
    longest = times[-1]
    text = PAGE.format(
        replies=REPLIES,
        target=TARGET_MS,
        median=median,
        most=percentile_99,
        longest=longest,
        about="; ".join(f"{name}: {value}" for name, value in machine_facts.items()),
    )
    (pages_directory / "status-reply.md").write_text(text, encoding="utf-8")
    assert percentile_99 < TARGET_MS


def measure_reply_ms(runtime: str) -> float:
    """Milliseconds from the request to the reply."""
    begin = time.perf_counter()
    reply = send_request({"command": "status"}, runtime)
    duration = time.perf_counter() - begin
    assert reply["state"] == "active"
    return duration * 1000
