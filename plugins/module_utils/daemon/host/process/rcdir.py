# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the scripts of ``rc.d`` that may run. This is done when the configuration is read, never in the loop.

The package of Linux-HA heartbeat keeps parts of its resource manager there. They start and stop groups without this
daemon, so two nodes would hold one VIP. They never run, and neither does a script that calls them.
"""

from __future__ import annotations

import hashlib
import os
import re

from .hooks import INTERNAL
from .notifydir import HookScan

DIRECTORY = "rc.d"
#: The unchanged scripts of Linux-HA heartbeat 3.0.6, by :func:`hash_script`. The daemon does all of their work.
_PACKAGED = frozenset(
    {"2a47200932b99b47", "b9d54ab891aa58a7", "29da3c4a23ce3f38", "4b6e3c90fcc96663", "e33616f41821c75b"}
)
_MOVES_GROUPS = re.compile(
    r"\b(?:mach_down|req_resource|"
    r"ResourceManager(?![\"']?\s+(?:(?:list|our|other|all)keys|stat(?:us|group)|verifyallidle)\b))\b"
)
#: An absolute path, or the last part of any other: ``$HA_RCDIR/status.orig``, ``$0.distrib``.
_FILE = re.compile(r"(?:\$0|\$\{0\}|/)[\w./+-]+")
_COMMENT = re.compile(r"^\s*#.*|\s#[^\"'\n]*$", re.MULTILINE)
_MAX_BYTES = 1 << 18
_MAX_FILES = 200


def find_scripts(config_directory: str) -> HookScan:
    """Return the scripts of rc.d that may run, and a message for each modified one that must not."""
    scripts = []
    problems = []
    for name in _list_script_names(os.path.join(config_directory, DIRECTORY)):
        path = os.path.join(config_directory, DIRECTORY, name)
        if not os.path.isfile(path) or not os.access(path, os.X_OK) or hash_script(_read_code(path)) in _PACKAGED:
            continue
        call = _find_forbidden_call(path)
        if call:
            problems.append(
                f"{path} is not run: it calls {call} of the C heartbeat, which could put a VIP on two nodes. "
                "Remove that call and run 'hbctl reload'. This daemon moves the groups itself"
            )
        else:
            scripts.append(path)
    return HookScan(tuple(scripts), tuple(problems))


def _list_script_names(directory: str) -> list[str]:
    """Return the file names that can be a message type, so not ``status.orig``."""
    try:
        return sorted(name for name in os.listdir(directory) if re.fullmatch(r"[\w-]+", name) and name not in INTERNAL)
    except OSError:
        return []


def hash_script(code: str) -> str:
    """Return a hash of a script that ignores differences in white space."""
    return hashlib.sha256(" ".join(code.split()).encode()).hexdigest()[:16]


def _find_forbidden_call(script: str) -> str:
    """Return the command that moves groups in this script or in one that it calls; empty if there is none."""
    seen = {script}
    unread = [script]
    while unread:
        path = unread.pop(0)
        code = _read_code(path)
        match = _MOVES_GROUPS.search(code)
        if match:
            return match.group() if path == script else f"{match.group()} (in {path})"
        for word in _FILE.findall(code):
            reference = path + word.partition("0")[2].lstrip("}") if word.startswith("$") else word
            for candidate in (reference, os.path.join(os.path.dirname(path), os.path.basename(reference))):
                if candidate not in seen and len(seen) < _MAX_FILES and _is_helper(candidate):
                    seen.add(candidate)
                    unread.append(candidate)
    return ""


def _is_helper(path: str) -> bool:
    """Return whether a path is an executable file that must be searched too.

    ResourceManager is not searched: a script may call it to list the groups.
    """
    return os.path.isfile(path) and os.access(path, os.X_OK) and os.path.basename(path) != "ResourceManager"


def _read_code(path: str) -> str:
    """Return a script without its comments; empty for a compiled program, and for a file that cannot be read."""
    try:
        with open(path, "rb") as stream:
            content = stream.read(_MAX_BYTES)
    except OSError:
        return ""
    return "" if b"\0" in content else _COMMENT.sub("", content.decode(errors="replace"))
