# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keys and backups on the controller are not lost with a job of AWX, and do not get into git."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from module_utils.host.git import ignore_in_git
from module_utils.pipeline.variables.controller import check_lasting, is_lost_with_job

CONTAINER = """\
overlay / overlay rw 0 0
tmpfs /run tmpfs rw 0 0
/dev/sda1 /runner xfs rw 0 0
files:/ha /srv/our\\040files nfs4 rw 0 0
files:/ca /runner/project/authority nfs4 rw 0 0
"""


@pytest.mark.parametrize(
    ("directory", "is_lost"),
    [
        ("/runner/project/backup", True),
        ("/tmp/awx_7/project/backup", True),
        ("/srv/backup", True),
        ("/run/backup", True),
        ("/srv/our files/backup", False),
        ("/runner/project/authority", False),
    ],
)
def test_only_a_volume_outlasts_the_container_of_a_job(directory: str, is_lost: bool) -> None:
    assert is_lost_with_job(Path(directory), Path("/tmp/awx_7"), CONTAINER) == is_lost


def test_a_job_without_a_container_loses_only_its_own_directory() -> None:
    mounts = "/dev/sda1 / ext4 rw 0 0\n"
    assert is_lost_with_job(Path("/tmp/awx_7/project"), Path("/tmp/awx_7"), mounts)
    assert not is_lost_with_job(Path("/tmp/awx_77"), Path("/tmp/awx_7"), mounts)


def test_only_a_job_of_awx_is_refused(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert not check_lasting("ha_backup", "backup")
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", str(tmp_path))
    (error,) = check_lasting("ha_backup", "backup")
    assert error.startswith("ha_backup: ")


def test_git_adds_no_ignored_file_and_keeps_the_lines_of_the_user(tmp_path: Path) -> None:
    (tmp_path / ".gitignore").write_text("*.log")
    for _ in range(2):
        ignore_in_git(str(tmp_path), "*.key")
    for name in ("ca.key", "ca.crt", "run.log"):
        (tmp_path / name).touch()
    script = "git init --quiet && git add . && git ls-files"
    added = subprocess.run(["sh", "-c", script], cwd=tmp_path, check=True, capture_output=True, text=True).stdout
    assert added.split() == [".gitignore", "ca.crt"]
    assert (tmp_path / ".gitignore").read_text().count("*.key") == 1
