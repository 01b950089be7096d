# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the playbooks changed during the side effects."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from steadfast_runs import Runs


def read_record(proof: Path, name: str) -> Any:
    record = json.loads((proof / f"{name}.record.json").read_text())
    assert record, name
    return record


def test_a_run_after_failures_changes_nothing(runs: Runs) -> None:
    assert runs.behind("Read the process ids before the run", "Tomcats and balancers").changed == ()


def test_a_run_after_failures_restarts_nothing(proof: Path) -> None:
    units = read_record(proof, "rerun")
    assert len(units["before"]) == 5
    for host, before in units["before"].items():
        assert re.search("MainPID=[1-9]", before), host
        # systemd lists the units in any order.
        assert sorted(units["after"][host].split("\n\n")) == sorted(before.split("\n\n")), host


def test_a_rollback_names_the_worker_the_page_and_the_cause(proof: Path) -> None:
    errors = " -- ".join(read_record(proof, "rollback"))
    assert re.search("app1.*NoSuchClass.*The former state serves again", errors, re.DOTALL)
    assert "/demo/count answers with 404" in errors
