# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the variables of an adopted cluster as a person would: only what differs from the defaults, with comments."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Mapping, Sequence
from types import MappingProxyType

import yaml

from ...module_utils.catalogue.acceptance import VARIABLE
from ...module_utils.pipeline.operations.adoption import Expression
from ...module_utils.pipeline.types import Value
from ...module_utils.pipeline.variables.options import Option

_WIDTH = 160
_COMMENT_WIDTH = 118
_NO_TEXTS: Mapping[str, str] = MappingProxyType({})


class _Dumper(yaml.SafeDumper):
    def ignore_aliases(self, _data: object) -> bool:
        return True

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        """Indent the entries of a list below their key."""
        super().increase_indent(flow, indentless=False)


def _represent_text(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    is_unsafe = not isinstance(text, Expression) and re.search(r"\{[{%#]|^#jinja2:", text)
    tag = "!unsafe" if is_unsafe else "tag:yaml.org,2002:str"
    style = '"' if isinstance(text, Expression) else None
    return dumper.represent_scalar(tag, "".join(text), "|" if "\n" in text else style)


def _represent_list(dumper: _Dumper, entries: Sequence[Value]) -> yaml.SequenceNode:
    is_plain = all(isinstance(entry, (str, int)) and re.fullmatch(r"[\w./-]+", str(entry)) for entry in entries)
    return dumper.represent_sequence("tag:yaml.org,2002:seq", entries, flow_style=is_plain)


_Dumper.add_representer(str, _represent_text)
_Dumper.add_multi_representer(str, _represent_text)
_Dumper.add_representer(list, _represent_list)


def format_yaml(
    variables: Mapping[str, Value], comments: Mapping[str, str] = _NO_TEXTS, accepted: Mapping[str, str] = _NO_TEXTS
) -> str:
    """Return a file of variables. Ansible evaluates only the strings of the type ``Expression``.

    ``comments``: variable -> the text above it. ``accepted``: each name for ``ha_accept`` -> the text above it.
    """
    lines = ["---"]
    for name, value in variables.items():
        if name in comments:
            lines += _format_comment(comments[name], "")
        lines.append(_dump({name: value}))
    if accepted:
        lines += ["", "# Verify would fail on these findings. Correct each, and then remove its name.", f"{VARIABLE}:"]
    for name, comment in accepted.items():
        lines += [*_format_comment(comment, "  "), textwrap.indent(f"- {_dump({'name': name})[len('name: ') :]}", "  ")]
    return "\n".join(lines) + "\n"


def _dump(variables: Mapping[str, Value]) -> str:
    return yaml.dump(dict(variables), Dumper=_Dumper, sort_keys=False, width=_WIDTH, allow_unicode=True)[:-1]


def _format_comment(text: str, indent: str) -> list[str]:
    """A node may have chosen a part of the text, so no character of it may end the comment."""
    printable = "".join(character if character.isprintable() else " " for character in text)
    return [f"{indent}# {line}" for line in textwrap.wrap(f"{printable.rstrip('.')}.", _COMMENT_WIDTH)]


def drop_defaults(variables: Mapping[str, Value], options: Mapping[str, Option]) -> dict[str, Value]:
    """Return the variables that differ from the defaults of their argument spec, with numbers as numbers."""
    shortened = {}
    for name, value in variables.items():
        option = options.get(name, {})
        converted = _convert(value, option)
        if "default" not in option or option.get("required") or not _is_same(converted, option["default"]):
            shortened[name] = converted
    return shortened


def _convert(value: Value, option: Option) -> Value:
    if isinstance(value, str):
        is_number = option.get("type") in ("int", "float") and re.fullmatch(r"-?(0|[1-9]\d*)", value)
        return int(value) if is_number else value
    if isinstance(value, float) and value.is_integer() and option.get("type") in ("int", "float"):
        return int(value)
    if isinstance(value, Mapping) and "options" in option:
        # An empty dictionary means "off".
        return drop_defaults(value, option["options"]) or value
    if isinstance(value, Sequence):
        element: Option = {"type": option.get("elements", "raw")}
        if "options" in option:
            element["options"] = option["options"]
        return [_convert(entry, element) for entry in value]
    return value


def _is_same(value: Value, default: object) -> bool:
    """A default with Jinja is only the documentation of a value."""
    return value == default and isinstance(value, bool) == isinstance(default, bool) and "{{" not in str(default)
