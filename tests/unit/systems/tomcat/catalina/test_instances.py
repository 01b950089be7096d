# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports, routes and addresses of instances."""

from __future__ import annotations

import re
from typing import Any

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.tomcat.config.catalina.instances import (
    check_unique_instances,
    compute_unique_id,
    list_instances,
)
from module_utils.systems.tomcat.config.catalina.params import parse_settings
from role_defaults import read_defaults

ADDRESS = {"address": "192.0.2.1"}


def instances(host: str, variables: dict[str, Any]) -> list[Any]:
    return list_instances(host, parse_settings(variables))


def test_the_defaults_are_those_of_the_role() -> None:
    assert instances("web", ADDRESS) == instances("web", {**read_defaults("tomcat"), **ADDRESS})


def test_two_on_one_machine_have_the_ports_of_the_tutorial() -> None:
    first, second = instances("web", {**ADDRESS, "instances": [{"name": "worker1"}, {"name": "worker2"}]})
    assert (first["ports"]["ajp"], second["ports"]["ajp"]) == (8009, 8109)
    assert (first["ports"]["http"], second["ports"]["http"]) == (8080, 8180)
    assert (first["ports"]["cluster"], second["ports"]["cluster"]) == (4000, 4100)
    assert first["ports"]["shutdown"] == second["ports"]["shutdown"] == -1
    assert (first["route"], second["route"]) == ("web-worker1", "web-worker2")


def test_each_instance_gets_its_own_shutdown_port() -> None:
    variables = {**ADDRESS, "instances": [{"name": "a"}, {"name": "b"}], "ports": {"shutdown": 8005}}
    assert [instance["ports"]["shutdown"] for instance in instances("web", variables)] == [8005, 8105]


def test_the_route_of_a_single_instance_is_the_host_name_without_dots() -> None:
    (instance,) = instances("app1.example.org", dict(ADDRESS))
    assert instance["route"] == "app1-example-org"


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        ({}, "Set tomcat_address"),
        ({**ADDRESS, "port_step": 1}, None),
        (
            {**ADDRESS, "instances": [{"name": "a"}, {"name": "b", "ports": {"ajp": 8009}}]},
            "the ajp port of a and the ajp port of b are both 8009",
        ),
        ({**ADDRESS, "ports": {"http": 8009}}, "the http port of main and the ajp port of main are both 8009"),
        ({**ADDRESS, "ports": {"apj": 8009}}, "did you mean 'ajp'?"),
        ({**ADDRESS, "ports": {"ajp": 70000}}, "ajp port 70000 is outside 1-65535"),
        ({**ADDRESS, "ports": {"ajp": -1}}, "ajp port -1"),
        ({**ADDRESS, "instances": []}, "web: tomcat_instances is empty"),
        ({"address": "0.0.0.0"}, "web: tomcat_address must be one address"),
        ({**ADDRESS, "cluster_address": "::"}, "web: tomcat_cluster_address must be one address"),
        ({**ADDRESS, "instances": [{"name": "a"}, {"name": "a"}]}, "two instances are called a"),
        ({**ADDRESS, "instances": [{"name": "A b"}]}, "invalid instance name"),
        ({**ADDRESS, "instances": [{"name": "a", "route": "web.1"}]}, "route 'web.1'"),
    ],
)
def test_invalid_variables_are_refused(variables: dict[str, Any], message: str | None) -> None:
    if message is None:
        instances("web", variables)
        return
    with pytest.raises(ValidationError, match=re.escape(message)):
        instances("web", variables)


def test_a_route_that_two_hosts_have_is_refused() -> None:
    second = instances("app2", {"address": "192.0.2.2", "instances": [{"name": "main", "route": "app1"}]})
    with pytest.raises(ValidationError, match="app1/main and app2/main both have the route app1"):
        check_unique_instances(instances("app1", ADDRESS) + second)


def test_members_have_ids_of_sixteen_signed_bytes_of_their_own() -> None:
    ids = {compute_unique_id(route) for route in ("app1", "app2", "app3")}
    assert len(ids) == 3
    for text in ids:
        numbers = [int(number) for number in text.strip("{}").split(",")]
        assert len(numbers) == 16
        assert all(-128 <= number <= 127 for number in numbers)
