# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only what a system has brought goes."""

from __future__ import annotations

import fnmatch
import json
import os
import stat
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import pytest
from module_utils.host import mounts, systemd
from module_utils.host.directories import DirectoryNeed
from module_utils.host.process import HostError
from module_utils.node import layout
from module_utils.node.uninstall import plan_undo
from module_utils.uninstall import apply, packages, record
from module_utils.uninstall.removal import Uninstall
from module_utils.uninstall.types import Footprint

OURS = "# Ansible managed: role steadfast.ha.web\n"
STEPS = (apply.prepare_stop, apply.stop_system, apply.remove_system, apply.finish_uninstall)


@dataclass
class Machine:
    """Has real files. All commands are simulated."""

    root: Path
    running: set[str] = field(default_factory=set)
    addresses: list[str] = field(default_factory=list)

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        output = ""
        if command[0] == "ip":
            entries = [{"local": address, "prefixlen": 24} for address in self.addresses]
            output = json.dumps([{"ifname": "eth0", "addr_info": entries}])
        elif "--property=Id,LoadState" in command:
            output = "LoadState=loaded"
        elif "show" in command:
            names = [name for word in command for name in fnmatch.filter(self.running, word)]
            output = "".join(f"Id={name}\nActiveState=active\n\n" for name in names)
        elif "stop" in command:
            self.running.discard(command[-1])
        elif "reload-or-restart" in command:
            self.running.add(command[-1])
        return 0, output, ""

    def write(self, files: dict[str, str]) -> None:
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)

    def read(self) -> dict[str, str]:
        return {str(path.relative_to(self.root)): path.read_text() for path in self.root.rglob("*") if path.is_file()}

    def record(self, system: str = "web", **fields: Any) -> Footprint:
        for key in {
            "paths",
            "secrets",
            "data",
            "data_entries",
            "package_paths",
            "package_data",
            "shared_paths",
            "backups",
            "cluster_paths",
        }.intersection(fields):
            fields[key] = [f"{self.root}/{name}" for name in fields[key]]
        record.record_system(self.run, system, Footprint(**fields))
        return Footprint(**fields)

    def open(self, deletes_data: bool = False) -> Uninstall:
        return Uninstall(self.run, record.read_record(), "web", deletes_data)

    def uninstall(self, steps: int = len(STEPS), deletes_data: bool = False) -> None:
        for step in STEPS[:steps]:
            step(self.open(deletes_data))


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Machine:
    monkeypatch.setattr(record, "RECORD_DIR", str(tmp_path / "record"))
    monkeypatch.setattr(systemd, "STOP_MARK", str(tmp_path / "stopped-"))
    return Machine(tmp_path / "root")


@pytest.mark.parametrize("interrupted_after", range(len(STEPS)))
def test_the_former_daemon_runs_with_its_former_files(machine: Machine, interrupted_after: int) -> None:
    machine.write({"etc/conf": "mine"})
    machine.running.add("web.service")
    for _run in range(2):
        machine.record(units=["web.service"], paths=["etc/conf", "new/*.sh"])
        machine.write({"etc/conf": OURS, "etc/conf.2026-01-01@12:00:00~": "mine", "new/check.sh": ""})
    machine.write({"new/notes": "later"})
    machine.uninstall(interrupted_after)
    machine.uninstall()
    assert (machine.read(), machine.running) == ({"etc/conf": "mine", "new/notes": "later"}, {"web.service"})
    assert not Path(record.RECORD_DIR).exists()


def test_a_former_daemon_that_was_stopped_since_stays_stopped(machine: Machine) -> None:
    machine.running.add("web.service")
    machine.record(units=["web.service"])
    machine.running.clear()
    machine.uninstall()
    assert not machine.running


@pytest.mark.parametrize("is_watched", [True, False])
def test_a_unit_that_does_not_stop_is_killed_unless_that_resets_the_machine(machine: Machine, is_watched: bool) -> None:
    machine.record(units=["web.service"], watchdog_units=["sbd.service"])
    machine.running |= {"web.service", *(["sbd.service"] if is_watched else [])}
    uninstall = machine.open()
    # The stop with a time limit has no effect.
    uninstall = replace(uninstall, run=lambda command: machine.run(["true"] if command[0] == "timeout" else command))
    if is_watched:
        with pytest.raises(HostError, match=r"sbd\.service would reset this node"):
            apply.stop_system(uninstall)
    else:
        apply.stop_system(uninstall)
    assert ("web.service" in machine.running) == is_watched


def test_data_goes_only_on_request_and_backups_never(machine: Machine) -> None:
    machine.record(
        paths=["home"],
        secrets=["home/data/key"],
        data=["home/data"],
        data_entries=["home/data/*"],
        backups=["home/data/saved"],
    )
    machine.write({"home/data/key": "", "home/data/rows": "1", "home/data/saved/rows": "1"})
    machine.uninstall()
    assert set(machine.read()) == {"home/data/rows", "home/data/saved/rows"}
    machine.uninstall(deletes_data=True)
    assert set(machine.read()) == {"home/data/saved/rows"}


def test_data_of_others_is_never_deleted(machine: Machine) -> None:
    machine.write({"srv/mine": "1"})
    machine.record(data=["srv", "data"], data_entries=["srv/*", "data/*"])
    machine.record("db", data=["data/db"])
    machine.write({"data/rows": "1", "data/db/rows": "1"})
    machine.uninstall(deletes_data=True)
    assert set(machine.read()) == {"srv/mine", "data/db/rows"}


def test_without_an_early_record_only_files_with_our_header_go(machine: Machine) -> None:
    machine.write({"conf": OURS, "key": "unknown"})
    machine.running.add("web.service")
    machine.record(units=["web.service"], paths=["conf", "key"])
    assert f"{machine.root}/key" in machine.open().find_removal()["notes"][0]
    machine.uninstall()
    assert (machine.read(), machine.running) == ({"key": "unknown"}, set())


def test_a_cluster_that_was_there_before_is_foreign(machine: Machine) -> None:
    machine.write({"key": "theirs"})
    machine.running.add("web.service")
    machine.record(units=["web.service"], cluster_paths=["key"])
    assert machine.open().entry.is_foreign


def test_addresses_of_the_machine_and_of_other_systems_stay(machine: Machine) -> None:
    machine.addresses = ["192.0.2.1"]
    machine.record(addresses=["192.0.2.1", "192.0.2.2", "2001:DB8:0::3/64"])
    machine.record("successor", addresses=["192.0.2.2"])
    machine.addresses += ["192.0.2.2", "2001:db8::3"]
    assert machine.open().list_vips() == ["2001:db8::3"]
    machine.running.add("pacemaker.service")
    assert machine.open().list_vips() == []


def test_secrets_go_with_their_copies_but_not_from_a_running_daemon(machine: Machine) -> None:
    footprint = machine.record(units=["web.service"], secrets=["key"])
    machine.write({"key": "1", "key.20260101T120000": "1", "conf": ""})
    machine.running.add("web.service")
    with pytest.raises(HostError, match="still runs"):
        apply.remove_secrets(machine.run, "web", footprint)
    machine.running.clear()
    apply.remove_secrets(machine.run, "web", footprint)
    assert set(machine.read()) == {"conf"}


@pytest.mark.parametrize(
    ("later", "going"),
    [
        ("kernel\t\t\t\tinstall installed", ["java", "web"]),
        ("shop\t\tjre\t\tinstall installed", ["web"]),
        ("shop\t\tjre | libc\t\tinstall installed", ["java", "web"]),
        ("shop\t\t(web or other)\t\tinstall installed", []),
        ("web\t\tjre\t\thold installed", []),
    ],
)
@pytest.mark.parametrize("request_name", ["web=1:2.3", "web-2.3", "@web:2"])
def test_packages(request_name: str, later: str, going: list[str]) -> None:
    lines = [f"{line}\t\tinstall installed" for line in ("libc\t\t", "java\tjre\tlibc", "web\t\tjre,libc")]
    installed = packages.parse_packages("\n".join([*lines, later]))
    assert packages.find_unneeded(installed, packages.find_brought(installed, [request_name], ["libc"])) == going


@pytest.mark.parametrize(("data", "is_at_risk"), [("/var/lib/redis/7000", True), ("/var/lib/other/7000", False)])
def test_a_package_that_would_delete_the_data(data: str, is_at_risk: bool) -> None:
    assert packages.may_delete("rm -rf /var/lib/redis", data) is is_at_risk


def test_the_role_node_keeps_what_others_need() -> None:
    settings = {"own": "1", "shared": "1", "declared": "1"}
    rule = {"rule web_t:permissive": "on"}
    needs = {"web": {"sysctl": {"own": "1", "shared": "1"}, "selinux": rule}, "db": {"sysctl": {"shared": "1"}}}
    state: Any = {
        "record": {
            "needs": {"wanted": needs},
            "sysctl": {"wanted": settings, "before": dict.fromkeys(settings, "0")},
            "selinux": {"wanted": rule, "before": dict.fromkeys(rule, "")},
            "hosts": {"wanted": {"rows": ["192.0.2.1 both", "192.0.2.2 web2"]}},
        },
        "sysctl": settings,
        "selinux": {"now": rule, "local": rule, "aliases": {}},
        "has_selinux": True,
        "programs": ["semanage"],
        "files": {},
        "daemons": [],
    }
    others = {"db": Footprint(members=["both"])}
    hosts, sysctl, selinux, _needs = plan_undo(state, "web", Footprint(members=["both", "web2"]), others)
    assert hosts["wanted"] == {"rows": ["192.0.2.1 both"]}
    assert sysctl["commands"] == [["sysctl", "--write", "own=0"]]
    assert selinux["commands"][0][:2] == ["semodule", "--remove"]


def test_the_opening_for_ssh_stays() -> None:
    openings = [{"name": port, "protocol": "tcp", "ports": [port], "systems": []} for port in ("22", "80")]
    files = {layout.FIREWALL_TOOL: "tool", layout.OPENINGS: json.dumps({"openings": openings})}
    state: Any = {"record": {}, "daemons": [], "connection": {}, "files": files}
    (change,) = plan_undo(state, "web", Footprint(), {})
    assert json.loads(change["files"][layout.OPENINGS])["openings"] == openings[:1]


def test_a_socket_that_the_node_had_is_left_alone(machine: Machine) -> None:
    machine.write({"etc/web.conf": "theirs"})
    os.mknod(machine.root / "etc/socket", stat.S_IFSOCK)
    machine.record(paths=["etc/*"])
    machine.uninstall()
    assert (machine.root / "etc/socket").is_socket()


@pytest.mark.parametrize("state", ["failed", "auto-restart"])
def test_a_former_unit_that_ends_at_once_is_an_error(
    machine: Machine, monkeypatch: pytest.MonkeyPatch, state: str
) -> None:
    monkeypatch.setattr("time.sleep", lambda _seconds: None)
    machine.record()
    record.record_predecessors(run := machine.run, "web", ["a.service", "b.service"])
    with monkeypatch.context() as patch:
        reply = (0, f"Id=a.service\nSubState={state}", "")
        patch.setattr(machine, "run", lambda words: reply if "--property=Id,SubState" in words else run(words))
        with pytest.raises(HostError, match=r"a\.service"):
            machine.uninstall()
    assert "b.service" in machine.running
    machine.uninstall()
    assert not Path(record.RECORD_DIR).exists()


@pytest.mark.parametrize(
    ("point", "deletes_data"), [("base/shop/uploads", False), ("base/logs/old", True), ("base/other", True)]
)
def test_a_mount_is_named_and_nothing_is_deleted(
    machine: Machine, monkeypatch: pytest.MonkeyPatch, point: str, deletes_data: bool
) -> None:
    machine.record(paths=["a.conf", "base/shop"], data=["base"], data_entries=["base/logs"])
    files = {"a.conf": "", f"{point}/photo": "1"}
    machine.write(files)
    monkeypatch.setattr(mounts, "read_mounts", lambda: {machine.root / point: "nfs"})
    with pytest.raises(HostError, match=f"mounted at {machine.root}/{point}"):
        machine.uninstall(deletes_data=deletes_data)
    assert machine.read() == files


def test_only_our_entries_go_from_a_disk(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    machine.write({"disk/lost+found/#12": "1"})
    (machine.root / "disk/postgres").mkdir()
    monkeypatch.setattr(mounts, "read_mounts", lambda: {machine.root / "disk": "ext4"})
    machine.record(data=["disk"], data_entries=["disk/indices"])
    machine.write({"disk/postgres/table": "1", "disk/indices/0": "1"})
    assert "postgres" in machine.open(deletes_data=True).find_removal()["notes"][0]
    machine.uninstall(deletes_data=True)
    assert set(machine.read()) == {"disk/lost+found/#12", "disk/postgres/table"}


def test_a_shared_unit_with_a_later_site_goes_on(machine: Machine) -> None:
    machine.record(units=["web.service"], shared_units=["web.service"], paths=["sites/ours"], shared_paths=["sites/*"])
    machine.running.add("web.service")
    machine.write({"sites/ours": ""})
    assert machine.open().find_removal()["units"] == ["web.service"]
    machine.write({"sites/wiki": ""})
    machine.uninstall()
    assert machine.running == {"web.service"}


@pytest.mark.parametrize("use", ["", "running", "enabled", "other unit", "data", "edited", "mount"])
def test_a_package_stays_if_something_else_uses_it(machine: Machine, monkeypatch: pytest.MonkeyPatch, use: str) -> None:
    root = machine.root
    machine.record(packages=["db"], package_data=["lib"])
    machine.write(
        {
            "db.service": "",
            "server": "",
            "db.conf": "x" if use == "edited" else "",
            "lib/dump": "x" if use == "data" else "",
            "cache/a": "",
        }
    )
    wanted = {"enabled": "db.service", "other unit": "shop.service"}.get(use, "none.service")
    machine.write({f"multi-user.target.wants/{wanted}": ""})
    answers = {
        "${Provides}": "db\t\t\t\tinstall installed",
        "db-fsys": f"db\n {root}/db.service\n {root}/db.conf\n {root}/server",
        "Conffiles": f" {root}/db.conf d41d8cd98f00b204e9800998ecf8427e",
        "postrm": f"rm -rf {root}/cache" if use == "mount" else f"rm -rf {root}/lib",
        "FragmentPath": (
            f"Id=db.service\nActiveState={'active' if use == 'running' else 'inactive'}\n"
            f"FragmentPath={root}/db.service\n\n"
            f"Id=shop.service\nActiveState=inactive\nExecStart={{ path={root}/server ; }}"
        ),
    }
    run = machine.run

    def answer(command: Sequence[str]) -> tuple[int, str, str]:
        return next(((0, text, "") for word, text in answers.items() if word in " ".join(command)), run(command))

    monkeypatch.setattr(machine, "run", answer)
    monkeypatch.setattr(packages, "detect_os_family", lambda: "Debian")
    monkeypatch.setattr(systemd, "ADMIN_DIR", str(root))
    monkeypatch.setattr(mounts, "read_mounts", lambda: {root / "cache": "nfs"})
    assert machine.open().find_removal()["packages"] == ([] if use else ["db"])
    if use == "other unit":
        assert replace(machine.open(), monitoring_units=["shop.service"]).find_removal()["packages"] == ["db"]


@pytest.mark.parametrize("is_recorded", [False, True])
def test_a_directory_is_temporary_only_if_the_role_has_filled_it(machine: Machine, is_recorded: bool) -> None:
    if is_recorded:
        machine.record(paths=["downloads"])
    machine.write({"downloads/a.zip": ""})
    need = DirectoryNeed(variable="web_work_dir", path=f"{machine.root}/downloads", kind="temporary")
    assert bool(record.check_needs("web", Footprint(needs=[need]))) is not is_recorded


def test_a_second_cluster_of_the_system_stops_the_uninstall_and_a_former_instance_does_not(machine: Machine) -> None:
    machine.record(units=["shop@1.service", "cache@2.service"])
    declared = machine.record(units=["cache@3.service"])
    machine.running |= {"cache@2.service", "cache@3.service"}
    assert machine.open().check_other_clusters(declared) == []
    machine.running.add("shop@1.service")
    [error] = machine.open().check_other_clusters(declared)
    assert "--now shop@1.service. " in error


def test_a_node_that_leaves_also_loses_the_secrets_that_its_record_lacks(machine: Machine) -> None:
    footprint = replace(machine.record(secrets=["key"]), foreign_secrets=[str(machine.root / "copies")])
    machine.write({"key": "1", "copies/cib": "1", "conf": ""})
    apply.remove_secrets(machine.run, "web", footprint, [str(machine.root / "copies/*")])
    assert set(machine.read()) == {"conf"}
