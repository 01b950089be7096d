# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""No files import each other in a circle, and the daemon's packages import each other in one direction.

Imports inside functions and under TYPE_CHECKING count too.
"""

from __future__ import annotations

import json
import subprocess
import sys
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest
from import_graph import Graph, build_graph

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

#: The packages of module_utils. Each imports only those before it.
LAYERS = (
    "parsing",
    "trust",
    "programs",
    "daemon",
    "host",
    "checkpoint",
    "catalogue",
    "drill",
    "uninstall",
    "pipeline",
    "node",
    "systems",
    "checkup",
    "health",
    "info",
    "code_cache.py",
)
#: The same for the parts of a system. The types name those of the parsers, and the parsers use the types.
SYSTEM_LAYERS = {
    "__init__.py": 0,
    "types.py": 1,
    "config": 1,
    "rules": 2,
    "read": 3,
    "change": 4,
    "verbs": 5,
    "adopt": 6,
    "system.py": 7,
}
SYSTEMS = ("elasticsearch", "heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat")

LOAD = """
import json, sys
from ansible.plugins.loader import filter_loader, init_plugin_loader
init_plugin_loader([sys.argv[1]])
assert filter_loader.get("steadfast.ha.node_own_addresses") is not None
print(json.dumps(sorted(name for name in sys.modules if name.startswith("ansible_collections.steadfast.ha.plugins"))))
"""


def find_cycle(graph: Graph) -> list[Path]:
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return list(error.args[1])
    return []


def test_no_files_import_each_other(project: Path) -> None:
    assert find_cycle(build_graph(project / "plugins")) == []


def list_pairs(project: Path) -> list[tuple[tuple[str, ...], tuple[str, ...]]]:
    """Return the path of each file of module_utils, with that of each file that it imports."""
    graph = build_graph(project / "plugins")
    return [
        (path.parts[1:], target.parts[1:]) for path in graph for target in graph[path] if "module_utils" in path.parts
    ]


def test_no_package_imports_one_above_it(project: Path) -> None:
    pairs = list_pairs(project)
    assert {path[0] for path, _target in pairs} == set(LAYERS)
    assert [pair for pair in pairs if LAYERS.index(pair[0][0]) < LAYERS.index(pair[1][0])] == []
    assert [
        (path, target) for path, target in pairs if path[0] == target[0] == "systems" and path[1] != target[1]
    ] == []
    assert {path[:2] for path, target in pairs if target[0] == "daemon" != path[0]} == {("systems", "heartbeat")}


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_system_has_the_same_folders_in_the_same_order(project: Path, system: str) -> None:
    directory = project / "plugins/module_utils/systems" / system
    assert {path.relative_to(directory).parts[0] for path in directory.rglob("*.py")} - {"programs"} == set(
        SYSTEM_LAYERS
    )
    pairs = [(path, target) for path, target in list_pairs(project) if path[:2] == target[:2] == ("systems", system)]
    # A program for nodes uses the other folders, and they install it and read its records.
    pairs = [(path, target) for path, target in pairs if "programs" not in (path[2], target[2])]
    assert [(path, target) for path, target in pairs if SYSTEM_LAYERS[path[2]] < SYSTEM_LAYERS[target[2]]] == []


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
