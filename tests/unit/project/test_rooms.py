# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports between the daemon's folders point one way: no folder imports one that imports it, however long the way.

Imports that only a type checker sees count, too: who needs to know the types of another folder depends on it.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

Graph = dict[str, set[str]]

#: Each folder, and what it may import. A new folder, or a new direction, is written down here first.
MAY_IMPORT: Graph = {
    "protocol": set(),
    "settings": set(),
    "migrate": {"settings"},
    "wire": {"protocol", "settings"},
    "core": {"protocol", "settings"},
    "host": {"protocol", "settings"},
    "control": {"protocol", "settings", "host"},
    "tools": {"settings", "host", "control"},
    "simulator": {"protocol", "settings", "wire", "core"},
}
#: These join the folders and may import each of them; nobody but the next one imports them.
JOINERS = ("daemon", "cli", "__main__")


def imported(package: Path, path: Path) -> Iterator[str]:
    """What a file imports of its own package, as dotted names without the package's."""
    here = path.relative_to(package).parent.parts
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            base = (package.name, *here)[: len(here) + 2 - node.level] if node.level else ()
            names = [".".join((*base, *filter(None, [node.module]), alias.name)) for alias in node.names]
        else:
            continue
        yield from (name.partition(".")[2] for name in names if name.partition(".")[0] == package.name)


def folder_of(package: Path, dotted: str) -> str:
    """The folder that a dotted name lies in. A module beside the folders stands for itself, the package is empty."""
    parts = dotted.split(".")
    if parts[0] != "__init__" and (package / f"{parts[0]}.py").is_file():
        return parts[0]
    while parts and not package.joinpath(*parts).is_dir():
        parts.pop()
    return "/".join(parts)


def graph(package: Path) -> Graph:
    """Who imports whom, by folder."""
    found: Graph = {}
    for path in sorted(package.rglob("*.py")):
        own = folder_of(package, ".".join(path.relative_to(package).with_suffix("").parts))
        others = {folder_of(package, name) for name in imported(package, path)}
        found.setdefault(own, set()).update(others - {own})
    return found


def cycle(found: Graph) -> list[str]:
    """A way from a folder back to itself; empty when there is none."""
    try:
        TopologicalSorter(found).prepare()
    except CycleError as error:
        return list(error.args[1])
    return []


@pytest.fixture(scope="module")
def rooms(project: Path) -> Graph:
    return graph(project / "plugins" / "module_utils" / "daemon")


def test_imports_point_one_way(rooms: Graph) -> None:
    assert cycle(rooms) == []


def test_each_folder_imports_only_what_it_may(rooms: Graph) -> None:
    # the package itself has the version, which everybody may know, and imports nothing
    assert rooms.pop("") == set()
    assert set(rooms) == {*MAY_IMPORT, *JOINERS}
    too_much = {room: others - MAY_IMPORT[room] - {""} for room, others in rooms.items() if room in MAY_IMPORT}
    assert {room: others for room, others in too_much.items() if others} == {}


@pytest.mark.parametrize(
    ("statement", "expected"),
    [
        ("from ..host import clock", {"core", "host"}),
        ("from ..host.clock import now", {"core", "host"}),
        ("from .. import host", {"core", "host"}),
        ("import heartbeat.host.clock", {"core", "host"}),
        ("if TYPE_CHECKING:\n    from ..host.clock import now", {"core", "host"}),
        ("from .deep import well", {"core", "core/deep"}),
        ("from .. import __version__", set()),
        ("import host", set()),
    ],
)
def test_a_cycle_is_found(tmp_path: Path, statement: str, expected: set[str]) -> None:
    package = tmp_path / "heartbeat"
    files = {
        "__init__": "__version__ = 1",
        "core/__init__": "",
        "core/node": statement,
        "core/deep/__init__": "",
        "core/deep/well": "from ..node import Node",
        "host/__init__": "",
        "host/clock": "from ..core.node import Node",
    }
    for name, text in files.items():
        path = (package / name).with_suffix(".py")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    assert set(cycle(graph(package))) == expected
