# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Program, plugins, keystore and rollback, in temporary directories and with a fake systemd."""

from __future__ import annotations

import contextlib
import itertools
import socket
import subprocess
import tarfile
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from elasticsearch_world import FakeCluster
from module_utils.checkpoint import store
from module_utils.checkpoint.steps import compare_state, save_state
from module_utils.checkpoint.types import ANY, Change, Restore, Scope
from module_utils.host import files, ownership, systemd
from module_utils.host.accounts import Account
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.elasticsearch.change import apply, disk, install, keystore, saved, validate
from module_utils.systems.elasticsearch.change.restore import restore_node
from module_utils.systems.elasticsearch.config import certificate
from module_utils.systems.elasticsearch.config.parser import parse_settings
from module_utils.systems.elasticsearch.config.service import Service
from module_utils.systems.elasticsearch.read import local
from module_utils.systems.elasticsearch.read.local import LocalNode

UNIT = "elasticsearch.service"
CHECKPOINT = "elasticsearch"
TOOLS = {
    "env": "",
    "plugin": 'mkdir "$(dirname "$0")/../plugins/$3"',
    "keystore": """file=$ES_PATH_CONF/elasticsearch.keystore; touch "$file"
case $1 in
list) sed 's/=.*//' "$file" ;;
show) grep -q "^$2=" "$file" && sed -n "s/^$2=//p" "$file" ;;
remove) sed -i "/^$2=/d" "$file" ;;
add) sed -i "/^$4=/d" "$file"; printf '%s=%s\\n' "$4" "$(cat)" >>"$file" ;;
esac""",
}


class FakeMachine:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.service = Service(unit_dir=str(root), work_dir=str(root / "work"), runtime_dir=str(root / "run"))
        self.properties = "ActiveState=inactive"
        #: the commands of the keystore tool, such as "show"
        self.keystore_calls: list[str] = []
        self.broken_calls: tuple[str, ...] = ()

    def read_node(self) -> LocalNode:
        return LocalNode(self.run, service=self.service)

    def run(
        self, command: list[str], data: str | None = None, cwd: str | None = None, **_options: object
    ) -> tuple[int, str, str]:
        assert "horse" not in " ".join(command)
        if command[0] in ("systemctl", "sync", "restorecon"):
            output = f"Id={self.service.unit_name}\n{self.properties}\nEnvironment={(self.root / UNIT).read_text()}"
            return 0, output, ""
        for program, word in itertools.pairwise(command):
            if program.endswith("/elasticsearch-keystore"):
                self.keystore_calls.append(word)
                if word in self.broken_calls:
                    return 64, "", "unknown command"
        process = subprocess.run(command, input=data or "", cwd=cwd, capture_output=True, text=True, check=False)
        return process.returncode, process.stdout, process.stderr

    def make_config(self, **variables: Any) -> dict[str, Any]:
        """Return the config of es1, with all paths below the test's directory, and an archive of its version."""
        config = dict(FakeCluster(**variables).start_run().render().nodes["es1"].config)
        version = config["version"]
        root = self.root
        config.update(home=f"{root}/opt/{version}", config_dir=f"{root}{config['config_dir']}", ports=[])
        config.update(data_dir=[f"{root}{item}" for item in config["data_dir"]], download=f"{root}/scratch/archive")
        config["files"] = {f"{root}{path}": text.replace('"/', f'"{root}/') for path, text in config["files"].items()}
        config["files"].popitem()
        config["settings"] = parse_settings(config["files"][f"{config['config_dir']}/elasticsearch.yml"])
        unit = f"ES_HOME={config['home']} ES_PATH_CONF={config['config_dir']}\n# role steadfast.ha"
        config["files"][f"{root}/{UNIT}"] = unit
        tree = root / "scratch" / version
        for name in ("bin", "plugins", f"lib/elasticsearch-{version}.jar"):
            (tree / name).mkdir(parents=True, exist_ok=True)
        for name, text in TOOLS.items():
            (tree / f"bin/elasticsearch-{name}").write_text(f"#!/bin/sh\n{text}\n")
            (tree / f"bin/elasticsearch-{name}").chmod(0o755)
        with tarfile.open(config["download"], "w") as archive:
            archive.add(tree, "top")
        return config

    def apply_change(self, **variables: Any) -> None:
        config = self.make_config(**variables)
        before = self.read_active_files()
        paths = [*saved.list_config_files(config["config_dir"]), self.service.unit_file]
        change = Change(id=str(variables), hosts=["es1"], since="", notes={})
        save_state(self.run, CHECKPOINT, change, Scope(files={path: [ANY] for path in paths}))
        apply.stage_files(self.read_node(), config, CHECKPOINT)
        assert self.read_active_files() == before
        apply.stop_node(self.read_node(), CHECKPOINT)
        apply.install_files(self.read_node(), config, "", False)
        assert not validate.validate_config(self.read_node(), config)["is_different"]

    def go_back(self) -> None:
        difference = compare_state(self.run, CHECKPOINT)
        assert difference
        restore_node(self.read_node(), CHECKPOINT, Restore(paths=difference["changed"]), 0, starts=False)

    def read_active_files(self) -> dict[Path, bytes]:
        node = self.read_node()
        directories = map(Path, (node.home, node.config_dir, *node.data_dirs))
        return {path: path.read_bytes() for directory in directories for path in directory.rglob("*") if path.is_file()}


COMMIT = b"\x15last_accepted_version\x017\x0cnode_version\x07"
BASE_VARIABLES = {"plugins": ["icu"], "keystore": {"a": "horse"}}


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeMachine:
    monkeypatch.setattr(apply, "_describe_problems", lambda *_arguments: "")
    monkeypatch.setattr(store, "DIRECTORY", f"{tmp_path}/checkpoints")
    monkeypatch.setattr(systemd, "STOP_MARK", f"{tmp_path}/stopped-")
    # All files stay those of the user of the test. test_hostile_accounts.py has real accounts.
    monkeypatch.setattr(Service, "account", Account(1, 1))
    monkeypatch.setattr(local, "build_command_as", lambda _account, command: list(command))
    monkeypatch.setattr(disk, "acting_as", lambda _account: contextlib.nullcontext())
    for module in (files, ownership):
        monkeypatch.setattr(module, "look_up_ids", lambda *_names: (-1, -1))
    (tmp_path / UNIT).write_text(f"ES_HOME={tmp_path}/none ES_PATH_CONF={tmp_path}/none")
    new_machine = FakeMachine(tmp_path)
    new_machine.apply_change(**BASE_VARIABLES)
    (tmp_path / "var/lib/elasticsearch/_state").mkdir(parents=True)
    (tmp_path / "var/lib/elasticsearch/_state/segments_1").write_bytes(COMMIT + b"7172899")
    return new_machine


@pytest.mark.parametrize(
    "variables",
    [
        {"heap": "1g"}, {"cluster_name": "b", "accept": "split-during-change"}, {"version": "7.17.29"},
        {"plugins": []}, {"plugins": ["icu", "s3"]}, {"keystore": {"a": "a horse"}}, {"keystore": {"a": ""}},
        {"data_dir": ["/d1", "/d2"]},
        {"config_dir": "/etc/other", "install": "archive", "source": {"url": "u", "checksum": "md5:0"}},
    ],
    ids=str,
)  # fmt: skip
def test_every_kind_of_change_is_detected_applied_and_taken_back(
    machine: FakeMachine, variables: dict[str, Any]
) -> None:
    before = machine.read_active_files()
    validation = validate.validate_config(machine.read_node(), machine.make_config(**{**BASE_VARIABLES, **variables}))
    assert validation["is_different"]
    assert "horse" not in str(validation)
    machine.apply_change(**{**BASE_VARIABLES, **variables})
    assert machine.read_active_files() != before
    for _try in range(2):
        machine.go_back()
        assert machine.read_active_files() == before


def test_the_keystore_tool_starts_only_if_the_file_or_a_secret_has_changed(machine: FakeMachine) -> None:
    assert machine.keystore_calls == ["add"]
    machine.apply_change(**BASE_VARIABLES, heap="1g")
    assert machine.keystore_calls == ["add"]
    assert keystore.find_changed_secrets(machine.read_node(), {"a": "a horse"}) == ["a"]
    (machine.root / "etc/elasticsearch" / keystore.FILE).write_text("a=by hand\n")
    assert keystore.find_changed_secrets(machine.read_node(), {"a": "horse"}) == ["a"]
    assert machine.keystore_calls == ["add", "show", "show"]


def test_a_secret_that_the_tool_has_not_shown_is_compared_again(machine: FakeMachine) -> None:
    machine.broken_calls = ("show",)
    machine.apply_change(**{**BASE_VARIABLES, "keystore": {"a": "a horse", "b": "new"}})
    machine.broken_calls = ()
    assert keystore.find_changed_secrets(machine.read_node(), {"a": "a horse", "b": "new"}) == ["a"]


def test_upgraded_data_is_not_given_to_the_former_version(machine: FakeMachine) -> None:
    machine.apply_change(**BASE_VARIABLES, version="7.17.29")
    assert (machine.root / "opt/7.17.29/plugins/icu").is_dir()
    (machine.root / "var/lib/elasticsearch/_state/segments_1").write_bytes(COMMIT + b"7172999")
    assert "cannot go back" in validate.validate_config(machine.read_node(), machine.make_config())["errors"][0]


def test_additions_of_an_operator_are_kept_or_named(machine: FakeMachine) -> None:
    (machine.root / "opt/7.17.28/plugins/own").mkdir()
    machine.apply_change()
    assert [path.name for path in (machine.root / "opt/7.17.28/plugins").iterdir()] == ["own"]
    (machine.root / "etc/elasticsearch/jvm.options.d/z.options").write_text("-Xmx9g\n")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        config = {**machine.make_config(version="7.17.29"), "ports": [listener.getsockname()[1]]}
        errors = " ".join(validate.validate_config(machine.read_node(), config)["errors"])
    assert all(message in errors for message in ("another program", "sets the heap", "own was installed by hand"))


def test_another_unit_name_is_refused_while_the_old_unit_exists(machine: FakeMachine) -> None:
    config = machine.make_config(**BASE_VARIABLES)
    assert validate.validate_config(machine.read_node(), config)["errors"] == []
    machine.service = replace(machine.service, service_name="search")
    (error,) = validate.validate_config(machine.read_node(), config)["errors"]
    assert f"{machine.root / UNIT} is the unit of this node" in error


@pytest.mark.parametrize(
    ("state", "owns_data", "is_refused"), [("active", True, True), ("inactive", False, True), ("inactive", True, False)]
)
def test_another_user_needs_a_stopped_node_and_its_data(
    machine: FakeMachine, state: str, owns_data: bool, is_refused: bool
) -> None:
    machine.properties = f"ActiveState={state}\nMainPID=1\nUser=old"
    machine.service = replace(machine.service, service_user=machine.root.owner() if owns_data else "new")
    errors = validate.validate_config(machine.read_node(), machine.make_config())["errors"]
    assert ["belongs to old:old" in error for error in errors] == [True] * is_refused


@pytest.mark.parametrize(("name", "steps"), [("root", []), ("absent", ["create group absent", "create user absent"])])
def test_the_plan_names_a_new_account(machine: FakeMachine, name: str, steps: list[str]) -> None:
    machine.service = replace(machine.service, service_user=name, service_group=name)
    planned = validate.validate_config(machine.read_node(), machine.make_config())["install"]
    assert [step for step in planned if step.startswith(("create group", "create user"))] == steps


def test_an_archive_of_another_version_is_not_installed(machine: FakeMachine) -> None:
    config = {**machine.make_config(version="7.17.29"), "version": "7.17.30"}
    with pytest.raises(ValidationError, match=r"has version 7\.17\.29"):
        install.unpack_program(machine.read_node(), config, "")
    assert not Path(config["home"]).exists()


def test_an_archive_that_cannot_be_unpacked_leaves_nothing_on_the_disk(machine: FakeMachine) -> None:
    config = machine.make_config(version="7.17.29")
    Path(config["download"]).write_bytes(b"x" * 2000)
    with pytest.raises(ValidationError, match="If the disk is full, make room in"):
        install.unpack_program(machine.read_node(), config, "")
    assert not Path(f"{config['home']}.part").exists()


def test_a_node_that_was_stopped_by_hand_needs_only_files_that_differ(machine: FakeMachine) -> None:
    config = machine.make_config(**BASE_VARIABLES)
    assert validate.validate_config(machine.read_node(), config)["reasons"] == ["it does not run"]
    machine.properties += "\nUnitFileState=disabled"
    assert validate.validate_config(machine.read_node(), {**config, "is_stopped_by_hand": True})["action"] == "none"


def test_a_stop_by_the_role_does_not_count_as_manual(machine: FakeMachine) -> None:
    Path(machine.service.joined_file).touch()
    stopped_properties = (
        "LoadState=loaded\nActiveState=inactive\nResult=success\nInactiveExitTimestamp=Wed 2020-01-01 00:00:00 UTC"
    )
    machine.properties = stopped_properties
    assert "systemctl start" in machine.read_node().describe_manual_stop()
    machine.properties = "ActiveState=active"
    apply.stop_node(machine.read_node(), "")
    machine.properties = stopped_properties
    assert machine.read_node().describe_manual_stop() == ""


@pytest.mark.parametrize(("days", "is_own", "count"), [(29, False, 1), (31, False, 0), (29, True, 0)])
def test_a_run_warns_of_a_users_certificate_that_expires_soon(
    machine: FakeMachine, days: int, is_own: bool, count: int
) -> None:
    certificate.issue_certificate(str(machine.root / "ca"), "a", "es1", ["es1"], days)
    config = machine.make_config(**BASE_VARIABLES)
    path = str(machine.root / "ca/es1.crt")
    config["settings"]["xpack.security.http.ssl.certificate"] = path
    config["certificates"] = [{"dest": path, "sum": ""}] if is_own else []
    warnings = validate.validate_config(machine.read_node(), config)["warnings"]
    assert [warning.startswith(f"{path} has expired, or expires") for warning in warnings] == [True] * count


def test_the_files_that_the_tools_for_users_need_are_created_and_never_replaced(machine: FakeMachine) -> None:
    config_dir = Path(machine.read_node().config_dir)
    assert (config_dir / "users_roles").read_text() == ""
    (config_dir / "users").write_text("rescue:hash")
    machine.apply_change(**BASE_VARIABLES, heap="1g")
    assert (config_dir / "users").read_text() == "rescue:hash"
