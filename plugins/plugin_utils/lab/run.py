# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command with a timeout. An error includes the end of its output."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping, Sequence

from .errors import LabError


def run(
    command: Sequence[str],
    *,
    stdin: str | None = None,
    timeout: float = 60.0,
    check: bool = True,
    env: Mapping[str, str] | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run `command`.

    Raises LabError if it is missing, takes more than `timeout` seconds, or fails while `check` is set.
    """
    environment = {**os.environ, "LC_ALL": "C.UTF-8", **(env or {})}
    try:
        result = subprocess.run(  # noqa: S603 - callers give lists, and no shell runs
            list(command),
            input=stdin if stdin is not None else "",
            capture_output=True,
            text=True,
            errors="replace",
            timeout=timeout,
            env=environment,
            check=False,
        )
    except FileNotFoundError:
        raise LabError(f"{command[0]} is not installed. Install its package") from None
    except subprocess.TimeoutExpired:
        raise LabError(f"command timed out after {timeout:.0f} s: {' '.join(command)}") from None
    if check and result.returncode != 0:
        output = "\n".join((result.stderr.strip() or result.stdout.strip()).splitlines()[-15:])
        raise LabError(f"failed ({result.returncode}): {' '.join(command)}\n{output}")
    return result
