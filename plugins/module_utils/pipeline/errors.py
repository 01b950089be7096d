# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors for bad input. Each message says what is wrong, where, and what to do next."""

from __future__ import annotations

import difflib
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Literal, NamedTuple

#: All but the tab. YAML and Python also end a line at U+0085, U+2028 and U+2029.
CONTROL_CHARACTER = r"[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029]"
_CHARACTER_NAMES = {" ": "a blank", "\t": "a tab", "\n": "a line break", "\r": "a line break", "'": '"\'"'}
#: Lists whose names are only labels: one agent with other arguments, one service on several ports.
_LISTS_WITH_LABELS = ("services", "firewall_openings")


#: What is wrong with a variable. ``refused`` is all else: the state of a node, or a step that cannot be done.
Code = Literal[
    "unknown-name",
    "unknown-key",
    "unknown-value",
    "missing",
    "wrong-type",
    "wrong-format",
    "changed-by-parser",
    "bad-character",
    "out-of-range",
    "duplicate",
    "conflict",
    "unsupported",
    "refused",
]
#: A message about a variable begins with it, as in ``keepalived_instances[0].vips: ...`` or ``-e ha_node is ...``.
_VARIABLE = re.compile(r"(?:-e )?([a-z][a-z0-9]*(?:_[a-z0-9]+)+)\b")


class Cause(NamedTuple):
    """What one message of an error says, for tests and programs."""

    code: Code
    #: '' if the message is not about a variable
    variable: str


class ErrorMessage(str):
    """A sentence with its code. Ansible takes only plain text: hand on ``ValidationError.messages``."""

    code: Code

    def __new__(cls, text: str, code: Code = "refused") -> ErrorMessage:
        """``text`` begins with the variable that it is about."""
        message = super().__new__(cls, text)
        message.code = code
        return message


class ValidationError(Exception):
    """Variables, files or a change that cannot work. Each argument is one message; a ``ErrorMessage`` has a code."""

    def __str__(self) -> str:
        return "; ".join(self.messages)

    @property
    def messages(self) -> list[str]:
        """The messages, each once."""
        return list(dict.fromkeys(str(message) for message in self.args))

    @property
    def causes(self) -> list[Cause]:
        """The code and the variable of each message, each once."""
        return list(dict.fromkeys(map(_describe_cause, self.args)))


def _describe_cause(message: str) -> Cause:
    variable = _VARIABLE.match(message)
    return Cause(getattr(message, "code", "refused"), variable[1] if variable else "")


def raise_errors(errors: Iterable[str]) -> None:
    """Raise ValidationError if there is at least one message."""
    messages = list(errors)
    if messages:
        raise ValidationError(*messages)


def explain_missing_sudo(output: str) -> str:
    """Return the advice if a command has failed for lack of sudo. Otherwise ''."""
    if "sudo: not found" in output or "sudo: command not found" in output:
        return "the node has no sudo. Install it, or connect as root with 'ansible_user: root'"
    return ""


def group_by_message(messages_by_host: Mapping[str, Iterable[str]]) -> list[str]:
    """Return each message once, after the names of the hosts that have it: ``web1, web2: message``."""
    hosts_by_message: dict[str, list[str]] = {}
    for host, messages in messages_by_host.items():
        for message in dict.fromkeys(messages):
            hosts_by_message.setdefault(message, []).append(host)
    return [f"{', '.join(hosts)}: {message}" for message, hosts in hosts_by_message.items()]


def format_list(headline: str, messages: Iterable[str]) -> str:
    """Return the headline, followed by one line for each message."""
    sentences = [message if message.endswith(("?", ".")) else f"{message}." for message in messages]
    return "\n".join([headline, *(f"- {sentence}" for sentence in sentences)])


def find_nearest(word: str, known: Iterable[str], cutoff: float = 0.6) -> str:
    """Return the most similar known word, or '' if none reaches ``cutoff`` (1 means equal)."""
    return next(iter(difflib.get_close_matches(word, known, n=1, cutoff=cutoff)), "")


def suggest(word: object, known: Iterable[object]) -> str:
    """Return the end of a message about an unknown word: ``'wbe'; did you mean 'web'?`` or ``'x'; known: a, b``."""
    names = [str(name) for name in known]
    nearest = find_nearest(str(word), names)
    hint = f"did you mean {nearest!r}?" if nearest else f"known: {', '.join(names) or 'none'}"
    return f"{str(word)!r}; {hint}"


def find_duplicates(names: Iterable[object]) -> list[str]:
    """Return the names that occur more than once, in the order of their first occurrence."""
    return [name for name, count in Counter(map(str, names)).items() if count > 1]


def check_unique(variable: str, names: Iterable[object]) -> list[str]:
    """Return one error for each name that a variable lists more than once."""
    return [ErrorMessage(f"{variable}: {name} is listed twice", "duplicate") for name in find_duplicates(names)]


def check_unique_names(variable: str, value: object) -> list[str]:
    """Return one error for each ``name`` that two entries of a list share, also in nested lists."""
    if not isinstance(value, list) or variable.endswith(_LISTS_WITH_LABELS):
        return []
    entries = [entry for entry in value if isinstance(entry, dict)]
    duplicates = check_unique(variable, (entry["name"] for entry in entries if entry.get("name")))
    errors: list[str] = [ErrorMessage(f"{error}. Rename one entry, or remove it", "duplicate") for error in duplicates]
    for number, entry in enumerate(entries, 1):
        for key, nested in entry.items():
            errors += check_unique_names(f"{variable} {entry.get('name') or f'entry {number}'}: {key}", nested)
    return errors


def describe_character(text: str) -> str:
    """Return how a message names a character, or a short sequence such as ``${``."""
    if text in _CHARACTER_NAMES:
        return _CHARACTER_NAMES[text]
    return f"'{text}'" if text.isprintable() else f"the control character U+{ord(text[0]):04X}"


def name_character(forbidden: str, text: str) -> str:
    """Return ``" (it contains '$')"`` for the first match of a pattern in a text, or ''."""
    match = re.search(forbidden, text)
    return f" (it contains {describe_character(match[0])})" if match else ""


def check_single_line(variable: str, value: object) -> list[str]:
    """Return an error if a value has a line break or a control character. Lists and dictionaries are searched.

    In a configuration file, the text after a line break would be read as another directive. The message does not show
    the value, which may be a secret.
    """
    if isinstance(value, Mapping):
        names = [error for key in value for error in check_single_line(variable, key)]
        return names or [
            error for key, entry in value.items() for error in check_single_line(f"{variable}: {key}", entry)
        ]
    if isinstance(value, list):
        entries = enumerate(value, 1)
        return [error for number, entry in entries for error in check_single_line(f"{variable} entry {number}", entry)]
    if isinstance(value, str) and (match := re.search(CONTROL_CHARACTER, value)):
        return [f"{variable}: contains {describe_character(match[0])}. Write the value on one line"]
    return []


def shorten_reasons(reasons: Sequence[str]) -> str:
    """Return the first three reasons, and the number of the others."""
    return "; ".join(reasons[:3]) + (f" and {len(reasons) - 3} more" if len(reasons) > 3 else "")
