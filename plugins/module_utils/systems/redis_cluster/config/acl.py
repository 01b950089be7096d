# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the ACL file of an instance, and finds what an operator has changed in its users.

Source: ``ACLLoadFromFile`` and ``ACLSetUser`` in src/acl.c. Words are separated by blanks, without quotes. Rules apply
from left to right. ``#`` and 64 hexadecimal digits is the SHA-256 of a password.
"""

from __future__ import annotations

import hashlib
import itertools
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Optional

from ....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, check_text
from .parser import FileError

#: Rules in brackets are a selector. They only add permissions.
_SELECTOR = re.compile(r"(?<= )\((?:(?! \().)*?\)(?= |$)")


@dataclass
class User:
    """One user after all rules of its line."""

    name: str
    line: int
    is_on: bool = False
    needs_no_password: bool = False
    password_hashes: set[str] = field(default_factory=set)
    has_all_commands: bool = False
    has_all_keys: bool = False


@dataclass(frozen=True)
class Acl:
    """A parsed ACL file. ``errors`` has the lines that could not be read."""

    path: str
    users: tuple[User, ...]
    errors: tuple[FileError, ...]

    def find(self, name: str) -> Optional[User]:
        """Return the user with this name."""
        return next((user for user in self.users if user.name == name), None)

    def accepts(self, name: str, password: str) -> bool:
        """Return whether a user can log in with this password."""
        user = self.find(name)
        if user is None or not user.is_on:
            return False
        return hash_password(password) in user.password_hashes if password else user.needs_no_password


def hash_password(password: str) -> str:
    """Return the SHA-256 of a password, as the ACL file has it."""
    return hashlib.sha256(password.encode("utf-8", "surrogateescape")).hexdigest()


def parse_acl(text: str, path: str = "") -> Acl:
    """Parse an ACL file. Invalid lines are returned as errors; nothing is raised."""
    users: list[User] = []
    names = set()
    errors = []
    try:
        check_text(text)
    except TextError as error:
        return Acl(path, (), (FileError(path, error.line, str(error)),))
    for number, line in enumerate(text.split("\n"), 1):
        words = [word for word in _SELECTOR.sub("", line.strip(" \t\r")).split(" ") if word]
        if not words:
            continue
        if line.startswith(BYTE_ORDER_MARK):
            errors.append(FileError(path, number, HAS_BYTE_ORDER_MARK))
        elif words[0] != "user" or len(words) < 2:
            errors.append(FileError(path, number, "a line must start with 'user NAME'. An ACL file has no comments"))
        elif words[1] in names:
            errors.append(FileError(path, number, f"the user {words[1]} is listed twice"))
        else:
            names.add(words[1])
            users.append(User(words[1], number))
            for rule in words[2:]:
                _apply_rule(users[-1], rule)
    return Acl(path, tuple(users), tuple(errors))


def _apply_rule(user: User, rule: str) -> None:
    """Change a user by one ACL rule, such as ``on``, ``>password`` or ``+@all``."""
    keyword = rule.lower()
    if keyword == "reset":
        for part in ("resetpass", "resetkeys", "off", "-@all"):
            _apply_rule(user, part)
    elif keyword in ("on", "off"):
        user.is_on = keyword == "on"
    elif keyword in ("nopass", "resetpass"):
        user.needs_no_password = keyword == "nopass"
        user.password_hashes.clear()
    elif rule[0] in ">#":
        user.needs_no_password = False
        user.password_hashes.add(hash_password(rule[1:]) if rule[0] == ">" else rule[1:])
    elif rule[0] in "<!":
        user.password_hashes.discard(hash_password(rule[1:]) if rule[0] == "<" else rule[1:])
    elif keyword in ("allkeys", "~*", "%rw~*", "%wr~*", "resetkeys"):
        user.has_all_keys = keyword != "resetkeys"
    elif keyword in ("allcommands", "+@all"):
        user.has_all_commands = True
    elif keyword == "nocommands" or rule[0] == "-":
        user.has_all_commands = False


def index_users(lines: Iterable[str]) -> dict[str, list[str]]:
    """Return name -> rules, from the lines of an ACL file or the reply to ACL LIST."""
    return {words[1]: words[2:] for words in map(str.split, lines) if len(words) > 1}


def sort_commands(rules: Iterable[str]) -> list[str]:
    """Return rules of ACL LIST that can be compared. Redis 7.0 has the commands in another order in each process."""
    ordered: list[str] = []
    for are_commands, run in itertools.groupby(rules, lambda rule: bool(re.match(r"[+-][^@]", rule))):
        words = list(run)
        ordered += sorted(words) if are_commands else words
    return ordered


def find_user_changes(
    loaded_text: str, wanted_text: str, current: Sequence[str], tested: Sequence[str]
) -> dict[str, list[str]]:
    """Return each user that was changed by hand -> the ACL command that repeats this after the new file is loaded.

    ``current`` and ``tested`` are the replies to ACL LIST of the instance, and of a test start with the wanted file.
    Without ``tested``, passwords and rights are not compared. A user whose variables change gets the new passwords and
    rights, but stays off or deleted. The user ``default`` belongs to the role, because replicas log in with it.
    """
    loaded_users = index_users(loaded_text.splitlines())
    desired_users = index_users(wanted_text.splitlines())
    running_users = index_users(current)
    expected_users = index_users(tested)
    enabled_names = {user.name for user in parse_acl(loaded_text).users if user.is_on}
    commands = {}
    for name in sorted({*running_users, *desired_users} - {"default"}):
        is_added = name not in loaded_users and name not in desired_users
        is_changed = (
            name in expected_users
            and loaded_users.get(name) == desired_users.get(name)
            and sort_commands(running_users.get(name, ())) != sort_commands(expected_users[name])
        )
        if name not in running_users:
            if name in loaded_users:
                commands[name] = ["ACL", "DELUSER", name]
        elif is_added or is_changed:
            commands[name] = ["ACL", "SETUSER", name, "reset", *running_users[name]]
        elif name in desired_users and name in enabled_names and "off" in running_users[name]:
            commands[name] = ["ACL", "SETUSER", name, "off"]
    return commands
