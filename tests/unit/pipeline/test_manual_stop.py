# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which units count as stopped by hand."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

import pytest
from module_utils.host import systemd

UNIT = "web.service"
STARTED_AT = 1767225600
STARTED_TEXT = "Thu 2026-01-01 00:00:00.000000 UTC"
WARNING = "web.service was stopped by hand and stays stopped. To start it: systemctl start web.service"


@pytest.fixture(autouse=True)
def _use_own_marks(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(systemd, "STOP_MARK", f"{tmp_path}/stopped-")


def describe(journal: str = "", **properties: str) -> str:
    unit = {"LoadState": "loaded", "ActiveState": "inactive", "Result": "success"}
    unit.update({"InactiveExitTimestamp": STARTED_TEXT, **properties})

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        return 0, journal if command[0] == "journalctl" else "\n".join(map("=".join, unit.items())), ""

    return systemd.describe_manual_stop(run, UNIT)


def test_a_unit_that_was_stopped_in_order_stays_stopped() -> None:
    assert describe() == WARNING


def test_the_journal_knows_a_disabled_unit_that_systemd_has_forgotten() -> None:
    assert describe(f"{STARTED_AT}.000000 web1 systemd[1]: Started web.service.", InactiveExitTimestamp="") == WARNING


def test_a_masked_unit_has_to_be_unmasked_first() -> None:
    assert "systemctl unmask web.service &&" in describe(LoadState="masked", InactiveExitTimestamp="")


@pytest.mark.parametrize(
    "properties",
    [
        {"ActiveState": "active"},
        {"ActiveState": "active", "LoadState": "masked"},
        {"ActiveState": "failed", "Result": "signal"},
        {"ActiveState": "activating", "Result": "exit-code"},
        {"LoadState": "not-found"},
        {"InactiveExitTimestamp": ""},
    ],
    ids=str,
)
def test_a_unit_that_runs_has_failed_or_never_ran_is_not_stopped_by_hand(properties: dict[str, str]) -> None:
    assert describe(**properties) == ""


@pytest.mark.parametrize(("seconds_after_start", "expected"), [(5, ""), (-5, WARNING)])
def test_the_mark_of_a_run_counts_until_the_next_start(seconds_after_start: int, expected: str) -> None:
    systemd.mark_stop(UNIT)
    os.utime(systemd.STOP_MARK + UNIT, (0, STARTED_AT + seconds_after_start))
    assert describe() == expected
