# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node: hosts file, openings, and the tool that carries them out, in a network namespace of its own."""

from __future__ import annotations

import importlib.machinery
import importlib.util
import json
import os
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from types import ModuleType
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible.module_utils.facts.namespace import PrefixFactNamespace
from module_utils.node import addresses
from module_utils.node.blocks import BEGIN, END, append_block
from module_utils.node.change import Change
from module_utils.node.prerequisites import hosts, members, openings, trust
from module_utils.pipeline.errors import ValidationError

TOOL = Path(__file__).resolve().parents[3] / "roles" / "node" / "files" / "steadfast-firewall"

PAIR = [
    {"name": "web1.example", "addresses": ["10.0.0.1", "fd00::1"], "aliases": ["one"]},
    {"name": "web2.example", "addresses": ["10.0.0.2"], "aliases": []},
]
ROWS = ["10.0.0.1 web1.example web1 one", "10.0.0.2 web2.example web2", "fd00::1 web1.example web1 one"]


def test_contradicting_lines_become_comments_and_come_back() -> None:
    before = "127.0.0.1\tlocalhost\n127.0.1.1\tweb1.example web1\n# mine\n10.0.0.9\tnas WEB2 # disk\n\n"
    after = hosts.set_rows(before, hosts.build_rows(before, PAIR))
    in_force = [entry for line in after.splitlines() if (entry := line.partition("#")[0].strip())]
    assert in_force == ["127.0.0.1\tlocalhost", *ROWS, "10.0.0.9 nas"]
    assert hosts.set_rows(after, hosts.build_rows(after, PAIR)) == after
    assert hosts.set_rows(after, []) == before


@pytest.mark.parametrize(
    "marks", [(BEGIN, END), ("# BEGIN steadfast.ha: members of the cluster", "# END steadfast.ha")]
)
def test_a_member_that_is_not_listed_keeps_its_line(marks: tuple[str, str]) -> None:
    after = hosts.build_rows(
        "\n".join([marks[0], *ROWS, marks[1]]), [{"name": "web2.example", "addresses": ["10.0.0.22"], "aliases": []}]
    )
    assert after == [ROWS[0], "10.0.0.22 web2.example web2", ROWS[2]]


def test_a_wrong_address_is_refused() -> None:
    with pytest.raises(ValueError, match="web1"):
        hosts.build_rows("", [{"name": "x", "addresses": ["web1"], "aliases": []}])


def test_an_address_is_no_name() -> None:
    """Nor is its first number, by which all members would have the same alias."""
    member = {"name": "10.0.0.1", "addresses": ["10.0.0.1"], "aliases": []}
    assert hosts.build_rows("", [member]) == []
    assert hosts.build_rows("", [{**member, "aliases": ["one"]}]) == ["10.0.0.1 one"]


def make_identity(member: str, key: str) -> trust.Identity:
    return trust.Identity(
        member=member,
        names=[member, member, "10.0.0.1"],
        sources=["10.0.0.1", "10.1.0.1"],
        key=f"ssh-ed25519 {key} root@somewhere\n",
        host_key=f"ssh-ed25519 host{key} root@{member}\n",
    )


def test_members_trust_each_other_and_keep_whom_they_trusted() -> None:
    first = trust.build_authorized_keys(
        "", [make_identity("web1", "K1"), make_identity("web2", "K2")], ["web1", "web2"]
    )
    assert first == ['from="10.0.0.1,10.1.0.1" ssh-ed25519 K1 web1', 'from="10.0.0.1,10.1.0.1" ssh-ed25519 K2 web2']
    text = append_block(["ssh-rsa AAAA web2"], first)
    assert trust.build_authorized_keys(text, [make_identity("web1", "K1")], ["web1", "web2"]) == first
    # one has a new key, one has left
    assert trust.build_authorized_keys(text, [make_identity("web1", "K9")], ["web1"]) == [first[0].replace("K1", "K9")]


def test_members_know_each_other_by_all_their_names() -> None:
    assert trust.build_known_hosts("", [make_identity("web1", "K1")], ["web1"]) == [
        "web1,10.0.0.1 ssh-ed25519 hostK1 web1"
    ]


@pytest.mark.parametrize("kind", ["ssh-rsa", "ssh-ed25519", "ecdsa-sha2-nistp256", "sk-ssh-ed25519@openssh.com"])
def test_every_kind_of_public_key_is_accepted(kind: str) -> None:
    assert (
        f"{kind} K1 web1"
        in trust.build_authorized_keys("", [replace(make_identity("web1", ""), key=f"{kind} K1")], ["web1"])[0]
    )


def test_what_is_no_public_key_is_refused() -> None:
    with pytest.raises(ValueError, match="no public key"):
        trust.build_known_hosts("", [replace(make_identity("web1", "K1"), host_key="-----BEGIN")], ["web1"])


def test_own_addresses_are_the_primary_ones_default_route_first() -> None:
    facts = {
        "interfaces": ["lo", "eth0", "eth1", "eth2", "only6"],
        "default_ipv4": {"interface": "eth1"},
        "lo": {"device": "lo", "type": "loopback", "ipv4": {"address": "127.0.0.1"}},
        "eth0": {"device": "eth0", "ipv4": {"address": "10.0.0.1"}, "ipv4_secondaries": [{"address": "10.0.0.99"}]},
        "eth1": {"device": "eth1", "ipv4": {"address": "192.0.2.1"}},
        "eth2": {"device": "eth2", "ipv4": {"address": "10.1.0.1"}, "active": False},
        "only6": {"device": "only6", "ipv6": [{"address": "2001:db8::1"}]},
    }
    assert addresses.list_own_addresses(facts) == ["192.0.2.1", "10.0.0.1"]


@pytest.mark.parametrize("device", ["eth0.5", "br-lan", "bond-a.100"])
def test_an_interface_is_found_under_the_name_that_ansible_gives_it(device: str) -> None:
    fact = PrefixFactNamespace("ansible", prefix="").transform(device)
    facts = {"interfaces": [device], fact: {"device": device, "ipv4": {"address": "10.0.0.1"}}}
    assert addresses.list_own_addresses(facts) == ["10.0.0.1"]


def test_an_address_with_a_label_is_not_the_hosts_own() -> None:
    """A VIP with a mask of its own is a primary address, and one that came first makes the own one secondary."""
    eth0 = {"device": "eth0", "ipv4_secondaries": [{"address": "10.0.0.1"}, {"address": "10.0.0.98"}]}
    labels = {
        "eth0_0": {"ipv4": {"address": "10.0.0.99"}},
        "eth0_1": {"ipv4_secondaries": [{"address": "10.0.0.98"}]},
    }
    assert addresses.list_own_addresses({"interfaces": ["eth0_0", "eth0_1", "eth0"], "eth0": eth0, **labels}) == [
        "10.0.0.1"
    ]


HEARTBEAT = {"name": "heartbeat", "protocol": "udp", "port": 694, "from": ["a", "b", "198.51.100.0/24"]}
ADDRESSES = {"a": ["10.0.0.1", "fd00::1"], "b": ["10.0.0.2"]}


def test_openings_are_resolved() -> None:
    assert openings.resolve_openings([HEARTBEAT], ADDRESSES) == [
        {
            "name": "heartbeat",
            "protocol": "udp",
            "ports": ["694"],
            "sources": ["10.0.0.1", "10.0.0.2", "198.51.100.0/24", "fd00::1"],
        }
    ]


def test_a_host_that_is_down_is_remembered() -> None:
    earlier = {"hosts": openings.find_host_addresses(ADDRESSES, [HEARTBEAT], {})}
    assert openings.find_host_addresses({"a": ADDRESSES["a"]}, [HEARTBEAT], earlier) == ADDRESSES


def test_the_firewall_stays_open_for_a_member_until_it_has_left() -> None:
    before = {"openings": openings.resolve_openings([HEARTBEAT], ADDRESSES)}
    now = openings.resolve_openings([{**HEARTBEAT, "from": ["a", "c"]}], {**ADDRESSES, "c": ["10.0.0.3"]})
    (opening,) = openings.add_former_sources(now, before)
    assert opening["sources"] == ["10.0.0.1", "10.0.0.2", "10.0.0.3", "198.51.100.0/24", "fd00::1"]
    # one for something else, and a first run
    assert openings.add_former_sources([{**now[0], "name": "redis"}], before)[0]["sources"] == now[0]["sources"]
    assert openings.add_former_sources(now, {}) == now


def test_a_source_that_the_firewall_no_longer_lets_in_is_named() -> None:
    def plan(sources: list[str], files: dict[str, str]) -> Change:
        opening = {"name": "search", "protocol": "tcp", "port": 9200, "from": sources}
        wanted = {"files": {}, "openings": [opening], "sources": {}, "systems": [], "owners": {}, "ignored": []}
        wanted["is_exclusive"] = True
        state = {"files": files, "daemons": [], "connection": None, "programs": ["nft"]}
        wanted.update(closed=[], is_closing_only=False)
        return members.plan_firewall(wanted, state, is_last=True)  # type: ignore[arg-type]

    files = plan(["192.0.2.0/24", "198.51.100.0/24"], {}).files
    assert plan(["192.0.2.0/24"], files).clients == "new connections from 198.51.100.0/24 are dropped"  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        ({"from": ["c"]}, "c is neither an address nor a host"),
        ({"port": 70000}, "neither a port nor a range"),
        ({"port": "9-5"}, "neither a port nor a range"),
        ({"port": 0}, "neither a port nor a range"),
        ({"port": 65536}, "neither a port nor a range"),
        ({"port": "ssh"}, "neither a port nor a range"),
        ({"port": [694, None]}, "neither a port nor a range"),
        ({"name": 'x" drop'}, "the name of an opening"),
    ],
)
def test_an_unusable_opening_says_why(change: dict[str, Any], complaint: str) -> None:
    with pytest.raises(ValidationError, match=complaint):
        openings.resolve_openings([{**HEARTBEAT, **change}], ADDRESSES)


@pytest.fixture(scope="module")
def tool() -> ModuleType:
    loader = importlib.machinery.SourceFileLoader("steadfast_firewall", str(TOOL))
    spec = importlib.util.spec_from_loader(loader.name, loader)
    assert spec is not None
    module = importlib.util.module_from_spec(spec)
    loader.exec_module(module)
    return module


def make_chain(name: str, policy: str, table: str = "filter") -> dict[str, Any]:
    base = {"hook": "input", "type": "filter", "policy": policy}
    return {"chain": {"family": "inet", "table": table, "name": name, **base}}


def test_only_chains_that_drop_the_unknown_get_rules(tool: ModuleType) -> None:
    reject = {"family": "inet", "table": "filter", "chain": "rejects", "handle": 9, "expr": [{"reject": None}]}
    ruleset = {
        "nftables": [
            make_chain("open", "accept"),
            make_chain("drops", "drop"),
            make_chain("rejects", "accept"),
            {"rule": reject},
        ]
    }
    assert [place[2] for place in tool.find_dropping_chains(ruleset)] == ["drops", "rejects"]


@pytest.mark.parametrize(
    ("left", "operator", "gets_rules"),
    [
        ({"payload": {"protocol": "ip", "field": "saddr"}}, "==", False),
        ({"payload": {"protocol": "tcp", "field": "dport"}}, "==", True),
        ({"payload": {"protocol": "ip", "field": "saddr"}}, "!=", True),
        ({"meta": {"key": "iifname"}}, "==", True),
    ],
)
def test_the_openings_do_not_bypass_a_block_list(
    tool: ModuleType, left: object, operator: str, gets_rules: bool
) -> None:
    statements = [{"match": {"op": operator, "left": left, "right": "@listed"}}, {"drop": None}]
    rule = {"family": "inet", "table": "filter", "chain": "input", "expr": statements}
    assert bool(tool.find_dropping_chains({"nftables": [make_chain("input", "accept"), {"rule": rule}]})) == gets_rules


def test_without_openings_the_table_is_deleted(tool: ModuleType) -> None:
    assert tool.format_own_table([]) == "table inet steadfast\ndelete table inet steadfast\n"


VRRP = {"name": "keepalived", "protocol": "vrrp", "from": ["a", "b"]}


def test_protocols_without_ports_are_opened_by_number(tool: ModuleType) -> None:
    """A small system has no /etc/protocols to tell the names."""
    rules = tool.format_own_rules(
        openings.resolve_openings([VRRP, {**VRRP, "name": "signed", "protocol": "ah"}], ADDRESSES)
    )
    assert "ip saddr { 10.0.0.1, 10.0.0.2 } meta l4proto 112 counter accept" in rules
    assert "ip6 saddr { fd00::1 } meta l4proto 112 counter accept" in rules
    assert 'meta l4proto 112 counter drop comment "steadfast: keepalived from others"' in rules
    assert 'meta l4proto 51 counter drop comment "steadfast: signed from others"' in rules


def test_icmp_of_others_is_not_dropped(tool: ModuleType) -> None:
    assert "drop" not in tool.format_own_rules(openings.resolve_openings([{**VRRP, "protocol": "icmp"}], ADDRESSES))


def test_sctp_has_ports_and_ufw_is_refused_with_it(tool: ModuleType, monkeypatch: pytest.MonkeyPatch) -> None:
    found = openings.resolve_openings(
        [{**HEARTBEAT, "name": "corosync over sctp", "protocol": "sctp", "port": 5405}], ADDRESSES
    )
    assert "ip6 saddr { fd00::1 } sctp dport { 5405 } counter accept" in tool.format_own_rules(found)
    assert '<source address="10.0.0.1"/><port port="5405" protocol="sctp"/><accept/>' in tool.format_firewalld_policy(
        found
    )
    monkeypatch.setattr(tool, "UFW", str(TOOL))
    with pytest.raises(SystemExit, match="ufw has no rules for sctp: corosync over sctp"):
        tool.list_pending_ufw_commands(found)


def test_tables_of_ufw_and_firewalld_are_left_to_them(tool: ModuleType) -> None:
    def place(family: str, table: str) -> dict[str, Any]:
        return {"chain": {**make_chain("INPUT", "drop", table)["chain"], "family": family}}

    ruleset = {"nftables": [place("ip", "filter"), place("ip6", "filter"), place("inet", "firewalld")]}
    assert len(tool.find_dropping_chains(ruleset)) == 3
    assert tool.find_dropping_chains(ruleset, ("ufw",)) == [("inet", "firewalld", "INPUT")]
    assert tool.find_dropping_chains(ruleset, ("ufw", "firewalld")) == []


def test_only_ufw_rules_that_differ_are_changed(tool: ModuleType) -> None:
    redis = {"name": "redis", "protocol": "tcp", "port": ["6379-6380", 7000], "from": ["b"]}
    wanted = tool.format_ufw_rules(openings.resolve_openings([VRRP, redis], ADDRESSES))
    assert wanted == [
        "allow from 10.0.0.1 proto vrrp comment 'steadfast: keepalived'",
        "allow from 10.0.0.2 proto vrrp comment 'steadfast: keepalived'",
        "allow from fd00::1 proto vrrp comment 'steadfast: keepalived'",
        "allow from 10.0.0.2 to any port 6379:6380 proto tcp comment 'steadfast: redis'",
        "allow from 10.0.0.2 to any port 7000 proto tcp comment 'steadfast: redis'",
    ]
    assert not any(
        "fd00" in rule for rule in tool.format_ufw_rules(openings.resolve_openings([VRRP], ADDRESSES), has_ipv6=False)
    )
    ours = f"comment={b'steadfast: keepalived'.hex()}"
    stored = (
        "### tuple ### allow tcp 22 0.0.0.0/0 any 0.0.0.0/0 in\n"
        "### tuple ### allow tcp 7000 0.0.0.0/0 any 10.0.0.2 in\n"
        f"### tuple ### allow vrrp any 0.0.0.0/0 any 10.0.0.9 in {ours}\n"
    )
    assert tool.build_ufw_commands([wanted[0], wanted[-1]], tool.parse_ufw_rules(stored)) == [
        ["prepend", "allow", "from", "10.0.0.1", "proto", "vrrp", "comment", "steadfast: keepalived"],
        ["--force", "delete", "allow", "from", "10.0.0.9", "proto", "vrrp"],
    ]
    assert tool.format_ufw_rules(openings.resolve_openings([VRRP], ADDRESSES), has_vrrp=False)[0] == (
        "allow from 10.0.0.1 comment 'steadfast: keepalived'"
    )
    assert tool.build_ufw_commands(wanted, wanted) == []


@pytest.mark.parametrize(
    ("denial", "is_above", "moves"),
    [
        ("any any 0.0.0.0/0 any 10.0.0.0/24", True, True),
        ("udp 694 0.0.0.0/0 any 0.0.0.0/0", True, True),
        ("any any 0.0.0.0/0 any 10.0.0.0/24", False, False),
        ("any any 0.0.0.0/0 any 10.0.0.9", True, False),
        ("tcp 694 0.0.0.0/0 any 0.0.0.0/0", True, False),
        ("any any ::/0 any ::/0", True, False),
    ],
)
def test_a_ufw_rule_moves_above_a_denial(tool: ModuleType, denial: str, is_above: bool, moves: bool) -> None:
    our_rule = f"### tuple ### allow udp 694 0.0.0.0/0 any 10.0.0.1 in comment={b'steadfast: x'.hex()}\n"
    lines = [f"### tuple ### deny {denial} in\n", our_rule]
    stored = "".join(lines if is_above else reversed(lines))
    rules = tool.parse_ufw_rules(stored)
    commands = tool.build_ufw_commands(rules, rules, tuple(tool.find_hidden_ufw_rules(stored)))
    assert [command[0] for command in commands] == (["--force", "prepend"] if moves else [])


def test_firewalld_gets_a_policy_of_its_own(tool: ModuleType) -> None:
    written = ElementTree.fromstring(
        tool.format_firewalld_policy(openings.resolve_openings([VRRP, HEARTBEAT], ADDRESSES))
    )
    assert written.find("ingress-zone").attrib == {"name": "ANY"}
    assert written.find("egress-zone").attrib == {"name": "HOST"}
    rules = [
        (rule.attrib["family"], rule.find("source").attrib["address"], rule[1].tag, *rule[1].attrib.values())
        for rule in written.findall("rule")
    ]
    assert ("ipv4", "10.0.0.1", "protocol", "112") in rules
    assert ("ipv6", "fd00::1", "protocol", "112") in rules
    assert ("ipv4", "198.51.100.0/24", "port", "694", "udp") in rules
    assert len(rules) == 7
    assert tool.format_firewalld_policy([]) == ""


@pytest.mark.needs_root
@pytest.mark.skipif(os.geteuid() != 0 or not shutil.which("nft"), reason="needs root and nft")
def test_rules_come_and_go_in_a_real_kernel(tmp_path: Path) -> None:
    """The operator's own ruleset is unchanged after our rules are removed."""
    wanted = {
        "openings": openings.resolve_openings(
            [HEARTBEAT, VRRP, {"name": "ping", "protocol": "icmp", "from": ["a"]}], ADDRESSES
        )
    }
    (tmp_path / "openings.json").write_text(json.dumps(wanted))
    tool = tmp_path / "firewall"
    tool.write_text(TOOL.read_text().replace("/etc/steadfast/openings.json", str(tmp_path / "openings.json")))
    script = f"""
        set -eu
        nft -f - <<'RULES'
        table inet filter {{
          chain input {{ type filter hook input priority filter; policy drop; tcp dport 22 accept; }}
          chain other {{ type filter hook input priority 10; policy accept; }}
        }}
RULES
        nft list ruleset > {tmp_path}/before
        if python3 {tool} check > /dev/null; then echo 'check saw nothing missing'; exit 1; fi
        python3 {tool} apply; python3 {tool} check
        nft list ruleset > {tmp_path}/first
        python3 {tool} apply; python3 {tool} check
        nft list ruleset | diff {tmp_path}/first -
        nft flush chain inet filter input
        if python3 {tool} check > /dev/null; then echo 'check saw no flush'; exit 1; fi
        nft add rule inet filter input tcp dport 22 accept
        python3 {tool} apply; python3 {tool} check
        python3 {tool} remove
        nft list ruleset | diff {tmp_path}/before -
    """
    result = subprocess.run(["unshare", "--net", "sh", "-c", script], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    applied = (tmp_path / "first").read_text()
    assert applied.count("policy drop") == 1
    assert (
        applied.count('accept comment "steadfast: heartbeat"') == 4
    )  # IPv4 and IPv6, in our table and in the strict one
    assert 'udp dport 694 counter packets 0 bytes 0 drop comment "steadfast: heartbeat from others"' in applied


def test_what_firewalld_has_only_in_memory_is_read_before_a_reload(tool: ModuleType) -> None:
    output = "public (active)\n  services: ssh\n  ports: 81/tcp\n  rich rules: \n\trule family=ipv4 drop\n"
    assert tool.parse_zone_settings(output) == [
        ("--zone=public", option)
        for option in ("--add-service=ssh", "--add-port=81/tcp", "--add-rich-rule=rule family=ipv4 drop")
    ]
