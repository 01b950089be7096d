# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state, on the node: reads keepalived as it runs. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import functools
import os
import time
from collections.abc import Sequence
from typing import TypedDict

from ...host import network, systemd
from ...host.files import read_text
from ...host.listeners import build_offer, read_listeners
from ...host.packages import detect_os_family
from ...host.process import HostError, Run, poll
from ...host.selinux import has_selinux
from ...host.start_programs import check_start_programs
from ...pipeline.types import StateQuery
from .checks import compute_check_s, find_maintenance_file, list_checked_names
from .dump import request_dump, request_failed_scripts
from .header import parse_header
from .node_health import find_node_problems
from .options import DEFAULT_CONFIG_DIR, read_options
from .parser import parse_config
from .preprocessor import read_matching_files
from .routers import list_vips, read_routers
from .types import Params, State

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


class StateArguments(TypedDict):
    """Arguments of the module keepalived_info."""

    service_name: str
    config_dir: str


def build_state_arguments(query: StateQuery[Params]) -> StateArguments:
    """Return the arguments for the module keepalived_info."""
    return {
        "service_name": query.get_variable(query.host, "keepalived_service_name") or "keepalived",
        "config_dir": query.get_variable(query.host, "keepalived_config_dir") or DEFAULT_CONFIG_DIR,
    }


def read_state(run: Run, arguments: StateArguments, wait_s: float = 0.0, holds: Sequence[str] = ()) -> State:
    """Return the state of this node, as soon as it has no problems or after ``wait_s`` seconds.

    ``holds`` are the instances that have to be master here.
    """
    read = functools.partial(_read_current_state, run, arguments, holds)
    started = time.monotonic()
    state = poll(lambda: read(_SHORT_NEIGHBOUR_TIMEOUT_S), _is_healthy_or_stopped, min(wait_s, _ELECTION_S), 0.1)
    remaining_s = wait_s - (time.monotonic() - started)
    if all(state["neighbours"].values()) and (_is_healthy_or_stopped(state) or remaining_s <= 0):
        return state
    return poll(lambda: read(_NEIGHBOUR_TIMEOUT_S), _is_healthy_or_stopped, remaining_s, 0.25)


def _is_healthy_or_stopped(state: State) -> bool:
    return not state["problems"] or bool(state["manual_stop"])


def _read_current_state(run: Run, arguments: StateArguments, holds: Sequence[str], neighbour_timeout_s: float) -> State:
    name = arguments["service_name"]
    unit = systemd.read_unit(run, f"{name}.service", "ActiveState", "MainPID", "UnitFileState")
    pid = systemd.get_main_pid(unit) if systemd.is_running(unit) else 0
    is_enabled = unit.get("UnitFileState") == "enabled"
    options = read_options(pid, f"{arguments['config_dir']}/keepalived.conf")
    content = read_text(options.config_file)
    header = parse_header(content)
    document = parse_config(content, options.config_file, options.config_id, read_matching_files)
    routers, unreadable = read_routers(document)
    maintenance_file = find_maintenance_file(document)
    links = network.read_links(run)
    manual_stop = systemd.describe_manual_stop(run, f"{name}.service") if header.shared_hash and not pid else ""
    state: State = {
        "running": False,
        "problems": [manual_stop or f"{name}.service does not run. Start it: systemctl start {name}"],
        "manual_stop": manual_stop,
        "pid": pid,
        "is_enabled": is_enabled,
        "start_warnings": check_start_programs(run, f"{name}.service") if pid else [],
        "instances": {},
        "held_here": [],
        "offers": [],
        "standby_offers": [],
        "check_seconds": {router["name"]: compute_check_s(document, router["name"]) for router in routers},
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
    }
    if not pid:
        return state
    state = _add_daemon_state(run, state, bool(routers or unreadable), holds, neighbour_timeout_s)
    sockets = read_listeners(run) if state["instances"] else []
    for name, instance in sorted(state["instances"].items()):
        offers = state["offers"] if name in state["held_here"] else state["standby_offers"]
        offers.append(build_offer(name, instance["addresses"], list_checked_names(document, name), sockets))
    return state


def _add_daemon_state(
    run: Run, state: State, expects_instances: bool, holds: Sequence[str], neighbour_timeout_s: float
) -> State:
    """Return the state with the instances that the running keepalived reports.

    It is asked even if its file has no instance, because it may have loaded an older file.
    """
    try:
        instances = request_dump(run, state["pid"], _DUMP_TIMEOUT_S if expects_instances else _SHORT_DUMP_TIMEOUT_S)
    except (HostError, OSError) as error:
        return {**state, "problems": [str(error)]}
    if not instances and expects_instances:
        return {**state, "problems": [f"keepalived reports no instance, although {state['config_file']} has some"]}
    instances = instances or {}
    vips = {address for instance in instances.values() for address in instance["addresses"]}
    local_addresses = {entry["address"] for entries in state["interfaces"].values() for entry in entries}
    running: State = {
        **state,
        "running": True,
        "instances": instances,
        "held_here": sorted(name for name, instance in instances.items() if instance["state"] == "master"),
        "vips": sorted(vips.union(state["vips"])),
        "neighbours": network.resolve_neighbours(run, sorted(vips - local_addresses), neighbour_timeout_s),
    }
    if not state["is_in_maintenance"] and any(instance["state"] == "fault" for instance in instances.values()):
        running["failed_scripts"] = request_failed_scripts(state["pid"], _SHORT_DUMP_TIMEOUT_S)
    return {**running, "problems": find_node_problems(running, holds)}
