# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a configuration and its change mean for clients."""

from __future__ import annotations

from typing import Any

import pytest
from keepalived_group import VIP, WEB, Group, parse
from module_utils.host.listeners import build_offer, parse_listeners
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.keepalived.config.checks import list_checked_names
from module_utils.systems.keepalived.config.parser import parse_config
from module_utils.systems.keepalived.rules.runtime import list_ready_nodes
from role_tasks import list_tasks

SERVER = "virtual_server 192.0.2.100 80 {\nreal_server 192.0.2.50 80 {\n}\n}"
CHECKED = {
    "instances": [{**WEB, "track_scripts": ["chk"]}],
    "scripts": [{"name": "chk", "service": "nginx.service"}, {"name": "unused", "command": "/bin/pidof exim"}],
}


@pytest.mark.parametrize(
    ("before", "effect"),
    [
        ({"instances": [{**WEB, "addresses": [{"ip": VIP}, {"ip": "192.0.2.101"}]}]}, "192.0.2.101 ends"),
        ({"extra": SERVER}, "real_server 192.0.2.50 80, virtual_server 192.0.2.100 80 end"),
        (
            {"instances": [{**WEB, "extra": "virtual_routes {\n10.0.0.0/8 via 192.0.2.1\n}"}]},
            "route 10.0.0.0/8 via 192.0.2.1 ends",
        ),
        (CHECKED, "nothing"),
    ],
)
def test_the_plan_names_what_ends_on_the_master(before: dict[str, Any], effect: str) -> None:
    group = Group(2, **before).start()
    group.set_variables()
    reloads = [row for row in group.plan("service-ends").rows if row.action.startswith("reload")]
    assert {row.node: row.clients for row in reloads} == {"n1": effect, "n2": "nothing"}


@pytest.mark.parametrize(
    ("variables", "count"), [({}, 1), (CHECKED, 0), ({"extra": SERVER, "sysctl": {"net.ipv4.ip_forward": 1}}, 0)]
)
def test_an_instance_without_a_check_gets_a_warning(variables: dict[str, Any], count: int) -> None:
    group = Group(2, **variables)
    group.plan()
    assert sum("web tracks no script" in warning for warning in group.warnings) == count


@pytest.mark.parametrize("path", ["", "/run/other"])
def test_a_drained_node_does_not_lose_its_switch(path: str) -> None:
    group = Group(2).start()
    group.states["n2"]["is_in_maintenance"] = True
    assert group.plan().rows == []
    group.set_variables(maintenance_file=path)
    with pytest.raises(ValidationError, match="n2 is drained by /etc/keepalived/maintenance"):
        group.plan()


def test_the_service_of_an_instance_is_found_by_its_checks_and_those_of_its_sync_group() -> None:
    both = {**CHECKED["instances"][0], "addresses": [{"ip": VIP}, {"ip": "2001:db8::100"}]}  # type: ignore[dict-item]
    text = Group(2, **{**CHECKED, "instances": [both]}).render()
    document = parse_config(text, "keepalived.conf", "n2", lambda _pattern: [])
    for instance in ("web", "web_6"):
        assert {"nginx.service", "exim"}.intersection(list_checked_names(document, instance)) == {"nginx.service"}


def test_the_arp_check_is_no_check_of_a_service() -> None:
    group = Group(2, instances=[{**WEB, "arp_check": True}])
    group.plan()
    assert list_checked_names(parse(group.render()), "web") == []
    assert "web tracks no script" in "".join(group.warnings)


def test_a_new_member_of_a_sync_group_is_loaded_on_all_nodes_at_once() -> None:
    group = Group(2).start()
    group.set_variables(instances=[{**WEB, "addresses": [*WEB["addresses"], {"ip": "2001:db8::100"}]}])
    assert list_tasks("keepalived", group.plan()) == ["change_all"]
    assert group.plan().rows[-1].clients == "web interrupted, up to 3.7 s"


@pytest.mark.parametrize(("address", "is_ready"), [("0.0.0.0", True), (VIP, True), ("127.0.0.1", False)])
def test_the_web_server_behind_a_script_has_to_listen_on_a_backup_too(address: str, is_ready: bool) -> None:
    states: Any = Group(2).start().states
    for node, key, bound in (("n1", "offers", "0.0.0.0"), ("n2", "standby_offers", address)):
        sockets = parse_listeners(f'tcp LISTEN 0 5 {bound}:80 *:* users:(("nginx",pid=9,fd=3))', {})
        states[node][key] = [build_offer("web", [VIP], ["/usr/local/bin/check"], sockets)]
    assert ("n2" in list_ready_nodes(states)) == is_ready
