# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate on the node: waits until the sessions have their copies, before a Tomcat stops and after it has started."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping

from .....catalogue.acceptance import Acceptance
from .....catalogue.finding import Finding
from .....host.process import Run, poll
from .....pipeline.refusal import RefusalError
from ...config.catalina.parser import ParseError
from ...config.catalina.types import CopyCheck
from ...read.ajp import AjpError
from ...read.copies import read_copies, request_page
from ...read.journal import read_log_faults
from ...read.membership import identify_member, list_members_as_written
from ...read.units import InstanceUnit
from ...rules.copies import leave_out_delays, refuse_gaps, refuse_unknown

#: A Tomcat serves only when the transfer of the sessions has ended. It does not ask for them again.
_TRANSFER_WAIT_S = 5


def wait_for_copies(read_units: Callable[[], Mapping[str, InstanceUnit]], check: CopyCheck, timeout_s: float) -> str:
    """Wait until these instances have the sessions of those that are to stop. Return the refusal, or ''."""

    def find_gaps() -> list[Finding]:
        findings = []
        for name, unit in read_units().items():
            copies = read_copies(unit, check["peers"])
            findings += refuse_gaps(f"instance {name}", copies, check["ignored"])
            findings += [refuse_unknown(f"instance {name}", error) for error in copies["errors"]]
            findings += _request_resending(name, unit, check)
        return findings

    return _wait(find_gaps, check, timeout_s)


def _request_resending(name: str, unit: InstanceUnit, check: CopyCheck) -> Iterator[Finding]:
    """Let the members that are to stop send the values that were changed in place. See ``resend.jspf`` of the role."""
    for address, port in list_members_as_written(unit.base, unit.pid):
        member = identify_member(address, port, check["peers"])
        if member in check["ignored"]:
            continue
        try:
            response = request_page(unit, f"/.steadfast/resend/{address}/{port}")
        except (AjpError, ParseError):
            continue  # The comparison has failed, too.
        if b"behind" in response.body:
            yield refuse_unknown(f"instance {name}", f"it lacks session writes of {member}, and has not yet restarted")
        elif b"done" not in response.body:
            yield refuse_unknown(f"instance {name}", f"{member} has not yet sent the values that were changed in place")


def check_transfer(
    run: Run, units: Mapping[str, InstanceUnit], check: CopyCheck, asynchronous_peers: Collection[str]
) -> str:
    """Return the refusal if these instances have started without the sessions of their peers, or ''.

    An instance gets all sessions from one peer. That peer may already lack attributes of an asynchronous one.
    """

    def find_gaps() -> list[Finding]:
        findings = []
        for name, unit in units.items():
            copies = leave_out_delays(read_copies(unit, check["peers"]), asynchronous_peers)
            findings += refuse_gaps(f"instance {name}", copies, check["ignored"])
            if copies["is_partial"]:
                faults = [fault for fault in read_log_faults(run, unit) if fault["rule"] == "replication-errors"]
                findings += [refuse_unknown(f"instance {name}", fault["text"]) for fault in faults]
        return findings

    return _wait(find_gaps, check, _TRANSFER_WAIT_S)


def _wait(find_gaps: Callable[[], list[Finding]], check: CopyCheck, timeout_s: float) -> str:
    acceptance = Acceptance(check["accepted"], check["is_extra"])

    def list_refused() -> list[Finding]:
        return [finding for finding in find_gaps() if not acceptance.accepts(finding)]

    refused = poll(list_refused, lambda findings: not findings, timeout_s, 1)
    return str(RefusalError(refused, acceptance)) if refused else ""
