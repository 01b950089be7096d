# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A keepalived that does not use an interface which was created again is found, and restarted."""

from __future__ import annotations

from typing import Any

import pytest
from keepalived_group import PATH, Group
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.systems.keepalived.change.validate import list_restart_reasons
from module_utils.systems.keepalived.read.dump import find_lost_interfaces, parse_details
from module_utils.systems.keepalived.rules import runtime
from module_utils.systems.keepalived.rules.node import list_problems
from module_utils.systems.keepalived.system import KEEPALIVED

#: as keepalived 2.2.7 writes it, shortened
DATA = """ VRRP Instance = web
   State = BACKUP
   Interface = eth0
   fd_in -1, fd_out -1
 VRRP Instance = virtual
   State = FAULT
   Interface = vrrp.52, vmac on eth1
   fd_in -1, fd_out -1
 VRRP Instance = sound
   State = MASTER
   Interface = eth2
   fd_in 14, fd_out 15
------< VRRP Sockpool >------
 fd_in -1 fd_out = -1
   Interface = eth0
------< Interfaces >------
"""


@pytest.mark.parametrize(("flags", "lost"), [(["UP", "LOWER_UP"], {"web": "eth0", "virtual": "eth1"}), (["UP"], {})])
def test_an_instance_without_a_socket_has_lost_an_interface_that_works(flags: list[str], lost: dict[str, str]) -> None:
    links: Any = [{"ifname": f"eth{number}", "flags": flags} for number in range(3)]
    assert find_lost_interfaces(parse_details(DATA), links) == lost


def lose_interface(group: Group, host: str) -> None:
    state: Any = group.states[host]
    state["lost_interfaces"] = {"web": "eth0"}
    state["problems"] = list_problems(state)
    config = group.make_run().render().nodes[host].config
    reasons = list_restart_reasons(lambda _command: (0, "", ""), config, 0, PATH, 0)
    group.restart_reasons[host] = [reason for reason in reasons if "eth0" in reason]


def test_such_a_standby_is_an_outage_and_only_it_restarts() -> None:
    group = Group(2).start()
    lose_interface(group, "n2")
    [finding] = apply_rules(runtime.RULES, collect_facts(KEEPALIVED, group.states)).findings
    assert (finding.rule, finding.host, finding.is_outage) == ("member-not-ready", "n2", True)
    assert group.list_steps() == [("n2", "restart")]


@pytest.mark.parametrize("held", [[], ["web"]], ids=["no_master", "a_master_remains"])
def test_a_run_needs_no_consent_if_all_nodes_are_hit(held: list[str]) -> None:
    group = Group(2).start()
    group.states["n1"]["held_here"] = held
    for host in group.members:
        lose_interface(group, host)
    assert sorted(group.list_steps()) == [("n1", "restart"), ("n2", "restart")]
