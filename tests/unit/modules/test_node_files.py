# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module node_files, run as on a node, on real files."""

from __future__ import annotations

import base64
import importlib.util
import os
import stat
from pathlib import Path
from typing import Any

import pytest
from module_run import ROOT, run_module

CURRENT_USER = {"owner": str(os.getuid()), "group": str(os.getgid())}


def run_node_files(*files: dict[str, Any], check: bool = False) -> dict[str, Any]:
    """Return the result of the module for files of this user."""
    return run_module(
        "node_files",
        {"files": [{**CURRENT_USER, **file} for file in files], "_ansible_diff": True, "_ansible_check_mode": check},
    )


def read_mode(path: Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


def test_writes_what_differs_and_then_nothing(tmp_path: Path) -> None:
    directory, text, secret, old = (tmp_path / name for name in ("folder", "folder/text", "folder/secret", "old"))
    old.write_text("old\n")
    file_spec = (
        {"path": [str(directory), str(directory / "one/two")], "state": "directory", "mode": "0750"},
        {"path": str(text), "content": "grüße\n"},
        {"path": str(secret), "content": "x", "mode": "0600"},
        {"path": str(old), "state": "absent"},
    )
    names = [str(path) for path in (directory, directory / "one/two", text, secret, old)]

    # nothing is there yet: check mode tells the same as the run, and changes nothing
    check_result = run_node_files(*file_spec, check=True)
    assert (check_result["changed"], check_result["paths"]) == (True, names)
    assert [path.name for path in tmp_path.iterdir()] == ["old"]
    result = run_node_files(*file_spec)
    assert (result["changed"], result["paths"], result["diff"]) == (True, names, check_result["diff"])
    assert (text.read_text(), secret.read_text(), old.exists()) == ("grüße\n", "x", False)
    assert (read_mode(text), read_mode(secret)) == (0o644, 0o600)
    # missing parent directories are open to all, because other services may need them, too
    assert [read_mode(path) for path in (directory, directory / "one", directory / "one/two")] == [0o750, 0o755, 0o750]
    assert run_node_files(*file_spec)["paths"] == []

    # only the changed file is reported
    text.write_text("other\n")
    changed = run_node_files(*file_spec)
    assert changed["paths"] == [str(text)]
    assert changed["diff"] == [
        {"before": "other\n", "after": "grüße\n", "before_header": str(text), "after_header": str(text)}
    ]


@pytest.mark.parametrize("check", [True, False])
def test_permissions_alone_are_a_difference(tmp_path: Path, check: bool) -> None:
    path = tmp_path / "file"
    path.write_text("x")
    path.chmod(0o666)
    result = run_node_files({"path": str(path), "content": "x"}, check=check)
    assert result["paths"] == [str(path)]
    assert (result["diff"][0]["before"], result["diff"][0]["after"]) == ({"mode": "0666"}, {"mode": "0644"})
    assert read_mode(path) == (0o666 if check else 0o644)


def test_a_program_arrives_byte_by_byte(tmp_path: Path) -> None:
    program = bytes(range(256))
    file_spec = {"path": str(tmp_path / "program"), "content": base64.b64encode(program).decode(), "is_base64": True}
    assert run_node_files(file_spec)["changed"]
    assert (tmp_path / "program").read_bytes() == program
    assert not run_node_files(file_spec)["changed"]


def test_a_file_replaces_a_link_and_leaves_its_target(tmp_path: Path) -> None:
    (tmp_path / "target").write_text("theirs")
    (tmp_path / "file").symlink_to("target")
    assert run_node_files({"path": str(tmp_path / "file"), "content": "ours"})["changed"]
    assert not (tmp_path / "file").is_symlink()
    assert ((tmp_path / "file").read_text(), (tmp_path / "target").read_text()) == ("ours", "theirs")


def test_an_error_names_the_failed_file_and_the_written_files(tmp_path: Path) -> None:
    (tmp_path / "folder").mkdir()
    first = {"path": str(tmp_path / "first"), "content": ""}
    result = run_node_files(first, {"path": str(tmp_path / "folder"), "content": "x"})
    assert result["failed"]
    assert result["msg"] == f"{tmp_path}/folder: Is a directory. Written before it: {tmp_path}/first."


@pytest.mark.parametrize(("user", "has_advice"), [(1000, True), (0, False)])
def test_a_permission_error_suggests_become_unless_root(
    user: int, has_advice: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "collection"))
    spec = importlib.util.spec_from_file_location("node_files", ROOT / "plugins" / "modules" / "node_files.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    message = module.describe_error("/etc/hosts", PermissionError(13, "Permission denied"), user, [])
    assert message.startswith("/etc/hosts: Permission denied. ")
    assert ("become: true" in message) is has_advice


@pytest.mark.parametrize(("name", "mode"), [("postgres", 0o755), ("indices", 0o750), ("lost+found", 0o750)])
def test_a_directory_with_foreign_entries_keeps_its_mode(tmp_path: Path, name: str, mode: int) -> None:
    (tmp_path / name).mkdir()
    tmp_path.chmod(0o755)
    result = run_node_files({"path": str(tmp_path), "state": "directory", "mode": "0750", "entries": ["ind*"]})
    assert (read_mode(tmp_path), result["changed"]) == (mode, mode == 0o750)


def test_a_directory_without_a_mode_is_only_created(tmp_path: Path) -> None:
    tmp_path.chmod(0o710)
    assert not run_node_files({"path": str(tmp_path), "state": "directory"})["changed"]


@pytest.mark.parametrize("is_recursive", [False, True])
def test_content_is_removed_only_on_request(tmp_path: Path, is_recursive: bool) -> None:
    (tmp_path / "build/source").mkdir(parents=True)
    run_node_files({"path": str(tmp_path / "build"), "state": "absent", "is_recursive": is_recursive})
    assert (tmp_path / "build").exists() is not is_recursive


@pytest.mark.needs_root
def test_the_link_of_a_service_account_gives_it_no_directory(tmp_path: Path) -> None:
    for name in ("data", "victim"):
        (tmp_path / name).mkdir()
    os.chown(tmp_path / "data", 4711, 4711)
    (tmp_path / "data/logs").symlink_to(tmp_path / "victim")
    result = run_node_files(
        {"path": str(tmp_path / "data/logs"), "state": "directory", "owner": "4711", "mode": "0750"}
    )
    assert (tmp_path / "victim").stat().st_uid == 0
    assert "is a link" in result["msg"]
