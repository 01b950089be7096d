# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verbs of Redis on three machines, while a client writes."""

from __future__ import annotations

import subprocess
from contextlib import AbstractContextManager
from pathlib import Path

import pytest
from steadfast_user import UserExample
from steadfast_verbs import has_changed, interrupt_verb, run_verb, watch_clients

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("redis_cluster")]


@pytest.fixture
def one_master_on_each_node(example: UserExample) -> None:
    """A drill leaves the masters where they have failed over to."""
    run_verb(example, "spread")


def shell(example: UserExample, node: str, command: str) -> str:
    return example.lab.execute(node, "sh", "-c", command)[1].strip()


def read_password(example: UserExample) -> str:
    return shell(example, "db1", "cat /etc/steadfast-redis/password")


def ask(example: UserExample, node: str, command: str, password: str = "") -> str:
    """Return the replies of both instances of a node."""
    login = f"REDISCLI_AUTH={password or read_password(example)}"
    return shell(example, node, f"for port in 7000 7001; do {login} redis-cli -c -p $port {command} 2>&1; done")


def watch(example: UserExample, title: str) -> AbstractContextManager[None]:
    shell(example, "client", f"umask 077; echo {read_password(example)} > /root/probe.password")
    address, *others = (f"{{{{ hostvars.{node}.lab_addresses.service }}}}" for node in example.nodes)
    probe = {
        "name": "keys",
        "kind": "redis",
        "target": address,
        "port": 7000,
        "seeds": [f"{other}:7000" for other in others],
        "password_file": "/root/probe.password",
        "interval_ms": 50,
        "timeout_ms": 10000,
    }
    return watch_clients(
        example, title, [probe], {"keys": {"longest_outage_ms": 2500, "errors": 0, "lost_writes": 0, "blind_ms": 5000}}
    )


@pytest.mark.usefixtures("one_master_on_each_node")
def test_a_drain_outlasts_a_power_loss_and_the_main_playbook(example: UserExample) -> None:
    with watch(example, "Drain, undrain"):
        run_verb(example, "drain", ha_node="db1")
        example.lab.power_off("db1")
        example.lab.power_on("db1")
        code, output = example.run_playbook("steadfast.ha.redis_cluster_verify")
        assert code
        assert "redis_cluster_undrain" in output
        assert not has_changed(run_verb(example, ""))
        assert ask(example, "db1", "cluster nodes").count("myself,slave,nofailover") == 2
        run_verb(example, "undrain", ha_node="db1")
    assert ask(example, "db1", "cluster nodes").count("myself,master") == 1
    assert "nofailover" not in ask(example, "db1", "cluster nodes | grep myself")


@pytest.mark.usefixtures("one_master_on_each_node")
def test_moved_masters_stay_after_a_restart(example: UserExample) -> None:
    before = {node: set(ask(example, node, "info server | grep run_id").split()) for node in example.nodes}
    with watch(example, "Move, restart"):
        run_verb(example, "move", ha_node="db2")
        run_verb(example, "restart", ha_node="db2")
        assert ask(example, "db2", "cluster nodes").count("myself,master") == 2
        run_verb(example, "spread")
    kept = {node: len(ids & set(ask(example, node, "info server").split())) for node, ids in before.items()}
    assert kept == {"db1": 2, "db2": 0, "db3": 2}


def test_an_interrupted_rotation_keeps_the_former_password_until_it_is_revoked(example: UserExample) -> None:
    former = read_password(example)
    with watch(example, "Rotate"):
        interrupt_verb(example, "rotate", "Write the password file")
        output = run_verb(example, "rotate", "--diff")
    assert former != read_password(example)
    assert former not in output
    assert read_password(example) not in output
    assert not has_changed(run_verb(example, ""))
    assert all(ask(example, node, "ping", former).count("PONG") == 2 for node in example.nodes)
    run_verb(example, "rotate", ha_revoke=True)
    assert all("PONG" not in ask(example, node, "ping", former) for node in example.nodes)
    assert not shell(example, "db2", f"grep -rlF -e {former} /etc/steadfast-redis")


def test_a_restore_brings_back_deleted_keys_and_keeps_newer_values(example: UserExample, tmp_path: Path) -> None:
    for command in ("set deleted old", "set changed old"):
        ask(example, "db1", command)
    run_verb(example, "backup", ha_backup="backup")
    (first,) = (example.directory / "backup").iterdir()
    assert [path.stat().st_mode & 0o777 for path in first.iterdir()] == [0o600] * 5
    for command in ("del deleted", "set changed new"):
        ask(example, "db1", command)
    run_verb(example, "backup", ha_backup="backup")
    interrupt_verb(example, "backup", "Write the list of shards", options=["-e", "ha_backup=backup"])
    git = ["git", f"--git-dir={tmp_path}", f"--work-tree={first.parent}"]
    subprocess.run([*git, "init", "--quiet"], check=True)
    assert not subprocess.check_output([*git, "add", "--dry-run", "--all"])
    second = max(first.parent.glob("2*"))
    assert len(list(first.parent.glob("2*"))) == 2
    assert f"takes {second}" in " ".join(run_verb(example, "restore", ha_backup="backup").split())
    assert not ask(example, "db1", "get deleted")
    snapshot = min(first.glob("*.rdb"))
    content = snapshot.read_bytes()
    snapshot.write_bytes(max(first.glob("*.rdb")).read_bytes())
    assert "checksum" in run_verb(example, "restore", ha_backup=str(first), fails=True)
    assert not ask(example, "db1", "get deleted")
    snapshot.write_bytes(content)
    run_verb(example, "restore", ha_backup=str(first))
    assert [ask(example, "db1", f"get {key}").split()[0] for key in ("deleted", "changed")] == ["old", "new"]


@pytest.mark.usefixtures("one_master_on_each_node")
def test_maintain_reboots_each_node_and_loses_no_write(example: UserExample) -> None:
    with watch(example, "Maintain"):
        run_verb(example, "maintain", maintain_reboot=True)
    assert all(ask(example, node, "cluster nodes").count("myself,master ") == 1 for node in example.nodes)
