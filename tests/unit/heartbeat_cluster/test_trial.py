# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node compared with its draft: real files in a folder, and a systemd that says what the test wants."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from module_utils.common.revision import REVISION, revised, revision_of
from module_utils.heartbeat_cluster import beside, trial, units

HA_CF = "node n1 n2\nbcast lo\nkeepalive 1\ndeadtime 5\n"
METRICS = f"ExecStart=hbctl metrics --textfile /m\nEnvironment={REVISION}=\n"


class Node:
    """A machine with a folder for its files; ``units``: what systemd says of them."""

    def __init__(self, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.folder, self.units, self.status = folder, dict[str, dict[str, str]](), dict[str, Any]()
        places = {name: str(folder / f"{name.lower()}.service") for name in ("UNIT", "METRICS")}
        for module in (trial, beside):
            for name, place in places.items():
                monkeypatch.setattr(module, name, place, raising=False)
        text = revised(f"Environment={REVISION}=\n", "")
        written = {
            places["UNIT"]: text, f"{folder}/ha.cf": HA_CF, f"{folder}/haresources": "", f"{folder}/nodeinfo": "n1\n",
        }  # fmt: skip
        self.metrics = {"path": [places["METRICS"]], "content": revised(METRICS, "")}
        self.draft: dict[str, Any] = {
            "config_dir": str(folder), "node": "n1", "files": [], "hooks": {}, "services": [], "secrets": {},
            "config": [{"path": [path], "content": content} for path, content in written.items()],
            "authkeys": "auth 1\n1 sha256 secretx\n", "artefact_path": str(folder / "pyz"), "artefact_sha256": "",
            "python": "python3", "user": "root", "group": "root", "is_enabled": True,
            "tools": {"state": "absent"},
            "keeps_config": False, "migration": "",
            "metrics": {"path": [places["METRICS"]], "state": "absent"},
        }  # fmt: skip

    def run(self, command: Sequence[str]) -> tuple[int, str, str]:
        """What systemctl shows, and whatever else ends well."""
        if command[0] == "ip":
            return 0, "[]", ""
        if command[0] == "env":
            return int(command[1] != "python3"), "", ""
        if command[1] == "is-enabled":
            return 0, "enabled\n", ""
        told = self.units.get(command[2], {"LoadState": "not-found"})
        return 0, "\n".join(f"{name}={value}" for name, value in {"Id": command[2], **told}.items()), ""

    def write(self) -> None:
        """Write what is wanted, as the role does."""
        for entry in [*self.draft["config"], self.draft["metrics"]]:
            if "content" in entry:
                Path(entry["path"][0]).write_text(entry["content"])
        (self.folder / "authkeys").write_text(self.draft["authkeys"])
        (self.folder / "authkeys").chmod(0o600)

    def ask(self) -> dict[str, Any]:
        if not self.status:
            raise ConnectionError("nobody listens")
        return self.status

    def compare(self, *, is_installed: bool = True) -> dict[str, Any]:
        return trial.compare(self.run, self.ask, self.draft, is_installed)


@pytest.fixture
def node(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Node:
    return Node(tmp_path, monkeypatch)


def test_a_bare_node_has_to_start(node: Node) -> None:
    found = node.compare()
    assert (found["action"], found["objections"], found["prepare"], found["metrics"]) == ("start", [], [], [])
    assert "+bcast lo" in "".join(one["prepared"] for one in found["diff"])
    assert "secretx" not in str(found)


def test_scripts_are_found_in_the_resource_d_of_the_node(node: Node) -> None:
    node.draft["config"][2]["content"] = "n1 drbddisk::r0\n"
    assert "install the package drbd-utils" in node.compare()["objections"][0]
    (node.folder / "resource.d").mkdir()
    (node.folder / "resource.d" / "drbddisk").touch(0o755)
    assert node.compare()["objections"] == []


def test_a_node_that_runs_what_is_written_needs_nothing(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    node.write()
    wanted = node.compare()["configuration_hash"]
    unit = node.draft["config"][0]
    node.units["unit.service"] = {
        "ActiveState": "active", "MainPID": "7", "FragmentPath": unit["path"][0], "UnitFileState": "enabled",
    }  # fmt: skip
    node.status = {
        "schema_version": 1,
        "node": "n1",
        "configuration_hash": wanted,
        "groups": [],
        "peers": [],
        "hooks": [],
    }
    monkeypatch.setattr(trial, "revision_in", lambda _process: revision_of(unit["content"]))
    found = node.compare()
    assert (found["action"], found["reasons"], found["diff"], found["hazards"]) == ("none", [], [], [])
    # a file that others may read is written anew
    (node.folder / "authkeys").chmod(0o644)
    assert node.compare()["action"] == "reload"
    node.write()
    node.draft.update(hooks={"new": True, "old": False}, is_enabled=False)
    assert node.compare()["reasons"] == ["it does not call the hook new", "it has to stay down at boot"]
    # one more node, and then no more
    Path(node.draft["config"][1]["path"][0]).write_text(HA_CF.replace("n2", "n2 n3 n4"))
    node.status["peers"] = [{"name": "n3", "state": "active"}]
    assert node.compare()["departed"] == {"n3": "active", "n4": "unknown"}
    # an address that it holds, and that nobody will have
    node.status["groups"] = [{"key": "x", "state": "held", "holder": "n1", "addresses": ["192.0.2.9/24 dev lo"]}]
    assert node.compare()["ends"] == ["192.0.2.9"]
    # somebody else's daemon
    node.units["unit.service"]["FragmentPath"] = "/lib/systemd/system/heartbeat.service"
    assert "is not ours" in node.compare()["objections"][0]


def test_what_the_files_and_the_python_of_a_node_do_not_allow_is_said(node: Node) -> None:
    node.draft["config"][1]["content"] = HA_CF + "keepalife 1\n"
    node.draft["python"] = "python2"
    first, second = node.compare()["objections"]
    assert first.startswith(f"{node.folder}/ha.cf:5:1: ")
    assert second.startswith("python2 is missing or older than Python 3.9")


def test_what_stands_beside_the_daemon(node: Node) -> None:
    node.draft.update(user="nobody-yet", group="none-yet", services=["web", "db", "old"], secrets={"/none": "1"})
    node.draft["files"] = [{"path": [str(node.folder / "new")], "state": "directory"}]
    node.units = {"web": {"UnitFileState": "enabled"}, "old": {"UnitFileState": "generated"}}
    found = node.compare()
    assert found["prepare"] == [
        "group none-yet", "user nobody-yet", f"file {node.folder}/new", "file /none",
        "web must not start at boot by itself", "old must not start at boot by itself",
    ]  # fmt: skip
    assert found["objections"] == ["heartbeat_service_units: systemd knows no unit db here. Install its package first"]
    assert node.compare(is_installed=False)["objections"] == []


def test_metrics_come_and_go(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    none, node.draft["metrics"] = node.draft["metrics"], node.metrics
    assert node.compare()["metrics"] == ["its unit differs"]
    node.write()
    assert node.compare()["metrics"] == ["it does not run"]
    node.units["metrics.service"] = {"ActiveState": "active", "MainPID": str(os.getpid()), "UnitFileState": "enabled"}
    assert node.compare()["metrics"] == ["it was started from an earlier version of its files"]
    monkeypatch.setattr(beside, "revision_in", lambda _process: revision_of(node.metrics["content"]))
    assert (node.compare()["metrics"], node.compare()["left"]) == ([], [])
    node.draft["metrics"] = none
    assert (node.compare()["metrics"], node.compare()["left"]) == (["no metrics are wanted"], ["/m/heartbeat.prom"])


def test_files_of_the_operator_are_named_or_checked_where_they_are(node: Node) -> None:
    node.write()
    (node.folder / "haresources").write_text(units.MARK)
    assert node.compare()["foreign"] == [f"{node.folder}/ha.cf", f"{node.folder}/authkeys"]
    node.draft.update(keeps_config=True, config=node.draft["config"][:1], authkeys="", node="name-in-the-inventory")
    assert (node.compare()["foreign"], node.compare()["objections"]) == ([], [])
    (node.folder / "ha.cf").write_text(HA_CF + "autojoin any\n")
    assert "ha.cf:5" in node.compare()["objections"][0]
