# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader: on the node, reads keepalived as it runs. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import functools
import os
import shutil
import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Optional

from ....catalogue.facts import Part
from ....host import network, systemd
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.listeners import Listener, Offer, build_offer, is_listening_at, list_web_sockets, read_listeners
from ....host.packages import detect_os_family
from ....host.process import HostError, Run, poll
from ....host.process_table import read_program
from ....host.selinux import has_selinux
from ....host.service_config import TEST_COMMANDS
from ....host.start_programs import read_start_programs
from ..config.checks import (
    compute_delays,
    find_maintenance_file,
    has_arp_check,
    list_checked_names,
    list_checked_ports,
    list_checked_units,
    list_pages,
    list_sections,
)
from ..config.header import Header, parse_header
from ..config.options import read_options
from ..config.parser import Document, parse_config, walk_statements
from ..config.preprocessor import read_matching_files
from ..config.routers import list_vips, read_routers
from ..rules.node import list_problems
from ..types import State
from .config_test import check_present_file
from .current_dumps import list_current_dumps
from .drop_rules import add_drop_rules
from .dropped import find_dropped_misc_checks, find_dropped_scripts, list_misc_checks
from .dump import DataDump, find_lost_interfaces, request_details, request_dump, request_misc_programs
from .files import describe_files
from .lvs import add_paths, add_virtual_services
from .results import add_results, ask_providers, describe_unwatched
from .scripts import check_scripts

#: Seconds to wait for the dump. Without VRRP, as for virtual servers alone, there is no process that writes one.
_DUMP_TIMEOUT_S = 5.0
_SHORT_DUMP_TIMEOUT_S = 1.0
#: Seconds to wait for an answer at a VIP. During an election no node answers, and a long wait would miss its end.
_NEIGHBOUR_TIMEOUT_S = 3.0
_SHORT_NEIGHBOUR_TIMEOUT_S = 0.2
#: Seconds that an election takes at most with the default interval. After them, a slow network gets the long wait.
_ELECTION_S = 5.0
#: What move.yml writes into the maintenance file. A drain writes 1.
_MOVE_MARK = "2\n"


@dataclass(frozen=True)
class Daemon:
    """The keepalived to read."""

    #: with its suffix; '' if it was started by hand
    unit: str
    #: where keepalived.conf is, unless the process names another file
    config_dir: str
    #: None: ask the unit
    pid: Optional[int] = None
    #: whether it is asked only if it has logged something since its last answer
    reuses_dumps: bool = False


def read_state(
    node: Inspector,
    daemon: Daemon,
    parts: Collection[Part] = (),
    wait_s: float = 0.0,
    holds: Sequence[str] = (),
    *,
    waits_for_vips: bool = True,
) -> State:
    """Return the state of this node, as soon as it has no problems or after ``wait_s`` seconds.

    ``holds`` are the instances that have to be master here. The caller adds the part machine.
    """
    read = functools.partial(_read_runtime, node.run, daemon, holds)
    started = time.monotonic()
    reading = poll(lambda: read(_SHORT_NEIGHBOUR_TIMEOUT_S), _is_healthy_or_stopped, min(wait_s, _ELECTION_S), 0.1)
    remaining_s = wait_s - (time.monotonic() - started)
    lacks_answer = waits_for_vips and not all(reading.state["neighbours"].values())
    if lacks_answer or not (_is_healthy_or_stopped(reading) or remaining_s <= 0):
        reading = poll(lambda: read(_NEIGHBOUR_TIMEOUT_S), _is_healthy_or_stopped, remaining_s, 0.25)
    if reading.state["running"]:
        add_virtual_services(node.run, reading.state, reading.document)
    if "files" in parts:
        _add_files(node, reading)
    if "slow" in parts:
        add_drop_rules(node.run, reading.state)
        add_paths(node.run, reading.state)
        ask_providers(reading.state, reading.document)
        if reading.header.shared_hash:
            reading.state["not_checked"] += describe_unwatched(reading.document)
    return reading.state


class _Reading(NamedTuple):
    state: State
    document: Document
    header: Header


def _add_files(node: Inspector, reading: _Reading) -> None:
    state = reading.state
    directory = os.path.dirname(state["config_file"])
    for statement in walk_statements(reading.document.statements):
        statement.location = os.path.join(directory, statement.location)
    state["binary"] = read_program(state["pid"]) or shutil.which("keepalived") or ""
    findings = list(check_scripts(node.run, reading.document))
    if state["binary"] and reading.document.statements:
        test = check_present_file(node.run, state["binary"], state["config_file"], state["config_id"])
        state["version"] = test.version
        state["not_checked"] += [test.not_checked] if test.not_checked else []
        findings += test.errors
    files = describe_files(node, reading.document, reading.header, findings)
    files["disabled_services"] = _list_disabled_services(node.run, state)
    state["files"] = files
    state["not_checked"] = [node.mask(entry) for entry in state["not_checked"]]


def _list_disabled_services(run: Run, state: State) -> list[str]:
    services: set[str] = set()
    for offer in (*state["offers"], *state["standby_offers"]):
        # A check such as curl does not name its web server.
        services.update(offer["listeners"], *(entry["owners"] for entry in list_web_sockets(offer)))
    units = systemd.read_units(run, sorted(services), "UnitFileState") if services else {}
    return [name for name, unit in units.items() if unit.get("UnitFileState") == "disabled"]


def _is_healthy_or_stopped(reading: _Reading) -> bool:
    return not reading.state["problems"] or bool(reading.state["manual_stop"])


def _read_runtime(run: Run, daemon: Daemon, holds: Sequence[str], neighbour_timeout_s: float) -> _Reading:
    name = daemon.unit
    unit = systemd.read_unit(run, name, "ActiveState", "MainPID", "UnitFileState") if name else {}
    pid = daemon.pid
    if pid is None:
        pid = systemd.get_main_pid(unit) if systemd.is_running(unit) else 0
    is_enabled = unit.get("UnitFileState") == "enabled"
    options = read_options(pid, f"{daemon.config_dir}/keepalived.conf")
    content = read_text(options.config_file)
    header = parse_header(content)
    document = parse_config(content, options.config_file, options.config_id, read_matching_files)
    routers, unreadable = read_routers(document)
    maintenance_file = find_maintenance_file(document)
    links = network.read_links(run)
    manual_stop = systemd.describe_manual_stop(run, name) if header.shared_hash and not pid else ""
    remedy = f"Start it: systemctl start {name}" if content else "It has no configuration: run steadfast.ha.keepalived"
    state: State = {
        "running": False,
        "problems": [manual_stop or f"{name} does not run. {remedy}"],
        "manual_stop": manual_stop,
        "pid": pid,
        "is_enabled": is_enabled,
        "unit": name,
        "instance": "",
        "error": "",
        "holds": list(holds),
        "start_programs": [read_start_programs(run, name)] if pid and name else [],
        "checked_names": sorted(
            {_name_unit(word) for router in routers for word in list_checked_names(document, router["name"])} - {""}
        ),
        "config_id": options.config_id,
        "binary": "",
        "version": "",
        "files": None,
        "instances": {},
        "held_here": [],
        "offers": [],
        "standby_offers": [],
        "delays": {router["name"]: compute_delays(document, router["name"]) for router in routers},
        "vips": sorted(set(list_vips(routers))),
        "config_file": options.config_file,
        "is_foreign": bool(document.statements or unreadable) and not header.shared_hash and (pid > 0 or is_enabled),
        "is_edited": header.is_edited,
        "shared_hash": header.shared_hash,
        "members": list(header.members),
        "maintenance_file": maintenance_file,
        "is_in_maintenance": os.path.exists(maintenance_file),
        "is_drained_by_move": os.path.exists(maintenance_file) and read_text(maintenance_file) == _MOVE_MARK,
        "preempting": [router["name"] for router in routers if router["preempts"]],
        "interfaces": network.parse_interfaces(links),
        "default_interface": network.read_default_interface(run),
        "macs": sorted({link["address"] for link in links if link.get("link_type") == "ether"}),
        "neighbours": {},
        "os_family": detect_os_family(),
        "has_selinux": has_selinux(),
        "not_checked": unreadable,
        "failed_scripts": [],
        "script_failures": [],
        "fault_causes": {},
        "virtual_services": [],
        "not_primary": [],
        "drop_rules": {},
        "cloud_addresses": {},
        "lost_interfaces": {},
        "arp_checks": {router["name"]: has_arp_check(document, router["name"]) for router in routers},
    }
    if not pid:
        return _Reading(state, document, header)
    current = list_current_dumps(run, name, pid) if daemon.reuses_dumps else []
    state = _add_daemon_state(run, state, bool(routers or unreadable), neighbour_timeout_s, current)
    details = request_details(pid, _DUMP_TIMEOUT_S, current) if state["instances"] else None
    _add_checks(state, document, details, current)
    if details:
        state["lost_interfaces"] = find_lost_interfaces(details, links)
    state["problems"] = list_problems(state)
    sockets = read_listeners(run) if state["instances"] else []
    for name, instance in sorted(state["instances"].items()):
        offers = state["offers"] if name in state["held_here"] else state["standby_offers"]
        offers.append(_describe_offer(document, name, instance["addresses"], sockets))
    return _Reading(state, document, header)


def _add_checks(state: State, document: Document, details: Optional[DataDump], current: Collection[str]) -> None:
    """Add which checks the daemon runs, and which of them fail."""
    if state["instances"] and details is None:
        state["not_checked"].append("keepalived does not report its sockets and the results of its checks")
    add_results(state, document, details.failed if details and not state["is_in_maintenance"] else {})
    if details:
        state["script_failures"] += find_dropped_scripts(document, state["instances"], details.loaded)
    if calls := list_misc_checks(document):
        programs = request_misc_programs(state["pid"], _DUMP_TIMEOUT_S, current)
        if programs is None:
            state["not_checked"].append("keepalived does not report the checks of its real servers")
        else:
            state["script_failures"] += find_dropped_misc_checks(calls, programs)


def _describe_offer(document: Document, name: str, addresses: Sequence[str], sockets: Sequence[Listener]) -> Offer:
    """The program that answers a health check is a service of the instance, if it also listens at the VIP."""
    ports = list_checked_ports(document, name)
    at_vips = [entry["owners"] for entry in sockets if any(is_listening_at(entry, vip) for vip in addresses)]
    checked = [entry["owners"] for entry in sockets if entry["port"] in ports and entry["protocol"] == "tcp"]
    # systemd has the sockets of many services.
    programs = [owners[0] for owners in checked if owners and owners in at_vips and "systemd" not in owners]
    services = [*list_checked_names(document, name), *programs]
    group = next((section.value for section in reversed(list_sections(document, name))), name)
    offer = build_offer(name, addresses, services, sockets, list_pages(document, name))
    return {**offer, "checked_units": list_checked_units(document, name), "group": group}


def _name_unit(word: str) -> str:
    """Return the unit that a word of a check names, if it can test its configuration. Other words may be secret."""
    name = os.path.basename(word).removesuffix(".service")
    return name if name in TEST_COMMANDS else ""


def _add_daemon_state(
    run: Run, state: State, expects_instances: bool, neighbour_timeout_s: float, current: Collection[str]
) -> State:
    """Return the state with the instances that the running keepalived reports.

    It is asked even if its file has no instance, because it may have loaded an older file.
    """
    timeout_s = _DUMP_TIMEOUT_S if expects_instances else _SHORT_DUMP_TIMEOUT_S
    try:
        instances = request_dump(run, state["pid"], timeout_s, current)
    except (HostError, OSError) as error:
        return {**state, "error": str(error)}
    if not instances and expects_instances:
        return {**state, "error": f"keepalived reports no instance, although {state['config_file']} has some"}
    instances = instances or {}
    vips = {address for instance in instances.values() for address in instance["addresses"]}
    local_addresses = {entry["address"] for entries in state["interfaces"].values() for entry in entries}
    # A provider routes these. ARP says nothing about them.
    cloud_instances = [name for name, delays in state["delays"].items() if delays["cloud"] and name in instances]
    asked = vips.difference(local_addresses, *(instances[name]["addresses"] for name in cloud_instances))
    return {
        **state,
        "running": True,
        "instances": instances,
        "held_here": sorted(name for name, instance in instances.items() if instance["state"] == "master"),
        "vips": sorted(vips.union(state["vips"])),
        "neighbours": network.resolve_neighbours(run, sorted(asked), neighbour_timeout_s),
    }
