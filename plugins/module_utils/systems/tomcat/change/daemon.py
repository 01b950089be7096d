# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a private daemon, to find out whether it accepts its configuration."""

from __future__ import annotations

import contextlib
import grp
import os
import pwd
import signal
import subprocess
from collections.abc import Mapping, Sequence
from typing import Optional

from ....host.accounts import Account
from ....host.files import read_text
from ....host.process import poll
from ....trust.commands import describe_unsafe_command
from ....trust.files import format_refusal

_START_TIMEOUT_S = 120


def find_service_account(user: str) -> Account:
    """Return a user with the group of the same name, as the unit has them. Raises KeyError."""
    return Account(pwd.getpwnam(user).pw_uid, grp.getgrnam(user).gr_gid)


def try_start(
    command: Sequence[str],
    log: str,
    ready_text: str,
    environment: Optional[Mapping[str, str]] = None,
    *,
    account: Optional[Account] = None,
    directory: str = "",
) -> bool:
    """Start a daemon, and stop it when ``ready_text`` is in the file ``log``. Return False if it ended by itself.

    Only root may be able to write the directory of ``log``.
    """
    if (account is None or account.uid == 0) and (reason := describe_unsafe_command(command, search_path="")):
        raise PermissionError(format_refusal("the test would run", reason))
    with open(log, "ab") as output:
        process = subprocess.Popen(  # noqa: S603 - the rule was asked above
            command,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
            cwd=directory or os.path.dirname(log),
            env=environment,
            user=account.uid if account else None,
            group=account.gid if account else None,
            extra_groups=[] if account else None,
        )
    with process:
        try:
            poll(lambda: process.poll() is not None or ready_text in read_text(log), bool, _START_TIMEOUT_S, 0.03)
            return process.poll() is None
        finally:
            # SIGTERM first, so that Apache removes its semaphores.
            process.terminate()
            poll(lambda: process.poll() is not None, bool, 5, 0.01)
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
