# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories beside this file have what each release has written. It opens whole, and a newer file is refused."""

from __future__ import annotations

import dataclasses
import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.host import state as daemon_state
from module_utils.daemon.protocol.persistent_state import PersistentState
from module_utils.drill.report.schema import check_report
from module_utils.node import stored as node_files
from module_utils.programs.stored import NewerFormatError
from module_utils.systems.elasticsearch.config.service import Service
from module_utils.systems.elasticsearch.read.previous import locate_previous, read_previous
from module_utils.systems.redis_cluster.config.backups import list_backups
from module_utils.systems.redis_cluster.programs import guard
from module_utils.systems.tomcat.read import drains
from module_utils.systems.tomcat.read import state as tomcat_state
from module_utils.uninstall import record
from module_utils.uninstall.record import check_version

from plugins.plugin_utils.drill.store import load_progress

HERE = Path(__file__).parent
NEWER = '{"format": 2, "unknown": []}'


def read_drains(path: Path) -> object:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(drains, "TEMPORARY_FILE", str(path))
        return drains.read_temporary_drains()


#: file -> its reader, which returns the content as plain data
READERS: dict[str, Callable[[Path], Any]] = {
    "record.json": lambda path: dataclasses.asdict(record.parse_record(path.read_text())),
    "node.json": lambda path: node_files.parse_record(path.read_text()),
    "openings.json": lambda path: node_files.parse_openings(path.read_text()),
    "expected.json": lambda path: tomcat_state.read_record(str(path)),
    "drains.json": read_drains,
}


def list_files(*names: str) -> list[Any]:
    paths = sorted(path for name in names for path in HERE.glob(f"*/{name}"))
    assert paths
    return [pytest.param(path, id=f"{path.parent.name}/{path.name}") for path in paths]


def is_contained(stored: Any, opened: Any) -> bool:
    """A reader may add keys with their defaults. It drops only keys that say nothing about the node."""
    if isinstance(stored, dict):
        return all(
            key in opened and is_contained(stored[key], opened[key])
            for key in stored.keys() - {"before_stop", "is_by_cluster"}
        )
    return bool(stored == opened)


@pytest.mark.parametrize("path", list_files(*READERS))
def test_a_file_of_a_release_opens_whole(path: Path) -> None:
    stored = json.loads(path.read_text())
    assert stored
    assert is_contained(stored, READERS[path.name](path))


@pytest.mark.parametrize("name", READERS)
def test_a_newer_file_is_neither_damaged_nor_empty(name: str, tmp_path: Path) -> None:
    (tmp_path / name).write_text(NEWER)
    with pytest.raises(NewerFormatError, match="has format 2"):
        READERS[name](tmp_path / name)


def test_a_newer_record_stops_a_run_before_any_change() -> None:
    Path(record.RECORD_DIR).mkdir(exist_ok=True)
    Path(record.RECORD_DIR, "record.json").write_text(NEWER)
    [error] = check_version("keepalived")
    assert "do not remove" in error


def test_a_newer_file_of_a_change_is_refused(tmp_path: Path) -> None:
    service = Service(work_dir=str(tmp_path))
    path = Path(locate_previous(service))
    path.parent.mkdir()
    path.write_text(NEWER)
    with pytest.raises(NewerFormatError):
        read_previous(service)
    assert path.read_text() == NEWER


@pytest.mark.parametrize("path", list_files("memory.json"))
def test_heartbeat_remembers_the_peers_of_a_release(path: Path) -> None:
    [(peer, macs)] = json.loads(path.read_text())["macs"].items()
    assert daemon_state.load_memory(str(path.parent), 0).macs == {peer: set(macs)}
    assert daemon_state.list_newer_files(str(path.parent), str(path.parent)) == []


@pytest.mark.parametrize("path", list_files("services.json"))
def test_heartbeat_knows_the_services_that_a_release_has_started(path: Path, tmp_path: Path) -> None:
    saved = daemon_state.load_services(str(path.parent))
    assert ([service.name for service in saved.services], saved.addresses) == (["nginx"], ("192.0.2.10",))
    daemon_state.save_services(str(tmp_path), saved)
    assert daemon_state.load_services(str(tmp_path)) == saved


def test_heartbeat_starts_without_a_newer_file_and_names_it(tmp_path: Path) -> None:
    daemon_state.save_memory(str(tmp_path), PersistentState(is_drained=True))
    path = tmp_path / daemon_state.MEMORY
    path.write_text(path.read_text().replace('"format": 1', '"format": 2'))
    assert daemon_state.load_memory(str(tmp_path), 0) == PersistentState()
    assert daemon_state.list_newer_files(str(tmp_path), str(tmp_path)) == [str(path)]


@pytest.mark.parametrize("path", list_files("guard.json"))
def test_the_guard_refuses_by_the_record_of_a_release(path: Path, tmp_path: Path) -> None:
    shutil.copy(path, tmp_path)
    assert guard.has_lost_writes(str(tmp_path))
    assert "instance 7000" in guard.find_refusal(str(tmp_path))


def test_the_guard_refuses_a_start_beside_a_newer_record(tmp_path: Path) -> None:
    (tmp_path / guard.RECORD).write_text(NEWER)
    (tmp_path / "redis.conf").touch()
    assert guard.main(["start", str(tmp_path), str(tmp_path / "redis.conf")]) == 1
    assert guard.main(["stop", str(tmp_path), str(tmp_path / "redis.conf")]) == 0
    assert (tmp_path / guard.RECORD).read_text() == NEWER


@pytest.mark.parametrize("path", list_files("report.json"))
def test_the_report_of_a_release_opens(path: Path) -> None:
    assert check_report(json.loads(path.read_text()))["runs"]


@pytest.mark.parametrize("path", list_files("shards.json"))
def test_a_backup_of_a_release_is_found_with_all_its_snapshots(path: Path, tmp_path: Path) -> None:
    shutil.copy(path, tmp_path)
    snapshots = [tmp_path / f"db{number}-7000.rdb" for number in (1, 2, 3)]
    for snapshot in snapshots:
        snapshot.touch()
    (backup,) = list_backups(str(tmp_path), lambda name: Path(name).read_bytes())
    assert (backup["files"], backup["errors"]) == (list(map(str, snapshots)), [])


@pytest.mark.parametrize("path", list_files("former.json"))
def test_elasticsearch_knows_where_a_release_has_left_a_node(path: Path, tmp_path: Path) -> None:
    service = Service(work_dir=str(tmp_path))
    Path(service.backup_dir).mkdir()
    shutil.copy(path, locate_previous(service))
    assert read_previous(service) == json.loads(path.read_text())


@pytest.mark.parametrize("path", list_files("state.json"))
def test_a_game_day_of_a_release_goes_on(path: Path) -> None:
    assert load_progress(str(path.parent)) == json.loads(path.read_text())
