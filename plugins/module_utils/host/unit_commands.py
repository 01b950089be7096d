# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the commands that a systemd unit runs as root. Source: systemd.service(5), "Command lines"."""

from __future__ import annotations

import contextlib
import itertools
import re
from collections.abc import Iterator, Mapping

from ..parsing.text import BYTE_ORDER_MARK, unify_line_ends
from ..trust.commands import PATH, describe_unsafe_command, is_root
from ..trust.files import describe_unsafe_files
from ..trust.shell_text import split_words
from .files import read_text
from .paths import expand_pattern

#: each name -> its values, in their order
_Settings = dict[str, list[str]]

_SETTING = re.compile(r"(?m)^[ \t]*(\w+)[ \t]*=[ \t]*(.*[^ \t\n]|)")
_ESCAPE = re.compile(r"\\(x\w{2}|u\w{4}|U\w{8}|[0-3][0-7]{2})")
_COMMANDS = ("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost", "ExecReload", "ExecStop", "ExecStopPost")
_TRUE = ("1", "on", "true", "yes")
#: those that are directories, from systemd.unit(5)
_SPECIFIERS = {
    "%C": "/var/cache",
    "%D": "/usr/share",
    "%E": "/etc",
    "%h": "/root",
    "%L": "/var/log",
    "%S": "/var/lib",
    "%t": "/run",
    "%T": "/tmp",  # noqa: S108 - nothing is written there
    "%V": "/var/tmp",  # noqa: S108 - nothing is written there
}


def describe_unsafe_commands(text: str) -> list[str]:
    """Return why root must not run commands of a unit, each with its setting. Raises OSError.

    ``text`` is the unit, followed by its drop-ins.
    """
    settings = parse_unit(text)
    commands = list(_list_root_commands(settings))
    if not commands:
        return []
    files = [path for entry in settings.get("EnvironmentFile", ()) for path in expand_pattern(entry.lstrip("-"))]
    if reason := describe_unsafe_files(files):
        return [f"{reason} (EnvironmentFile)"]
    variables = _read_variables(settings, files)
    environment = ["/usr/bin/env", *(f"{name}={value}" for name, value in variables.items())]
    directory = "/" + _get_last(settings, "WorkingDirectory").lstrip("-/")
    search_path = ":".join(settings.get("ExecSearchPath") or [PATH])
    reasons: dict[str, str] = {}
    for name, command in commands:
        words = [part for word in command for part in _expand_word(word, variables)]
        if reason := describe_unsafe_command([*environment, *words], directory, search_path=search_path):
            reasons.setdefault(reason, "Environment" if reason == describe_unsafe_command(environment) else name)
    return [f"{reason} ({name})" for reason, name in reasons.items()]


def parse_unit(text: str) -> _Settings:
    """Return the settings of all sections. systemd skips comments, also within a line that is continued."""
    text = re.sub(r"(?m)^[ \t]*[#;].*\n?", "", unify_line_ends(text.removeprefix(BYTE_ORDER_MARK)))
    text = re.sub(r"%.", lambda match: _SPECIFIERS.get(match[0], match[0]), text.replace("\\\n", " "))
    settings: _Settings = {}
    for name, value in _SETTING.findall(text):
        decoded = _ESCAPE.sub(lambda match: match[0].encode().decode("unicode_escape", "replace"), value)
        if value:
            settings.setdefault(name, []).append(decoded)
        else:
            settings[name] = []
    return settings


def _get_last(settings: _Settings, name: str) -> str:
    return "".join(settings.get(name, [])[-1:])


def _list_root_commands(settings: _Settings) -> Iterator[tuple[str, list[str]]]:
    has_root = is_root(_get_last(settings, "User") or "root") and _get_last(settings, "DynamicUser") not in _TRUE
    for name in _COMMANDS:
        is_privileged = has_root or (name != "ExecStart" and _get_last(settings, "PermissionsStartOnly") in _TRUE)
        words = [word for line in settings.get(name, ()) for word in (*split_words(line), ";")]
        for is_separator, command in itertools.groupby(words, lambda word: word == ";"):
            first, *arguments = command
            program = first.lstrip("@-:+!")
            prefix = first.removesuffix(program)
            if not is_separator and (is_privileged or "+" in prefix or "!" in prefix):
                yield name, [program, *(arguments[1:] if "@" in prefix else arguments)]


def _read_variables(settings: _Settings, files: list[str]) -> dict[str, str]:
    variables = dict(word.partition("=")[::2] for line in settings.get("Environment", ()) for word in split_words(line))
    for path in files:
        with contextlib.suppress(PermissionError):  # without root
            text = unify_line_ends(read_text(path))
            variables.update({name: value.strip("\"'") for name, value in _SETTING.findall(text)})
    return variables


def _expand_word(word: str, variables: Mapping[str, str]) -> list[str]:
    """Within a word, a shell would replace what systemd leaves."""
    if re.fullmatch(r"\$\w+", word):
        return split_words(variables.get(word[1:], ""))
    return [re.sub(r"\$+\{?(\w+)\}?", lambda match: variables.get(match[1], match[0]), word).replace("$$", "$")]
