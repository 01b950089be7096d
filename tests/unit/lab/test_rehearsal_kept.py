# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a kept twin, and the commands that use it, up to the first container."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from plugins.plugin_utils.lab import LabError, host
from plugins.plugin_utils.lab.identity import COLLECTION, Identity
from plugins.plugin_utils.rehearsal import again, cli, clients, kept, limits
from plugins.plugin_utils.rehearsal.clients import Client
from plugins.plugin_utils.rehearsal.controller import Controller, format_drill_option
from plugins.plugin_utils.rehearsal.repository import Repository
from plugins.plugin_utils.rehearsal.sandbox import PROGRAMS
from plugins.plugin_utils.rehearsal.survey import Host, Stack, Survey


@pytest.fixture
def root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("STEADFAST_ROOT", str(tmp_path))
    return tmp_path


def make_record(directory: Path) -> kept.KeptTwin:
    return kept.KeptTwin(
        repository=Repository(directory, directory / "inventory.yml", None),
        created_ns=1,
        nodes={"a": "a"},
        targets={"a": "192.0.2.11"},
        controller="controller",
        names={},
        differences=["Containers"],
        key="private",
        power="{}",
        revision={"commit": "", "subject": "", "is_modified": False},
        left_out=[],
        secrets=["stand-in-1"],
        clients=[Client(Stack("keepalived", "keepalived", ["a"]), "{}")],
    )


def keep(root: Path, name: str, repository: str) -> Identity:
    identity = Identity(root, name)
    identity.directory.mkdir(parents=True)
    kept.save_twin(identity, make_record(root / repository))
    return identity


def test_the_record_returns_as_it_was_and_is_private(root: Path) -> None:
    identity = keep(root, "rehearsal-1", "infra")
    assert kept.load_twin(identity) == make_record(root / "infra")
    path = identity.directory / "kept" / "twin.json"
    assert (path.stat().st_mode & 0o777, path.parent.stat().st_mode & 0o777) == (0o600, 0o700)
    path.write_text(json.dumps({"format": 2}))
    with pytest.raises(OSError, match="newer version"):
        kept.load_twin(identity)
    path.write_text("{")
    with pytest.raises(LabError, match="remove rehearsal-1"):
        kept.load_twin(identity)


def test_the_twin_is_that_of_the_repository_or_the_only_one(root: Path) -> None:
    with pytest.raises(LabError, match="--keep"):
        kept.choose_twin(None, root)
    shop = keep(root, "rehearsal-1", "shop")
    assert kept.choose_twin(None, root)[0] == shop
    mail = keep(root, "rehearsal-2", "mail")
    assert kept.choose_twin(None, root / "mail" / "roles")[0] == mail
    assert kept.choose_twin("rehearsal-1", root / "mail")[0] == shop
    with pytest.raises(LabError, match="--twin rehearsal-1 or --twin rehearsal-2"):
        kept.choose_twin(None, root)
    with pytest.raises(LabError, match="no kept twin"):
        kept.choose_twin("../rehearsal-1", root)


def test_a_new_twin_never_takes_the_name_of_a_kept_one(root: Path) -> None:
    assert keep(root, kept.name_new_twin().lab, "shop") != kept.name_new_twin()


def test_one_command_at_a_time_uses_a_twin(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    identity = keep(root, "rehearsal-1", "shop")
    monkeypatch.setattr(kept, "_WAIT_SECONDS", 0)
    with kept.use_twin(identity):
        assert kept.is_in_use(identity)
        with pytest.raises(LabError, match="still uses"), kept.use_twin(identity):
            pass
    assert not kept.is_in_use(identity)


@pytest.mark.parametrize(
    ("name", "target", "variables", "message"),
    [
        ("b", "192.0.2.12", {}, "no machine for b"),
        ("a", "192.0.2.99", {}, "no machine for a"),
        ("a", "192.0.2.11", {"pacemaker_sbd_enabled": True}, "SBD would reset this machine"),
    ],
)
def test_an_edit_that_the_twin_cannot_take_is_refused(name: str, target: str, variables: Any, message: str) -> None:
    inventory = Survey([Host(name, [], [], target, "ssh", [22], [""], variables, [])], [], "")
    with pytest.raises(LabError, match=message):
        again.check_hosts(inventory, make_record(Path("/infra")))


def test_only_the_clients_of_changed_clusters_are_planned_again(monkeypatch: pytest.MonkeyPatch) -> None:
    shop, mail, cache, new = (Stack(name, "keepalived", [name]) for name in ("shop", "mail", "cache", "new"))
    before = [Client(stack, "old", is_outdated=False) for stack in (shop, mail, cache)]
    after = clients.follow_change(before, [shop, mail, cache, new], {"shop", "cache", "localhost"})
    due = [client for client in after if client.is_outdated]
    assert [client.stack for client in due] == [shop, cache, new]

    planned = [Client(shop, "new", is_outdated=False), Client(cache, error="drained"), Client(new, error="down")]
    monkeypatch.setattr(clients, "plan_clients", lambda *_arguments: planned)
    assert clients.renew_clients(Mock(), Path(), after, due) == [planned[0], before[1], after[2], planned[2]]


def test_options_go_to_ansible_and_no_value_of_a_variable_into_the_report() -> None:
    options = cli.parse_run(["site.yml", "--tags", "config", "-e", "password=secret", "-vv", "-l", "web", "-e", "{}"])
    assert (options.playbook, options.others) == ("site.yml", ["--tags", "config", "-vv"])
    assert options.describe("site.yml") == "site.yml --limit web --tags config -vv -e password -e ..."


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("ha_accept=split-brain token='a b=c'", "-e ha_accept=split-brain -e token"),
        ('{"ha_accept": ["a", "b"], "token": "secret"}', '-e ha_accept=["a", "b"] -e token'),
        ("token=two words", "-e ..."),
        ("{token: secret}", "-e ..."),
        ("@secrets.yml", "-e ..."),
    ],
)
def test_the_report_shows_what_a_run_has_accepted(text: str, shown: str) -> None:
    assert cli.parse_run(["site.yml", "-e", text]).describe("site.yml") == f"site.yml {shown}"


@pytest.mark.parametrize("words", [[], ["--tags", "config", "site.yml"], ["site.yml", "-i", "production.yml"]])
def test_a_wrong_command_ends_with_2(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        cli.parse_run(words)
    assert "error:" in capsys.readouterr().err


def test_the_limit_of_a_user_never_brings_back_a_host_that_is_left_out(tmp_path: Path) -> None:
    controller = Controller(Mock(), tmp_path, ["backup1"], {})
    assert controller.list_limit("web") == ["--limit=web,!backup1"]
    assert replace(controller, left_out=[]).list_limit() == []


@pytest.mark.parametrize("system", ["keepalived", ""])
def test_a_drill_gets_no_empty_system(system: str) -> None:
    variables = json.loads(format_drill_option(Stack("web", system, ["a", "b"])).partition("=")[2])
    assert (variables["target"], variables.get("ha_system")) == ("a,b", system or None)


def test_what_the_machine_lacks_is_named_with_its_command(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.geteuid", lambda: 0)
    monkeypatch.setattr("shutil.which", lambda name: name not in ("bwrap", "podman", "docker"))
    with pytest.raises(LabError, match=r"sudo apt-get install --no-install-recommends bubblewrap .*podman$"):
        host.check_host(PROGRAMS)


def test_a_kernel_without_lvs_is_named_before_a_twin_is_built() -> None:
    plain = Host("a", [], [], "192.0.2.11", "ssh", [22], [""], {"keepalived_virtual_servers": []}, [])
    balancer = replace(plain, name="b", variables={"keepalived_virtual_servers": [{"port": 80}]})
    limits.check_lvs([plain], has_lvs=False)
    limits.check_lvs([plain, balancer], has_lvs=True)
    with pytest.raises(LabError, match=r"ip_vs on b, .* sudo modprobe ip_vs"):
        limits.check_lvs([plain, balancer], has_lvs=False)


def test_the_command_takes_the_ansible_in_the_path_or_says_that_there_is_none(tmp_path: Path) -> None:
    (tmp_path / "rehearse").symlink_to(COLLECTION / "rehearsal" / "rehearse")
    program = tmp_path / "ansible-playbook"
    version = f"echo '  python version = 3.11.2 (main, Jan 1 2025) [GCC 12.2.0] ({sys.executable})'"
    results = []
    for script in (version, "exit 127"):
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)
        environment = {"PATH": f"{tmp_path}:{os.defpath}"}
        command = [tmp_path / "rehearse", "--help"]
        results.append(subprocess.run(command, env=environment, capture_output=True, text=True, check=False))
    assert [result.returncode for result in results] == [0, 2]
    assert "rehearse run PLAYBOOK" in results[0].stdout
    assert "Install ansible-core" in results[1].stderr


@pytest.mark.parametrize(
    ("variables", "fits"),
    [
        ({"drill_budget_ms": 9000}, True),
        ({"drill_budget_ms": 9000, "drill_vip": "192.0.2.9"}, False),
        ({"drill_budget_ms": "{{ other }}"}, False),
        ({"drill_budget_ms": -1}, False),
    ],
)
def test_a_new_budget_alone_needs_no_new_plan(variables: dict[str, object], fits: bool) -> None:
    budgets = {"page": {"outage_ms": 800, "blind_ms": 800, "lost_writes": 0}, "own": {"outage_ms": 5}}
    plan = json.dumps({"budgets": budgets, "budget_for_all": None, "without_own_budget": ["page"]})
    client = clients.Client(Mock(), plan, variables="{}")
    settings = Mock(variables=variables)
    following = clients.follow_budget(client, settings)
    assert (following.variables == clients.format_variables(settings)) == fits
    raised = {**budgets, "page": {"outage_ms": 9000, "lost_writes": 0}}
    assert json.loads(following.plan)["budgets"] == (raised if fits else budgets)
