# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From the role's variables and the nodes' facts to lines of the three files, and what is refused instead."""

from __future__ import annotations

from typing import Any

import pytest
from module_utils.common.refusal import Refused
from module_utils.heartbeat_cluster import lines, links


def node(*told: str) -> dict[str, Any]:
    """A node with these addresses, as ``ip address show`` lists them: ``DEVICE ADDRESS [LABEL]``."""
    found: dict[str, list[dict[str, Any]]] = {"lo": []}
    for line in told:
        device, address, *label = line.split()
        entry = {"address": address, "prefix": 24, "scope": "global", "label": label[0] if label else ""}
        found.setdefault(device, []).append(entry)
    return {"interfaces": found, "default_interface": "eth0"}


NODES = {
    name: node(f"br-lan 10.0.0.{number} br-lan", f"eth0 192.0.2.{number} eth0")
    for number, name in enumerate(("a", "b", "c"), 1)
}


def media(link: dict[str, Any], nodes: Any = NODES, members: str = "ab", moving: Any = ()) -> list[str]:
    """The link lines of host a."""
    return [" ".join(pair) for pair in links.media([link], "a", {name: nodes[name] for name in members}, moving)]


@pytest.mark.parametrize(
    ("link", "wanted"),
    [
        ({}, ["ucast eth0 192.0.2.2", "ucast eth0 192.0.2.3"]),
        ({"device": "br-lan"}, ["ucast br-lan 10.0.0.2", "ucast br-lan 10.0.0.3"]),
        ({"network": "10.0.0.0/24"}, ["ucast br-lan 10.0.0.2", "ucast br-lan 10.0.0.3"]),
        ({"device": "eth0", "peer_addresses": ["b.example"]}, ["ucast eth0 b.example"]),
        ({"type": "bcast"}, ["bcast eth0"]),
        ({"type": "mcast", "device": "eth0", "loop": False}, ["mcast eth0 225.0.0.1 694 1 0"]),
    ],
)
def test_links_of_a_node(link: dict[str, Any], wanted: list[str]) -> None:
    assert media(link, members="abc") == wanted


def test_a_host_may_tell_its_address() -> None:
    nodes = {**NODES, "b": {"link_addresses": {"eth0": "198.51.100.2"}}}
    assert media({}) == ["ucast eth0 192.0.2.2"]
    assert media({"device": "eth0"}, nodes) == ["ucast eth0 198.51.100.2"]


VIP, VIP6 = "192.0.2.100", "2001:db8::100"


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
    nodes = {"a": node("eth0 192.0.2.1 eth0", "eth0 2001:db8::1")}
    nodes["b"] = node(*peer, *([f"eth0 {VIP6}"] if is_known else []), "eth0 2001:db8::2")
    wanted, moving = "2001:db8::2" if ":" in link.get("network", "") else "192.0.2.2", [VIP, VIP6] * is_known
    kind = "ucast6" if ":" in wanted else "ucast"
    assert media(link, nodes, moving=moving) == [f"{kind} eth0 {wanted}"]
    # seen from the node that has it
    assert media(link, {"a": nodes["b"], "b": nodes["a"]}, moving=moving) == [f"{kind} eth0 {wanted[:-1]}1"]


@pytest.mark.parametrize(
    ("link", "nodes", "complaint"),
    [
        ({"device": "eth0"}, {"a": NODES["a"], "b": {}}, "Set heartbeat_link_addresses for it, e.g. {eth0: 192.0.2.1}"),
        ({"device": "eth9"}, NODES, "b has no IPv4 address of its own on eth9"),
        ({"network": "198.51.100.0/24"}, NODES, "no address of its own in 198.51.100.0/24"),
        ({"network": "nonsense"}, NODES, "nonsense"),
        ({}, {"a": {**NODES["a"], "default_interface": ""}, "b": {}}, "no default route"),
    ],
)
def test_an_unknown_address_names_the_variable(link: dict[str, Any], nodes: Any, complaint: str) -> None:
    with pytest.raises(Refused, match=complaint.replace("{", r"\{")):
        media(link, nodes)


def test_overrides_replace_in_place_and_follow_at_the_end() -> None:
    pairs = [["udpport", 694], ["ucast", "eth0 1"], ["ucast", "eth0 2"], ["warntime", ""], ["auto_failback", True]]
    assert lines.directives(pairs, {"ucast": ["x 1", "x 2"], "auto_failback": "", "debug": 1}) == (
        "udpport 694\nucast x 1\nucast x 2\ndebug 1"
    )


@pytest.mark.parametrize("value", ["a\nb", "a#b", " a", "a\x00b", "a\rb"])
def test_a_directive_that_can_not_be_written(value: str) -> None:
    with pytest.raises(Refused, match="logfile"):
        lines.directives([["logfile", value]])


@pytest.mark.parametrize(
    ("group", "complaint"),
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
def test_a_group_that_can_not_be_written(group: dict[str, Any], complaint: str) -> None:
    with pytest.raises(Refused, match=complaint):
        lines.haresources([group])


@pytest.mark.parametrize(
    ("secret", "reason"),
    [
        ("two words", "a blank"),
        ("", "is empty"),
        ("#x", "begins with '#'"),
        ("schlüssel", "not ASCII"),
        ("a\nb", "a line break"),
        ("a\x01b", "not ASCII"),
        ("Pa$$w{0}rd#1", ""),
    ],
)
def test_a_secret_that_can_not_be_written_is_named_and_not_shown(secret: str, reason: str) -> None:
    keys = [{"id": 2, "secret": "fine"}, {"id": 3, "secret": secret}]
    found = lines.key_complaints(1, "fine", keys)
    assert [sentence.startswith("heartbeat_extra_keys entry 2 ") for sentence in found] == [True] * bool(reason)
    assert all(reason in sentence and (not secret or secret not in sentence) for sentence in found)
    # a key of its own that is empty is made by the role
    assert [sentence.split()[0] for sentence in lines.key_complaints(1, secret, [])] == ["heartbeat_key"] * bool(
        reason and secret
    )


def test_two_keys_with_one_number_are_refused() -> None:
    """The first step of a key change with the number that the old key has."""
    (found,) = lines.key_complaints(1, "", [{"id": 1, "secret": "new"}])
    assert found.startswith("heartbeat_extra_keys has key 1, ")
    assert lines.key_complaints(1, "", [{"id": 2, "method": "crc"}]) == []


def test_the_digest_of_a_key_may_be_left_out() -> None:
    assert lines.authkeys([{"id": 1, "secret": "x"}, {"id": 2, "method": "crc"}], 1) == "auth 1\n1 sha256 x\n2 crc"


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("auth 2\n1 md5 x\n2 sha1 y z\n", (2, "sha1", "y")),
        ("# c\n  auth 1\n1 sha1 old\n1 sha1 new\n", (1, "sha1", "new")),
        ("auth 1\n1 crc\n", None),
        ("1 sha1 x\n", None),
        ("", None),
        ("auth x\nx sha1 y\n", None),
    ],
)
def test_the_signing_key_of_a_file(text: str, key: Any) -> None:
    assert lines.signing_key(text) == key
