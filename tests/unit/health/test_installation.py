# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan, installation and removal of the command."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.health import installation, layout, plan
from module_utils.health.drills import add_drill, read_drills
from module_utils.health.settings import Settings, get_settings_path, list_names, replace_password
from module_utils.host import files
from module_utils.pipeline.errors import ValidationError

pytestmark = pytest.mark.needs_root


class Node:
    """systemctl is only noted."""

    def __init__(self) -> None:
        self.commands: list[str] = []
        self.files: Any = [{"path": [path], "content": path, "mode": "0644"} for path in installation._SHARED_PATHS]

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        self.commands.append(" ".join(command[1:]))
        return 0, "", ""

    def converge(self, settings: Settings, name: str = "") -> list[str]:
        """Return the rows of the plan, after it was carried out."""
        name = name or settings["system"]
        self.commands.clear()
        installed = installation.read_installed({"name": name, "metrics_directory": ""})
        steps = list(plan.plan_installation("web1", {"name": name, "settings": settings}, installed))
        for _step in steps:
            installation.install_command(self.run, name, settings, self.files)
        return [step.action.split()[0] for step in steps]


@pytest.fixture
def node(root: Path, monkeypatch: pytest.MonkeyPatch) -> Node:
    assert root
    machine = Node()
    monkeypatch.setattr(plan, "list_files", lambda: machine.files)
    monkeypatch.setattr(plan, "_hash_files", plan._hash_files.__wrapped__)
    return machine


def list_files(root: Path) -> list[str]:
    return sorted(path.name for path in root.rglob("*") if path.is_file())


def test_the_second_run_has_no_step(node: Node, settings: Settings) -> None:
    assert node.converge(settings) == ["install"]
    assert node.commands == [f"enable --no-reload {layout.TIMER}", "daemon-reload", f"start {layout.TIMER}"]
    assert os.stat(get_settings_path("keepalived")).st_mode & 0o777 == 0o600
    assert node.converge(settings) == []


def test_an_update_leaves_the_timer_and_the_drills_as_they_are(node: Node, settings: Settings) -> None:
    node.converge(settings)
    add_drill("keepalived", 5, has_passed=True)
    add_drill("keepalived", 7, has_passed=False)
    node.files[0]["content"] = "newer"
    assert (node.converge(settings), node.commands, files.read_text(layout.PROGRAM)) == (["update"], [], "newer")
    assert (node.converge({**settings, "accepted": ["single-link"]}), node.commands) == (["update"], [])
    drills: Any = read_drills("keepalived")
    assert (drills["last_at"], drills["last_passed_at"]) == (7, 5)


@pytest.mark.parametrize(("name", "directory"), [("keepalived", ""), ("keepalived-other", None)])
def test_metrics_at_a_former_place_go(node: Node, settings: Settings, root: Path, name: str, directory: Any) -> None:
    node.converge(settings)
    (root / "metrics" / "steadfast-keepalived.prom").touch()
    node.converge(settings if directory is None else {**settings, "metrics_directory": directory}, name)
    assert (list_files(root / "metrics"), list_names()) == ([], [name])


def test_the_command_goes_with_the_last_system(node: Node, settings: Settings, root: Path) -> None:
    node.converge(settings)
    node.converge({**settings, "system": "tomcat"})
    for name in ("steadfast-keepalived.prom", "steadfast-tomcat.prom", "other.prom"):
        (root / "metrics" / name).touch()
    installation.remove_command(node.run, "keepalived")
    assert list_files(root / "metrics") == ["other.prom", "steadfast-tomcat.prom"]
    assert node.converge({**settings, "system": "tomcat"}) == []
    installation.remove_command(node.run, "tomcat")
    assert (list_files(root), node.commands[0]) == (["other.prom"], f"disable --now {layout.TIMER}")


def test_the_compiled_code_of_a_failed_first_run_is_removed(node: Node) -> None:
    Path(layout.RUNTIME_DIR, "bytecode").mkdir()
    installation.remove_command(node.run, "keepalived")
    assert not os.path.exists(layout.RUNTIME_DIR)


def test_a_newer_file_is_refused(node: Node, settings: Settings) -> None:
    node.converge(settings)
    query: Any = {"name": "keepalived", "metrics_directory": ""}
    assert installation.read_installed(query)["errors"] == []
    Path(get_settings_path("keepalived")).write_text('{"format": 2}')
    (error,) = installation.read_installed(query)["errors"]
    assert "a newer version" in error


def test_a_directory_of_another_user_gets_no_command_and_stops_no_run(node: Node, settings: Settings) -> None:
    directory = os.path.dirname(layout.PROGRAM)
    os.makedirs(directory, exist_ok=True)
    os.chown(directory, 1234, 0)
    installed = installation.read_installed({"name": "keepalived", "metrics_directory": ""})
    assert (node.converge(settings), installed["errors"]) == ([], [])
    assert f"another user than root can change {directory}" in plan.list_warnings(installed, "")[0]


@pytest.mark.parametrize("value", ["metrics", "/", True, ["/a"], "/a\nb", 5])
def test_a_wrong_directory_is_refused(value: object) -> None:
    with pytest.raises(ValidationError, match=r"ha_metrics_directory: .* is not an absolute path"):
        plan.parse_metrics_directory(value)


def test_two_clusters_of_one_group_get_different_names() -> None:
    groups = {"web": ["a", "b", "c", "d"]}
    names = [plan.name_cluster("web", members, groups) for members in (["b", "a"], ["c", "d"], ["d", "c", "b", "a"])]
    assert names == ["web-a", "web-c", "web"]


@pytest.mark.parametrize(("unit", "former", "expected"), [("es", "a", "b"), ("other", "a", "a"), ("es", "", "b")])
def test_a_rotation_leaves_what_the_next_run_would_write(
    node: Node, settings: Settings, unit: str, former: str, expected: str
) -> None:
    node.converge({**settings, "system": "elasticsearch", "arguments": {"service_name": unit, "password": former}})
    replace_password("elasticsearch", "es", "b")
    arguments = {"service_name": unit, "password": expected}
    assert node.converge({**settings, "system": "elasticsearch", "arguments": arguments}) == []
