# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tries a new health check on the node that serves, before a typing error in it can end a service."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from ..host.client import LOOPBACK, Endpoint, find_address, request_status
from ..programs.user_commands import NOT_STARTED, run_user_command
from .finding import FindingData
from .rule import Gate
from .rules.root_commands import check_root_command

NEW_CHECK_FAILS = Gate(
    "new-check-fails",
    "A new health check that can end a service fails, or cannot be tried",
    "The service is killed, or the VIP may be on no node",
    is_for_availability=True,
)


class NewCheck(NamedTuple):
    """``target`` is a URL, or a program with its arguments."""

    group: str
    target: Sequence[str]
    user: str
    timeout_s: float
    #: see ``check_root_command``
    admins: Sequence[int] = ()


def try_new_check(check: NewCheck) -> list[FindingData]:
    """Return a finding if the check fails twice. Raises OSError."""
    error = _try_once(check) and _try_once(check)
    if not error:
        return []
    place = f"on {os.uname().nodename}, where {check.group} serves"
    text = f"the new health check {check.target[0].partition('?')[0]} fails {place}: {error}"
    remedy = "Correct the check, or change the service first"
    return [NEW_CHECK_FAILS.refuse("", text, remedy, subject=check.group).to_data()]


def _try_once(check: NewCheck) -> str:
    """A program or user that is missing, and an unsafe program, have messages of their own."""
    program = check.target[0]
    if not program.startswith("/"):
        return _ask_page(program, check.timeout_s)
    if check_root_command("", check.target, user=check.user, admins=check.admins):
        return ""
    error = run_user_command(check.target, check.user, check.timeout_s)
    return f"{error} as the user {check.user}" if error and not error.startswith(NOT_STARTED) else ""


def _ask_page(url: str, timeout_s: float) -> str:
    parts = urlsplit(url)
    port = parts.port or (443 if parts.scheme == "https" else 80)
    try:
        status = request_status(Endpoint(address=find_address(url) or LOOPBACK, port=port, url=url), timeout_s)
    except OSError as error:
        return (error.strerror or str(error)).lower()
    return "" if 0 < status < 400 else f"status {status or 'unknown'}"
