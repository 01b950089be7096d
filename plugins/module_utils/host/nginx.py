# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ``nginx -t`` without its effects.

That test creates the pid file, logs and temporary directories, and changes the owner of these directories. The workers
of a running nginx might then no longer write there.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Sequence

from .files import read_text
from .read_only import run_read_only

_WRITTEN_FILE = re.compile(r"""(?m)(?:^|[;{}])\s*(?:access_log|error_log|pid)\s+["']?(/[^\s"';$]+)["'\s;]""")
_REFUSED_PATH = re.compile(r'(?:"(/[^"]+)"[^"\n]*|unix:(/\S+)) failed \(30: ')
#: nginx stops at the first path that it cannot write, so each one that was not foreseen takes a try.
_MAX_TRIES = 20


def run_nginx_test(command: Sequence[str], config_files: Iterable[str], timeout_s: float) -> tuple[int, str, str]:
    """Return exit code, output and error output of the test. Raises TimeoutError and HostError."""
    written = (path for name in config_files if os.path.isfile(name) for path in _WRITTEN_FILE.findall(read_text(name)))
    hidden = {os.path.realpath(path) for path in written if _can_be_log(path)}
    refused: set[str] = set()
    for _try in range(_MAX_TRIES):
        code, output, error_output = run_read_only(command, hidden, timeout_s)
        refused = {os.path.realpath(name or socket) for name, socket in _REFUSED_PATH.findall(error_output)}
        if not code or not refused:
            return code, output, error_output
        hidden |= {f"{path}/" if os.path.isdir(path) else path for path in refused}
    raise TimeoutError(f"nginx still wants to write {min(refused)}")


def _can_be_log(path: str) -> bool:
    """Return whether a path is a plain file or is missing. nginx has to see a device, or a directory in its place."""
    is_device = os.path.realpath(path).startswith(("/dev/", "/proc/")) or path.startswith(("/dev/", "/proc/"))
    return not is_device and (os.path.isfile(path) or not os.path.exists(path))
