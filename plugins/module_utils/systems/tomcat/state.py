# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true on this node: its Tomcat instances, its Apache, or both."""

from __future__ import annotations

import shutil
import socket
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ...host import network
from ...host.files import read_text
from ...host.packages import detect_os_family
from ...host.process import Run
from ...pipeline.templates import format_mark
from . import ajp
from .catalina.state import find_instances, format_unit, read_instance
from .mod_jk.layout import build_layout
from .mod_jk.state import read_balancer
from .mod_jk.types import ExpectedBalancer
from .types import Expected, State


@dataclass(frozen=True)
class Query:
    """The arguments of the module tomcat_info."""

    #: None on a node on which no run has finished
    expected: Optional[Expected]
    #: hosts that are down on purpose, in lower case
    absent: Sequence[str]
    service_name: str
    layout_overrides: Mapping[str, str]


def read_state(run: Run, query: Query) -> State:
    """Return the state of this node."""
    expected, os_family = query.expected, detect_os_family()
    interfaces = network.read_interfaces(run)
    addresses = [entry["address"] for entries in interfaces.values() for entry in entries if entry["scope"] == "global"]
    default_addresses = [entry["address"] for entry in interfaces.get(network.read_default_interface(run), ())]

    pages = expected["instances"] if expected else {}
    units = find_instances(run, query.service_name)
    instances = {name: read_instance(unit.base, bool(unit.pid), pages.get(name, {})) for name, unit in units.items()}
    problems = [f"instance {name}: it does not run" for name in pages if name not in instances]
    problems += [f"instance {name}: {problem}" for name, state in instances.items() for problem in state["problems"]]
    problems += _check_firewall(expected) if expected else []

    layout, not_checked = build_layout(os_family, query.layout_overrides), []
    expected_balancer = expected["balancer"] if expected else None
    if expected is None and format_mark("mod_jk") in read_text(layout["conf_file"]):
        expected_balancer = ExpectedBalancer(layout=layout, workers={}, pages=[])
    balancer = read_balancer(expected_balancer, query.absent, ["127.0.0.1", *addresses]) if expected_balancer else None
    problems += balancer["problems"] if balancer else []
    if expected is None and (instances or balancer):
        not_checked.append("its pages were not checked, because no run of the role has finished on this node")
    elif expected is None:
        problems.append(
            "the roles tomcat and mod_jk have set up nothing here. This module reads only their own units "
            f"({format_unit(query.service_name, '*')}) and their own {layout['conf_file']}. Any other Tomcat or Apache "
            "on this node was not checked"
        )
    return State(
        running=any(state["running"] for state in instances.values()) or bool(balancer and balancer["running"]),
        problems=problems,
        not_checked=not_checked,
        os_family=os_family,
        is_supported=bool(shutil.which("apt-get") or shutil.which("dnf")),
        interfaces=interfaces,
        address=next(iter(default_addresses), ""),
        names=[socket.gethostname(), *addresses],
        tomcats=expected["tomcats"] if expected else {},
        balancers=expected["balancers"] if expected else [],
        instances=instances,
        balancer=balancer,
    )


def _check_firewall(expected: Expected) -> list[str]:
    tomcats = expected["tomcats"]
    endpoints = {name: (tomcats[name]["address"], tomcats[name]["port"]) for name in expected["closed"]}
    unreachable = ajp.find_unreachable(endpoints, 0.3)
    return [
        f"this host is not a balancer, but reaches the AJP port of {name}. Close it in the firewall"
        for name in endpoints
        if name not in unreachable
    ]
