# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verbs of keepalived, heartbeat and Pacemaker, while a client asks for a page."""

from __future__ import annotations

import os
import secrets
import signal
import time
from contextlib import AbstractContextManager

import pytest
import yaml
from steadfast_user import UserExample
from steadfast_verbs import has_changed, run_verb, watch_clients

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("heartbeat", "keepalived", "pacemaker")]

VIP = "{{ lab_networks.service.vips[0] }}"
PROBES = [{"name": "page", "kind": "http", "target": VIP, "port": 80, "interval_ms": 25, "timeout_ms": 1000}]
#: the longest outage of one planned move, with room for a busy machine
MOVE_MS = {"keepalived": 2000, "heartbeat": 3000, "pacemaker": 10_000}
#: system -> the file with its secret, and a task at which a rotation is half done
ROTATIONS = {
    "keepalived": ("/etc/keepalived/keepalived.conf", "Set a timer that loads"),
    "heartbeat": ("/etc/ha.d/authkeys", "Change the step 'replace the former key'"),
    "pacemaker": ("/etc/corosync/authkey", "Write corosync.conf and the key"),
}


def watch(example: UserExample, title: str, *, moves: bool = True) -> AbstractContextManager[None]:
    budget = {"outage_ms": MOVE_MS[example.system] if moves else 300, "blind_ms": 5000}
    return watch_clients(example, title, PROBES, {"page": budget})


def ask_nodes(example: UserExample, *command: str) -> list[str]:
    return [example.lab.execute(node, *command)[1] for node in example.nodes]


def list_holders(example: UserExample) -> list[str]:
    inventory = yaml.safe_load((example.directory / "lab-inventory.yml").read_text())
    vip = inventory["all"]["vars"]["lab_networks"]["service"]["vips"][0]
    return [node for node, text in zip(example.nodes, ask_nodes(example, "ip", "address")) if f" {vip}/" in text]


def read_invocations(example: UserExample) -> list[str]:
    return ask_nodes(example, "systemctl", "show", "--property=InvocationID", example.system)


def test_a_drain_outlives_a_reboot(example: UserExample) -> None:
    (node,) = list_holders(example)
    with watch(example, "Drain, reboot and undrain"):
        assert f"{example.system}_undrain -e ha_node={node}" in run_verb(example, "drain", ha_node=node)
        # As at a shutdown. Pacemaker would fence a node that vanishes.
        example.lab.execute(node, "systemctl", "stop", "corosync" if example.system == "pacemaker" else example.system)
        example.lab.power_off(node)
        example.lab.power_on(node)
        deadline = time.monotonic() + 15
        while time.monotonic() < deadline:
            assert node not in list_holders(example)
            time.sleep(0.2)
        assert not has_changed(run_verb(example, "drain", ha_node=node))
        code, output = example.run_playbook(f"steadfast.ha.{example.system}_verify")
        assert bool(code) == (len(example.nodes) == 2), output
        assert not has_changed(run_verb(example, ""))
        assert has_changed(run_verb(example, "undrain", ha_node=node))


def test_a_move_lasts(example: UserExample) -> None:
    target = next(node for node in example.nodes if node not in list_holders(example))
    assert f"to {target}" in run_verb(example, "move", "--check", ha_node=target)
    with watch(example, "Move"):
        assert has_changed(run_verb(example, "move", ha_node=target))
        assert not has_changed(run_verb(example, "move", ha_node=target))
    assert list_holders(example) == [target]


def test_an_interrupted_rotation_is_finished(example: UserExample) -> None:
    (path, task) = ROTATIONS[example.system]
    holders = list_holders(example)
    before = ask_nodes(example, "sha256sum", path)
    if example.system == "keepalived":
        inventory = yaml.safe_load((example.directory / "inventory.yml").read_text())
        (instance,) = inventory["all"]["children"]["keepalived"]["vars"]["keepalived_instances"]
        instance["auth"] = {"password": secrets.token_hex(4)}
        (example.directory / "inventory.yml").write_text(yaml.safe_dump(inventory))
    with watch(example, "Rotate", moves=False):
        with example.start_playbook(f"steadfast.ha.{example.system}_rotate") as process:
            assert any(task in line for line in process.stdout or ())
            os.killpg(process.pid, signal.SIGKILL)
        output = run_verb(example, "rotate", "--diff", "-v")
    assert set(before).isdisjoint(ask_nodes(example, "sha256sum", path))
    if example.system == "heartbeat":
        assert ask_nodes(example, "awk", "$1 == 1 {print $3}", path)[0].strip() not in output
    assert not has_changed(run_verb(example, ""))
    assert list_holders(example) == holders


def test_a_restart_reaches_each_node(example: UserExample) -> None:
    before = read_invocations(example)
    with watch(example, "Restart"):
        run_verb(example, "restart")
    assert set(before).isdisjoint(read_invocations(example))


def test_a_patch_night_reaches_each_node(example: UserExample) -> None:
    before = read_invocations(example)
    with watch(example, "Patch night"):
        run_verb(example, "maintain", maintain_reboot=True)
    assert set(before).isdisjoint(read_invocations(example))
    assert "drained" not in run_verb(example, "verify")


@pytest.mark.only_for("pacemaker")
def test_a_move_that_would_not_last_is_refused(example: UserExample) -> None:
    (holder,) = list_holders(example)
    target = next(node for node in example.nodes if node != holder)
    assert example.lab.execute(holder, "pcs", "constraint", "location", "add", "home", "web", holder, "9000")[0] == 0
    try:
        assert "again at once" in " ".join(run_verb(example, "move", fails=True, ha_node=target).split())
    finally:
        example.lab.execute(holder, "pcs", "constraint", "remove", "home")
