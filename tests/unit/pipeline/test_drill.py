# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drill asks, and what it allows, follows from the nodes' states."""

from __future__ import annotations

from typing import Any

import pytest
from heartbeat_pair import Pair
from keepalived_group import WEB, Group
from module_utils.catalogue.clients import list_endpoints
from module_utils.drill.profile import Effect, Profile
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.operations.drill import DrillQuery, choose_vip
from module_utils.pipeline.variables.clients import parse_client_ports
from module_utils.systems.heartbeat.verbs import drill as heartbeat
from module_utils.systems.keepalived.verbs import drill as keepalived

VIP = "192.0.2.100"


def make_offer(name: str = "web", address: str = VIP, *ports: int, bound_to: str = "*") -> Any:
    listeners = [{"protocol": "tcp", "address": bound_to, "port": port, "owners": []} for port in ports]
    return {
        "name": name,
        "addresses": [address],
        "has_services": bool(ports),
        "listeners": {"service": listeners} if ports else {},
        "other_listeners": [],
        "ports_elsewhere": [],
    }


def make_query(states: Any = None, open_ports: Any = None, vip: str = "", client_ports: Any = None) -> DrillQuery[Any]:
    return DrillQuery(states or {}, open_ports or {"n1": []}, vip, client_ports, lambda _host, _name: None)


def list_probes(offer: Any, **query: Any) -> dict[str, bool]:
    """Return the name of each probe, and whether it has to be answered."""
    service = choose_vip({"n1": [offer]}, make_query(**query))
    return {probe["name"]: probe["name"] not in service.optional_probes for probe in service.probes}


def test_an_address_with_a_service_is_chosen_unless_one_is_named() -> None:
    offers = {"n1": [make_offer("bare", "192.0.2.1")], "n2": [make_offer("web", VIP, 80)]}
    assert choose_vip(offers, make_query()).summary == f"n2 has {VIP}."
    assert choose_vip(offers, make_query(vip="192.0.2.1")).holder == "n1"
    with pytest.raises(ValidationError, match="No node has drill_vip"):
        choose_vip(offers, make_query(vip="192.0.2.9"))


def test_the_ports_of_the_services_are_asked_and_a_web_port_has_to_answer() -> None:
    assert list_probes(make_offer("web", VIP, 25, 80)) == {"ping": False, "page": True, "port-25": False}


def test_verify_and_drill_ask_for_the_page_of_a_check_but_not_at_another_port() -> None:
    page = "https://shop.example.org:9443/health?deep"
    offers = {"n1": [{**make_offer("web", VIP, 9443), "pages": ["http://127.0.0.1:8008/primary", page]}]}
    _ping, probe = choose_vip(offers, make_query()).probes
    assert (probe["host"], probe["path"], probe["tls"]) == ("shop.example.org:9443", "/health?deep", True)
    assert list_endpoints("n1", offers, None) == [{"address": VIP, "port": 9443, "url": page}]


def test_a_port_that_clients_of_the_vip_cannot_reach_is_not_asked() -> None:
    assert list_probes(make_offer("web", VIP, 80, bound_to="127.0.0.1")) == {"ping": False}


@pytest.mark.parametrize(
    ("port", "owner", "declared"), [(3306, "", None), (3307, "mariadbd", [3307]), (6033, "proxysql", ["mysql://:6033"])]
)
def test_mysql_is_asked_by_a_login_and_sshd_not_at_all(port: int, owner: str, declared: object) -> None:
    offer = make_offer("db", VIP, port, 22)
    offer["listeners"]["service"][0]["owners"] = [owner]
    ports = parse_client_ports(declared)
    assert list_probes(offer, client_ports=ports) == {"ping": False, f"mysql-{port}": True}
    assert {"address": VIP, "port": port, "url": "mysql:///"} in list_endpoints("n1", {"n1": [offer]}, ports)


@pytest.mark.parametrize("address", ["", f"{VIP}:", "192.0.2.200:"])
@pytest.mark.parametrize("port", [22, 25, 80, 3306, 9999])
def test_no_named_port_is_dropped_in_silence(address: str, port: int) -> None:
    offers = {"n1": [make_offer("web", VIP, 80), make_offer("other", "192.0.2.200")]}
    declared = parse_client_ports([1, 2, 3, 4, 80, f"{address}{port}"])
    service = choose_vip(offers, make_query(client_ports=declared))
    asked = [probe.get("port") for probe in service.probes if probe["name"] in service.service_probes]
    is_asked = port in asked and address != "192.0.2.200:"
    assert is_asked != any(name.startswith(f"port {port}") for name in service.unasked)


def test_a_service_without_a_probe_is_named() -> None:
    def list_unasked(*offers: Any, **query: Any) -> list[str]:
        return list(choose_vip({"n1": offers}, make_query(**query)).unasked)

    web = make_offer("web", VIP, 80)
    dns = {"dns": [{"protocol": "udp", "address": "*", "port": 53, "owners": []}]}
    php = {"php": [{"protocol": "tcp", "address": "127.0.0.1", "port": 9000, "owners": []}]}
    assert list_unasked(web, make_offer("web_6", "2001:db8::1", 80), make_offer("bare", "192.0.2.200")) == []
    assert list_unasked(make_offer()) == []
    assert list_unasked(web, client_ports=[]) == ["service"]
    assert list_unasked({**web, "listeners": {}}) == ["web"]
    assert list_unasked({**web, "listeners": {**web["listeners"], **dns, **php}}) == ["dns"]
    assert list_unasked(web, {**make_offer("names", "192.0.2.200"), "listeners": dns}) == ["dns"]


def test_a_web_server_that_the_cluster_does_not_know_is_tried_if_all_nodes_have_it() -> None:
    assert list_probes(make_offer(), open_ports={"n1": [80, 22], "n2": [80]}) == {"ping": False, "page": False}


@pytest.mark.parametrize(("opened", "closed"), [("n1", "n2"), ("n2", "n1")])
def test_a_web_server_that_one_node_lacks_is_refused(opened: str, closed: str) -> None:
    with pytest.raises(ValidationError, match=f"Port 80 is open on {opened}, but not on {closed}"):
        list_probes(make_offer(), open_ports={opened: [80], closed: []})


def test_the_ports_that_the_user_has_declared_replace_the_others() -> None:
    declared = [{"address": "", "port": 5432}, {"address": "192.0.2.9", "port": 81}]
    assert list_probes(make_offer("web", VIP, 80), client_ports=declared) == {"ping": False, "port-5432": True}


def describe_heartbeat(deadtime_ms: int, *services: str, **of_standby: Any) -> Profile:
    states: Any = Pair().states
    states["n2"].update(of_standby)
    for state in states.values():
        state["timers_ms"] = {"deadtime": deadtime_ms, "keepalive": 100}
        state["status"]["groups"][0]["services"] = [{"name": name} for name in services]
    states["n1"]["offers"] = [make_offer(states["n1"]["status"]["groups"][0]["key"])]
    return heartbeat.describe_drill(make_query(states))


@pytest.mark.parametrize("deadtime_ms", [500, 5000, 30000])
def test_heartbeat_may_need_its_deadtime_but_not_twice_as_long(deadtime_ms: int) -> None:
    profile = describe_heartbeat(deadtime_ms)
    bound = profile.bounds["n1"][Effect.SILENCE]
    assert deadtime_ms < bound.outage_ms < 2 * (deadtime_ms - 100)
    assert bound.cause.startswith("heartbeat_deadtime is ")
    assert (profile.holder, profile.standbys, list(profile.bounds)) == ("n1", ["n2"], ["n1"])


@pytest.mark.parametrize("service", ["Filesystem", "drbddisk", "srv-data.mount"])
def test_a_cut_needs_consent_if_heartbeat_manages_storage(service: str) -> None:
    assert service in describe_heartbeat(5000, "apache2", service).data_risk
    assert not describe_heartbeat(5000, "apache2").data_risk


@pytest.mark.parametrize(("held", "added_ms"), [([], 6000), (["other"], 9000)])
def test_heartbeat_gets_the_time_to_fence_a_silent_node(held: list[str], added_ms: int) -> None:
    plain = describe_heartbeat(2000, "Filesystem").bounds["n1"]
    profile = describe_heartbeat(2000, "Filesystem", has_fencing=True, held_here=held)
    fenced = profile.bounds["n1"]
    assert fenced[Effect.SILENCE].outage_ms == plain[Effect.SILENCE].outage_ms + added_ms
    assert fenced[Effect.STOP] == plain[Effect.STOP]
    assert (profile.data_risk, "is fenced" in profile.warning) == ("", True)


@pytest.mark.parametrize("advert_interval", [1, 4])
def test_keepalived_may_miss_three_adverts_but_not_twice_as_many(advert_interval: int) -> None:
    states = Group(instances=[{**WEB, "advert_interval": advert_interval}]).start().states
    for state in states.values():
        state["delays"] = {}
    states["n1"]["offers"] = [make_offer()]
    profile = keepalived.describe_drill(make_query(states))
    assert 3000 * advert_interval < profile.bounds["n1"][Effect.SILENCE].outage_ms < 4500 * advert_interval
    assert profile.standbys == ["n2", "n3"]


def test_a_heartbeat_drill_stops_the_unit_that_the_inventory_names() -> None:
    states = Pair().states
    for state in states.values():
        state["timers_ms"] = {"deadtime": 500, "keepalive": 100}
    states["n1"]["offers"] = [make_offer(states["n1"]["status"]["groups"][0]["key"])]
    query = DrillQuery(states, {"n1": []}, "", None, lambda _host, name: {"heartbeat_service_name": "vip"}.get(name))
    assert set(heartbeat.describe_drill(query).units.values()) == {"vip.service"}


def test_addresses_that_move_together_are_one_service() -> None:
    pair = [{**make_offer(name, address, 80), "group": "pair"} for name, address in (("a", VIP), ("b", "2001:db8::1"))]
    offers = {"n1": pair, "n2": [make_offer("api", "192.0.2.200", 80)]}
    assert choose_vip(offers, make_query()).other_vips == ["192.0.2.200"]
    assert choose_vip(offers, make_query(vip="192.0.2.200")).other_vips == [VIP]


def test_an_unknown_service_gets_few_connections() -> None:
    probes = choose_vip({"n1": [make_offer("db", VIP, 80, 5432)]}, make_query()).probes
    assert [probe["interval_ms"] for probe in probes[1:]] == [20, 100]
