# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A patch night that goes wrong, on three Redis nodes of which two also have keepalived."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from steadfast_user import UserExample
from steadfast_verbs import run_verb

pytestmark = [pytest.mark.logged, pytest.mark.verbs, pytest.mark.only_for("redis_cluster")]

VARIABLES = {
    "keepalived_members": ["db1", "db2"],
    "keepalived_instances": [
        {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "{{ lab_networks.service.vips[0] }}"}]}
    ],
}
PAIR = ("-e", "target=db1:db2")
STOP, START = (f"systemctl {verb} steadfast-redis@7000" for verb in ("stop", "start"))


@contextmanager
def add_keepalived(example: UserExample) -> Iterator[None]:
    example.add_variables(**VARIABLES)
    example.check_playbook("steadfast.ha.keepalived", *PAIR)
    yield
    example.check_playbook("steadfast.ha.keepalived_uninstall", *PAIR, "-e", "ha_confirm=yes")
    example.write_inventory()


def patch(example: UserExample, script: str, *options: str, fails: bool = False) -> tuple[str, list[str]]:
    """Return the output of a patch night that runs this script, and the nodes that have run it, in their order."""
    example.lab.execute("client", "truncate", "--size=0", "/srv/shared/patched")
    task = {"ansible.builtin.shell": f"echo {{{{ inventory_hostname }}}} >>/srv/shared/patched; {script}"}
    example.write_file("patch.yml", json.dumps([task]))
    output = run_verb(example, "maintain", *options, fails=fails, maintain_tasks="patch.yml", maintain_timeout=20)
    return output, example.lab.execute("client", "cat", "/srv/shared/patched")[1].split()


def test_check_mode_runs_no_task(example: UserExample) -> None:
    with add_keepalived(example):
        output, patched = patch(example, "true", "--check")
        assert "drain keepalived and redis_cluster" in " ".join(output.split())
        assert patched == []


def test_it_stops_at_the_first_node_that_fails_and_the_next_run_begins_there(example: UserExample) -> None:
    with add_keepalived(example):
        output, (node,) = patch(example, "false", fails=True)
        assert f"{node} may still be drained" in " ".join(output.split())
        assert patch(example, STOP, fails=True)[1] == [node]
        example.lab.execute(node, "sh", "-c", START)
        patched = patch(example, "true")[1]
        assert (patched[0], sorted(patched)) == (node, example.nodes)
        assert "drained" not in run_verb(example, "verify") + example.check_playbook(
            "steadfast.ha.keepalived_verify", *PAIR
        )


def test_it_stops_at_a_node_that_does_not_come_back(example: UserExample) -> None:
    with add_keepalived(example):
        output, (node,) = patch(example, "systemctl poweroff; sleep 30", fails=True)
        example.lab.power_on(node)
        assert f"{node} may still be drained" in " ".join(output.split())
        assert patch(example, "true")[1][0] == node
