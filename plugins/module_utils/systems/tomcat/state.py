# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true on this node: its Tomcat instances, its Apache, or both."""

from __future__ import annotations

import functools
import json
import socket
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ...host import network, systemd
from ...host.files import read_text
from ...host.inspection import Node
from ...host.process import Run
from ...host.start_programs import check_start_programs
from ...pipeline.templates import format_mark
from ...pipeline.types import Findings
from . import ajp
from .catalina import membership
from .catalina.instances import is_absent
from .catalina.state import find_instances, format_unit, read_instance
from .catalina.types import InstanceState
from .discovery.apache import find_apache
from .discovery.balancer import find_pages, read_found_balancer
from .discovery.tomcats import find_tomcats, read_found_instance
from .health import format_apache_id
from .mod_jk.state import read_balancer
from .mod_jk.types import ExpectedBalancer, Layout
from .types import Expected, State

_STOPPED_BY_HAND = "it was stopped by hand, and the role leaves it so. To start it: systemctl start"

DEFAULT_RECORD_FILE = "/var/lib/steadfast-tomcat/expected.json"


@dataclass(frozen=True)
class Query:
    """The arguments of the module tomcat_info."""

    #: None on a node on which no run has finished
    expected: Optional[Expected]
    #: what is down on purpose, in lower case: hosts, instances, and see ``format_apache_id``
    absent: Sequence[str]
    service_name: str
    #: where to look for an Apache of the role, on a node on which no run has finished
    layout: Optional[Layout]
    #: see ``read_drained``
    drained: Sequence[str] = ()
    #: whether to look for any Tomcat and Apache on a node without a record
    discovers: bool = False
    #: see ``tomcat_former_units``
    former_units: Sequence[str] = ()
    #: context paths that a discovered Apache is asked for
    paths: Sequence[str] = ()


def read_state(run: Run, query: Query) -> State:
    """Return the state of this node."""
    state = _read_own_state(run, query)
    node = Node(run)
    has_nothing = query.expected is None and not state["instances"] and not state["balancer"]
    discovers = query.discovers and has_nothing
    tomcats = find_tomcats(node) if discovers or query.former_units else []
    instances = {}
    for tomcat in tomcats:
        is_wanted = (discovers or tomcat.name in query.former_units) and tomcat.name not in instances
        if is_wanted and (instance := node.examine(tomcat.subject, functools.partial(read_found_instance, tomcat))):
            instances[tomcat.name] = instance
    # Until the last former Tomcat is replaced, only a session that is carried along shows that all share it.
    apache = find_apache(node) if discovers or (query.former_units and query.expected is None) else None
    balancer = None
    if apache:
        paths = [*query.paths, *(path for own in instances.values() for path in own["paths"])]
        balancer = node.examine(
            apache.subject, functools.partial(read_found_balancer, node, apache, paths, query.absent)
        )
    problems = [] if has_nothing and (instances or balancer) else state["problems"]
    for pid, message in node.not_checked.items():
        (problems if pid in node.unread_servers else state["not_checked"]).append(f"not checked: {message}")
    if not instances and not balancer:
        return state
    problems += [f"instance {name}: {problem}" for name, own in instances.items() for problem in own["problems"]]
    if balancer:
        state["balancer"] = balancer
        problems += balancer["problems"]
        state["not_checked"] += balancer["warnings"]
    state["instances"].update(instances)
    state["processes"] = {own.name: own.process for own in tomcats if own.name in instances and not own.unit}
    state["running"] |= any(own["running"] for own in instances.values()) or bool(apache and apache.pid)
    return {**state, "problems": list(dict.fromkeys(problems)), "is_discovered": query.expected is None}


def _read_own_state(run: Run, query: Query) -> State:
    expected = query.expected
    interfaces = network.read_interfaces(run)
    addresses = [entry["address"] for entries in interfaces.values() for entry in entries if entry["scope"] == "global"]
    default_addresses = [entry["address"] for entry in interfaces.get(network.read_default_interface(run), ())]

    pages = expected["instances"] if expected else {}
    units = find_instances(run, query.service_name)
    instances = {name: read_instance(unit, pages.get(name, {})) for name, unit in units.items()}
    problems = [f"instance {name}: it does not run" for name in pages if name not in instances]
    host = expected["host"] if expected else ""
    for name, state in instances.items():
        if not state["is_stopped_by_hand"]:
            problems += [f"instance {name}: {problem}" for problem in state["problems"]]
        elif not is_absent(f"{host}/{name}", query.absent):
            problems.append(f"instance {name}: {_STOPPED_BY_HAND} {format_unit(query.service_name, name)}")
    problems += _check_firewall(expected) if expected else []
    if expected and expected["balancers"] and all(name.lower() in query.absent for name in expected["balancers"]):
        problems.append("all balancers are absent, so no client is served. Bring one back")
    members = check_membership(expected, instances, query.absent) if expected else Findings()
    problems += members.errors

    layout = query.layout
    not_checked = list(members.warnings)
    disabled = [
        format_unit(query.service_name, name) for name, unit in units.items() if unit.pid and not unit.is_enabled
    ]
    for name, unit in units.items():
        if unit.pid:
            not_checked += check_start_programs(run, format_unit(query.service_name, name))
    expected_balancer = expected["balancer"] if expected else None
    if expected is None and layout and format_mark("mod_jk") in read_text(layout["conf_file"]):
        expected_balancer = ExpectedBalancer(layout=layout, workers={}, pages=[], has_unverified_sites=False)
    elif query.former_units and expected_balancer and not expected_balancer["pages"]:
        # The adoption has left the applications or the mounts where they were, so the variables name no page.
        apache = find_apache(Node(run))
        expected_balancer = {**expected_balancer, "pages": find_pages(apache, query.paths) if apache else []}
    balancer = (
        read_balancer(run, expected_balancer, query.absent, ["127.0.0.1", *addresses], query.drained)
        if expected_balancer
        else None
    )
    apache_unit = expected_balancer["layout"]["service_name"] if expected_balancer else ""
    if (
        balancer
        and expected
        and expected_balancer
        and not balancer["running"]
        and _is_apache_stopped(run, expected_balancer["layout"])
    ):
        is_accepted = format_apache_id(host).lower() in query.absent
        balancer["is_stopped_by_hand"] = True
        balancer["problems"] = [] if is_accepted else [f"Apache: {_STOPPED_BY_HAND} {apache_unit}"]
    if balancer:
        problems += balancer["problems"]
        not_checked += balancer["warnings"]
        if balancer["running"]:
            not_checked += check_start_programs(run, apache_unit)
        if balancer["running"] and not systemd.starts_at_boot(run, apache_unit):
            disabled.append(apache_unit)
    not_checked += [f"{unit} does not start at boot. Run there: systemctl enable {unit}" for unit in disabled]
    if expected is None and (instances or balancer):
        not_checked.append("its pages were not checked, because no run of the role has finished on this node")
    elif expected is None and query.discovers:
        problems.append("no Tomcat with an AJP connector and no Apache with a JkMount was found here")
    elif expected is None:
        problems.append(
            "the roles tomcat and mod_jk have set up nothing here. This module reads only their own units "
            f"({format_unit(query.service_name, '*')}) and their own files of Apache. Any other Tomcat or Apache "
            "on this node was not checked"
        )
    return State(
        running=any(state["running"] for state in instances.values()) or bool(balancer and balancer["running"]),
        problems=problems,
        not_checked=not_checked,
        interfaces=interfaces,
        address=next(iter(default_addresses), ""),
        names=[socket.gethostname(), *addresses],
        tomcats=expected["tomcats"] if expected else {},
        balancers=expected["balancers"] if expected else [],
        fixed_variables=expected["fixed_variables"] if expected else {},
        drained=list(query.drained),
        instances=instances,
        returned_peers=[
            peer
            for state in instances.values()
            if expected and state["membership"]
            for peer in membership.list_rejoined_peers(state["membership"], expected["peers"])
        ],
        dropped_peers={
            name: membership.list_dropped_peers(state["membership"], expected["peers"])
            for name, state in instances.items()
            if expected and state["membership"]
        },
        balancer=balancer,
        is_discovered=False,
        processes={},
    )


def _is_apache_stopped(run: Run, layout: Layout) -> bool:
    """Return whether an Apache that starts at boot with the role's files was stopped in order, or is masked."""
    unit = systemd.read_unit(run, layout["service_name"], "ActiveState", "UnitFileState")
    is_stopped = (unit.get("ActiveState"), unit.get("UnitFileState")) == ("inactive", "enabled")
    is_masked = unit.get("UnitFileState", "").startswith("masked")
    return (is_stopped or is_masked) and format_mark("mod_jk") in read_text(layout["conf_file"])


def check_membership(expected: Expected, instances: Mapping[str, InstanceState], absent: Sequence[str]) -> Findings:
    """Check that each instance of this node lists all others as members, except for ``absent`` ones."""
    errors = []
    warnings = []
    for name, instance in instances.items():
        others = [peer for peer in expected["peers"] if peer["id"] != f"{expected['host']}/{name}"]
        if others == expected["peers"] or not instance["answers"]:
            continue
        peers = [peer for peer in others if not is_absent(peer["id"], absent)]
        if current := instance["membership"]:
            errors += [f"instance {name}: {problem}" for problem in membership.check_members(current, peers)]
            warnings += [
                f"instance {name}: it sends its sessions to {member}, which is not in the inventory. Stop that "
                "Tomcat, or give this cluster its own address or port in tomcat_membership_options"
                for member in membership.list_foreign_members(current, others)
            ]
        elif peers:
            errors.append(
                f"instance {name}: not checked: it does not report the members of its cluster. Run the playbook "
                "steadfast.ha.tomcat. If that changes nothing, look for /.steadfast in its log"
            )
    return Findings(errors, warnings)


def _check_firewall(expected: Expected) -> list[str]:
    tomcats = expected["tomcats"]
    endpoints = {name: (tomcats[name]["address"], tomcats[name]["port"]) for name in expected["closed"]}
    unreachable = ajp.find_unreachable_ports(endpoints, 0.3)
    return [
        f"this host is not a balancer, but reaches the AJP port of {name}. Close it in the firewall"
        for name in endpoints
        if name not in unreachable
    ]


def read_drained(record_file: str) -> list[str]:
    """Return the hosts that the verb drain has saved beside the record."""
    return read_text(f"{record_file}.drained").split()


def read_record(path: str) -> Optional[Expected]:
    """Return what the last complete run recorded that this node has to serve, or None if no run has finished."""
    try:
        record: Expected = json.loads(read_text(path))
    except ValueError:
        return None
    # An earlier version of the role did not record them.
    record.setdefault("peers", [])
    record.setdefault("fixed_variables", {})
    return record
