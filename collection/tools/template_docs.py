# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes the templates of a system for its page: their variables, and the keys of ``computed`` from their types."""

from __future__ import annotations

import ast
import importlib
import inspect
import re
import sys
import typing
from collections.abc import Iterator
from pathlib import Path
from typing import Any

#: has the link through which this checkout is the collection steadfast.ha
COLLECTIONS = str(Path(__file__).resolve().parents[1])
_TYPE_NAMES = {str: "str", int: "int", bool: "bool", float: "float"}


def load_templates(role: str) -> list[Any]:
    """Return the templates of a role that users can replace."""
    if COLLECTIONS not in sys.path:
        sys.path.append(COLLECTIONS)
    systems = importlib.import_module("ansible_collections.steadfast.ha.plugins.plugin_utils.systems").SYSTEMS
    return [
        template
        for system in systems.values()
        for template in system.templates
        if template.role == role and template.variable
    ]


def read_comments(shape: type) -> dict[str, str]:
    """Return key -> its ``#:`` comment, for a TypedDict and those that it extends."""
    source = inspect.getsource(shape)
    lines = source.splitlines()
    [definition] = [node for node in ast.parse(source).body if isinstance(node, ast.ClassDef)]
    comments: dict[str, str] = {}
    for base in definition.bases:
        parent = vars(sys.modules[shape.__module__]).get(ast.unparse(base))
        comments.update(read_comments(parent) if parent and is_typed_dict(parent) else {})
    for node in definition.body:
        if isinstance(node, ast.AnnAssign):
            above = re.search(
                r"(?:^ *#:.*\n)*\Z", "".join(f"{line}\n" for line in lines[: node.lineno - 1]), re.MULTILINE
            )
            comments[ast.unparse(node.target)] = " ".join(above.group(0).replace("#:", "").split()) if above else ""
    return comments


def is_typed_dict(shape: object) -> bool:
    """Return whether a type is a TypedDict."""
    return isinstance(shape, type) and hasattr(shape, "__total__")


def describe_type(hint: Any) -> str:
    """Return a type in the words of argument specs."""
    origin = typing.get_origin(hint)
    arguments = typing.get_args(hint)
    if origin is typing.Literal:
        return " or ".join(f"`{value}`" for value in arguments)
    if origin is list:
        return f"list of {describe_type(arguments[0])}"
    if origin is dict:
        return f"dict of {describe_type(arguments[1])}"
    if origin is typing.Union:
        return " or ".join(describe_type(argument) for argument in arguments)
    return "dict" if is_typed_dict(hint) else "none" if hint is type(None) else _TYPE_NAMES.get(hint, "any")


def list_rows(shape: type, prefix: str) -> Iterator[str]:
    """Yield one table row for each key, parents before children. Raises ValueError for a key without a comment."""
    comments = read_comments(shape)
    for key, hint in typing.get_type_hints(shape).items():
        if not comments.get(key):
            raise ValueError(f"{shape.__module__}.{shape.__name__}: write a '#:' comment above the key {key}")
        meaning = comments[key].replace("``", "`").replace("|", "\\|")
        yield f"| `{prefix}{key}` | {describe_type(hint)} | {meaning} |"
        path = f"{prefix}{key}"
        nested = hint
        while (origin := typing.get_origin(nested)) in (list, dict, typing.Union):
            path += {list: "[]", dict: "[NAME]"}.get(origin, "")
            nested = typing.get_args(nested)[1 if origin is dict else 0]
        if is_typed_dict(nested):
            yield from list_rows(nested, f"{path}.")


def format_section(role: str) -> list[str]:
    """Return the lines of the section "Templates"; none for a role without templates."""
    lines = []
    for template in load_templates(role):
        lines += [f"### `{template.name}`", "", f"Replace it with `{template.variable}`.", ""]
        rows = list(list_rows(template.computed, "computed."))
        lines += ["| value | type | meaning |", "| --- | --- | --- |", *rows, ""] if rows else []
    introduction = (
        "A template can use all variables of its host, and the values below. "
        "See [Use your own template](../systems/cluster.md#use-your-own-template)."
    )
    return ["## Templates", "", introduction, "", *lines] if lines else []
