# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the lines of keepalived.conf that run a user's command through ``steadfast-run``."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from urllib.parse import unquote

from ..programs.records import RESULTS_DIR
from .parser import Document, Statement, find_all, get_value, merge_blocks, split_command, walk_statements

RUNNER = "steadfast-run"
#: Its code is in the file with this suffix. See roles/keepalived/files/steadfast_run.py.
ZIPAPP_SUFFIX = ".2.pyz"
CURL = "/usr/bin/curl"
PRIMARY_CHECK = "primary_check_"
CLOUD_ADDRESS = "cloud_address_"
EVENTS = ("master", "backup", "fault", "stop", "deleted", "master_rx_lower_pri")
_OTHER_SCRIPTS = (
    "misc_path notify_up notify_down quorum_up quorum_down notify_fifo_script vrrp_notify_fifo_script "
    "lvs_notify_fifo_script startup_script shutdown_script"
).split()
_WORD = re.compile(r"'[^']*'|\S+")


@dataclass(frozen=True)
class Call:
    """A check or a notify script."""

    #: the block that has it
    section: Statement
    line: Statement
    user: str
    command: Sequence[str]
    #: health, notify or cloud; '' if keepalived runs the command itself
    kind: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    status_command: Sequence[str] = ()

    @property
    def program(self) -> str:
        """The program that keepalived itself starts."""
        return self.line.launcher or split_command(self.line.value)[0]

    @property
    def page(self) -> str:
        """The URL of a health check, or ''."""
        return self.command[-1] if self.kind == "health" and list(self.command[:2]) == [CURL, "--disable"] else ""

    @property
    def result_path(self) -> str:
        """The file with the result of its last run."""
        return f"{RESULTS_DIR}/{self.options['id']}.json"


def compute_period_s(interval: float, timeout: float) -> float:
    """Return the seconds between two tries that time out. keepalived may leave one out while the last one runs."""
    return (timeout // interval + 1) * interval


def list_calls(document: Document, default_user: str = "") -> list[Call]:
    """Return all checks and notify scripts. ``default_user`` runs them if the file names none."""
    default_user = get_value(merge_blocks(document.statements, "global_defs"), "script_user", default_user)
    calls = []
    for section in walk_statements(document.statements):
        for line in find_all(section.block, "notify", *(f"notify_{event}" for event in EVENTS)):
            calls.append(_parse_call(section, line, "".join(line.words[2:3]) or default_user))
        if section.keyword == "vrrp_script":
            user = get_value(section.block, "user", default_user)
            calls += [_parse_call(section, line, user) for line in find_all(section.block, "script")]
    return [call for call in calls if call.command]


def list_other_calls(document: Document, default_user: str) -> list[Call]:
    """Return the scripts that do not decide about an instance, such as those of virtual servers."""
    default_user = get_value(merge_blocks(document.statements, "global_defs"), "script_user", default_user)
    calls = []
    for section in walk_statements(document.statements):
        for line in find_all(section.block, *_OTHER_SCRIPTS):
            # Those of the start and the stop do not follow script_user.
            user = "root" if line.keyword in ("startup_script", "shutdown_script") else default_user
            user = (
                get_value(section.block, "user", user)
                if line.keyword == "misc_path"
                else "".join(line.words[2:3]) or user
            )
            calls.append(_parse_call(section, line, user))
    return [call for call in calls if call.command]


def _parse_call(section: Statement, line: Statement, user: str) -> Call:
    words = line.value.split()
    end = words.index("--") if "--" in words else 0
    options = dict(word.split("=", 1) for word in words[2:end] if "=" in word)
    if not (options.get("id", "").isalnum() and words[0].endswith(f"/{RUNNER}")):
        return Call(section, line, user, split_command(line.value))
    kind = words[1]
    user = options.get("user", user).partition(":")[0]
    if kind == "notify":
        return Call(section, line, user, split_command(" ".join(words[end + 1 :])), kind, options)
    texts = " ".join(words[end + 1 :]).partition("+")[::2]
    command, status_command = ([unquote(word.strip("'")) for word in _WORD.findall(text)] for text in texts)
    return Call(section, line, user, command, kind, options, status_command)


def is_for_one_node(line: Statement) -> bool:
    """Return whether a line runs a script of the role whose arguments may differ between nodes."""
    programs = ("steadfast-arp-check", "steadfast-firewall-check", f"{RUNNER} health", f"{RUNNER} cloud")
    return any(f"/{program} " in line.value for program in programs)
