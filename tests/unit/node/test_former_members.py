# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host c is in the play, and not in the cluster. For 1.0.0 it was one of node_members."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.node import layout
from module_utils.pipeline.errors import ValidationError
from node_plans import plan_hosts
from node_platforms import build_params, build_state

pytestmark = pytest.mark.parametrize("switch", ["manage_ssh_trust", "manage_firewall"])


def run_role(states: dict[str, Any], switch: str, names: str, *accepted: str) -> None:
    opening = {"name": "database", "protocol": "tcp", "port": 5432, "from": list(names)}
    variables = {switch: True, "manage_hosts": False, "firewall_openings": [opening]}
    params = {host: build_params(host, members=list(names if host in names else host), **variables) for host in states}
    for name, change in plan_hosts(["a"], params, states, accepted)[1]["a"]["changes"].items():
        states["a"]["files"].update(change["files"])
        if change["wanted"]:
            states["a"]["record"][name] = {"before": change["before"], "wanted": change["wanted"]}


@pytest.fixture
def states(switch: str) -> dict[str, Any]:
    """As 1.0.0 has left them."""
    nodes: dict[str, Any] = {host: build_state("EL 9") for host in "abc"}
    for state in nodes.values():
        state["host_firewall"]["name"] = ""
        state["files"].update(dict.fromkeys([layout.KEY, layout.HOST_KEY], "ssh-ed25519 AAAA root\n"))
    run_role(nodes, switch, "abc")
    if switch == "manage_firewall":
        nodes["a"]["files"][layout.FIREWALL_TOOL] = "# the former tool"
    else:
        del nodes["a"]["record"]["ssh"]["wanted"]["is_by_cluster"]
    return nodes


def test_the_upgrade_shuts_it_out_only_with_consent(states: dict[str, Any], switch: str) -> None:
    with pytest.raises(ValidationError, match="c would lose"):
        run_role(states, switch, "ab")
    run_role(states, switch, "ab", "narrows-members")


def test_after_the_upgrade_it_leaves_without_consent(states: dict[str, Any], switch: str) -> None:
    run_role(states, switch, "abc")
    run_role(states, switch, "ab")


def test_a_host_that_has_left_the_play_needs_no_consent(states: dict[str, Any], switch: str) -> None:
    del states["c"]
    run_role(states, switch, "ab")
