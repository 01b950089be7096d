# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that was started by hand is found, and is stopped only if it can be started as it was."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest
from checkup_world import judge_states
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.host.accounts import Account
from module_utils.systems.elasticsearch.config.service import Service
from module_utils.systems.elasticsearch.read import local
from module_utils.systems.elasticsearch.read.by_hand import list_unwritten_settings
from module_utils.systems.elasticsearch.read.found import Server
from module_utils.systems.elasticsearch.system import ELASTICSEARCH
from rule_examples.elasticsearch import build_sound

SERVER = Server("", "/opt/es", "/opt/es/config", pid=1)


def locate(monkeypatch: pytest.MonkeyPatch, directory: Path, *servers: Server) -> local.LocalNode:
    monkeypatch.setattr(local, "find_servers", lambda _host: servers)
    service = Service(service_user="root", unit_dir=str(directory), work_dir=str(directory))
    return local.locate_node(local.LocalNode(lambda _command: (0, "", ""), service=service), SERVER.config_dir)


def test_the_role_takes_only_the_server_of_its_variables(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    others = [
        replace(SERVER, account=Account(7, 7)),
        replace(SERVER, config_dir="/x"),
        replace(SERVER, unit="other.service"),
    ]
    assert locate(monkeypatch, tmp_path, *others).server is None
    assert locate(monkeypatch, tmp_path, *others, SERVER).server == SERVER


def test_its_directories_are_known_after_the_stop(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "former").mkdir()
    (tmp_path / "former/node.json").write_text(json.dumps({"home": SERVER.home, "config_dir": SERVER.config_dir}))
    assert locate(monkeypatch, tmp_path).data_dirs == ["/opt/es/data"]


def test_options_of_a_command_line_that_is_gone_are_noticed() -> None:
    running = {"path.home": "/es", "path.data": "/es/d", "node.name": "a", "http.type.default": "netty4"}
    assert list_unwritten_settings(running, {"path.data": "d", "node.name": "${NAME}"}) == []
    assert list_unwritten_settings(running, {"node.name": "b"}) == ["node.name", "path.data"]


@pytest.mark.parametrize(("address", "rules"), [("10.0.0.9", ["member-unknown"]), ("10.0.0.1", [])])
def test_further_nodes_of_a_host_need_no_line_in_the_inventory(tmp_path: Path, address: str, rules: list[str]) -> None:
    states = build_sound(tmp_path, transports={"es4": f"{address}:9301"}, parts=NODE_PARTS).cluster.states
    assert [finding.rule for finding in judge_states(ELASTICSEARCH, states).findings] == rules
