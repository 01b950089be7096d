# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the hosts of one task end it together. Each has a process of its own, so they share two files."""

from __future__ import annotations

import contextlib
import time
from pathlib import Path

from ansible import constants

_POLL_S = 0.1


class SharedRound:
    """A host that starts late, because Ansible has too few forks, gets the same beginning."""

    def __init__(self, task_id: str) -> None:
        begin = Path(constants.DEFAULT_LOCAL_TMP, f"steadfast-round-{task_id}")
        with contextlib.suppress(FileExistsError):
            begin.touch(exist_ok=False)
        #: in seconds since 1970
        self.began = begin.stat().st_mtime
        self._end = begin.with_suffix(".end")

    def end(self) -> None:
        """End the round for all hosts."""
        self._end.touch()

    def wait(self, seconds: float) -> bool:
        """Return after that time, or as soon as a host has ended the round. True if one has."""
        deadline = time.monotonic() + seconds
        while not self._end.exists() and (left := deadline - time.monotonic()) > 0:
            time.sleep(min(left, _POLL_S))
        return self._end.exists()
