# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the runner keeps for its next start, and for verify."""

from __future__ import annotations

import contextlib
import json
import os
import syslog

# To import typing would take a tenth of the time of a check.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import TypedDict

    class Record(TypedDict, total=False):
        """The content of one file. Times are those of ``time.monotonic``."""

        #: why the last run of the command has failed, or ''
        error: str
        #: the process of keepalived
        daemon: int
        #: of a health check: when its last try began, and when its start period ends, or 0 after that
        started: float
        counts_from: float
        #: of a try that has failed: whether an earlier one has passed
        has_passed: bool
        #: whether the node may keep the address although the check fails
        may_stay: bool
        #: whether the failure is kept from keepalived: in the start period, or because no peer could serve
        is_excused: bool
        #: of a cloud address: the arguments that keepalived has given last, and when
        options: dict[str, str]
        words: list[str]
        time: float


#: Only root can enter.
RESULTS_DIR = "/run/steadfast-vrrp"


def create_directory() -> None:
    """Create the directory of the records. Raises OSError."""
    os.makedirs(RESULTS_DIR, 0o700, exist_ok=True)
    os.chmod(RESULTS_DIR, 0o700)  # keepalived's umask takes the x away.


def load_record(name: str) -> Record:
    """Return a record. It is empty if there is none."""
    try:
        with open(f"{RESULTS_DIR}/{name}.json", encoding="utf-8") as file:
            record: Record = json.load(file)
    except (OSError, ValueError):
        return {}
    return record


def save_record(name: str, record: Record) -> None:
    """Replace a record. An error is only logged: a full /run must not fail a check."""
    temporary = f"{RESULTS_DIR}/{name}.{os.getpid()}"
    try:
        create_directory()
        with open(temporary, "w", encoding="utf-8") as file:
            json.dump(record, file)
        os.replace(temporary, f"{RESULTS_DIR}/{name}.json")
    except OSError as error:
        syslog.syslog(syslog.LOG_WARNING, f"cannot write into {RESULTS_DIR}: {error.strerror}")
        with contextlib.suppress(OSError):
            os.unlink(temporary)


def report_result(name: str, title: str, record: Record) -> None:
    """Save a record, and log if its error is another one. Arguments and output may have secrets, and are not logged."""
    if record["error"] != load_record(name).get("error", ""):
        syslog.syslog(syslog.LOG_WARNING, f"{title}: {record['error'] or 'ok'}")
    save_record(name, record)
