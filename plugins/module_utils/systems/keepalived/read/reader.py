# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds keepalived on a node, for a check-up."""

from __future__ import annotations

import shutil

from ....catalogue.facts import NODE_PARTS
from ....catalogue.reader import Reader
from ....host.exported_files import export_text
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.process import read_arguments
from ..config.options import DEFAULT_CONFIG_DIR
from ..config.parser import parse_config
from ..config.preprocessor import read_matching_files
from ..types import Export, State
from .config_test import has_user
from .dump import remove_new_dumps
from .members import KeepalivedMember, list_members
from .state import Daemon, read_state

_COMMENT_START = r'(?:"[^"]*"|[^"#!])*[#!]'


def find_states(node: Inspector) -> list[State]:
    """Return each running keepalived; or the one that is installed and has a configuration."""
    states = []
    for process in node.find_root_processes("keepalived"):
        with remove_new_dumps(process.pid):
            states.append(read_state(node, Daemon(process.unit, DEFAULT_CONFIG_DIR, process.pid), NODE_PARTS))
    if len(states) > 1:
        for state in states:
            state["instance"] = state["config_file"]
    if not states and shutil.which("keepalived"):
        stopped = read_state(node, Daemon("keepalived.service", DEFAULT_CONFIG_DIR, 0), NODE_PARTS)
        return [stopped] if stopped["vips"] else []
    return states


def read_export(_node: Inspector, member: KeepalivedMember) -> Export:
    """Return the files of a member. Raises HostError and OSError."""
    text = export_text(member.paths[0], read_text(member.paths[0]), _COMMENT_START)
    includes: dict[str, list[tuple[str, str]]] = {}

    def read_files(pattern: str) -> list[tuple[str, str]]:
        includes[pattern] = [
            (path, export_text(path, content, _COMMENT_START)) for path, content in read_matching_files(pattern)
        ]
        return includes[pattern]

    parse_config(text, member.paths[0], member.runtime["config_id"] if member.runtime else "", read_files)
    user = "keepalived_script" if has_user("keepalived_script") else "root"
    return {"text": text, "includes": includes, "script_user": user, "options": read_arguments(member.pid)[1:]}


READER = Reader(find_states, list_members, read_export)
