# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From variables to elements of the CIB. Each error names the path of its variable."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib import describe, elements
from module_utils.systems.pacemaker.config.cib.checks import normalize_score
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING, DesiredCib
from module_utils.systems.pacemaker.config.cib.existing import (
    ExistingObjects,
    find_existing_objects,
)
from module_utils.systems.pacemaker.config.cib.schema import is_secret, parse_duration_ms
from pacemaker_variables import compose_variables

BASE = {"without_fencing": WITHOUT_FENCING}


def compose(configuration: dict[str, Any], metadata: Any = (), **existing: Any) -> DesiredCib:
    return compose_variables({**BASE, **configuration}, {}, dict(metadata), ExistingObjects(**existing))


def read_operations(resource: Element) -> dict[str, tuple[str, str]]:
    return {
        str(op.get("name")) + (f" {op.get('role')}" if op.get("role") else ""): (
            str(op.get("interval")),
            str(op.get("timeout")),
        )
        for op in resource.findall("operations/op")
    }


def test_a_vip_becomes_an_address_with_its_operations(metadata: Any) -> None:
    desired = compose({"resources": [{"name": "vip", "vip": {"address": "192.0.2.1/24", "device": "eth0"}}]}, metadata)
    (vip,) = desired.resources
    assert (vip.get("class"), vip.get("provider"), vip.get("type")) == ("ocf", "heartbeat", "IPaddr2")
    assert elements.read_pairs(vip, "instance_attributes") == {"ip": "192.0.2.1", "cidr_netmask": "24", "nic": "eth0"}
    # The shortcut sets the monitor. The agent recommends start and stop.
    assert read_operations(vip) == {"monitor": ("5s", "20s"), "start": ("0s", "20s"), "stop": ("0s", "20s")}


def test_a_declared_operation_replaces_only_its_action(metadata: Any) -> None:
    resource = {
        "name": "vip",
        "vip": {"address": "192.0.2.1"},
        "operations": [{"action": "monitor", "interval": "2s", "timeout": "4s", "on_fail": "restart"}],
    }
    (vip,) = compose({"resources": [resource]}, metadata).resources
    assert read_operations(vip) == {"monitor": ("2s", "4s"), "start": ("0s", "20s"), "stop": ("0s", "20s")}


def test_without_metadata_a_resource_is_still_monitored() -> None:
    (resource,) = compose({"resources": [{"name": "one", "agent": "ocf:custom:thing"}]}).resources
    assert read_operations(resource) == {"monitor": ("10s", "None")}


def test_a_web_server_is_a_group_of_address_and_service() -> None:
    desired = compose({"web_servers": [{"name": "web", "address": "192.0.2.1/24", "unit": "nginx.service"}]})
    (group,) = desired.resources
    assert group.tag == "group"
    assert [(member.get("id"), member.get("type")) for member in group.findall("primitive")] == [
        ("web-vip", "IPaddr2"),
        ("web-server", "nginx"),
    ]


@pytest.mark.parametrize("action", ["start", "stop"])
def test_start_and_stop_of_a_web_server_may_be_given_less_time(action: str) -> None:
    web = {"name": "web", "address": "192.0.2.1/24", "unit": "nginx.service"}
    for options, timeout in ({}, "100s"), ({f"{action}_timeout": "8s"}, "8s"):
        (group,) = compose({"web_servers": [{**web, **options}]}).resources
        address, server = group.findall("primitive")
        other = {"start": "stop", "stop": "start"}[action]
        assert read_operations(server)[action] == ("0s", timeout)
        assert read_operations(server)[other] == ("0s", "100s")
        assert read_operations(server)["monitor"] == ("10s", "30s")
        assert action not in read_operations(address)


def test_fencing_is_on_with_a_device_and_off_only_with_consent() -> None:
    device = {"fence_devices": [{"name": "power", "agent": "fence_apc", "nodes": ["node1"]}]}
    desired = compose_variables(device, {}, {}, ExistingObjects())
    assert desired.properties.declared["stonith-enabled"] == "true"
    assert elements.read_pairs(desired.resources[0], "instance_attributes") == {"pcmk_host_list": "node1"}
    assert compose({}).properties.declared["stonith-enabled"] == "false"
    with pytest.raises(ValidationError, match="Without fencing"):
        compose_variables({}, {}, {}, ExistingObjects())
    with pytest.raises(ValidationError, match="unknown value"):
        compose_variables({"without_fencing": "yes"}, {}, {}, ExistingObjects())
    # an undeclared device in the CIB counts, too
    existing = ExistingObjects(fence_devices={"old": None})
    assert compose_variables({}, {}, {}, existing).properties.declared["stonith-enabled"] == "true"
    with pytest.raises(ValidationError, match="Without fencing"):
        compose_variables({"absent": ["old"]}, {}, {}, existing)


def test_ports_become_a_map_and_secrets_are_merged() -> None:
    device = {"name": "power", "agent": "fence_apc", "ports": {"node1": 1, "node2": "7"}}
    desired = compose_variables({"fence_devices": [device]}, {"power": {"password": "x"}}, {}, ExistingObjects())
    assert elements.read_pairs(desired.resources[0], "instance_attributes") == {
        "pcmk_host_map": "node1:1;node2:7",
        "password": "x",
    }


VIP = {"name": "vip", "vip": {"address": "192.0.2.1"}}


def make_rule_configuration(expression: dict[str, Any]) -> dict[str, Any]:
    return {"resources": [VIP], "locations": [{"resource": "vip", "rule": {"score": 1, "expressions": [expression]}}]}


@pytest.mark.parametrize(
    ("configuration", "message"),
    [
        ({"resurces": []}, "unknown key 'resurces'; did you mean 'resources'?"),
        (
            {"resources": [{"name": "vip", "vpi": {}}]},
            "unknown key 'vpi'; did you mean 'vip'",
        ),
        ({"resources": [{"vip": {"address": "192.0.2.1"}}]}, "pacemaker_resources[0]: add the key name"),
        (
            {"resources": [{"name": "1st", "agent": "systemd:x"}]},
            "pacemaker_resources[1st].name: invalid name '1st'",
        ),
        (
            {"resources": [{"name": "x"}]},
            "pacemaker_resources[x]: needs exactly one of agent, vip, service, filesystem",
        ),
        ({"resources": [{"name": "x", "agent": "IPaddr2"}]}, "pacemaker_resources[x].agent: invalid agent 'IPaddr2'"),
        (
            {"resources": [{"name": "vip", "vip": {"address": "192.0.2.300"}}]},
            "pacemaker_resources[vip].vip.address: invalid IP address '192.0.2.300'",
        ),
        (
            {"resources": [{"name": "vip", "vip": {"address": "192.0.2.1/33"}}]},
            "vip.prefix: invalid prefix length '33'",
        ),
        (
            {"resources": [{**VIP, "parameters": {"cidr_netmsk": 24}}]},
            "pacemaker_resources[vip].parameters: ocf:heartbeat:IPaddr2 has no parameter 'cidr_netmsk'; "
            "did you mean 'cidr_netmask'?",
        ),
        (
            {"resources": [{"name": "data", "agent": "ocf:heartbeat:Filesystem", "parameters": {"device": "/dev/x"}}]},
            "pacemaker_resources[data].parameters.directory: is required by ocf:heartbeat:Filesystem",
        ),
        ({"resources": [{**VIP, "parameters": {"arp_count": "many"}}]}, "arp_count: must be a whole number"),
        ({"resources": [{**VIP, "parameters": {"lvs_support": "maybe"}}]}, "lvs_support: must be true or false"),
        (
            {"resources": [{**VIP, "operations": [{"action": "moniter"}]}]},
            "'moniter'; did you mean 'monitor'",
        ),
        (
            {"resources": [{**VIP, "operations": [{"action": "monitor", "interval": "often"}]}]},
            "pacemaker_resources[vip].operations[0].interval: must be a time such as 10s, not 'often'",
        ),
        (
            {"resources": [{**VIP, "operations": [{"action": "monitor", "interval": "0"}]}]},
            "operations[monitor].interval: must be greater than 0",
        ),
        ({"resources": [VIP, VIP]}, "pacemaker_resources: vip is listed twice"),
        (
            {"resources": [VIP], "groups": [{"name": "web", "members": ["vpi"]}]},
            "pacemaker_groups[web].members: unknown resource 'vpi'; did you mean 'vip'?",
        ),
        (
            {"resources": [VIP], "groups": [{"name": "a", "members": ["vip"]}, {"name": "b", "members": ["vip"]}]},
            "pacemaker_groups[b].members: 'vip' is already in another group or clone",
        ),
        (
            {"resources": [VIP], "locations": [{"resource": "vip", "node": "nod1"}]},
            "pacemaker_locations[0].node: unknown node 'nod1'; did you mean 'node1'?",
        ),
        (
            {"resources": [VIP], "locations": [{"resource": "vip", "node": "node1", "score": "high"}]},
            "pacemaker_locations[0].score: invalid score 'high'",
        ),
        ({"resources": [VIP], "colocations": [{"resource": "vip"}]}, "pacemaker_colocations[0].with: is missing"),
        (
            {"resources": [VIP], "orders": [{"first": "vip", "then": "web"}]},
            "pacemaker_orders[0].then: unknown resource 'web'; known: vip",
        ),
        (
            {"resources": [VIP], "locations": [{"resource": "vip", "rule": {"score": 1, "expressions": [{}]}}]},
            "pacemaker_locations[0].rule.expressions[0]: needs exactly one of attribute, date, rule, but has none",
        ),
        ({"properties": {"fencing-enabled": False}}, "pacemaker_properties.fencing-enabled: is set by the role"),
        ({"properties": {"dc-version": "1"}}, "pacemaker_properties.dc-version: is set by the cluster"),
        ({"properties": {"stonith-enabled": True}}, "pacemaker_properties.stonith-enabled: is set by the role"),
        (
            {"fence_devices": [{"name": "p", "agent": "fence_x", "parameters": {"password": "x"}}]},
            "pacemaker_fence_devices[p].parameters.password: looks like a secret",
        ),
        (
            {"fence_devices": [{"name": "p", "agent": "fence_x", "nodes": ["node1", "node22"]}]},
            "pacemaker_fence_devices[p].nodes: unknown node 'node22'; did you mean 'node2'?",
        ),
        (
            {"fence_devices": [{"name": "p", "agent": "fence_x", "ports": {"nod1": "1"}}]},
            "pacemaker_fence_devices[p].ports: unknown node 'nod1'; did you mean 'node1'?",
        ),
        (
            {"fence_devices": [{"name": "p", "agent": "fence_x", "nodes": []}]},
            "pacemaker_fence_devices[p].nodes: is empty",
        ),
        (
            {"resources": [{**VIP, "operations": [{"action": "monitor", "parameters": {"passwd": "x"}}]}]},
            "pacemaker_resources[vip].operations[monitor].parameters.passwd: looks like a secret, and would be shown "
            "in logs and diffs. Move it to pacemaker_secrets.vip.passwd",
        ),
        (
            {"alerts": [{"name": "snmp", "path": "/a", "options": {"trap_community": "x"}}]},
            "pacemaker_alerts[snmp].options.trap_community: looks like a secret",
        ),
        (
            {"alerts": [{"name": "m", "path": "/a", "recipients": [{"value": "x", "options": {"token": "x"}}]}]},
            "pacemaker_alerts[m].recipients[0].options.token: looks like a secret, and would be shown in logs and "
            "diffs. Move it to pacemaker_secrets.m.token",
        ),
        (
            {"fence_levels": [{"node": "node1", "level": 1, "devices": ["x"]}]},
            "pacemaker_fence_levels[0].devices: unknown device",
        ),
        ({"acl_users": [{"name": "alice", "roles": ["x"]}]}, "pacemaker_acl_users[alice].roles: unknown role 'x'"),
        (
            {"web_servers": [{"name": "web", "address": "192.0.2.1", "unit": "x", "start_timeout": "soon"}]},
            "pacemaker_web_servers[web].start_timeout: must be a time such as 10s, not 'soon'",
        ),
        (
            {"web_servers": [{"name": "web", "address": "192.0.2.300", "unit": "x"}]},
            "pacemaker_web_servers[web].address: invalid IP address '192.0.2.300'",
        ),
        ({"without_fencing": "yes"}, "pacemaker_without_fencing: unknown value"),
        ({"resources": [VIP], "absent": ["vip"]}, "pacemaker_absent: vip is also declared"),
        (
            {"node_attributes": {"node9": {"a": 1}}},
            "pacemaker_node_attributes: unknown node 'node9'; did you mean 'node",
        ),
        ({"resources": [{**VIP, "description": ["a"]}]}, "description: must be a single value"),
        ({"resources": [{**VIP, "meta": {"priority": [1]}}]}, "meta.priority: must be a single value"),
        ({"node_attributes": {"node1": "a"}}, "pacemaker_node_attributes.node1: must be a dictionary"),
        (
            {"resources": [VIP], "groups": [{"name": "vip", "members": ["vip"]}]},
            "pacemaker_resources[vip]: pacemaker_groups[vip] has the same name",
        ),
        (make_rule_configuration({"atribute": "a"}), "rule.expressions[0]: unknown key 'atribute'"),
        (
            make_rule_configuration({"attribute": "a", "operation": "is"}),
            "rule.expressions[0].operation: unknown value",
        ),
        (make_rule_configuration({"attribute": "a"}), "rule.expressions[0].value: is required by the operation eq"),
        (make_rule_configuration({"date": {"start": "2030"}}), "add the key operation"),
        (
            make_rule_configuration({"rule": {"expressions": [{"dat": {}}]}}),
            "expressions[0].rule.expressions[0]: unknown key 'dat'",
        ),
        ({"resources": "vip"}, "pacemaker_resources[0]: must be a dictionary"),
        ({"resources": [{**VIP, "parameters": ["ip"]}]}, "parameters: must be a dictionary"),
    ],
)
def test_an_invalid_variable_is_refused_with_its_path(
    configuration: dict[str, Any], message: str, metadata: Any
) -> None:
    with pytest.raises(ValidationError) as error_info:
        compose(configuration, metadata, nodes=["node1", "node2"])
    assert message in str(error_info.value)
    # the path starts with the name of the variable, except for an unknown key
    assert str(error_info.value).startswith("pacemaker_") or "resurces" in configuration


def test_a_node_that_is_about_to_join_can_be_referenced() -> None:
    configuration = {
        "resources": [VIP],
        "locations": [{"resource": "vip", "node": "node3"}],
        "node_attributes": {"node3": {"site": "b"}},
    }
    existing = ExistingObjects(nodes=("node1", "node2"))
    with pytest.raises(ValidationError, match="unknown node 'node3'"):
        compose_variables({**BASE, **configuration}, {}, {}, existing)
    assert existing.with_members(["node2", "node3"]).nodes == ("node1", "node2", "node3")
    compose_variables({**BASE, **configuration}, {}, {}, existing.with_members(["node2", "node3"]))
    # while the cluster has no nodes, the declared ones count
    with pytest.raises(ValidationError, match=r"pacemaker_locations.*unknown node 'node3'; did you mean 'node2"):
        compose_variables({**BASE, **configuration}, {}, {}, ExistingObjects().with_members(["node1", "node2"]))


@pytest.mark.parametrize(
    "remote_resource",
    [
        {"name": "far", "agent": "ocf:pacemaker:remote"},
        {"name": "machine", "agent": "ocf:heartbeat:VirtualDomain", "meta": {"remote-node": "far"}},
    ],
)
def test_a_remote_node_can_be_referenced(remote_resource: dict[str, Any]) -> None:
    configuration = {
        "resources": [VIP, remote_resource],
        "locations": [{"resource": "vip", "node": "far"}],
        "fence_devices": [{"name": "power", "agent": "fence_x", "nodes": ["node1", "far"]}],
    }
    compose_variables(configuration, {}, {}, ExistingObjects().with_members(["node1"]))
    root = elements.make_empty_cib()
    SubElement(elements.ensure_section(root, "nodes"), "node", {"id": "1", "uname": "node1"})
    elements.ensure_section(root, "resources").append(compose({"resources": [remote_resource]}).resources[0])
    assert find_existing_objects(root).nodes == ("node1", "far")


@pytest.mark.parametrize(
    "name",
    "password passwd snmp_auth_passwd userPassword passphrase pass auth_pass secret secret_key access_key private_key "
    "api_key apikey api_token community token auth_key storage_key secretKey hexadecimal_kg credentials".split(),
)
def test_names_of_secrets(name: str) -> None:
    assert is_secret(name)


@pytest.mark.parametrize(
    "name", "ip username password_script key_file identity_file passive bypass tokens_per_node keyboard port".split()
)
def test_other_parameter_names_are_not_secrets(name: str) -> None:
    assert not is_secret(name)


def test_a_secret_for_an_unknown_resource_is_refused() -> None:
    with pytest.raises(
        ValidationError, match=r"pacemaker_secrets: unknown resource or alert 'pwer'; did you mean 'power'\?"
    ):
        compose_variables(
            {"fence_devices": [{"name": "power", "agent": "fence_x"}]},
            {"pwer": {"password": "x"}},
            {},
            ExistingObjects(),
        )


def test_a_fence_agent_accepts_parameter_aliases(metadata: Any) -> None:
    device = {"name": "power", "agent": "fence_ipmilan", "parameters": {"ipaddr": "192.0.2.1", "login": "x"}}
    compose_variables({"fence_devices": [device]}, {}, metadata, ExistingObjects())
    with pytest.raises(
        ValidationError, match=r"pacemaker_fence_devices\[power\]\.parameters: .*did you mean 'lanplus'\?"
    ):
        compose_variables(
            {"fence_devices": [{**device, "parameters": {"lanpluss": True}}]}, {}, metadata, ExistingObjects()
        )


def test_every_constraint_has_its_declared_attributes(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any
) -> None:
    objects = describe.describe_objects(builder.merge(full_configuration, new_cib).cib)
    assert objects["location constraint location-web-node1"] == {"rsc": "web", "node": "node1", "score": "50"}
    assert objects["colocation constraint colocation-stack-state-clone"] == {
        "rsc": "stack",
        "with-rsc": "state-clone",
        "with-rsc-role": "Promoted",
        "score": "INFINITY",
    }
    assert objects["order constraint order-state-clone-stack-promote-start"] == {
        "first": "state-clone",
        "then": "stack",
        "first-action": "promote",
        "then-action": "start",
        "kind": "Mandatory",
    }


@pytest.mark.parametrize(
    ("text", "milliseconds"),
    [("10", 10000), ("10s", 10000), ("500ms", 500), ("2min", 120000), ("1h", 3600000), ("soon", None), ("", None)],
)
def test_durations(text: str, milliseconds: Any) -> None:
    assert parse_duration_ms(text) == milliseconds


@pytest.mark.parametrize(
    ("text", "normalized"), [("+10", "10"), ("-inf", "-INFINITY"), ("INFINITY", "INFINITY"), (5, "5")]
)
def test_scores(text: Any, normalized: str) -> None:
    assert normalize_score("x", str(text)) == normalized
