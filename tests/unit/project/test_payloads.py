# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A module carries only code that runs on a node.

Ansible packs each file that a module imports, also inside a function or under TYPE_CHECKING, and sends all of them at
each call. If this test fails, move the name that the module needs out of the controller's file.
"""

from __future__ import annotations

import re
import subprocess
import sys
import zipfile
from fnmatch import fnmatch
from pathlib import Path

import pytest
from import_graph import Graph, build_graph

#: Patterns in module_utils; ``*`` also matches ``/``.
CONTROLLER_ONLY = (
    "catalogue/rules/clients.py",
    "catalogue/rules/machines.py",
    "catalogue/rules/members.py",
    "catalogue/rules/standbys.py",
    "catalogue/rules/vips.py",
    "checkup/report.py",
    "drill/analysis/*",
    "drill/engine/*",
    "drill/report/*",
    "drill/profile.py",
    "health/plan.py",
    "node/config.py",
    "node/health.py",
    "node/lockout.py",
    "node/machine.py",
    "node/params.py",
    "node/plan.py",
    "node/request.py",
    "node/risks.py",
    "node/scope.py",
    "node/values.py",
    "pipeline/system.py",
    "pipeline/plan.py",
    "pipeline/inventory/*",
    "pipeline/operations/*",
    "pipeline/planning/*",
    "pipeline/render/*",
    "pipeline/transaction/*",
    "pipeline/variables/*",
    "node/way_back.py",
    "systems/*/change/transaction.py",
    "systems/*/system.py",
    "systems/*/params.py",
    "systems/*/values.py",
    "systems/*/render.py",
    "systems/*/plan.py",
    "systems/*/adopt/*",
    "systems/*/read/cluster.py",
    "systems/*/change/check.py",
    "systems/*/change/gates.py",
    "systems/*/verbs/plans.py",
    "systems/*/verbs/drill.py",
    "systems/*/verbs/uninstall.py",
    "systems/*/rules/catalogue.py",
)
#: A pattern -> the files of the controller that it may import, with their own imports. A node runs them, too.
EXCEPTIONS = {
    # The CIB is composed on a node, where the running one is. Its variables are checked on the way.
    "systems/pacemaker/config/cib/*": "pipeline/variables/*",
    # The node applies rules: the CIB has secrets, and a rolling change waits until the node has no problems.
    "systems/pacemaker/*": "systems/pacemaker/rules/catalogue.py",
    "systems/redis_cluster/read/state.py": "systems/redis_cluster/rules/catalogue.py",
    "systems/redis_cluster/rules/views.py": "catalogue/rules/members.py",
}


def is_controller_only(path: Path) -> bool:
    return any(fnmatch(str(path), f"module_utils/{pattern}") for pattern in CONTROLLER_ONLY)


def is_exception(path: Path, target: Path) -> bool:
    return any(
        fnmatch(str(path), f"module_utils/{importer}") and fnmatch(str(target), f"module_utils/{imported}")
        for importer, imported in EXCEPTIONS.items()
    )


def find_controller_imports(graph: Graph) -> list[str]:
    """Return each import by which the payload of a module reaches the controller's code."""
    imports = []
    carried = [path for path in graph if path.parts[0] == "modules"]
    for path in carried:
        for target in graph[path]:
            if is_controller_only(target):
                if not is_exception(path, target):
                    imports.append(f"{path} imports {target}")
            elif target not in carried:
                carried.append(target)
    return sorted(imports)


def test_no_module_carries_code_of_the_controller(project: Path) -> None:
    graph = build_graph(project / "plugins")
    files = [str(path) for path in graph]
    assert [name for name in CONTROLLER_ONLY if not any(fnmatch(file, f"module_utils/{name}") for file in files)] == []
    assert find_controller_imports(graph) == []


@pytest.mark.parametrize("module", ["node_info", "node_apply"])
def test_a_module_for_the_prerequisites_plans_no_change(project: Path, module: str) -> None:
    """Only cluster_uninstall does that on a node."""
    graph = build_graph(project / "plugins")
    carried = [Path(f"modules/{module}.py")]
    for path in carried:
        carried += graph[path].difference(carried)
    patterns = ("module_utils/node/prerequisites/*", "module_utils/node/types.py", "module_utils/pipeline/types.py")
    assert [path for path in carried if any(fnmatch(str(path), pattern) for pattern in patterns)] == []


def test_the_cache_for_compiled_code_is_the_first_import_of_each_module(project: Path) -> None:
    first_imports = {
        path.name: match[0]
        for path in (project / "plugins/modules").glob("*.py")
        if (match := re.search(r"(?m)^from ansible_collections\..*", path.read_text(encoding="utf-8")))
    }
    assert first_imports
    assert [name for name, line in first_imports.items() if "import code_cache" not in line] == []


@pytest.mark.parametrize("is_changed", [True, False])
def test_a_node_compiles_a_payload_once_and_changed_code_again(project: Path, tmp_path: Path, is_changed: bool) -> None:
    """A node that no run has changed keeps nothing."""
    package = "ansible_collections/steadfast/ha/plugins/module_utils"
    directory = tmp_path / "run"
    sources = {
        name: (project / "plugins/module_utils" / name).read_text(encoding="utf-8")
        for name in ("code_cache.py", "programs/bytecode.py", "programs/__init__.py", "health/__init__.py")
    }
    sources["health/layout.py"] = f"RUNTIME_DIR = {str(directory)!r}"
    script = f"""
import sys
sys.path.insert(0, "payload.zip")
from {package.replace("/", ".")} import code_cache
sys.addaudithook(lambda event, arguments: event == "compile" and print("compiled"))
from {package.replace("/", ".")} import reader
if {is_changed}:
    code_cache.create_directory()
"""

    def call(word: str) -> list[str]:
        with zipfile.ZipFile(tmp_path / "payload.zip", "w") as payload:
            for parent in (Path(package), *Path(package).parents[:-1]):
                payload.writestr(f"{parent}/__init__.py", "")
            for name, text in {**sources, "reader.py": f"print({word!r})"}.items():
                payload.writestr(f"{package}/{name}", text)
        return subprocess.check_output([sys.executable, "-I", "-c", script], cwd=tmp_path, text=True).split()

    assert [call("old"), call("old")] == [["compiled", "old"]] * 2
    assert call("old") == (["old"] if is_changed else ["compiled", "old"])
    assert call("new") == ["compiled", "new"]
    assert directory.exists() == is_changed
