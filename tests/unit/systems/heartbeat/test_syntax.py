# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From the role's variables and the nodes' facts to lines of the three files, and what is refused instead."""

from __future__ import annotations

import re
from typing import Any

import pytest
from heartbeat_pair import Pair
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.heartbeat.config import links, params, syntax


def make_node(*lines: str) -> dict[str, Any]:
    """A node with these addresses, as ``ip address show`` lists them: ``DEVICE ADDRESS [LABEL]``."""
    found: dict[str, list[dict[str, Any]]] = {"lo": []}
    for line in lines:
        device, address, *label = line.split()
        entry = {"address": address, "prefix": 24, "scope": "global", "label": label[0] if label else ""}
        found.setdefault(device, []).append(entry)
    return {"interfaces": found, "default_interface": "eth0"}


NODES = {
    name: make_node(f"br-lan 10.0.0.{number} br-lan", f"eth0 192.0.2.{number} eth0")
    for number, name in enumerate(("a", "b", "c"), 1)
}


def list_link_lines(link: dict[str, Any], nodes: Any = NODES, members: str = "ab", moving: Any = ()) -> list[str]:
    """Return device and peer address of each line that host a gets for a link."""
    me, *peers = (links.LinkedMember(name, **nodes[name]) for name in members)
    entry: Any = {"type": "ucast", **link}
    [computed] = links.compute_links([entry], me, peers, moving)
    return [f"{computed['device']} {address}" for address in computed["peer_addresses"]] or [computed["device"]]


@pytest.mark.parametrize(
    ("link", "expected"),
    [
        ({}, ["eth0 192.0.2.2", "eth0 192.0.2.3"]),
        ({"device": "br-lan"}, ["br-lan 10.0.0.2", "br-lan 10.0.0.3"]),
        ({"network": "10.0.0.0/24"}, ["br-lan 10.0.0.2", "br-lan 10.0.0.3"]),
        ({"device": "eth0", "peer_addresses": ["b.example"]}, ["eth0 b.example"]),
        ({"type": "bcast"}, ["eth0"]),
        ({"type": "mcast", "device": "eth0", "loop": False}, ["eth0"]),
    ],
)
def test_links_of_a_node(link: dict[str, Any], expected: list[str]) -> None:
    assert list_link_lines(link, members="abc") == expected


def test_link_addresses_override_the_facts() -> None:
    nodes = {**NODES, "b": {"link_addresses": {"eth0": "198.51.100.2"}}}
    assert list_link_lines({}) == ["eth0 192.0.2.2"]
    assert list_link_lines({"device": "eth0"}, nodes) == ["eth0 198.51.100.2"]


VIP = "192.0.2.100"
VIP6 = "2001:db8::100"


@pytest.mark.parametrize("link", [{}, {"device": "eth0"}, {"network": "192.0.2.0/24"}, {"network": "2001:db8::/64"}])
@pytest.mark.parametrize("is_known", [True, False])
@pytest.mark.parametrize(
    "peer",
    [
        pytest.param([f"eth0 {VIP} eth0:0", "eth0 192.0.2.2 eth0"], id="the own address came later"),
        pytest.param(["eth0 192.0.2.2 eth0", f"eth0 {VIP} eth0:0"], id="as usual"),
        pytest.param([f"eth1 {VIP} eth1:0", "eth0 192.0.2.2 eth0"], id="another device"),
        pytest.param([f"eth0 {VIP} eth0", "eth0 192.0.2.2 eth0"], id="no room for a label"),
        pytest.param([f"eth1 {VIP} eth1", "eth0 192.0.2.2 eth0"], id="so, and another device"),
    ],
)
def test_no_link_leads_to_an_address_that_moves(link: dict[str, Any], is_known: bool, peer: list[str]) -> None:
    """Whoever holds it when the role runs: the lines are the same, and the heartbeat goes to the node itself."""
    if not is_known and (":0" not in "".join(peer) or ":" in link.get("network", "")):
        return  # nothing marks it
    nodes = {"a": make_node("eth0 192.0.2.1 eth0", "eth0 2001:db8::1")}
    nodes["b"] = make_node(*peer, *([f"eth0 {VIP6}"] if is_known else []), "eth0 2001:db8::2")
    expected = "2001:db8::2" if ":" in link.get("network", "") else "192.0.2.2"
    moving = [VIP, VIP6] * is_known
    assert list_link_lines(link, nodes, moving=moving) == [f"eth0 {expected}"]
    # seen from the node that has it
    assert list_link_lines(link, {"a": nodes["b"], "b": nodes["a"]}, moving=moving) == [f"eth0 {expected[:-1]}1"]


@pytest.mark.parametrize(
    ("link", "nodes", "error"),
    [
        ({"device": "eth0"}, {"a": NODES["a"], "b": {}}, "Set heartbeat_link_addresses for it, e.g. {eth0: 192.0.2.1}"),
        ({"device": "eth9"}, NODES, "b has no IPv4 address of its own on eth9"),
        ({"network": "198.51.100.0/24"}, NODES, "no address of its own in 198.51.100.0/24"),
        ({"network": "nonsense"}, NODES, "nonsense"),
        ({}, {"a": {**NODES["a"], "default_interface": ""}, "b": {}}, "no default route"),
    ],
)
def test_an_unknown_address_names_the_variable(link: dict[str, Any], nodes: Any, error: str) -> None:
    with pytest.raises(ValidationError, match=error.replace("{", r"\{")):
        list_link_lines(link, nodes)


@pytest.mark.parametrize("value", ["a\nb", "a#b", " a", "a\x00b", "a\rb"])
def test_a_directive_that_can_not_be_written(value: str) -> None:
    cases = {
        "logfile": value,
        "directives": {"logfile": [value]},
        "pings": [value],
        "respawns": [{"user": "root", "command": value}],
        "links": [{"device": value}],
    }
    refusals = {name: Pair(1, **{name: case}).get_refusal() for name, case in cases.items()}
    assert [name for name in cases if f"heartbeat_{name}" not in refusals[name]] == []


@pytest.mark.parametrize(
    ("group", "error"),
    [
        ({"node": "a b", "services": ["x"]}, "node"),
        ({"node": "a", "services": ["two words"]}, "one word"),
        ({"node": "a", "services": ["a#b"]}, "one word"),
        ({"node": "a", "services": ["a\\"]}, "one word"),
        ({"node": "a", "services": [{"name": "s", "arguments": ["x::y"]}]}, "separates arguments"),
        ({"node": "a", "addresses": [{"ip": "192.0.2.300"}]}, "192.0.2.300"),
        ({"node": "a", "addresses": [{"ip": "192.0.2.3", "prefix": 33}]}, "not between 0 and 32"),
        ({"node": "a", "addresses": [{"ip": "192.0.2.3", "device": "eth0"}]}, "prefix"),
        ({"node": "a"}, "has no address and no service"),
    ],
)
def test_a_group_that_can_not_be_written(group: dict[str, Any], error: str) -> None:
    assert re.search(f"heartbeat_vip_groups entry 1.*{error}", Pair(1, vip_groups=[group]).get_refusal())


@pytest.mark.parametrize(
    ("secret", "reason"),
    [
        ("two words", "a blank"),
        ("", "is empty"),
        ("#x", "begins with '#'"),
        ("schlüssel", "not ASCII"),
        ("a\nb", "a line break"),
        ("a\x01b", "the control character U+0001"),
        ("Pa$$w{0}rd#1", ""),
    ],
)
def test_a_secret_that_can_not_be_written_is_named_and_not_shown(secret: str, reason: str) -> None:
    keys: Any = [{"id": 2, "method": "md5", "secret": "fine"}, {"id": 3, "method": "md5", "secret": secret}]
    found = syntax.check_keys(1, "fine", keys)
    assert [sentence.startswith("heartbeat_extra_keys entry 2 ") for sentence in found] == [True] * bool(reason)
    assert all(reason in sentence and (not secret or secret not in sentence) for sentence in found)
    # a key of its own that is empty is made by the role
    assert [sentence.split()[0] for sentence in syntax.check_keys(1, secret, [])] == ["heartbeat_key"] * bool(
        reason and secret
    )


def test_two_keys_with_one_number_are_refused() -> None:
    """The first step of a key change with the number that the old key has."""
    (found,) = syntax.check_keys(1, "", [{"id": 1, "method": "md5", "secret": "new"}])
    assert found.startswith("heartbeat_extra_keys has key 1, ")
    assert syntax.check_keys(1, "", [{"id": 2, "method": "crc"}]) == []


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("auth 2\n1 md5 x\n2 sha1 y z\n", "y"),
        ("# c\n  auth 1\n1 sha1 old\n1 sha1 new\n", "new"),
        ("auth 1\n1 crc\n", ""),
        ("1 sha1 x\n", ""),
        ("", ""),
        ("auth x\nx sha1 y\n", ""),
    ],
)
def test_the_signing_key_of_a_file(text: str, key: Any) -> None:
    assert params.find_signing_secret(text) == key
