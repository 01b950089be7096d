# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy gives another account nothing that it did not have."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from module_utils.host.copies import copy_file, copy_tree


@pytest.fixture
def source(tmp_path: Path) -> Path:
    (tmp_path / "source/inner").mkdir(parents=True)
    (tmp_path / "source/inner/file").write_text("text")
    return tmp_path / "source"


def test_pipes_and_the_setuid_bit_are_left_out(source: Path, tmp_path: Path) -> None:
    os.mkfifo(source / "pipe")
    (source / "inner/file").chmod(0o4750)
    copy_tree(str(source), f"{tmp_path}/copy")
    assert os.listdir(tmp_path / "copy") == ["inner"]
    assert (tmp_path / "copy/inner/file").stat().st_mode & 0o7777 == 0o750


def test_nothing_is_written_through_a_link_in_the_target(source: Path, tmp_path: Path) -> None:
    for name in ("copy", "victim"):
        (tmp_path / name).mkdir()
    (tmp_path / "copy/inner").symlink_to(tmp_path / "victim")
    copy_tree(str(source), f"{tmp_path}/copy")
    assert os.listdir(tmp_path / "victim") == []


@pytest.mark.needs_root
def test_a_link_keeps_its_owner_and_so_does_its_target(source: Path, tmp_path: Path) -> None:
    (source / "link").symlink_to(source / "inner/file")
    os.lchown(source / "link", 1, 1)
    copy_tree(str(source), f"{tmp_path}/copy")
    link = tmp_path / "copy/link"
    assert (link.lstat().st_uid, link.stat().st_uid) == (1, 0)


def test_a_file_that_does_not_fit_is_not_copied(source: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "fstatvfs", lambda _descriptor: os.statvfs_result([1] * 10))
    with pytest.raises(OSError, match="no room"):
        copy_file(f"{source}/inner/file", f"{source}/copy")
    assert os.listdir(source) == ["inner"]
