# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which directories the plan refuses."""

from __future__ import annotations

import getpass
from pathlib import Path

import pytest
from module_utils.host.directories import DirectoryNeed, check_directory, require_trusted


@pytest.mark.parametrize(
    ("names", "mode", "is_refused"),
    [
        (["passwd"], 0o755, True),
        ([".hidden", "web.conf"], 0o755, True),
        (["passwd"], 0o750, False),
        (["web.conf", "lost+found"], 0o755, False),
        (["former.conf", "notes"], 0o755, False),
    ],
)
def test_foreign_entries_are_refused_if_the_mode_has_to_change(
    tmp_path: Path, names: list[str], mode: int, is_refused: bool
) -> None:
    for name in names:
        (tmp_path / name).touch()
    tmp_path.chmod(mode)
    need = DirectoryNeed(
        variable="web_dir",
        path=str(tmp_path),
        kind="exact",
        entries=["web.*"],
        adopted_with="former.conf",
        owner=getpass.getuser(),
        mode="0750",
    )
    assert [names[0] in error for error in check_directory(need)] == ([True] if is_refused else [])


@pytest.mark.needs_root
@pytest.mark.parametrize(("mode", "is_refused"), [(0o755, True), (0o1777, False)])
def test_a_shared_directory_is_used_if_the_service_can_write_it(tmp_path: Path, mode: int, is_refused: bool) -> None:
    (tmp_path / "syslog").touch()
    tmp_path.chmod(mode)
    need = DirectoryNeed(variable="web_log_dir", path=str(tmp_path), kind="writable", owner="daemon")
    assert bool(check_directory(need)) is is_refused


def test_root_builds_in_no_directory_that_others_can_create(tmp_path: Path) -> None:
    tmp_path.chmod(0o1777)
    (need,) = require_trusted(web_build_dir=f"{tmp_path}/build")
    assert "another user can change" in check_directory(need)[0]
