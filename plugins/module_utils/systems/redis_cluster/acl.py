# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the ACL file of an instance.

Source: ``ACLLoadFromFile`` and ``ACLSetUser`` in src/acl.c. Words are separated by blanks, without quotes. Rules apply
from left to right. ``#`` and 64 hexadecimal digits is the SHA-256 of a password.
"""

from __future__ import annotations

import hashlib
import re
from dataclasses import dataclass, field
from typing import Optional

from .parser import FileError

#: Rules in brackets are a selector. They only add permissions.
_SELECTOR = re.compile(r"(?<= )\(.*?\)(?= |$)")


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
        """Tell whether a user can log in with this password."""
        user = self.find(name)
        return user is not None and user.is_on and hash_password(password) in user.password_hashes


def hash_password(password: str) -> str:
    """Return the SHA-256 of a password, as the ACL file has it."""
    return hashlib.sha256(password.encode("utf-8", "surrogateescape")).hexdigest()


def parse_acl(text: str, path: str = "") -> Acl:
    """Parse a file. Nothing is raised."""
    users: list[User] = []
    errors = []
    for number, line in enumerate(text.split("\n"), 1):
        words = [word for word in _SELECTOR.sub("", line.strip(" \t\r")).split(" ") if word]
        if not words:
            continue
        if words[0] != "user" or len(words) < 2:
            errors.append(FileError(path, number, "a line must start with 'user NAME'. An ACL file has no comments"))
        elif any(user.name == words[1] for user in users):
            errors.append(FileError(path, number, f"the user {words[1]} is listed twice"))
        else:
            users.append(User(words[1], number))
            for rule in words[2:]:
                _apply_rule(users[-1], rule)
    return Acl(path, tuple(users), tuple(errors))


def _apply_rule(user: User, rule: str) -> None:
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
