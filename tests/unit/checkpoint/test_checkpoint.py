# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checkpoint of a node, with real files and a stand-in for systemd."""

from __future__ import annotations

import json
import stat
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.checkpoints import find_unfinished
from module_utils.checkpoint import steps, store
from module_utils.checkpoint.types import ABSENT, ANY
from module_utils.host import systemd
from module_utils.pipeline.transaction.interface import hash_text
from module_utils.pipeline.transaction.way_back import build_restore
from module_utils.programs.stored import NewerFormatError

CHANGE: Any = {"id": "1", "hosts": ["n1", "n2"], "since": "noon", "notes": {}}


class Node:
    def __init__(self, directory: Path) -> None:
        self.conf = directory / "daemon.conf"
        self.conf.write_text("old")
        self.conf.chmod(0o640)
        self.new = directory / "daemon.d" / "new.conf"
        self.units = {"daemon.service": ["active", "enabled"], "new.path": ["inactive", "disabled"]}
        self.commands: list[str] = []
        self.log = ""

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        if command[1] == "show":
            blocks = ("Id={}\nActiveState={}\nUnitFileState={}".format(name, *self.units[name]) for name in self.units)
            return 0, "\n\n".join(blocks), ""
        if command[0] != "journalctl":
            self.commands.append(" ".join(command[1:]))
        return 0, self.log, ""

    def save(self, change: Any = CHANGE, **scope: Any) -> None:
        files = {str(self.conf): [hash_text("new")], str(self.new): [hash_text("new")]}
        steps.save_state(self.run, "x", change, {"files": files, "units": list(self.units), **scope})

    def change(self) -> None:
        self.conf.write_text("new")
        self.new.parent.mkdir()
        self.new.write_text("new")

    def compare(self) -> Any:
        return steps.compare_state(self.run, "x")

    def restore(self) -> None:
        steps.restore_state(self.run, "x", build_restore(self.compare(), ["daemon.service"]))


@pytest.fixture
def node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Node:
    monkeypatch.setattr(store, "DIRECTORY", str(tmp_path / "checkpoints"))
    monkeypatch.setattr(systemd, "STOP_MARK", str(tmp_path / "stopped-"))
    return Node(tmp_path)


def test_files_and_units_come_back_and_what_the_run_has_added_goes(node: Node) -> None:
    written_at = node.conf.stat().st_mtime_ns
    node.save()
    assert not node.compare()["has_changes"]
    node.change()
    node.units["new.path"] = ["active", "enabled"]
    node.restore()
    status = node.conf.stat()
    assert (node.conf.read_text(), stat.S_IMODE(status.st_mode), status.st_mtime_ns) == ("old", 0o640, written_at)
    assert not node.new.parent.exists()
    assert node.commands == ["stop new.path", "reset-failed new.path", "disable new.path"]


def test_only_root_can_read_it(node: Node) -> None:
    node.save()
    store.save_entry("x", "cib", b"secret")
    directory = Path(store.DIRECTORY)
    assert [stat.S_IMODE(path.stat().st_mode) for path in (directory, directory / "x")] == [0o700, 0o700]


def test_a_file_that_somebody_has_changed_since_is_named_and_stays(node: Node) -> None:
    node.save()
    node.change()
    restore = build_restore(node.compare())
    node.conf.write_text("by hand")
    steps.restore_state(node.run, "x", restore)
    assert (node.conf.read_text(), node.compare()["foreign"]) == ("by hand", [str(node.conf)])
    assert not node.new.exists()


@pytest.mark.parametrize("allowed", [ANY, ABSENT])
def test_a_file_that_the_run_composes_or_removes_comes_back(node: Node, allowed: str) -> None:
    node.save(files={str(node.conf): [allowed]})
    node.conf.unlink()
    if allowed == ANY:
        node.conf.symlink_to("/etc/passwd")
    node.restore()
    assert node.conf.read_text() == "old"


def test_a_later_plan_of_the_same_change_keeps_the_first_state(node: Node) -> None:
    node.save()
    store.save_entry("x", "live", b"first")
    node.change()
    node.save(files={str(node.conf): [hash_text("newer")]})
    store.save_entry("x", "live", b"second")
    node.conf.write_text("newer")
    node.restore()
    assert (node.conf.read_text(), store.read_entry("x", "live")) == ("old", b"first")


def test_another_change_replaces_the_checkpoint(node: Node) -> None:
    node.save()
    node.change()
    node.save({**CHANGE, "id": "2"})
    assert node.compare()["saved"][str(node.conf)] == hash_text("new")


def test_a_restored_file_counts_as_changed_until_the_way_back_has_ended(node: Node) -> None:
    """The controller may die before the daemon has loaded it."""
    node.save()
    node.change()
    node.restore()
    assert str(node.conf) in node.compare()["changed"]
    steps.mark_undone("x")
    assert (node.compare()["has_changes"], node.compare()["is_undoing"]) == (False, True)


def test_a_service_of_the_cluster_is_never_started(node: Node) -> None:
    node.units["nginx.service"] = ["active", "enabled"]
    node.save(units=[], boot_units=["nginx.service"])
    node.units["nginx.service"] = ["inactive", "disabled"]
    node.restore()
    assert node.commands == ["enable nginx.service"]


def test_the_log_has_neither_noise_nor_repetitions(node: Node) -> None:
    node.save(log_noise=["Printing"])
    node.log = "fails\nPrinting data\nfault\nfails\n"
    assert node.compare()["log"] == ["fault", "fails"]


def test_nothing_is_saved_without_a_checkpoint_and_nothing_stays_after_it(node: Node) -> None:
    store.save_entry("x", "cib", b"secret")
    assert not Path(store.DIRECTORY).exists()
    node.save()
    store.drop_checkpoint("x")
    assert not Path(store.DIRECTORY).exists()


def test_a_newer_format_is_refused(node: Node) -> None:
    node.save()
    index = Path(store.DIRECTORY, "x", "checkpoint.json")
    index.write_text(json.dumps({**json.loads(index.read_bytes()), "format": 2}))
    with pytest.raises(NewerFormatError):
        store.read_summaries()


@pytest.mark.parametrize(
    ("second", "hosts", "is_unfinished"),
    [
        ({}, ["n1", "n2"], True),
        (None, ["n1"], True),
        (None, ["n1", "n2"], False),
        ({"id": "0"}, ["n1", "n2"], False),
    ],
    ids=["on both", "one is down", "one has dropped it", "one has an older one"],
)
def test_a_change_is_unfinished_only_while_all_its_hosts_have_it(
    second: Any, hosts: list[str], is_unfinished: bool
) -> None:
    first: Any = {**CHANGE, "has_changes": True, "is_kept": False}
    summaries = {"n1": first} if second is None else {"n1": first, "n2": {**first, "has_changes": False, **second}}
    assert bool(find_unfinished(summaries, hosts)) == is_unfinished
    assert not find_unfinished({host: {**entry, "is_kept": True} for host, entry in summaries.items()}, hosts)
