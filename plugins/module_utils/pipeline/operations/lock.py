# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock that allows one change of a cluster at a time: a file on each member, which its holder keeps fresh.

The commands are for the shell, so that they need nothing on the node, and cost no start of Python. Only the clock of
the node counts. The first line of the file identifies the run, and the second describes it.
"""

from __future__ import annotations

import os
import re
import shlex
import time
from collections.abc import Sequence
from dataclasses import dataclass

#: Not /run, so that the lock lasts through a reboot.
DIRECTORY = "/var/lib"
#: A lock that was not renewed for this long has ended.
LEASE_S = 120
RENEWAL_S = 20

#: The loop is for a file that another run removes while this one waits for it.
_OPEN = """umask 077
while :; do
  exec 9>>"$file"
  flock -w 10 9 || exit 1
  [ "$file" -ef /dev/fd/9 ] && break
done
owner=$(head -n 1 "$file")
"""
#: Each run creates the file and removes it. So these times change with each run that takes the lock.
_TRACE = """echo "trace $(stat -c %y "${file%/*}" "$file" 2>/dev/null | tr '\\n' ' ')"
"""
_UNLESS_HELD = """age=$(($(date +%s) - $(stat -c %Y "$file")))
if [ "${owner:-$run}" != "$run" ] && [ "${age#-}" -lt "$lease" ]; then
  echo "held by $(tail -n 1 "$file")"
  exit 0
fi
"""
_TAKE = """if [ "$owner" = "$run" ]; then
  touch "$file"
else
  printf '%s\\n' "$run" "$holder" >"$file"
  sync "$file"
  echo "acquired"
fi
"""
_LOOK = """owner=$(head -n 1 "$file" 2>/dev/null) || exit 0
"""
_RELEASE = """if [ "${owner:-$run}" = "$run" ]; then
  rm "$file"
fi
"""


@dataclass(frozen=True)
class Lock:
    """The lock of one system, as one run wants it."""

    system: str
    #: differs between all runs of all controllers
    run: str
    #: who, what, and since when; one line
    holder: str
    directory: str = DIRECTORY

    @property
    def path(self) -> str:
        """The file on each member."""
        return f"{self.directory}/steadfast-lock-{self.system}"

    def format_take(self) -> str:
        """Return the command that takes or renews the lock. ``parse_holder`` reads its output."""
        return self._format(_TRACE + _OPEN + _UNLESS_HELD + _TAKE)

    def format_look(self) -> str:
        """Return the command that prints the holder and the trace, as ``format_take`` does. It writes nothing."""
        return self._format(_TRACE + _LOOK + _UNLESS_HELD)

    def format_release(self) -> str:
        """Return the command that removes the lock, unless another run has it."""
        return self._format(_OPEN + _RELEASE)

    def format_refusal(self, holder: str, hosts: Sequence[str]) -> str:
        """Return the message for a run that did not get the lock."""
        return (
            f"Another run holds the lock of this {self.system} cluster, so this one has left the cluster as it is.\n"
            f"- Held by {holder}.\n"
            "- Wait until that run has ended, and run this again.\n"
            f"- If its controller was killed, the lock ends by itself within {LEASE_S} s.\n"
            f"- To end it now, run on each of {', '.join(hosts)}: sudo rm -f {self.path}"
        )

    def _format(self, body: str) -> str:
        values = {"file": self.path, "run": self.run, "holder": self.holder, "lease": str(LEASE_S)}
        return "".join(f"{name}={shlex.quote(value)}\n" for name, value in values.items()) + body.rstrip()


def is_held(path: str) -> bool:
    """Return whether a run has the lock at this path of this node. Any user can ask. Raises OSError."""
    try:
        status = os.stat(path)
    except FileNotFoundError:
        return False
    return status.st_size > 0 and abs(time.time() - status.st_mtime) < LEASE_S


def parse_holder(output: str) -> str:
    """Return who else has the lock, or ''. A login script or sudo may have printed something before."""
    match = re.search(r"(?m)^held by (.*)", output)
    return match[1].strip() if match else ""


def parse_trace(output: str) -> str:
    """Return a text that stays the same as long as no run takes the lock, or ''."""
    match = re.search(r"(?m)^trace (.*)", output)
    return match[1].strip() if match else ""


def describe_loss(output: str, pause_s: float) -> str:
    """Return how the lock was lost, or ''. ``output`` is that of a renewal, ``pause_s`` after the one before."""
    if holder := parse_holder(output):
        return f"It is held by {holder}."
    if pause_s >= LEASE_S and "acquired" in output:
        return f"It was not renewed for {pause_s:.0f} s, and another run may have changed the cluster meanwhile."
    return ""
