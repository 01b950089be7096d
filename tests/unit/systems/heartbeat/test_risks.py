# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that work, and hurt when something fails, get a warning."""

from __future__ import annotations

from typing import Any

import pytest
from heartbeat_pair import GROUP, Pair
from module_utils.systems.heartbeat.rules import check_configs

WITH_SERVICE = [{**GROUP, "services": ["nginx"]}]
ETH0, ETH1 = ({"type": "bcast", "device": device} for device in ("eth0", "eth1"))
ON_ETH0 = [{"node": "n1", "addresses": [{"ip": "192.0.2.100", "prefix": 24, "device": "eth0"}]}]


@pytest.mark.parametrize(
    ("variables", "warning"),
    [
        ({}, ""),
        ({"vip_groups": WITH_SERVICE}, "one link and no fence device"),
        ({"vip_groups": WITH_SERVICE, "links": [ETH0, ETH1]}, ""),
        ({"vip_groups": WITH_SERVICE, "links": [ETH0, ETH1], "service_recovery_enabled": False}, "is not restarted"),
        ({"vip_groups": ON_ETH0, "links": [ETH1]}, "no link and no ping node is on eth0"),
        ({"vip_groups": ON_ETH0, "links": [ETH1], "pings": ["192.0.2.1"]}, ""),
    ],
)
def test_a_risk_is_named(variables: dict[str, Any], warning: str) -> None:
    pair = Pair(**variables)
    for state in pair.states.values():
        state["interfaces"]["eth1"] = []
    warnings = check_configs(pair.start_run().render()).warnings
    assert [warning in message for message in warnings] == [True] * bool(warning)
