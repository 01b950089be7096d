# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a script that is there may still not run."""

from __future__ import annotations

import shutil

from .paths import open_regular_file


def find_missing_interpreter(path: str) -> str:
    """Return the program of the first line if the node lacks it, or ''. See execve(2)."""
    try:
        with open_regular_file(path) as file:
            line = file.readline(256).decode(errors="replace")
    except OSError:
        return ""
    # The kernel takes the carriage return of a file from Windows for a part of the name.
    words = [word for word in line[2:].rstrip("\n").replace("\t", " ").split(" ") if word] if line[:2] == "#!" else []
    is_env = len(words) == 2 and words[0].endswith("/env") and not words[1].startswith("-")
    return next((repr(word) for word in words[: 1 + is_env] if not shutil.which(word)), "")
