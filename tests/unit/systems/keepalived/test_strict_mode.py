# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""vrrp_strict and no_accept: from the files and the sockets of a node to the verdict of a check-up."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Optional

import pytest
from keepalived_group import WEB, Group, parse
from module_utils.catalogue.rule import apply_rules
from module_utils.checkup.reserve import judge_members, judge_reserve
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.systems.keepalived.config.routers import read_routers
from module_utils.systems.keepalived.read import drop_rules
from module_utils.systems.keepalived.system import KEEPALIVED
from rule_examples.heartbeat import OFFER
from rule_examples.keepalived import TEXT, build_group

NGINX = 'tcp LISTEN 0 511 0.0.0.0:80 0.0.0.0:* users:(("nginx",pid=0,fd=5))'
ROUTER = "\n".join(
    [
        NGINX.replace(":80", ":22"),
        NGINX.replace(":80", ":179"),
        NGINX.replace("nginx", "docker-proxy"),
        NGINX.replace("0.0.0.0:80", "127.0.0.1:80"),
        'udp UNCONN 0 0 0.0.0.0:68 0.0.0.0:* users:(("dhclient",pid=0,fd=5))',
    ]
)


@pytest.mark.parametrize(
    ("of_all", "of_instance", "expected"),
    [
        ("", "", False),
        ("vrrp_strict", "", True),
        ("", "no_accept", True),
        ("", "strict_mode", True),
        ("vrrp_strict", "strict_mode off", False),
        ("vrrp_strict", "priority 255", False),
        ("vrrp_strict", "accept", True),
        ("vrrp_strict", "version 3\naccept", False),
    ],
)
def test_the_files_tell_which_instance_drops_packets(of_all: str, of_instance: str, expected: bool) -> None:
    (router,), _errors = read_routers(parse(f"global_defs {{\n{of_all}\n}}\nvrrp_instance A {{\n{of_instance}\n}}\n"))
    assert router["drops_packets"] == expected


@pytest.mark.parametrize(
    ("dropping", "sockets", "is_dropped", "expected"),
    [
        ("n1 n2", NGINX, True, ("down", [], "failing", {"high", "medium"})),
        ("n1 n2", NGINX, None, ("unknown", [], "unknown", {"medium"})),
        ("n1 n2", NGINX, False, ("exposed", ["n2"], "serving", {"medium"})),
        ("n2", NGINX, False, ("exposed", ["n2"], "serving", {"high", "medium"})),
        ("n1 n2", ROUTER, True, ("sound", ["n1", "n2"], "serving", {"medium"})),
    ],
    ids=["in force", "not known", "flushed", "only on the backup", "a router"],
)
def test_the_verdict_follows_what_clients_get(
    dropping: str, sockets: str, is_dropped: Optional[bool], expected: Any, tmp_path: Path
) -> None:
    states = build_group(tmp_path, TEXT.replace("60", "60\nvrrp_strict")).build_cluster().states
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(drop_rules, "is_dropped", lambda _address: is_dropped)
        for host, state in states.items():
            state["instances"]["VI_1"]["drops_packets"] = host in dropping
            drop_rules.add_drop_rules(lambda _command: (0, sockets, ""), state)
    facts = collect_facts(KEEPALIVED, states)
    results = apply_rules(KEEPALIVED.rules, facts)
    verdict = judge_reserve(facts, results)
    levels = {finding.level for finding in results.findings if finding.rule == "strict-mode"}
    assert (verdict.state, verdict.may_fail, judge_members(facts, results)[0], levels) == expected


def test_a_datagram_tells_an_open_address_from_one_that_cannot_be_tried() -> None:
    assert (drop_rules.is_dropped("127.0.0.1"), drop_rules.is_dropped("2001:db8::77")) == (False, None)


@pytest.mark.parametrize(
    ("listeners", "dropping", "is_refused"),
    [({"nginx": []}, "", True), ({}, "", False), ({"nginx": []}, "n1", False)],
    ids=["a service", "a router", "the master drops already"],
)
def test_a_plan_refuses_to_drop_the_packets_of_a_service(listeners: Any, dropping: str, is_refused: bool) -> None:
    group = Group(2).start()
    group.states["n1"]["offers"] = [{**OFFER, "name": "web", "listeners": listeners}]
    for host, state in group.states.items():
        state["instances"]["web"]["drops_packets"] = host == dropping
    group.set_variables(instances=[{**WEB, "options": {"no_accept": True}}])
    assert group.plan("strict-mode").rows
    if is_refused:
        assert "n1, n2: web would drop the packets for nginx" in group.get_error()
    else:
        assert group.plan().rows
