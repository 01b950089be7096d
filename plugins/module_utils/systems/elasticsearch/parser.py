# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses elasticsearch.yml on the controller. Flat and nested keys mean the same, as they do for the server."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...pipeline.errors import ValidationError
from ...pipeline.templates import RenderedFile, format_location
from .types import Settings

if TYPE_CHECKING:
    import yaml

_NULL = "tag:yaml.org,2002:null"


def parse_config(file: RenderedFile) -> tuple[Settings, dict[str, int]]:
    """Return the settings by their full names, and the line of each. Raises ValidationError, which shows no value."""
    import yaml  # noqa: PLC0415 # The controller always has PyYAML. Nodes do not, and never call this.

    try:
        events = list(yaml.parse(file["text"], Loader=yaml.SafeLoader))
        root = yaml.compose(file["text"], Loader=yaml.SafeLoader)
    except yaml.YAMLError as error:
        mark = error.problem_mark if isinstance(error, yaml.MarkedYAMLError) else None
        place = format_location(file, mark.line + 1 if mark else 0)
        raise ValidationError(f"{place}: this is not valid YAML. Check indentation, quotes and brackets") from None
    for event in events:
        if isinstance(event, yaml.AliasEvent) and event.start_mark:
            place = format_location(file, event.start_mark.line + 1)
            raise ValidationError(f"{place}: an alias cannot be checked. Write the value itself")
    if not isinstance(root, yaml.MappingNode):
        raise ValidationError(f"{format_location(file)}: expected lines of the form 'setting: value'")
    settings: Settings = {}
    lines: dict[str, int] = {}
    for name, line, node in _list_leaves(root, ""):
        place = format_location(file, line)
        if name in lines:
            raise ValidationError(
                f"{place}: {name} is also set in line {lines[name]}. Remove one of them. If it comes from "
                "elasticsearch_config, remove it there"
            )
        if node.id == "sequence" and any(entry.id != "scalar" for entry in node.value):
            raise ValidationError(f"{place}: a list of {name} can only contain single values")
        lines[name] = line
        if node.tag != _NULL:
            settings[name] = [entry.value for entry in node.value] if node.id == "sequence" else node.value
    return settings, lines


def _list_leaves(
    mapping: yaml.MappingNode, prefix: str
) -> Iterator[tuple[str, int, yaml.ScalarNode | yaml.SequenceNode]]:
    for key, node in mapping.value:
        if node.id == "mapping":
            yield from _list_leaves(node, f"{prefix}{key.value}.")
        else:
            yield f"{prefix}{key.value}", key.start_mark.line + 1, node
