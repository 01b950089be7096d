# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failed alerts, in lines as Pacemaker 2.1.5 has logged them."""

from __future__ import annotations

import pytest
from module_utils.systems.pacemaker.read.alerts import find_failures

MAIL, PAGER = (f"info: Executing alert {name} for ba62af35" for name in ("mail", "pager"))
OUTPUT = "info: mail[99] error output [ wrong password Zq7x ]"
EXIT = "notice: Alert [99] completed but exited with status 2 | client=ba62af35"
TIMEOUT = ["info: Alert agent mail[99] timed out after 3s", "notice: Could not send alert: Timed Out (Alert agent did"]
FAILED = "the alert mail (/m) has failed as the user hacluster: "


@pytest.mark.parametrize(
    ("minutes", "expected"),
    [
        ([[MAIL, EXIT]], [f"{FAILED}exit code 2"]),
        ([[MAIL, EXIT], [MAIL]], []),
        ([[MAIL, PAGER, OUTPUT, EXIT]], [f"{FAILED}exit code 2"]),
        ([[MAIL], [PAGER, *TIMEOUT]], [f"{FAILED}it has timed out"]),
        ([[MAIL, PAGER, EXIT]], ["mail (/m), or pager at the same time", "pager (/p), or mail at the same time"]),
    ],
)
def test_the_last_run_counts(minutes: list[list[str]], expected: list[str]) -> None:
    log = "".join(
        f"Jan 02 03:0{minute}:15.558 db1 pacemaker-execd     [5503] (alert_complete) \t{line}\n"
        for minute, lines in enumerate(minutes)
        for line in lines
    )
    texts = dict(find_failures(log, {"mail": "/m", "pager": "/p"}, "hacluster")).values()
    assert len(texts) == len(expected)
    assert all(part in text and "Zq7x" not in text for part, text in zip(expected, texts))
