# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The true findings of the first example of each page."""

from __future__ import annotations

import json

import pytest
from steadfast_estates import run_checkup
from steadfast_user import UserExample

pytestmark = pytest.mark.logged

#: These depend on the kernel, which containers share with their host. The tests of the estates check them.
OF_KERNEL = {"overcommit-off", "heap-can-swap"}
FINDINGS = {
    "readme": {"single-link", "client-network-not-checked"},
    "redis_cluster": {"no-backup", "writes-without-replica"},
    "elasticsearch": {"no-backup"},
    "keepalived": {"arp-not-repeated"},
    "heartbeat": {"client-network-not-checked"},
    "pacemaker": {"single-link"},
    "tomcat": {"arp-not-repeated"},
}


def test_the_findings_of_an_example(built: UserExample) -> None:
    evidence = run_checkup(built)
    assert set(evidence) - OF_KERNEL == FINDINGS[built.name], json.dumps(evidence, indent=1)
    report = json.loads((built.directory / "checkup" / "report.json").read_text(encoding="utf-8"))
    assert [finding["rule"] for finding in report["findings"] if finding["level"] == "high"] == []
    assert [cluster["verdict"]["state"] for cluster in report["clusters"]] == ["sound"] * len(built.systems)
