# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node compared with its new files: real files in a directory, and a fake systemd."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.host import systemd
from module_utils.host.systemd import add_revision, parse_revision
from module_utils.systems.heartbeat.change.validate import check_moved_files, validate_node
from module_utils.systems.heartbeat.types import MARK

HA_CF = "node n1 n2\nbcast lo\nkeepalive 1\ndeadtime 5\n"
AUTHKEYS = "auth 1\n1 sha256 secretx\n"
LONG_AGO = "Wed 2020-01-01 00:00:00.000000 UTC"


class Node:
    """A machine with a directory for its files. ``units``: the properties of its systemd units."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.units = dict[str, dict[str, str]]()
        self.status = dict[str, Any]()
        unit = add_revision("[Service]\n")
        metrics_path = f"{directory}/metrics.service"
        self.metrics = {"path": [metrics_path], "content": add_revision("ExecStart=hbctl metrics --textfile /m\n")}
        self.config: dict[str, Any] = {
            "config_dir": str(directory), "node_name": "n1", "support_files": [], "hook_files": [], "hooks": {},
            "service_units": [], "rendered": {}, "unit_path": f"{directory}/unit.service",
            "zipapp_path": f"{directory}/pyz", "zipapp_sha256": "",
            "python": "python3", "user": "root", "group": "root", "enabled": True, "tools": {"state": "absent"},
            "is_stopped_by_hand": False,
            "migration": "", "salt": "", "metrics_unit": {"path": [metrics_path], "state": "absent"},
            "daemon_files": [
                {"path": [f"{directory}/unit.service"], "content": unit},
                {"path": [f"{directory}/nodeinfo"], "content": "n1\n"},
            ],
        }  # fmt: skip
        for name, text in (("ha.cf", HA_CF), ("authkeys", AUTHKEYS), ("haresources", "")):
            self.set_file(name, text)

    def set_file(self, name: str, text: str) -> None:
        """Set a rendered file."""
        path = f"{self.directory}/{name}"
        self.config["rendered"][name] = {"path": path, "template": "mine", "text": text, "content": text}
        others = [entry for entry in self.config["daemon_files"] if entry["path"] != [path]]
        self.config["daemon_files"] = [*others, {"path": [path], "content": text, "mode": "0600"}]

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        """Return the result of a fake ip, env or systemctl command."""
        if command[0] == "ip":
            return 0, "[]", ""
        if command[0] == "env":
            return int(command[1] != "python3"), "", ""
        if command[1] == "is-enabled":
            return 0, "enabled\n", ""
        properties = self.units.get(command[2], {"LoadState": "not-found"})
        return 0, "\n".join(f"{name}={value}" for name, value in {"Id": command[2], **properties}.items()), ""

    def write(self) -> None:
        """Write the files, as the role does."""
        for entry in [*self.config["daemon_files"], self.config["metrics_unit"]]:
            if "content" in entry:
                Path(entry["path"][0]).write_text(entry["content"])
                Path(entry["path"][0]).chmod(int(entry.get("mode", "0644"), 8))

    def ask(self, _request: Any) -> dict[str, Any]:
        if not self.status:
            raise ConnectionError("nobody listens")
        return self.status

    def validate(self, *, is_installed: bool = True) -> Any:
        config: Any = self.config
        return validate_node(self.run, self.ask, config, is_installed)

    def list_errors(self, *, is_installed: bool = True) -> list[str]:
        validation = self.validate(is_installed=is_installed)
        invalid = [f"{error['location']}: {error['text']}" for error in validation["files"]["errors"]]
        return [*invalid, *validation["errors"], *(unmet["message"] for unmet in validation["unmet"])]


@pytest.fixture
def node(tmp_path: Path) -> Node:
    return Node(tmp_path)


def test_a_bare_node_has_to_start(node: Node) -> None:
    validation = node.validate()
    assert (validation["action"], node.list_errors(), validation["missing"], validation["metrics_reasons"]) == (
        "start",
        [],
        [],
        [],
    )
    assert "+bcast lo" in "".join(validation["diffs"])
    assert "secretx" not in str(validation)


def test_another_directory_needs_the_files_of_the_daemon_that_runs(node: Node) -> None:
    running = ["python3", "heartbeat.pyz", "run", "--config-dir", "/etc/ha.d"]
    directory = str(node.directory)
    assert check_moved_files("/etc/ha.d", running) == check_moved_files(directory, []) == []
    assert check_moved_files(directory, running)[0].endswith(f"cp -a /etc/ha.d/. {directory}")
    node.write()
    assert check_moved_files(directory, running) == []


def test_scripts_are_found_in_the_resource_d_of_the_node(node: Node) -> None:
    node.set_file("haresources", "n1 drbddisk::r0\n")
    assert "install the package drbd-utils" in node.list_errors()[0]
    (node.directory / "resource.d").mkdir()
    (node.directory / "resource.d" / "drbddisk").touch(0o755)
    assert node.list_errors() == []


@pytest.mark.needs_root
def test_a_node_that_runs_what_is_written_needs_nothing(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    node.write()
    configuration_hash = node.validate()["configuration_hash"]
    unit = node.config["daemon_files"][0]
    node.units["unit.service"] = {
        "ActiveState": "active", "MainPID": "7", "FragmentPath": unit["path"][0], "UnitFileState": "enabled",
    }  # fmt: skip
    node.status = {
        "schema_version": 1,
        "node": "n1",
        "configuration_hash": configuration_hash,
        "groups": [],
        "peers": [],
        "hooks": [],
    }
    monkeypatch.setattr(systemd, "read_revision", lambda _process: parse_revision(unit["content"]))
    validation = node.validate()
    assert (validation["action"], validation["reasons"], validation["diffs"], validation["split_brain_risks"]) == (
        "none",
        [],
        [],
        [],
    )
    # a run has repaired an edit by hand of the unit, and has ended before its restart
    node.units["unit.service"]["ExecMainStartTimestamp"] = LONG_AGO
    assert node.validate()["action"] == "restart"
    os.utime(unit["path"][0], (0, 0))
    # a file that others may read is written again
    (node.directory / "authkeys").chmod(0o644)
    assert node.validate()["action"] == "reload"
    node.write()
    os.utime(unit["path"][0], (0, 0))
    node.config.update(hooks={"new": True, "old": False}, enabled=False)
    assert node.validate()["reasons"] == ["it does not call the hook new", "it has to stay down at boot"]
    # one more node, and then no more
    (node.directory / "ha.cf").write_text(HA_CF.replace("n2", "n2 n3 n4"))
    node.status["peers"] = [{"name": "n3", "state": "active"}]
    assert node.validate()["former_members"] == {"n3": "active", "n4": "unknown"}
    # an address that it holds, and that no node will have
    node.status["groups"] = [{"key": "x", "state": "held", "holder": "n1", "addresses": ["192.0.2.9/24 dev lo"]}]
    assert node.validate()["removed_addresses"] == ["192.0.2.9"]
    # a daemon that another unit has started
    running = node.units["unit.service"]
    node.units["unit.service"] = {}
    assert "runs outside of unit.service" in node.list_errors()[0]
    node.units["unit.service"] = running
    node.units["unit.service"]["FragmentPath"] = "/lib/systemd/system/heartbeat.service"
    assert "this role did not install it" in node.list_errors()[0]


def test_an_invalid_file_and_an_old_python_are_reported(node: Node) -> None:
    node.set_file("ha.cf", HA_CF + "keepalife 1\n")
    node.config["python"] = "python2"
    first, second = node.list_errors()
    assert first.startswith("ha.cf:5 (rendered from mine): ")
    assert second.startswith("python2 is missing or older than Python 3.9")


def test_missing_accounts_support_files_and_units_are_reported(node: Node) -> None:
    node.config.update(
        user="nobody-yet",
        group="none-yet",
        service_units=["web", "db", "old"],
        hook_files=[{"path": ["/none"], "content": "1"}],
    )
    node.config["support_files"] = [{"path": [str(node.directory / "new")], "state": "directory"}]
    node.units = {"web": {"UnitFileState": "enabled"}, "old": {"UnitFileState": "generated"}}
    validation = node.validate()
    assert validation["missing"] == [
        "group none-yet", "user nobody-yet", f"file {node.directory}/new", "file /none",
        "web must not start at boot by itself", "old must not start at boot by itself",
    ]  # fmt: skip
    assert node.list_errors() == ["heartbeat_service_units: systemd knows no unit db here. Install its package first"]
    assert node.list_errors(is_installed=False) == []


@pytest.mark.needs_root
def test_metrics_come_and_go(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    absent_unit = node.config["metrics_unit"]
    node.config["metrics_unit"] = node.metrics
    assert node.validate()["metrics_reasons"] == ["its unit differs"]
    node.write()
    assert node.validate()["metrics_reasons"] == ["it does not run"]
    node.units["metrics.service"] = {"ActiveState": "active", "MainPID": str(os.getpid()), "UnitFileState": "enabled"}
    assert node.validate()["metrics_reasons"] == ["it was started from an earlier version of its files"]
    monkeypatch.setattr(systemd, "read_revision", lambda _process: parse_revision(node.metrics["content"]))
    assert (node.validate()["metrics_reasons"], node.validate()["stale_metrics"]) == ([], [])
    node.units["metrics.service"]["ExecMainStartTimestamp"] = LONG_AGO
    assert node.validate()["metrics_reasons"] == ["it was started from an earlier version of its files"]
    node.config["metrics_unit"] = absent_unit
    assert (node.validate()["metrics_reasons"], node.validate()["stale_metrics"]) == (
        ["no metrics are wanted"],
        ["/m/heartbeat.prom"],
    )


def test_files_of_the_operator_are_named_or_checked_where_they_are(node: Node) -> None:
    node.write()
    (node.directory / "haresources").write_text(f"# {MARK}")
    assert node.validate()["foreign_files"] == [f"{node.directory}/ha.cf", f"{node.directory}/authkeys"]
    node.config.update(rendered={}, daemon_files=node.config["daemon_files"][:1], node_name="name-in-the-inventory")
    assert (node.validate()["foreign_files"], node.list_errors()) == ([], [])
    (node.directory / "ha.cf").write_text(HA_CF + "autojoin any\n")
    assert "ha.cf:5" in node.list_errors()[0]


def test_a_vip_outside_of_the_networks_is_explained_in_the_words_that_the_user_wrote(node: Node) -> None:
    node.set_file("haresources", "n1 IPaddr::203.0.113.77\n")
    assert "IPaddr::203.0.113.77/PREFIX/INTERFACE" in node.list_errors()[0]
    node.config["rendered"]["haresources"]["template"] = "haresources.j2"
    [error] = node.list_errors()
    assert error.startswith("heartbeat_vip_groups: no local network contains 203.0.113.77 (this machine has ")
    assert error.endswith('{ip: "203.0.113.77", prefix: PREFIX, device: DEVICE}')
