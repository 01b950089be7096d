# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data directories, with commits of a real node: whose they are, and every move between them."""

from __future__ import annotations

import itertools
import subprocess
from pathlib import Path

import pytest
from module_utils.host.accounts import ROOT
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import disk
from module_utils.systems.elasticsearch.read.identity import read_commit, read_identities

RECORDED = Path(__file__).parent / "recorded"
MEMBER, WAITING = ((RECORDED / f"{name}.segments").read_bytes() for name in ("member", "waiting"))


def run_checked(*command: str, **_options: object) -> str:
    return "" if command[0] == "sync" else subprocess.check_output(command, text=True)


def write_data_dir(directory: Path, shard: int = 0, commit: bytes = MEMBER) -> str:
    for name, data in (("_state/segments_1", commit), (f"indices/x/{shard}/docs", b"%d" % shard)):
        (directory / "nodes/0" / name).parent.mkdir(parents=True)
        (directory / "nodes/0" / name).write_bytes(data)
    (directory / "notes").touch()
    return str(directory)


def test_commits_of_a_real_node_are_read() -> None:
    identity = read_commit(MEMBER)
    assert (len(identity["node_id"]), identity["accepted"] > 0, identity["version"]) == (22, True, "7.17.28")
    assert [read_commit(data)["accepted"] for data in (WAITING, b"segments")] == [0, -1]


def test_every_move_and_its_reversal_keep_each_shard_once(tmp_path: Path) -> None:
    layouts = [names for size in (1, 2) for names in itertools.combinations(("a", "b", "a/inner"), size)]
    for number, (before, after) in enumerate(itertools.product(layouts, repeat=2)):
        root = tmp_path / str(number)
        old = [write_data_dir(root / name, shard) for shard, name in enumerate(before)]
        new = [str(root / name) for name in after]
        for sources, targets in ((old, new), (new, old)):
            with disk.move_data(disk.plan_moves(sources, targets)[0], run_checked, ROOT):
                pass
            paths = list(root.rglob("docs"))
            assert sorted(int(path.read_text()) for path in paths) == list(range(len(old))), (before, after)
            assert {str(path.parents[5]) for path in paths} <= set(read_identities(targets))
        assert all(Path(directory, "notes").exists() for directory in old)


def test_a_failed_copy_leaves_the_data_in_the_old_directory(tmp_path: Path) -> None:
    def run_with_full_disk(*command: str, **_options: object) -> str:
        run_checked(*command)
        raise ValidationError("No space left on device")

    old = write_data_dir(tmp_path / "a")
    with pytest.raises(ValidationError), disk.move_data({old: str(tmp_path / "b")}, run_with_full_disk, ROOT):
        pass
    assert [path.parents[5].name for path in tmp_path.rglob("docs")] == ["a"]


def test_data_in_the_new_directory_is_never_overwritten(tmp_path: Path) -> None:
    def make_commit(node: bytes, accepted: bytes) -> bytes:
        return b"\x07node_id\x01" + node + b"\x15last_accepted_version\x01" + accepted

    kinds = {"used": make_commit(b"a", b"7"), "stale": make_commit(b"a", b"5"), "other": make_commit(b"b", b"5")}
    used, stale, other = (write_data_dir(tmp_path / name, commit=data) for name, data in kinds.items())
    (tmp_path / "link").symlink_to(used)
    assert disk.plan_moves([used], [str(tmp_path / "link")]) == ({}, [])
    assert disk.plan_moves([used], [other]) == ({}, [used])
    with pytest.raises(ValidationError, match="a copy of"):
        disk.plan_moves([stale], [used])
    with pytest.raises(ValidationError, match="another node"):
        disk.plan_moves([used], [used, other])
    assert "the same shard" in disk.check_moves({stale: used}, lambda _command: (0, "", ""))[0]
