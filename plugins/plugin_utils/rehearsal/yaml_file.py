# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads a YAML file within the limits of the collection's parsers."""

from __future__ import annotations

from pathlib import Path

import yaml

from ...module_utils.parsing.budget import check_depth
from ...module_utils.parsing.limits import MAX_CHARACTERS, MAX_EXPANDED_CHARACTERS, MAX_EXPANSIONS
from ...module_utils.parsing.text import TextError, check_size


def load_yaml(path: Path) -> object:
    """Return the document. YAML itself says how to read its bytes. Raises OSError, TextError and YAMLError."""
    with path.open("rb") as file:
        data = file.read(MAX_CHARACTERS + 1)
    check_size(len(data), data.count(b"\n"))
    try:
        _check_nodes(data)
    except yaml.reader.ReaderError as error:
        line = data.count(b"\n", 0, error.position) + 1
        raise TextError("this line is not in UTF-8, or has a control character. Save the file as UTF-8", line) from None
    return yaml.safe_load(data)


def _check_nodes(data: bytes) -> None:
    """Count what each alias stands for, before anything copies or prints that."""
    #: anchor -> the number of its nodes and of their characters
    sizes: dict[str, tuple[int, int]] = {}
    #: for each node that has begun: its anchor, and the counts before it
    open_nodes: list[tuple[str, int, int]] = []
    nodes = 0
    characters = 0
    added_nodes = 0
    added_characters = 0
    for event in yaml.parse(data, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
        line = event.start_mark.line + 1 if event.start_mark else 1
        if isinstance(event, yaml.AliasEvent):
            if event.anchor not in sizes:
                raise TextError("this alias names no anchor that has ended above it. Correct its name", line)
            alias_nodes, alias_characters = sizes[event.anchor]
            nodes += alias_nodes
            characters += alias_characters
            added_nodes += alias_nodes
            added_characters += alias_characters
            if added_nodes > MAX_EXPANSIONS or added_characters > MAX_EXPANDED_CHARACTERS:
                raise TextError(
                    f"aliases add more than {MAX_EXPANSIONS} values, or more than {MAX_EXPANDED_CHARACTERS} "
                    "characters. Use fewer aliases within anchors",
                    line,
                )
        elif isinstance(event, yaml.NodeEvent):
            open_nodes.append((event.anchor or "", nodes, characters))
            nodes += 1
            characters += len(getattr(event, "value", ""))
            check_depth(len(open_nodes), "blocks", line)
        if isinstance(event, (yaml.ScalarEvent, yaml.CollectionEndEvent)):
            anchor, nodes_before, characters_before = open_nodes.pop()
            sizes[anchor] = (nodes - nodes_before, characters - characters_before)
