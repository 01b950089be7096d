# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator has changed in the users of a running instance, and the commands that repeat it. Pure.

A change is by hand if the instance differs from the ACL file that it has loaded. The user ``default`` belongs to the
role, because replicas log in with it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ...pipeline.types import Findings
from .acl import parse_acl


def index_users(lines: Iterable[str]) -> dict[str, list[str]]:
    """Return name -> rules, from the lines of an ACL file or the reply to ACL LIST."""
    return {words[1]: words[2:] for words in map(str.split, lines) if len(words) > 1}


def find_user_changes(
    loaded_text: str, wanted_text: str, current: Sequence[str], tested: Sequence[str]
) -> dict[str, list[str]]:
    """Return name -> the command that repeats its change after the wanted file is loaded.

    ``current`` and ``tested`` are the replies to ACL LIST of the instance, and of a test start with the wanted file.
    Without ``tested``, passwords and rights are not compared. A user whose variables change gets the new passwords and
    rights, but stays off or deleted.
    """
    loaded, wanted = index_users(loaded_text.splitlines()), index_users(wanted_text.splitlines())
    running, expected = index_users(current), index_users(tested)
    were_on = {user.name for user in parse_acl(loaded_text).users if user.is_on}
    commands = {}
    for name in sorted({*running, *wanted} - {"default"}):
        is_added = name not in loaded and name not in wanted
        is_changed = name in expected and loaded.get(name) == wanted.get(name) and running.get(name) != expected[name]
        if name not in running:
            if name in loaded:
                commands[name] = ["ACL", "DELUSER", name]
        elif is_added or is_changed:
            commands[name] = ["ACL", "SETUSER", name, "reset", *running[name]]
        elif name in wanted and name in were_on and "off" in running[name]:
            commands[name] = ["ACL", "SETUSER", name, "off"]
    return commands


def check_logins(loaded_text: str, current: Sequence[str]) -> Findings:
    """Report the users of the ACL file that cannot log in. One that is locked out as a whole is only a warning."""
    running = parse_acl("\n".join(current))
    errors, warnings = [], []
    for user in (user for user in parse_acl(loaded_text).users if user.is_on):
        actual = running.find(user.name)
        if actual is None or not actual.is_on:
            change = "switched off" if actual else "deleted"
            warnings.append(f"clients cannot log in as {user.name}: it was {change} by hand. To undo it, send ACL LOAD")
        elif not actual.needs_no_password and user.password_hashes - actual.password_hashes:
            errors.append(
                f"clients cannot log in as {user.name} with a declared password: it was removed by hand. "
                "Correct redis_cluster_users, or send ACL LOAD"
            )
    return Findings(errors, warnings)
