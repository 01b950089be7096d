# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verbs of three Tomcats behind two balancers, while users write into their sessions."""

from __future__ import annotations

import re
from contextlib import AbstractContextManager

import pytest
from steadfast_user import UserExample
from steadfast_verbs import has_changed, interrupt_verb, run_verb, watch_clients

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("tomcat")]


def shell(example: UserExample, node: str, command: str) -> str:
    return example.lab.execute(node, "sh", "-c", command)[1].strip()


def find_server(example: UserExample, balancer: str) -> str:
    """Return the host that gets a user of app1."""
    request = "r.Request('http://127.0.0.1/shop/count?n=1', headers={'Cookie': 'JSESSIONID=begin.app1'})"
    page = shell(example, balancer, f'python3 -c "import urllib.request as r; print(r.urlopen({request}).read())"')
    return str(re.findall(r"served by (\w+)/main", page)[0])


def read_all(example: UserExample, command: str) -> list[str]:
    return [shell(example, node, command) for node in ("app1", "app2", "app3")]


def watch(example: UserExample, title: str, outage_ms: int = 2500) -> AbstractContextManager[None]:
    user = {
        "kind": "session",
        "target": "{{ hostvars.lb1.lab_addresses.service }}",
        "port": 80,
        "path": "/shop/count?n={number}",
        "read_path": "/shop/numbers",
        "expect_body": "numbers",
        "interval_ms": 200,
        "timeout_ms": 20000,
    }
    probes = [{**user, "name": node, "cookie": f"JSESSIONID=begin.{node}"} for node in ("app1", "app2")]
    # Not "errors": that also counts each click which a user leaves out while a page is slow.
    budget = {
        "longest_outage_ms": outage_ms,
        "wrong": 0,
        "lost_writes": 0,
        "lost_sessions": 0,
        "blind_ms": 5000,
    }
    return watch_clients(example, title, probes, {"*": budget})


def test_a_drain_outlasts_restarts_and_the_main_playbook(example: UserExample) -> None:
    # A peer without power can hold up one page of the others for 5 s.
    with watch(example, "Drain, undrain", 7700):
        # The users of the drill before this test may have written to app1 while it was cut off.
        run_verb(example, "drain", ha_node="app1", ha_confirm="yes")
        for node in ("app1", "lb2"):
            example.lab.power_off(node)
            example.lab.power_on(node)
        assert "tomcat_undrain" in run_verb(example, "verify")
        assert not has_changed(run_verb(example, ""))
        assert "app1" not in {find_server(example, "lb1"), find_server(example, "lb2")}
        run_verb(example, "undrain", ha_node="app1")
    assert find_server(example, "lb1") == find_server(example, "lb2") == "app1"


def test_an_interrupted_rotation_is_finished_by_the_next(example: UserExample) -> None:
    command = "cat /etc/steadfast-tomcat/ajp-secret"
    [former] = set(read_all(example, command))
    with watch(example, "Rotate"):
        interrupt_verb(example, "rotate", "Activate the restarted Tomcat")
        assert len(set(read_all(example, command))) == 2
        output = run_verb(example, "rotate")
    [new] = set(read_all(example, command))
    assert new != former
    assert new not in output
    assert not has_changed(run_verb(example, ""))


def test_only_the_named_node_restarts(example: UserExample) -> None:
    command = "systemctl show --property=InvocationID steadfast-tomcat@main"
    before = read_all(example, command)
    with watch(example, "Restart"):
        run_verb(example, "restart", ha_node="app2")
        assert "restart Apache gracefully" in " ".join(run_verb(example, "restart", ha_node="lb1").split())
    assert [old == new for old, new in zip(before, read_all(example, command))] == [True, False, True]


# Not lb1: the users of this test ask at its own address.
@pytest.mark.parametrize("node", ["app1", "lb2"])
def test_maintain_reboots_a_node_and_loses_no_session(example: UserExample, node: str) -> None:
    with watch(example, "Maintain", 7700):
        run_verb(example, "maintain", maintain_reboot=True, ha_node=node)
    assert find_server(example, "lb2") == "app1"
