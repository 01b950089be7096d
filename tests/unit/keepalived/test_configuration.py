# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node's keepalived.conf looks like: derived values, the examples, LVS, and what can't be written."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.common.refusal import Refused
from module_utils.keepalived import config, header, syntax
from role_defaults import defaults_of

ROOT = Path(__file__).resolve().parents[3]
DEFAULTS = defaults_of("keepalived")


def node(number: int, network: str = "192.0.2", device: str = "eth0") -> dict[str, Any]:
    """What the state of a node tells. The addresses that move are on it too, and must not be taken for its own."""
    addresses = {
        f"fe80::{number}": "link", f"{network}.1{number}": "global", f"{network}.100": "global",
        "2001:db8::100": "global", f"2001:db8::1{number}": "global",
    }  # fmt: skip
    entries = [
        {"address": address, "prefix": 64 if ":" in address else 24, "scope": scope}
        for address, scope in addresses.items()
    ]
    return {"interfaces": {"lo": [], device: entries}, "default_interface": device}


NODES = {f"n{number}": node(number) for number in (1, 2, 3)}
MEMBERS = list(NODES)


def wanted_with(**changes: Any) -> dict[str, Any]:
    instance = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.100", "prefix": 24}]}
    return {**DEFAULTS, "router_id": "n", "instances": [{**instance, **changes}], "script_dir": "/x"}


def block(text: str, header: str) -> syntax.Tree:
    found = syntax.value_of([item for item in syntax.parse(text) if not isinstance(item, str)], header)
    assert isinstance(found, list), text
    return found


def written(wanted: dict[str, Any], me: str = "n2") -> str:
    return config.configuration(wanted, me, MEMBERS, NODES)


def test_peers_source_and_priority_follow_from_the_group() -> None:
    body = block(written(wanted_with()), "vrrp_instance web")
    assert syntax.value_of(body, "unicast_src_ip") == "192.0.2.12"
    assert syntax.value_of(body, "unicast_peer") == ["192.0.2.11", "192.0.2.13"]
    assert syntax.value_of(body, "priority") == "90"
    assert syntax.value_of(body, "nopreempt") == ""


def test_the_preferred_node_comes_first() -> None:
    ranks = {
        me: syntax.value_of(block(written(wanted_with(preferred="n3"), me), "vrrp_instance web"), "priority")
        for me in MEMBERS
    }
    assert ranks == {"n3": "100", "n1": "90", "n2": "80"}


def test_the_step_shrinks_in_a_large_group() -> None:
    members = [f"m{number}" for number in range(40)]
    ranks = config.priorities("x", {}, members, start=100, step=10)
    assert len(set(ranks.values())) == 40
    assert min(ranks.values()) >= 1


def test_two_families_become_two_coupled_instances() -> None:
    text = written(
        wanted_with(version=3, advert_interval=0.2, addresses=[{"ip": "192.0.2.100"}, {"ip": "2001:db8::100"}])
    )
    assert block(text, "vrrp_sync_group web_pair") == [("group", ["web", "web_6"])]
    six = block(text, "vrrp_instance web_6")
    assert syntax.value_of(six, "native_ipv6") == ""
    assert syntax.value_of(six, "unicast_src_ip") == "2001:db8::12"
    assert syntax.value_of(six, "virtual_ipaddress") == ["2001:db8::100"]


def test_the_maintenance_switch_is_tracked_by_every_instance() -> None:
    text = written({**wanted_with(), "maintenance_file": "/etc/keepalived/maintenance"})
    assert ("track_file", ["steadfast_maintenance"]) in block(text, "vrrp_instance web")
    assert block(text, "track_file steadfast_maintenance") == ["file /etc/keepalived/maintenance", "weight 0"]


def test_lvs_is_rendered() -> None:
    server = {
        "ip": "192.0.2.100", "port": 80, "delay_loop": 6, "scheduler": "rr", "method": "NAT", "protocol": "TCP",
        "real_servers": [{
            "ip": "10.0.0.1", "port": 80, "weight": 1,
            "checks": [
                {"type": "TCP_CHECK", "options": {"connect_timeout": 3}},
                {"type": "HTTP_GET", "options": {"url": [{"path": "/", "status_code": 200}]}},
            ],
        }],
        "sorry_server": {"ip": "10.0.0.9", "port": 80},
    }  # fmt: skip
    body = block(written({**wanted_with(), "virtual_servers": [server]}), "virtual_server 192.0.2.100 80")
    assert "lvs_sched rr" in body
    assert "sorry_server 10.0.0.9 80" in body
    real = syntax.value_of([item for item in body if not isinstance(item, str)], "real_server 10.0.0.1 80")
    assert real == [
        "weight 1",
        ("TCP_CHECK", ["connect_timeout 3"]),
        ("HTTP_GET", [("url", ["path /", "status_code 200"])]),
    ]


@pytest.mark.parametrize(
    ("changes", "complaint"),
    [
        ({"addresses": []}, "at least one address"),
        ({"advert_interval": 0.5}, "whole seconds"),
        ({"version": 3, "advert_interval": 100}, "between 0.01 and 40.95"),
        ({"preferred": "stranger"}, "not one of the members"),
        ({"priorities": {"n1": 90}}, "same priority"),
        ({"network": "203.0.113.0/24"}, "has no address in"),
        ({"priorities": {"n11": 90}}, "priorities names 'n11'; did you mean 'n"),
        ({"notify": {"matser": "/x"}}, "does not know 'matser'; did you mean 'master'"),
        # keepalived itself would only warn, and look after nothing
        ({"track_scripts": ["chk_ngnix"]}, "track_scripts: there is no 'chk_ngnix'; did you mean 'chk_nginx'"),
        ({"track_files": [{"name": "flga", "weight": 1}]}, "there is no 'flga'; did you mean 'flag'"),
        ({"track_processes": ["x"]}, "there is no 'x'; known: none"),
        ({"preempt": "perhaps"}, "preempt: must be true or false"),
        ({"virtual_routes": ["default via 192.0.2.1 }"]}, "can't contain"),
        ({"auth": {"password": "two\nlines"}}, "line breaks"),
        ({"auth": {"password": 'a"b c'}}, "quotation marks"),
        ({"notify": {"any": "/x | logger"}}, "notify: '|' needs a shell"),
    ],
)
def test_what_can_not_work_is_refused(changes: dict[str, Any], complaint: str) -> None:
    wanted = {**wanted_with(**changes), "scripts": [{"name": "chk_nginx", "service": "nginx.service"}]}
    with pytest.raises(Refused, match=complaint):
        written({**wanted, "track_files": [{"name": "flag", "file": "/run/flag"}]})


def test_a_member_without_facts_needs_a_told_address() -> None:
    hosts: dict[str, Any] = {**NODES, "n3": {}}
    with pytest.raises(Refused, match="keepalived_addresses"):
        config.configuration(wanted_with(), "n2", MEMBERS, hosts)
    hosts["n3"] = {"addresses": {"web": ["192.0.2.99"]}}
    assert "192.0.2.99" in config.configuration(wanted_with(), "n2", MEMBERS, hosts)


def test_a_truth_that_a_template_made_a_text_of_is_still_one() -> None:
    for text in ("False", "no", "false"):
        assert syntax.value_of(block(written(wanted_with(preempt=text)), "vrrp_instance web"), "nopreempt") == ""
    assert syntax.value_of(block(written(wanted_with(preempt="True")), "vrrp_instance web"), "nopreempt") is None


def test_every_section_has_its_words_its_options_and_its_escape() -> None:
    more = {"options": {"some_word": 7}, "extra": "other words 8"}
    text = written({
        **wanted_with(track_bfds=["gate"], track_processes=[{"name": "ssh", "weight": -5}], track_interfaces=["eth1"]),
        "track_files": [{"name": "flag", "file": "/run/flag", "weight": 2, **more}],
        "track_processes": [{"name": "ssh", "process": "sshd", "quorum": 1, **more}],
        "bfd_instances": [{"name": "gate", "neighbor_ip": "192.0.2.254", "min_rx": 50, "multiplier": 3, **more}],
    })  # fmt: skip
    rest = ["some_word 7", "other words 8"]
    assert block(text, "track_file flag") == ["file /run/flag", "weight 2", *rest]
    assert block(text, "vrrp_track_process ssh") == ["process sshd", "quorum 1", *rest]
    assert block(text, "bfd_instance gate") == ["neighbor_ip 192.0.2.254", "min_rx 50", "multiplier 3", *rest]
    body = block(text, "vrrp_instance web")
    for tracked in (("track_bfd", ["gate"]), ("track_process", ["ssh weight -5"]), ("track_interface", ["eth1"])):
        assert tracked in body


def test_a_check_has_time_enough_to_restart_its_service() -> None:
    scripts = [
        {"name": "quick", "service": "a", "interval": 1},
        {"name": "slow", "service": "a", "interval": 5},
        {"name": "told", "service": "a", "interval": 1, "timeout": 1},
        {"name": "own", "command": "/bin/true", "interval": 1},
    ]
    text = written({**wanted_with(), "scripts": scripts})
    found = {
        name: syntax.value_of(block(text, f"vrrp_script {name}"), "timeout")
        for name in ("quick", "slow", "told", "own")
    }
    assert found == {"quick": "2", "slow": None, "told": "1", "own": None}


def test_the_mail_server_may_have_a_port() -> None:
    text = written({**wanted_with(), "mail": {"to": ["root@example.com"], "server": "192.0.2.25 587"}})
    assert "smtp_server 192.0.2.25 587" in block(text, "global_defs")


def filled(entry: dict[str, Any], options: dict[str, Any]) -> dict[str, Any]:
    """An entry with every default that its documentation promises."""
    given = {name: option["default"] for name, option in options.items() if "default" in option}
    return {**given, **{key: filled(value, options[key]["options"]) if isinstance(value, dict) else value
                        for key, value in entry.items()}}  # fmt: skip


def test_documented_defaults_are_those_that_are_used() -> None:
    spec = yaml.safe_load((ROOT / "roles/keepalived/meta/argument_specs.yml").read_text(encoding="utf-8"))
    options = spec["argument_specs"]["main"]["options"]
    entries: dict[str, list[dict[str, Any]]] = {
        "instances": [
            {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.9"}], "auth": {"password": "x"}}
        ],
        "sync_groups": [{"name": "pair", "instances": ["web"]}],
        "scripts": [{"name": "chk", "service": "nginx.service"}],
        "track_files": [{"name": "flag", "file": "/run/flag"}],
        "track_processes": [{"name": "ssh", "process": "sshd"}],
        "bfd_instances": [{"name": "gate", "neighbor_ip": "192.0.2.254"}],
        "virtual_server_groups": [{"name": "mail", "members": ["192.0.2.9 25"]}],
        "virtual_servers": [{"ip": "192.0.2.9", "port": 80}],
    }
    every = {name: [filled(entry, options[f"keepalived_{name}"]["options"]) for entry in listed]
             for name, listed in entries.items()}  # fmt: skip
    assert every != entries

    def without_header(given: dict[str, Any]) -> str:
        return written({**given, "script_dir": "/x"}).split("\n\n", 1)[1]

    assert without_header(every) == without_header(entries)


def test_a_change_by_hand_is_noticed() -> None:
    text = written(wanted_with())
    assert header.header_of(text) == header.Header(shared(wanted_with()), MEMBERS, False)
    assert header.header_of(text.replace("priority 90", "priority 91")).is_edited
    assert header.header_of(text + "\n").is_edited
    assert header.header_of("vrrp_instance x {\n}\n") == header.Header()


def test_of_a_long_password_is_written_what_is_sent() -> None:
    for long, sent in (("aminglinux>com", "aminglin"), ("12345678", "12345678"), ("1234567é", "1234567")):
        body = block(written(wanted_with(auth={"password": long})), "vrrp_instance web")
        assert ("authentication", ["auth_type PASS", f"auth_pass {sent}"]) in body


def shared(wanted: dict[str, Any], me: str = "n2", nodes: dict[str, Any] = NODES) -> str:
    return header.header_of(config.configuration(wanted, me, MEMBERS, nodes)).shared


def test_the_shared_hash_leaves_out_what_is_a_nodes_own() -> None:
    one = shared(wanted_with())
    assert {shared(wanted_with(), me) for me in MEMBERS} == {one}
    assert shared({**wanted_with(), "router_id": "other", "extra_here": "other words"}) == one
    other = wanted_with(interface="eth7")
    nodes = {name: {**found, "instances": wanted_with()["instances"]} for name, found in NODES.items()}
    assert shared(other, nodes={**nodes, "n2": {**node(2, device="eth7"), **other}}) == one
    assert shared(wanted_with(priorities={"n1": 7})) != one
    assert shared({**wanted_with(), "extra": "other words"}) != one


def test_a_number_given_as_text_is_the_same_wish() -> None:
    assert shared(wanted_with(virtual_router_id="51")) == shared(wanted_with())
    assert shared(wanted_with(preempt="true")) == shared(wanted_with(preempt=True))
    assert shared(wanted_with(virtual_router_id="52")) != shared(wanted_with())


@pytest.mark.parametrize(
    ("line", "word"),
    [
        ("cat /etc/passwd | grep -q root", "|"),
        ("/bin/a && /bin/b", "&&"),
        ("/bin/a; /bin/b", ";"),
        ("/bin/a >/dev/null 2>&1", ">"),
        ("/bin/a $HOME", "$H"),
        ("/bin/a `hostname`", "`"),
    ],
)
def test_a_check_that_needs_a_shell_is_refused(line: str, word: str) -> None:
    with pytest.raises(Refused) as refused:
        written({**wanted_with(), "scripts": [{"name": "chk", "command": line}]})
    assert str(refused.value).startswith(f"keepalived_scripts chk, command: {word!r} needs a shell")


@pytest.mark.parametrize(
    "line",
    ["/bin/sh -c 'a | b > c; d $e'", "/usr/bin/curl -f http://127.0.0.1/?a=1&b=2;c", "/bin/test 1 -lt 2", "/bin/a *"],
)
def test_a_check_that_only_looks_like_one_is_taken(line: str) -> None:
    assert line in written({**wanted_with(), "scripts": [{"name": "chk", "command": line}]})


def test_a_node_alone_has_no_peers_to_name() -> None:
    text = config.configuration(wanted_with(), "n1", ["n1"], NODES)
    assert "unicast" not in text
