# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/daemon/status.md names every key of the status report, and no other."""

from __future__ import annotations

import re
from pathlib import Path

from module_utils.daemon.config.model import Address, Configuration, Group, Key, KeyRing, Method, Settings, Ucast
from module_utils.daemon.control.report import HostFacts, build_report
from module_utils.daemon.core.node import CoreNode

PAGE = Path(__file__).parents[4] / "docs/daemon/status.md"


def list_documented_keys(table: str) -> set[str]:
    rows = [line.split("|")[1] for line in table.splitlines() if line.startswith("| `")]
    return {name for row in rows for name in re.findall(r"`(\w+)`", row)}


def test_the_page_names_every_key() -> None:
    settings = Settings(nodes=("n1", "n2"), media=(Ucast("eth0", "10.0.0.2", 694),))
    group = Group("10.0.0.9", "n1", (Address("10.0.0.9", text="10.0.0.9"),))
    configuration = Configuration(settings, KeyRing(1, (Key(1, Method.SHA256, b"x"),)), (group,))
    node = CoreNode("n1", configuration, leftover_keys=frozenset(), now=0)
    host = HostFacts(1, 1, "", "", [], {}, {}, {})
    status = build_report(node.snapshot(0), host)
    text, of_a_duplicate = PAGE.read_text(encoding="utf-8").split("| key of a duplicate |")
    whole, of_a_group = text.split("| key of a group |")
    assert list_documented_keys(whole) == set(status)
    assert list_documented_keys(of_a_duplicate) == {"key", "address", "at", "code", "why", "conflict"}
    assert list_documented_keys(of_a_group) == set(status["groups"][0])
