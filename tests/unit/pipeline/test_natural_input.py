# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people write without reading the reference: plain addresses, and the variables of the role they had before."""

from __future__ import annotations

from typing import Any
from unittest import mock

import pytest
from first_examples import make_facts, make_run
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.variables.addresses import strip_prefixes
from module_utils.pipeline.variables.other_roles import find_other_variables
from module_utils.systems.keepalived.config.timing import compute_failover_bounds
from pipeline_run import collect_configs, load_options

FACTS = make_facts("Debian 13")


def observe(system: str, variables: dict[str, Any]) -> tuple[object, object]:
    """Return the rendered files, and what the role node reads from the raw variables."""
    run = make_run(system, FACTS, **variables)
    for host in run.hosts.values():
        host["ansible_facts"]["eth0"]["ipv6"] = [{"address": f"2001:db8::{end}", "scope": "global"} for end in (10, 11)]
    with mock.patch("secrets.token_bytes", lambda count: bytes(n % 256 for n in range(count))):
        configs = collect_configs(run.render())
    return configs, run.resolve_role_variable(next(iter(run.hosts)), f"__{system}_needs")


def declare_vip(system: str, vip: object) -> dict[str, Any]:
    return {
        "heartbeat": {"heartbeat_vip_groups": [{"node": "web1", "addresses": [vip]}]},
        "keepalived": {"keepalived_instances": [{"name": "web", "virtual_router_id": 51, "addresses": [vip]}]},
        "pacemaker": {"pacemaker_resources": [{"name": "vip", "vip": vip}], "pacemaker_web_servers": []},
    }[system]


@pytest.mark.parametrize("text", ["192.0.2.10", "192.0.2.10/24", "2001:db8::10", "2001:db8::10/64"])
@pytest.mark.parametrize(("system", "key"), [("heartbeat", "ip"), ("keepalived", "ip"), ("pacemaker", "address")])
def test_a_plain_vip_means_the_same_as_its_dictionary(system: str, key: str, text: str) -> None:
    plain = declare_vip(system, text)
    long = declare_vip(system, dict(zip((key, "prefix"), text.split("/"))))
    assert observe(system, plain) == observe(system, long) == observe(system, declare_vip(system, {key: text}))
    assert compute_failover_bounds(plain, ["a", "b"]) == compute_failover_bounds(long, ["a", "b"])


@pytest.mark.parametrize(
    ("system", "name"),
    [("redis_cluster", "address"), ("elasticsearch", "address"), ("tomcat", "address"), ("pacemaker", "addresses")],
)
def test_the_address_of_a_node_may_have_a_prefix(system: str, name: str) -> None:
    runs = [make_run(system, FACTS, **{f"{system}_{name}": text}) for text in ("192.0.2.11", "192.0.2.11/24")]
    host = next(iter(runs[0].hosts))
    assert runs[0].parse_params(host) == runs[1].parse_params(host)


def test_a_network_does_not_become_an_address() -> None:
    assert strip_prefixes("tomcat_address", "192.0.2.0/24") == "192.0.2.0/24"
    assert strip_prefixes("node_cluster_address", "192.0.2.1/24") == "192.0.2.1/24"


@pytest.mark.parametrize(
    ("system", "variables"),
    [
        ("keepalived", {"keepalived_instances": {"VI_1": {"vips": []}}, "keepalived_scripts": {"check": {}}}),
        ("tomcat", {"tomcat_instances": [{"name": "a", "xmx": "1g", "wars": []}]}),
    ],
)
def test_our_name_in_the_shape_of_another_role_is_one_error(system: str, variables: dict[str, Any]) -> None:
    with pytest.raises(ValidationError, match=r"steadfast\.ha\.adopt") as caught:
        make_run(system, FACTS, **variables).render()
    assert len(caught.value.messages) == 1


@pytest.mark.parametrize(
    ("system", "name"),
    [
        ("heartbeat", "heartbeat_resources"),
        ("pacemaker", "ha_cluster_resource_primitives"),
        ("redis_cluster", "redis_requirepass"),
        ("elasticsearch", "elasticsearch_network_host"),
        ("tomcat", "tomcat_xmx"),
    ],
)
def test_a_name_of_another_role_is_a_warning_until_ours_are_set(system: str, name: str) -> None:
    options = load_options([system])
    defaults = {key: option.get("default") for key, option in options.items()}
    [warning] = find_other_variables(system, {**defaults, name: "x"}.get, options)
    assert name in warning
    assert "steadfast.ha.adopt" in warning
    example = next(iter(make_run(system, FACTS).hosts.values()))
    assert find_other_variables(system, {**defaults, **example, name: "x"}.get, options) == []
    assert find_other_variables(system, defaults.get, options) == []
