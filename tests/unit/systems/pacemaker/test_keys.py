# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of Pacemaker Remote and of fence_xvm."""

from __future__ import annotations

import base64
import os
from pathlib import Path
from typing import Any

import pytest
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.types import Request
from module_utils.systems.pacemaker.change.keys import list_outdated_keys, write_keys
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT, FENCE_XVM_KEY_PATH, REMOTE_KEY_PATH
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_simulator import Machine, Simulator
from pipeline_run import collect_configs

KEY = bytes(range(256))
ENCODED = base64.b64encode(KEY).decode()
VARIABLES = {"remote_key": REMOTE_KEY_PATH, "fence_xvm_key": FENCE_XVM_KEY_PATH}
XVM = {"name": "vm", "agent": "fence_xvm"}


def list_keys(cluster: Simulator) -> dict[str, str]:
    """Return path -> the key that all hosts get."""
    first, *others = (config["keys"] for config in collect_configs(cluster.check()).values())
    assert all(keys == first for keys in others)
    return {key["path"]: key["content"] for key in first}


def in_resources(xml: str) -> dict[str, str]:
    return {"cib_xml": f"<configuration><resources>{xml}</resources></configuration>"}


@pytest.mark.parametrize(
    ("variables", "paths"),
    [
        ({}, []),
        ({"resources": [{"name": "far", "agent": "ocf:pacemaker:remote"}]}, [REMOTE_KEY_PATH]),
        ({"resources": [{"name": "vm", "agent": "ocf:a:b", "meta": {"remote-node": "guest"}}]}, [REMOTE_KEY_PATH]),
        (in_resources('<bundle id="b"><primitive id="p"/></bundle>'), [REMOTE_KEY_PATH]),
        ({"fence_devices": [XVM]}, [FENCE_XVM_KEY_PATH]),
        ({"fence_devices": [{**XVM, "parameters": {"key_file": "/etc/mine"}}]}, []),
        (in_resources('<primitive id="p" class="stonith" type="fence_xvm"/>'), [FENCE_XVM_KEY_PATH]),
    ],
)
def test_a_random_key_is_made_only_if_it_is_needed(variables: dict[str, Any], paths: list[str]) -> None:
    cluster = Simulator(3)
    cluster.variables.update(variables)
    assert list(list_keys(cluster)) == paths
    assert not set(list_keys(cluster).values()) & set(list_keys(cluster).values())
    assert [warning.split()[0] for warning in cluster.plan().warnings] == paths
    checked = cluster.check()
    secrets = PACEMAKER.describe_footprint({}, checked.nodes["db1"].params, checked.nodes["db1"].config).secrets
    assert [path for path in VARIABLES.values() if path in secrets] == paths


@pytest.mark.parametrize("path", VARIABLES.values())
def test_a_new_member_gets_the_key_of_all_members_but_not_that_of_one(path: str) -> None:
    cluster = Simulator(2)
    cluster.machines.append(Machine("db3", ["10.0.0.3", "10.0.1.3"]))
    cluster.machines[0].files[path] = KEY
    assert not list_keys(cluster)
    cluster.machines[1].files[path] = KEY
    assert list_keys(cluster) == {path: ENCODED}


@pytest.mark.parametrize("variable", VARIABLES)
def test_another_key_is_replaced_only_with_consent(variable: str) -> None:
    cluster = Simulator(2, **{variable: base64.encodebytes(KEY).decode()})
    cluster.machines[0].files[VARIABLES[variable]] = KEY
    cluster.plan()
    cluster.machines[1].files[VARIABLES[variable]] = b"another"
    with pytest.raises(ValidationError, match=r"(?s)db2.*would be replaced.*key-replaced") as error:
        cluster.plan()
    assert ENCODED[:20] not in str(error.value)
    cluster.request = Request(acceptance=Acceptance(["key-replaced"], is_extra=True))
    cluster.plan()


def test_the_keys_of_the_package_are_replaced_until_a_resource_uses_them() -> None:
    cluster = Simulator(2)
    for machine in cluster.machines:
        machine.files[REMOTE_KEY_PATH] = os.urandom(4096)
    assert not list_keys(cluster)
    cluster.variables["remote_key"] = ENCODED
    cluster.plan()
    with pytest.raises(ValidationError, match="key-replaced"):
        cluster.plan({"cib/uses_remote_key": True})


@pytest.mark.parametrize("value", ["c2hvcnQ=", "not base64, but long enough for a key"])
def test_an_invalid_key_is_refused(value: str) -> None:
    with pytest.raises(ValidationError, match="pacemaker_remote_key: must be 16 to 4096 bytes"):
        Simulator(1, remote_key=value)


@pytest.mark.skipif(os.geteuid() != 0, reason="the key belongs to root")
def test_a_key_is_written_once_and_the_former_one_is_kept(tmp_path: Path) -> None:
    path = tmp_path / "pacemaker/authkey"
    layout: Any = {**DEFAULT_LAYOUT, "user": "daemon", "user_group": "daemon"}
    keys: Any = [{"path": str(path), "content": ENCODED}]
    assert write_keys(keys, layout) == (True, [])
    assert (path.read_bytes(), path.stat().st_mode & 0o777, path.group()) == (KEY, 0o640, "daemon")
    assert write_keys(keys, layout) == (False, [])
    for mode in (0o644, 0o600):
        path.chmod(mode)
        assert list_outdated_keys(keys, layout)
    path.write_bytes(b"former")
    (copy,) = map(Path, write_keys(keys, layout)[1])
    assert (copy.read_bytes(), copy.stat().st_mode & 0o007) == (b"former", 0)
