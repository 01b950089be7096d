# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files of notify.d are called."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from module_utils.daemon.host.process.notifydir import HookScan, find_hooks


def write_hook(directory: Path, name: str, mode: int = 0o755) -> str:
    path = directory / "notify.d" / name
    path.parent.mkdir(exist_ok=True)
    path.write_text("#!/bin/sh\n")
    path.chmod(mode)
    return str(path)


def test_no_directory_no_hooks(tmp_path: Path) -> None:
    assert find_hooks(str(tmp_path)) == HookScan()


def test_by_name_and_only_programs(tmp_path: Path) -> None:
    last = write_hook(tmp_path, "90-mail.py")
    first = write_hook(tmp_path, "10-script", 0o700)
    write_hook(tmp_path, "README", 0o644)
    (tmp_path / "notify.d" / "50-directory").mkdir()
    assert find_hooks(str(tmp_path)) == HookScan((first, last))


@pytest.mark.parametrize("name", [".hidden", "mail~", "mail.bak", "mail.rpmsave", "mail.dpkg-old", "mail.swp"])
def test_leftovers_of_editors_and_packages_are_ignored(tmp_path: Path, name: str) -> None:
    write_hook(tmp_path, name)
    assert find_hooks(str(tmp_path)) == HookScan()


@pytest.mark.parametrize("mode", [0o775, 0o757])
def test_a_hook_that_others_may_change_is_skipped_and_reported(tmp_path: Path, mode: int) -> None:
    good = write_hook(tmp_path, "10-good")
    bad = write_hook(tmp_path, "20-bad", mode)
    scan = find_hooks(str(tmp_path))
    assert scan.hooks == (good,)
    (problem,) = scan.problems
    assert problem.startswith(f"{bad} may be changed by others than its owner (mode {mode:04o}): 20-bad is not called")


def test_a_directory_that_others_may_change_holds_no_hooks(tmp_path: Path) -> None:
    write_hook(tmp_path, "10-good")
    (tmp_path / "notify.d").chmod(0o777)
    scan = find_hooks(str(tmp_path))
    assert scan.hooks == ()
    assert "no hook in it is called" in scan.problems[0]


@pytest.mark.needs_root
def test_a_hook_of_another_user_is_not_called(tmp_path: Path) -> None:
    path = write_hook(tmp_path, "10-theirs")
    if os.geteuid() != 0:
        pytest.skip("needs root")
    os.chown(path, 65534, 65534)
    assert find_hooks(str(tmp_path)).problems == (
        f"another user than root can change {path}: 10-theirs is not called. Correct that, and run 'hbctl reload'",
    )


def test_a_dangling_link_is_reported(tmp_path: Path) -> None:
    write_hook(tmp_path, "10-good")
    (tmp_path / "notify.d" / "20-gone").symlink_to(tmp_path / "nowhere")
    assert "20-gone is not called: No such file" in find_hooks(str(tmp_path)).problems[0]
