# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a unit needs for its start, and this host lacks. Nothing is started."""

from __future__ import annotations

import os
import pwd
import re
import shutil
from collections.abc import Iterator

from .process import Run
from .scripts import find_missing_interpreter


def list_program_needs(path: str) -> list[str]:
    """Return what keeps a program from running."""
    if not shutil.which(path):
        return [f"the right to execute {path}" if os.path.exists(path) else f"the program {path}"]
    return [f"the interpreter {name} of {path}"] if (name := find_missing_interpreter(path)) else []


def list_unit_needs(run: Run, unit: str) -> Iterator[str]:
    """Yield the programs, files and the user that are missing. No argument is quoted."""
    text = run(["systemctl", "show", unit])[1]
    if re.search(r"(?m)^(RootDirectory|RootImage|Bind\w*Paths)=.", text):
        return  # It sees other files.
    for path in re.findall(r"(?m)^Exec(?:Start|StartPre|Stop)=\{ path=(/.*?) ; .*ignore_errors=no", text):
        yield from list_program_needs(path)
    paths = re.findall(r"(?m)^EnvironmentFiles=(/[^*?\n]*) \(ignore_errors=no", text)
    if not re.search(r"(?m)^(Runtime|State|Cache|Logs)Directory=.", text):
        paths += re.findall(r"(?m)^WorkingDirectory=(/.*)", text)
    # Another unit may write those in /run.
    yield from (path for path in paths if not (os.path.exists(path) or path.startswith(("/run/", "/var/run/"))))
    if (user := re.search(r"(?m)^User=([^\d\n].*)", text)) and "DynamicUser=yes" not in text:
        try:
            pwd.getpwnam(user[1])
        except KeyError:
            yield f"the user {user[1]}"
