# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role elasticsearch: the example inventories in check mode, and the message after a failed change."""

from __future__ import annotations

import importlib.util
import json
import os
import sys
from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml
from elasticsearch_world import ROLE

HERE = Path(__file__).resolve().parent
spec = importlib.util.spec_from_file_location("roles_conftest", HERE / "conftest.py")
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)
#: The modules only read, but insist on root. They must not find a server of this machine, or that of another test.
UNSHARE = "/usr/bin/unshare --pid --fork --mount-proc" + (" --map-root-user" if os.geteuid() else "")


@pytest.mark.parametrize(
    ("inventory", "lines"),
    [
        ("three", ['node.attr.zone: "rack3"', "ExecStart=/opt/elasticsearch-9.5.3/bin/", "ExecStart=/usr/share/"]),
        ("secured", ['transport.ssl.key: "/etc/elasticsearch/certs/node.key"', "brought/es2.key", "new certificate"]),
    ],
)
def test_a_first_run_is_planned_without_a_secret_in_its_output(
    tmp_path: Path, inventory: str, lines: list[str]
) -> None:
    play = {"hosts": "all", "connection": "local", "gather_facts": False, "roles": ["steadfast.ha.elasticsearch"]}
    (tmp_path / "play.json").write_text(json.dumps([play]))
    python = tmp_path / "isolated-python"
    python.write_text(f'#!/bin/sh\nexec {UNSHARE} "{sys.executable}" "$@"\n')
    python.chmod(0o755)
    variables = {
        **dict.fromkeys(("vault_elastic", "vault_shop", "vault_kibana"), "correct horse"),
        "elasticsearch_source": {"url": "https://example.org/e.tar.gz", "checksum": "sha512:00ff"},
        # The play lacks the role node, which would close these ports.
        "ha_accept": ["transport-open", "no-login"],
        "ansible_python_interpreter": str(python),
    }
    for program in ("systemctl", "apt-get"):
        (tmp_path / program).symlink_to("/bin/true")
    path = f"{tmp_path}:{os.environ['PATH']}"
    inventory_dir = conftest.ROOT / "inventories" / f"elasticsearch_{inventory}"
    process = conftest.ansible_playbook(
        "-i",
        inventory_dir,
        "play.json",
        "--check",
        "--diff",
        "-vvv",
        "-e",
        json.dumps(variables),
        cwd=tmp_path,
        PATH=path,
    )
    assert process.returncode == 0, process.stdout[-3000:] + process.stderr
    assert [line for line in ["form a new cluster", *lines] if line not in process.stdout] == []
    assert "horse" not in process.stdout
    assert not (inventory_dir / "authority").exists()


@pytest.mark.parametrize(
    ("allocation", "words"), [({"is_done": True}, "a cause."), ({"msg": "no master"}, "no master"), ({}, "crashed")]
)
def test_the_message_of_a_failed_start_says_whether_allocation_is_still_limited(
    allocation: dict[str, Any], words: str
) -> None:
    step, failure = yaml.safe_load((ROLE / "tasks/apply.yml").read_text())[0]["rescue"]
    results = {step["register"]: allocation}
    template = jinja2.Template(failure["ansible.builtin.fail"]["msg"], undefined=jinja2.StrictUndefined)
    message = template.render(results, inventory_hostname="es1", ansible_failed_result={"msg": "a cause"})
    assert words in message
    assert ("allocation may still be limited" in message) == ("is_done" not in allocation)
