# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node listens once for each new router id, and again only if the first time has not proved that it is free."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from module_utils.systems.keepalived import survey
from module_utils.systems.keepalived.parser import parse_config
from module_utils.systems.keepalived.routers import read_routers

CONFIG = {"listen_seconds": 3, "member_addresses": []}
INSTANCE = "vrrp_instance web {\ninterface eth0\nvirtual_router_id %d\n}"


@pytest.mark.parametrize(
    ("conflicts", "second_id", "second_addresses", "listens_again"),
    [([], 51, [], False), (["in use"], 51, [], True), ([], 52, [], True), ([], 51, ["192.0.2.11"], True)],
)
def test_when_the_second_plan_listens_again(
    monkeypatch: pytest.MonkeyPatch,
    *,
    conflicts: list[str],
    second_id: int,
    second_addresses: list[str],
    listens_again: bool,
) -> None:
    listen = Mock(return_value=conflicts)
    monkeypatch.setattr(survey, "find_id_conflicts", listen)
    monkeypatch.setattr(survey.network, "read_interfaces", Mock(side_effect=[{"eth0": []}, {"eth0": second_addresses}]))
    earlier = None
    for router_id in (51, second_id):
        routers = read_routers(parse_config(INSTANCE % router_id, "keepalived.conf"))[0]
        earlier = survey.survey_network(Mock(), CONFIG, routers, [], earlier)._asdict()
    assert [bool(call.args[0]) for call in listen.call_args_list] == [True, listens_again]
