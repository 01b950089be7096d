# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""verify compares the variables with what the nodes run, in each system that has VIPs."""

from __future__ import annotations

from typing import Any

import pytest
from heartbeat_pair import Pair
from keepalived_group import Group
from module_utils.pipeline.planning.vips import check_node_addresses, list_missing_vips
from module_utils.systems.heartbeat.read import cluster as heartbeat
from module_utils.systems.keepalived.read import cluster as keepalived
from module_utils.systems.pacemaker.read import cluster as pacemaker
from pacemaker_simulator import Simulator


@pytest.mark.parametrize(
    ("variables", "missing"),
    [
        ({"links": [{"device": "eth0"}]}, []),
        ({"links": [{"device": "eth0"}, {"device": "eth1"}]}, ["the link on eth1"]),
        ({"links": [{"network": "10.0.0.0/24"}, {"network": "10.1.0.0/24"}]}, ["the link in 10.1.0.0/24"]),
        ({"links": [{"network": "10.0.0.0/24"}, {"network": "fd00::/64"}]}, []),
        (
            {"vip_groups": [{"node": "n1", "addresses": [{"ip": "192.0.2.77"}], "services": ["nginx", "app::1"]}]},
            ["192.0.2.77", "nginx"],
        ),
    ],
)
def test_heartbeat(variables: Any, missing: list[str]) -> None:
    pair = Pair(**variables)
    state: Any = {**pair.states["n1"], "link_devices": ["eth0"]}
    state["interfaces"] = {"eth0": [{"address": "10.0.0.1"}, {"address": "fd00::1"}], "eth1": [{"address": "10.1.0.1"}]}
    state["status"]["groups"][0]["services"] = [{"name": "app"}]
    assert heartbeat.list_missing(pair.start_run().parse_params("n1"), state) == missing


def test_keepalived() -> None:
    group = Group().start()
    params = group.make_run().parse_params("n1")
    params["vips"].append("192.0.2.77")
    assert keepalived.list_missing(params, group.states["n1"]) == ["192.0.2.77"]


def test_pacemaker() -> None:
    cluster = Simulator(2).check()
    params = cluster.nodes["db1"].params
    state = cluster.states["db1"]
    assert pacemaker.list_missing(params, state) == []
    params["addresses"].append("10.9.9.1")
    assert pacemaker.list_missing(params, state) == ["the link at 10.9.9.1"]


def test_the_spelling_of_an_address_does_not_count() -> None:
    assert list_missing_vips(["2001:DB8:0::10", "2001:db8::11"], ["2001:db8::10"]) == ["2001:db8::11"]


def test_the_name_of_a_node_must_not_lead_to_a_vip() -> None:
    (warning,) = check_node_addresses({"n1": ["192.0.2.10"], "n2": ["192.0.2.2"]}, ["192.0.2.10"])
    assert "the name of n1" in warning
