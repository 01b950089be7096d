# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No files import each other in a circle, and the daemon's packages import each other in one direction.

Imports inside functions and under TYPE_CHECKING count too.
"""

from __future__ import annotations

import ast
import json
import subprocess
import sys
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

#: file -> the files that it imports, all relative to one package
Graph = dict[Path, set[Path]]

#: each package of the daemon, and the others that it may import
MAY_IMPORT: dict[str, set[str]] = {
    "protocol": set(),
    "directories.py": set(),
    "config": {"directories.py"},
    "migrate": {"config"},
    "wire": {"protocol", "config"},
    "core": {"protocol", "config"},
    "host": {"protocol", "config"},
    "control": {"protocol", "config", "host", "directories.py"},
}
#: These connect the packages, and may import all of them.
TOP_LEVEL = {"local_host.py", "daemon.py", "cli", "hbctl.py", "__init__.py"}

LOAD = """
import json, sys
from ansible.plugins.loader import filter_loader, init_plugin_loader
init_plugin_loader([sys.argv[1]])
assert filter_loader.get("steadfast.ha.node_own_addresses") is not None
print(json.dumps(sorted(name for name in sys.modules if name.startswith("ansible_collections.steadfast.ha.plugins"))))
"""


def list_imports(package: Path, path: Path) -> Iterator[Path]:
    """Yield the files of the package that this file imports."""
    parents = (package.name, *path.relative_to(package).parent.parts)
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            base = parents[: len(parents) + 1 - node.level] if node.level else ()
            names = [".".join((*base, *filter(None, [node.module]), alias.name)) for alias in node.names]
        else:
            continue
        for name in names:
            top, *parts = name.removeprefix("ansible_collections.steadfast.ha.").split(".")
            # The last part is a module, or a name in a module.
            candidates = [Path("/".join(parts) + ".py"), Path("/".join(parts[:-1]) + ".py")]
            yield from (file for file in candidates if top == package.name and (package / file).is_file())


def build_graph(package: Path) -> Graph:
    return {path.relative_to(package): set(list_imports(package, path)) for path in package.rglob("*.py")}


def find_cycle(graph: Graph) -> list[Path]:
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return list(error.args[1])
    return []


def test_no_files_import_each_other(project: Path) -> None:
    assert find_cycle(build_graph(project / "plugins")) == []


def test_each_package_of_the_daemon_imports_only_what_it_may(project: Path) -> None:
    graph = build_graph(project / "plugins/module_utils/daemon")
    assert {path.parts[0] for path in graph} == {*MAY_IMPORT, *TOP_LEVEL}
    for package, allowed in MAY_IMPORT.items():
        imported = {target.parts[0] for path in graph if path.parts[0] == package for target in graph[path]}
        assert imported <= {package, *allowed}, package


@pytest.mark.parametrize(
    ("statement", "is_cycle"),
    [
        ("from ..host import clock", True),
        ("from ..host.clock import now", True),
        ("import daemon.host.clock", True),
        ("if TYPE_CHECKING:\n    from ..host.clock import now", True),
        ("from .. import __version__", False),
        ("import host.clock", False),
    ],
)
def test_a_cycle_is_found(tmp_path: Path, statement: str, is_cycle: bool) -> None:
    package = tmp_path / "daemon"
    for name, text in {"core/node.py": statement, "host/clock.py": "from ..core.node import Node"}.items():
        (package / name).parent.mkdir(parents=True)
        (package / name).write_text(text)
    assert bool(find_cycle(build_graph(package))) == is_cycle


def test_a_filter_brings_only_what_it_uses(project: Path) -> None:
    command = [sys.executable, "-c", LOAD, str(project / "collection")]
    result = subprocess.run(command, check=True, capture_output=True, text=True, timeout=120)
    loaded = [name.split(".plugins.", 1)[1] for name in json.loads(result.stdout) if ".plugins." in name]
    files = {f"filter.{path.stem}" for path in (project / "plugins" / "filter").glob("*.py")}
    # The files themselves all come, which is Ansible's way.
    assert files
    assert files <= set(loaded)
    assert [name for name in loaded if name.startswith("module_utils.")] == []
