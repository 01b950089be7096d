# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the errors in the log of a running Tomcat that no page shows."""

from __future__ import annotations

import re

from ....host.process import Run
from ..config.catalina.types import Fault
from .units import InstanceUnit

#: Only the exception and the class that it names are quoted, because the message has the id of a session.
_REPLICATION_ERROR = re.compile(
    r"\borg\.apache\.catalina\.(?:ha\.session|tribes\.tipis)\..{0,500}\n\s{0,20}"
    r"(java\.(?:io\.(?:NotSerializable|StreamCorrupted|InvalidClass|InvalidObject|OptionalData|WriteAborted)"
    r"|lang\.ClassNotFound)Exception(?:: [a-z]\w{0,50}\.[\w.$]{1,200})?)"
)
_WRITE_ERROR = re.compile(r"(?<!\S)(/[\w./@+-]{1,200})(?::| \() ?Read-only file system|Exception: (/nonexistent)\b")


def read_log_faults(run: Run, unit: InstanceUnit) -> list[Fault]:
    """Return the faults that the present process of an instance has logged in the last hour."""
    process = f"_SYSTEMD_INVOCATION_ID={unit.invocation_id}"
    return find_log_faults(run(["journalctl", process, "--since=-1h", "--lines=20000", "--output=cat"])[1])


def find_log_faults(log: str) -> list[Fault]:
    """Return the faults in a log. Pure."""
    faults = []
    if errors := _REPLICATION_ERROR.findall(log):
        text = f"its log has errors of session replication: {', '.join(sorted(set(errors)))}"
        faults.append(Fault(rule="replication-errors", text=text, subject="", location=""))
    match = _WRITE_ERROR.search(log)
    if match or "Read-only file system" in log:
        path = match[1] or f"its home {match[2]}" if match else "a file"
        text = f"an application could not write {path}, which is not in tomcat_writable_dirs"
        faults.append(Fault(rule="directory-read-only", text=text, subject="", location=""))
    return faults
