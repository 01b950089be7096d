# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the checks and notify scripts of a configuration that cannot run. Version 2.2 does not in its own test."""

from __future__ import annotations

import os
import shlex
import shutil
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding
from ....catalogue.rules.root_commands import check_root_command
from ....host.accounts import build_command_as, find_account
from ....host.process import Run
from ....host.scripts import find_missing_interpreter
from ....trust.commands import is_root
from ..config.calls import Call, list_calls, list_other_calls
from ..config.parser import Document, Statement, find_all, get_value, merge_blocks
from .config_test import has_user
from .zipapps import list_zipapps

NOTIFY_KEYWORDS = ("notify", "notify_master", "notify_backup", "notify_fault", "notify_stop")
#: What they do depends on the name by which they are called. On Debian, pidof is a link to killall5.
_MULTI_CALL_PROGRAMS = ("killall5", "busybox")


def check_scripts(run: Run, document: Document, role_files: Collection[str] = ()) -> Iterator[Finding]:
    """Yield why scripts cannot run. ``role_files`` are the programs that the role has yet to install."""
    settings = merge_blocks(document.statements, "global_defs")
    default_user = "keepalived_script" if has_user("keepalived_script") else "root"
    calls = list_calls(document, default_user)
    other_calls = list_other_calls(document, default_user)
    for call in (*calls, *other_calls):
        is_secured = call.kind in ("health", "cloud") or bool(find_all(settings, "enable_script_security"))
        for unsafe in _check_root_commands(call, role_files):
            # An operator who has turned the protection off can accept the finding.
            yield replace(unsafe, stake="failover") if is_secured else replace(unsafe, refusal="new-high")
    # keepalived's own test does not see what the launcher runs.
    for call in (*calls, *(call for call in other_calls if call.line.launcher)):
        users = dict.fromkeys([call.command[0], *call.status_command[:1]], call.user)
        if call.kind:
            users[call.line.value.split()[0]] = "root"
        for program, user in users.items():
            if program in role_files:
                continue
            if finding := _check_script(run, call.line, program, user):
                yield finding
        if (
            call.kind
            and call.user != get_value(settings, "script_user")
            and not (call.user.isdecimal() or has_user(call.user))
        ):
            text = f"the user {call.user} of {call.command[0]} does not exist"
            yield Finding("", text, call.line.location, call.user, may_come=True, rule="script-cannot-run")


def _check_root_commands(call: Call, role_files: Collection[str]) -> Iterator[Finding]:
    """The role corrects the modes of its own files, so they are no reason to refuse a run."""
    name = f"the {call.line.keyword} of {call.section.value or call.section.keyword}"
    location = call.line.location
    program = call.line.value.split()[0]
    is_service_check = program.endswith("/steadfast-check")
    if call.kind and program not in role_files:
        for path in (program, *list_zipapps(program)):
            yield from check_root_command(name, [path], location)
    if call.line.launcher and call.line.launcher not in role_files:
        yield from check_root_command(name, [call.line.launcher], location, user=call.user)
    commands = [call.command, call.status_command]
    if call.command[0] in role_files:
        commands[0] = call.command[2:] if is_service_check else []
    elif is_service_check:
        commands += [[f"{program}.conf"]]
    for command in commands:
        yield from check_root_command(name, command, location, user="" if call.kind == "cloud" else call.user)


def _check_script(run: Run, line: Statement, program: str, user: str) -> Optional[Finding]:
    def describe(text: str, remedy: str, command: str = "", *, may_come: bool = False) -> Finding:
        return Finding(
            "",
            text,
            line.location,
            program,
            command=command,
            may_come=may_come,
            rule="script-cannot-run",
            remedy=remedy,
        )

    path = shutil.which(program)
    if not path and os.path.exists(program):
        return describe(f"{program} is not executable", "Correct its mode", f"chmod +x {shlex.quote(program)}")
    if not path:
        return describe(f"{program} is not on the node", "Install it", may_come=True)
    if os.path.islink(path) and os.path.basename(os.path.realpath(path)) in _MULTI_CALL_PROGRAMS:
        text = f"keepalived follows the link {program}, and may run it under another name, so that it always fails"
        return replace(describe(text, "Call it from a script"), level="medium")
    if interpreter := find_missing_interpreter(path):
        return describe(f"{program} needs {interpreter}, which is not on the node", "Install it", may_come=True)
    if not _may_execute(run, user, path):
        remedy = "Correct the modes of that file and its directories, or give it another user"
        return describe(f"the user {user} may not run {program}", remedy, may_come=not has_user(user))
    return None


def _may_execute(run: Run, user: str, path: str) -> bool:
    """Return whether a user may run a program. A user that does not exist yet is tested as 'nobody'."""
    if is_root(user) or os.geteuid() or not shutil.which("setpriv"):
        return True
    # runuser would log a session.
    return run(build_command_as(find_account(user if has_user(user) else "nobody"), ["test", "-x", path]))[0] == 0
