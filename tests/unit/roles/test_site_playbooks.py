# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks for all systems, on stand-in hosts."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from stand_in_clusters import build_cluster, run_plays


def test_verify_goes_on_after_a_failure_and_ends_with_one_table(tmp_path: Path) -> None:
    hosts = {**build_cluster("heartbeat", tmp_path, 1, is_down=True), **build_cluster("keepalived", tmp_path, 2)}
    run = run_plays(tmp_path, hosts, [{"import_playbook": "steadfast.ha.verify"}])
    rows = re.findall(r"(?m)^(\w+) +c\dn1, c\dn2 +(\w+)", run.output.partition("=== Result: verify")[2])
    assert (run.code, rows) == (2, [("heartbeat", "FAILED"), ("keepalived", "PASSED")]), run.output
    assert "connection refused" in run.output.partition("=== Failed: heartbeat")[2]


@pytest.mark.parametrize("playbook", ["site", "verify"])
def test_target_would_give_its_hosts_every_system_and_is_refused(tmp_path: Path, playbook: str) -> None:
    plays = [{"import_playbook": f"steadfast.ha.{playbook}"}]
    run = run_plays(tmp_path, build_cluster("keepalived", tmp_path), plays, "-e", "target=keepalived")
    assert (run.code, run.journal, "Remove target" in run.output) == (2, [], True), run.output
