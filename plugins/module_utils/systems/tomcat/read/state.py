# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true on this node: its Tomcats, its Apache, or both. For the module tomcat_info and the check-up."""

from __future__ import annotations

import functools
import os
import re
import socket
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Optional

from ....catalogue.facts import Part
from ....host import network, systemd
from ....host.accounts import acting_as
from ....host.files import read_text
from ....host.inspection import Inspector
from ....pipeline.rendered_files import format_mark
from ....programs.stored import parse_stored
from ..config.catalina.names import format_unit, is_absent
from ..config.catalina.types import DEFAULT_SERVICE_NAME, Fault, InstanceState
from ..config.mod_jk.types import BalancerState, ExpectedBalancer, Layout
from ..config.states import format_apache_id
from ..types import RECORD_FORMAT, Daemon, Expected, State
from . import ajp, daemons, membership, status
from .apache import FoundApache, find_apache, read_role_apache
from .balancer import read_balancer
from .copies import read_copies
from .found_pages import find_pages, read_found_balancer
from .instances import END_SESSION, read_instance
from .journal import read_log_faults
from .tomcats import FoundTomcat, describe_unit, find_tomcats
from .units import InstanceUnit, find_instances

STOPPED_BY_HAND = "it was stopped by hand, and the role leaves it so. To start it: systemctl start"
DEFAULT_RECORD_FILE = "/var/lib/steadfast-tomcat/expected.json"
#: The Tomcat of a user must not use up the time for the Apache of the host.
_MOST_PATHS_OF_A_USER = 20
#: The real Apache is asked for the paths of a user, too. One that cannot be sent would end its reading.
_PLAIN_PATH = re.compile(r"[A-Za-z0-9/._~-]{0,255}")


@dataclass(frozen=True)
class Query:
    """What to read. Most fields are the arguments of the module tomcat_info."""

    #: None on a node on which no run has finished
    expected: Optional[Expected]
    #: what is down on purpose, in lower case: hosts, instances, and see ``format_apache_id``
    absent: Sequence[str] = ()
    service_name: str = DEFAULT_SERVICE_NAME
    #: where to look for an Apache of the role, on a node on which no run has finished
    layout: Optional[Layout] = None
    #: see ``read_drained``
    drained: Sequence[str] = ()
    #: whether to look for any Tomcat and Apache on a node without a record
    discovers: bool = False
    #: see ``tomcat_former_units``
    former_units: Sequence[str] = ()
    #: context paths that a discovered Apache is asked for
    paths: Sequence[str] = ()
    #: beside runtime, which is always read
    parts: Collection[Part] = ()
    #: for a check-up: look for any Tomcat and Apache, also beside those of the role
    finds_all: bool = False


def read_state(node: Inspector, query: Query) -> State:
    """Return the state of this node, without the part machine."""
    state = _start_state(node, query)
    units = find_instances(node.run, query.service_name)
    for name, unit in units.items():
        tomcat = describe_unit(unit)
        add = functools.partial(_add_tomcat, node, query, state, tomcat, name=name, label=name, unit=unit)
        if query.finds_all:
            node.examine(tomcat.subject, add)
        else:
            add()
    if query.expected:
        _compare_with_record(query, query.expected, state)
    expected_balancer = _get_expected_balancer(query)
    is_bare = query.expected is None and not units and not expected_balancer
    discovers = query.finds_all or (query.discovers and is_bare)

    paths = list(query.paths)
    if discovers or query.former_units:
        paths += _add_found_tomcats(node, query, state, units.values(), takes_all=discovers)
    # Until the last former Tomcat is replaced, only a session that is carried along shows that all share it.
    is_foreign = (discovers and not expected_balancer) or (query.former_units and query.expected is None)
    if is_foreign and (apache := find_apache(node)):
        node.examine(apache.subject, functools.partial(_add_found_apache, node, query, state, apache, paths))
    if expected_balancer and not state["balancer"]:
        _add_role_apache(node, query, state, expected_balancer)
    _finish_state(node, query, state)
    return state


def _start_state(node: Inspector, query: Query) -> State:
    expected = query.expected
    interfaces = node.interfaces
    addresses = [entry["address"] for entries in interfaces.values() for entry in entries if entry["scope"] == "global"]
    default_addresses = [entry["address"] for entry in interfaces.get(network.read_default_interface(node.run), ())]
    return State(
        running=False,
        problems=[],
        host=expected["host"] if expected else "",
        interfaces=interfaces,
        address=next(iter(default_addresses), ""),
        names=[socket.gethostname(), *addresses],
        tomcats=expected["tomcats"] if expected else {},
        balancers=expected["balancers"] if expected else [],
        fixed_variables=expected["fixed_variables"] if expected else {},
        drained=list(query.drained),
        instances={},
        returned_peers=[],
        dropped_peers={},
        missing_peers={},
        writable_dirs={},
        balancer=None,
        daemons=[],
        faults=[],
        not_checked=[],
        unverified=[],
        is_discovered=False,
        processes={},
    )


def _add_tomcat(
    node: Inspector,
    query: Query,
    state: State,
    tomcat: FoundTomcat,
    *,
    name: str,
    label: str,
    unit: Optional[InstanceUnit],
) -> InstanceState:
    """Add a Tomcat to a state, and return it. ``unit`` is that of an instance of the role. Raises OSError."""
    if unit:
        pages = query.expected["instances"].get(name, {}) if query.expected else {}
        # A session of the role must not count as a write of a Tomcat that is cut off.
        instance = read_instance(tomcat, pages, unit, END_SESSION)
        if instance["running"]:
            with acting_as(tomcat.account):
                rights = {path: os.access(path, os.W_OK, effective_ids=True) for path in unit.writable_dirs}
            state["writable_dirs"].update(rights)
        if instance["answers"] and instance["membership"] and instance["membership"]["members"]:
            instance["copies"] = read_copies(unit, query.expected["peers"] if query.expected else [])
        if instance["running"] and "files" in query.parts:
            instance["faults"] += read_log_faults(node.run, unit)
    else:
        with acting_as(tomcat.account):
            instance = read_instance(tomcat, {})
    daemon = daemons.describe_tomcat(node, tomcat, name, label, is_thorough="files" in query.parts)
    if unit and daemon["files"] and daemon["files"]["tomcat"]:
        daemon["files"]["tomcat"]["name"] = name
    if not tomcat.unit:
        state["processes"][name] = tomcat.process
    if not instance["is_stopped_by_hand"]:
        state["problems"] += [f"instance {name}: {problem}" for problem in instance["problems"]]
    elif not is_absent(f"{state['host']}/{name}", query.absent):
        state["problems"].append(f"instance {name}: {STOPPED_BY_HAND} {tomcat.unit}")
    state["instances"][name] = instance
    state["daemons"].append(daemon)
    return instance


def _add_found_tomcats(
    node: Inspector, query: Query, state: State, units: Collection[InstanceUnit], *, takes_all: bool
) -> list[str]:
    """Add the Tomcats that the role has not made, or only the former ones. Return their context paths."""
    unit_names = {unit.name for unit in units}
    tomcats = [tomcat for tomcat in find_tomcats(node) if tomcat.unit not in unit_names]
    parent = os.path.commonpath([os.path.dirname(tomcat.base) for tomcat in tomcats if not tomcat.unit] or ["/"])
    paths = []
    users_paths = []
    for tomcat in tomcats:
        name = tomcat.name
        label = tomcat.unit.removesuffix(".service") or os.path.relpath(tomcat.base, parent).replace("/", "-")
        if name in state["instances"] and query.finds_all:
            # Two directories can have one name, and one must not hide the other.
            name = f"{tomcat.pid}-{name}"
            label = f"{label}-{tomcat.pid}"
        if name in state["instances"] or not (takes_all or name in query.former_units):
            continue
        add = functools.partial(_add_tomcat, node, query, state, tomcat, name=name, label=label, unit=None)
        if instance := node.examine(tomcat.subject, add):
            state["is_discovered"] = query.expected is None
            if tomcat.is_started_by_root:
                paths += instance["paths"]
            else:
                users_paths += [path for path in instance["paths"] if _PLAIN_PATH.fullmatch(path)]
    return paths + users_paths[:_MOST_PATHS_OF_A_USER]


def _compare_with_record(query: Query, expected: Expected, state: State) -> None:
    """Add what the instances of the role lack of the last complete run."""
    for name in expected["instances"]:
        if name not in state["instances"]:
            state["daemons"].append(daemons.build_daemon(name, name, format_unit(query.service_name, name)))
            state["problems"].append(f"instance {name}: it does not run")
    if expected["balancers"] and all(name.lower() in query.absent for name in expected["balancers"]):
        text = "all balancers are absent, so no client is served"
        state["faults"].append(Fault(rule="no-balancer-serves", text=text, subject="", location=""))
        state["problems"].append(text)
    tomcats = expected["tomcats"]
    endpoints = {name: (tomcats[name]["address"], tomcats[name]["port"]) for name in expected["closed"]}
    for name in sorted(endpoints.keys() - ajp.find_unreachable_ports(endpoints, 0.3).keys()):
        text = f"this host is not a balancer, but reaches the AJP port of {name}"
        state["faults"].append(Fault(rule="ajp-port-reachable", text=text, subject=name, location=""))
    for name in state["instances"]:
        compare_members(expected, name, query.absent, state)


def compare_members(expected: Expected, name: str, absent: Sequence[str], state: State) -> None:
    """Add which peers an instance has dropped, which it lacks, except for ``absent`` ones, and which are strangers."""
    instance = state["instances"][name]
    current = instance["membership"]
    if current:
        state["returned_peers"] += membership.list_rejoined_peers(current, expected["peers"])
        state["dropped_peers"][name] = membership.list_dropped_peers(current, expected["peers"])
    others = [peer for peer in expected["peers"] if peer["id"] != f"{expected['host']}/{name}"]
    if others == expected["peers"] or not instance["answers"]:
        return
    peers = [peer for peer in others if not is_absent(peer["id"], absent)]
    if current:
        missing = {peer["id"]: text for peer in peers for text in membership.check_members(current, [peer])}
        state["missing_peers"][name] = missing
        state["problems"] += [f"instance {name}: {text}" for text in missing.values()]
        for member in membership.list_foreign_members(current, others):
            text = f"it sends its sessions to {member}, which is not in the inventory"
            instance["faults"].append(Fault(rule="foreign-member", text=text, subject=member, location=""))
    elif peers:
        text = "it does not report the members of its cluster"
        instance["faults"].append(Fault(rule="members-not-reported", text=text, subject="", location=""))
        state["problems"].append(f"instance {name}: {text}")


def _get_expected_balancer(query: Query) -> Optional[ExpectedBalancer]:
    if query.expected:
        return query.expected["balancer"]
    if query.layout and format_mark("mod_jk") in read_text(query.layout["conf_file"]):
        return ExpectedBalancer(layout=query.layout, workers={}, pages=[], has_unverified_sites=False)
    return None


def _add_found_apache(node: Inspector, query: Query, state: State, apache: FoundApache, paths: Sequence[str]) -> None:
    balancer = read_found_balancer(node, apache, paths, query.absent)
    daemon = daemons.describe_apache(node, apache, {}, is_thorough="files" in query.parts)
    if apache.pid and not balancer["status_url"]:
        daemon["not_checked"].append("whether a worker was stopped by hand, because no status worker answers")
    state["is_discovered"] = query.expected is None
    _add_balancer(state, balancer, daemon)


def _add_role_apache(node: Inspector, query: Query, state: State, expected: ExpectedBalancer) -> None:
    is_thorough = "files" in query.parts
    # An adoption may have left the applications or the mounts where they were. Then the variables name no page.
    lacks_pages = bool(query.expected and query.former_units and not expected["pages"])
    apache = read_role_apache(node, expected["layout"], has_sites=is_thorough or lacks_pages)
    if lacks_pages:
        expected = {**expected, "pages": find_pages(apache, query.paths)}
    url = apache.parsed.status_url
    members = status.try_read_members(url) if url else None
    addresses = ["127.0.0.1", *state["names"][1:]]
    balancer = read_balancer(node.run, expected, apache.parsed, members, absent=query.absent, addresses=addresses)
    if query.expected and not balancer["running"] and _is_apache_stopped(node, expected["layout"]):
        balancer["is_stopped_by_hand"] = True
        is_accepted = format_apache_id(state["host"]).lower() in query.absent
        balancer["problems"] = [] if is_accepted else [f"Apache: {STOPPED_BY_HAND} {apache.unit}"]
    instances = {name: use["instance"] for name, use in expected["workers"].items()}
    _add_balancer(state, balancer, daemons.describe_apache(node, apache, instances, is_thorough=is_thorough))


def _is_apache_stopped(node: Inspector, layout: Layout) -> bool:
    """Return whether an Apache that starts at boot with the role's files was stopped in order, or is masked."""
    unit = systemd.read_unit(node.run, layout["service_name"], "ActiveState", "UnitFileState")
    is_stopped = (unit.get("ActiveState"), unit.get("UnitFileState")) == ("inactive", "enabled")
    is_masked = unit.get("UnitFileState", "").startswith("masked")
    return (is_stopped or is_masked) and format_mark("mod_jk") in read_text(layout["conf_file"])


def _add_balancer(state: State, balancer: BalancerState, daemon: Daemon) -> None:
    if state["daemons"]:
        daemon["label"] = "mod_jk"
    state["balancer"] = balancer
    state["daemons"].append(daemon)
    state["problems"] += balancer["problems"]
    daemon["not_checked"] += balancer["not_checked"]


def _finish_state(node: Inspector, query: Query, state: State) -> None:
    is_balancer_running = bool(state["balancer"] and state["balancer"]["running"])
    state["running"] = is_balancer_running or any(instance["running"] for instance in state["instances"].values())
    if not query.finds_all:  # A check-up reports these itself.
        for pid, message in node.not_checked.items():
            if pid in node.unread_servers:
                state["unverified"].append(message)
                state["problems"].append(f"not checked: {message}")
            else:
                state["not_checked"].append(message)
    if query.expected is None and not state["daemons"]:
        text = "no Tomcat with an AJP connector and no Apache with a JkMount was found here"
        if not query.discovers:
            text = (
                "the roles tomcat and mod_jk have set up nothing here. This module reads only their own units "
                f"({format_unit(query.service_name, '*')}) and their own files of Apache. Any other Tomcat or Apache "
                "on this node was not checked"
            )
        state["faults"].append(Fault(rule="host-not-set-up", text=text, subject="", location=""))
        state["problems"].append(text)
    elif query.expected is None and not state["is_discovered"]:
        state["not_checked"].append("its pages, because no run of the role has finished on this node")
    state["problems"] = list(dict.fromkeys(state["problems"]))


def read_drained(record_file: str) -> list[str]:
    """Return the hosts that the verb drain has saved beside the record."""
    return read_text(f"{record_file}.drained").split()


def read_record(path: str) -> Optional[Expected]:
    """Return what the last complete run recorded that this node has to serve; None if no run has finished.

    Raises OSError.
    """
    try:
        record: Expected = parse_stored(read_text(path), path, RECORD_FORMAT)
    except ValueError:
        return None
    return record
