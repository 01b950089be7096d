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

ME = {"owner": str(os.getuid()), "group": str(os.getgid())}


def run(*files: dict[str, Any], check: bool = False) -> dict[str, Any]:
    """What the module answers for files of this user."""
    return run_module(
        "node_files", {"files": [{**ME, **file} for file in files], "_ansible_diff": True, "_ansible_check_mode": check}
    )


def mode(path: Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


def test_writes_what_differs_and_then_nothing(tmp_path: Path) -> None:
    folder, text, secret, old = (tmp_path / name for name in ("folder", "folder/text", "folder/secret", "old"))
    old.write_text("old\n")
    wanted = (
        {"path": [str(folder), str(folder / "one/two")], "state": "directory", "mode": "0750"},
        {"path": str(text), "content": "grüße\n"},
        {"path": str(secret), "content": "x", "mode": "0600"},
        {"path": str(old), "state": "absent"},
    )
    names = [str(path) for path in (folder, folder / "one/two", text, secret, old)]

    # nothing is there yet: check mode tells the same as the run, and changes nothing
    foretold = run(*wanted, check=True)
    assert (foretold["changed"], foretold["paths"]) == (True, names)
    assert [path.name for path in tmp_path.iterdir()] == ["old"]
    done = run(*wanted)
    assert (done["changed"], done["paths"], done["diff"]) == (True, names, foretold["diff"])
    assert (text.read_text(), secret.read_text(), old.exists()) == ("grüße\n", "x", False)
    assert (mode(text), mode(secret)) == (0o644, 0o600)
    # what lies above a folder is made with it, and the same way
    assert [mode(path) for path in (folder, folder / "one", folder / "one/two")] == [0o750] * 3
    assert run(*wanted)["paths"] == []

    # one that changed is the only one that is told
    text.write_text("other\n")
    changed = run(*wanted)
    assert changed["paths"] == [str(text)]
    assert changed["diff"] == [
        {"before": "other\n", "after": "grüße\n", "before_header": str(text), "after_header": str(text)}
    ]


@pytest.mark.parametrize("check", [True, False])
def test_permissions_alone_are_a_difference(tmp_path: Path, check: bool) -> None:
    path = tmp_path / "file"
    path.write_text("x")
    path.chmod(0o666)
    done = run({"path": str(path), "content": "x"}, check=check)
    assert done["paths"] == [str(path)]
    assert (done["diff"][0]["before"], done["diff"][0]["after"]) == ({"mode": "0666"}, {"mode": "0644"})
    assert mode(path) == (0o666 if check else 0o644)


def test_a_program_arrives_byte_by_byte(tmp_path: Path) -> None:
    program = bytes(range(256))
    wanted = {"path": str(tmp_path / "program"), "content": base64.b64encode(program).decode(), "is_base64": True}
    assert run(wanted)["changed"]
    assert (tmp_path / "program").read_bytes() == program
    assert not run(wanted)["changed"]


def test_a_file_replaces_a_link_and_leaves_its_target(tmp_path: Path) -> None:
    (tmp_path / "target").write_text("theirs")
    (tmp_path / "file").symlink_to("target")
    assert run({"path": str(tmp_path / "file"), "content": "ours"})["changed"]
    assert not (tmp_path / "file").is_symlink()
    assert ((tmp_path / "file").read_text(), (tmp_path / "target").read_text()) == ("ours", "theirs")


def test_says_which_file_could_not_be_written_and_what_was(tmp_path: Path) -> None:
    (tmp_path / "folder").mkdir()
    first = {"path": str(tmp_path / "first"), "content": ""}
    done = run(first, {"path": str(tmp_path / "folder"), "content": "x"})
    assert done["failed"]
    assert done["msg"] == f"{tmp_path}/folder: Is a directory. Written before it: {tmp_path}/first."


@pytest.mark.parametrize(("user", "has_advice"), [(1000, True), (0, False)])
def test_who_is_not_root_is_told_how_to_become_it(user: int, has_advice: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(str(ROOT / "collection"))
    spec = importlib.util.spec_from_file_location("node_files", ROOT / "plugins" / "modules" / "node_files.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    said = module.describe_error("/etc/hosts", PermissionError(13, "Permission denied"), user, [])
    assert said.startswith("/etc/hosts: Permission denied. ")
    assert ("become: true" in said) is has_advice
