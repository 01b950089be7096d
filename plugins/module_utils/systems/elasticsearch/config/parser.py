# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses elasticsearch.yml and files of JVM options as the server does, on the controller and on nodes.

tests/integration/elasticsearch compares the results with those of the server's own classes.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from ....parsing.limits import MAX_INVALID_LINES
from ....parsing.text import TextError, split_at_lf
from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.rendered_files import RenderedFile, format_location
from ..types import Settings
from .yaml_reader import Entry, YamlError, normalize_text, read_entries

#: JvmOptionsParser of the server: a range of Java versions, and an option
_JVM_OPTION = re.compile(r"(?:([0-9]+)(?:-([0-9]+)?)?:)?-.*")


def parse_config(file: RenderedFile) -> tuple[Settings, dict[str, int]]:
    """Return the settings by their full names, and the line of each. Raises ValidationError, which shows no value."""
    try:
        entries = read_entries(file["text"])
    except TextError as error:
        raise ValidationError(f"{format_location(file, error.line)}: {error}") from None
    raise_errors(f"{format_location(file, line)}: {text}" for line, text in find_errors(entries))
    lines = {name: line for name, line, _value in entries}
    settings = _collect_settings(entries)
    return settings, {name: lines.get(name) or lines[f"{name}.0"] for name in settings}


def find_errors(entries: Iterable[Entry]) -> list[tuple[int, str]]:
    """Return line and text for each entry with which the server would not start. No text shows a value."""
    errors = []
    lines: dict[str, int] = {}
    for name, line, value in entries:
        if name in lines:
            advice = "Remove one of them. If it comes from elasticsearch_config, remove it there"
            errors.append((line, f"{name} is also set in line {lines[name]}. {advice}"))
        if value is None:
            errors.append((line, f"{name} has no value, so the server would not start. Set or remove it"))
        lines[name] = line
    return errors


def parse_settings(text: str) -> Settings:
    """Return the settings of the file that a node has now.

    Invalid lines are left out: the role has to find a running node although its file is broken, and repair that file.
    """
    lines = split_at_lf(normalize_text(text))
    for _attempt in range(min(len(lines), MAX_INVALID_LINES + 1)):
        try:
            return _collect_settings(read_entries("\n".join([*lines, ""])))
        except YamlError as error:
            del lines[min(error.line, len(lines)) - 1]
        except TextError:
            break
    return {}


def _collect_settings(entries: Iterable[Entry]) -> Settings:
    """Return setting name -> value from the entries of elasticsearch.yml.

    The last value wins, and an empty one is dropped. ``name.0``, ``name.1`` … are an old form of a list.
    """
    settings: Settings = {name: value for name, _line, value in entries if value is not None and value != ""}
    for name in [name.removesuffix(".0") for name in settings if name.endswith(".0")]:
        items: list[str] = []
        while (key := f"{name}.{len(items)}") in settings:
            items.append(str(settings.pop(key)))
        settings[name] = items
    return settings


def parse_jvm_options(file: RenderedFile) -> dict[int, str]:
    """Return line number -> option, with its range of Java versions. Raises ValidationError."""
    lines = enumerate(re.split(r"\r\n|\r|\n", file["text"]), 1)
    options = {number: line for number, line in lines if line.strip() and not line.startswith("#")}
    raise_errors(
        f"{format_location(file, number)}: the server does not start with this line. Begin it with '-', with '#', or "
        "with Java versions such as '17-21:-', and do not indent it"
        for number, line in options.items()
        if not (match := _JVM_OPTION.fullmatch(line)) or (match[2] and int(match[2]) < int(match[1]))
    )
    return {number: line.rstrip() for number, line in options.items()}
