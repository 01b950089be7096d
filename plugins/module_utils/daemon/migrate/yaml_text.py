# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats plain data as YAML. A node has no YAML library."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from typing import Any

#: strings that need no quotes in YAML 1.1 and 1.2
_PLAIN = re.compile(r"[A-Za-z/_][A-Za-z0-9/_.-]*")
_RESERVED_WORDS = frozenset("true false yes no on off y n null none".split())


def format_scalar(value: Any) -> str:
    """Return one value; a text in quotes where it could be read as something else."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (int, float)):
        return str(value)
    text = str(value)
    if _PLAIN.fullmatch(text) and text.lower() not in _RESERVED_WORDS:
        return text
    # JSON's escapes are YAML's
    return json.dumps(text, ensure_ascii=False)


def format_document(variables: Mapping[str, Any], comments: Iterable[str] = ()) -> str:
    """Return a document: comment lines, then the variables in their order."""
    head = "".join(f"# {line}".rstrip() + "\n" for line in comments)
    return f"---\n{head}" + "".join(f"{line}\n" for line in _format_mapping(variables, 0))


def _format_mapping(value: Mapping[str, Any], depth: int) -> list[str]:
    lines = []
    for key, item in value.items():
        lines += _format_entry(f"{'  ' * depth}{format_scalar(key)}:", item, depth + 1)
    return lines


def _format_entry(head: str, item: Any, depth: int) -> list[str]:
    if isinstance(item, Mapping):
        return [head, *_format_mapping(item, depth)] if item else [f"{head} {{}}"]
    if isinstance(item, (list, tuple)):
        if not item:
            return [f"{head} []"]
        return [head, *(line for element in item for line in _format_list_item(element, depth))]
    return [f"{head} {format_scalar(item)}"]


def _format_list_item(item: Any, depth: int) -> list[str]:
    if isinstance(item, Mapping) and item:
        # the first key stands behind the dash, the others below it
        first, *others = _format_mapping(item, depth + 1)
        return [f"{'  ' * depth}- {first.lstrip()}", *others]
    if isinstance(item, (list, tuple)) and item:
        first, *others = (line for element in item for line in _format_list_item(element, depth + 1))
        return [f"{'  ' * depth}- {first.lstrip()}", *others]
    return [f"{'  ' * depth}- {_format_leaf(item)}"]


def _format_leaf(item: Any) -> str:
    if isinstance(item, Mapping):
        return "{}"
    return "[]" if isinstance(item, (list, tuple)) else format_scalar(item)
