# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads what is true about heartbeat on this node. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import functools
import os
import re
from collections.abc import Sequence
from typing import Any, NamedTuple, Optional, TypedDict

from ...daemon.config.load import load_directory, read_node_name
from ...daemon.config.model import Failback, Group
from ...host import network, systemd
from ...host.files import read_text
from ...host.listeners import build_offer, read_listeners
from ...host.process import Run, poll
from ...host.process_table import is_root_process, read_program
from ...pipeline.types import StateQuery
from .boot_units import find_boot_units
from .config import MARK
from .health import Expected, find_node_problems
from .migration import linux_ha
from .program import check_program
from .status import (
    Ask,
    Status,
    get_holders,
    get_peer_states,
    list_addresses,
    list_held_groups,
    read_status,
    read_timers,
)
from .types import Params, RunningState, State

LINUX_HA_RUNS = (
    "the distribution's Linux-HA heartbeat is running. To replace it and keep its files, run the playbook "
    "steadfast.ha.heartbeat_migrate"
)
_POLL_INTERVAL_S = 0.2
_UNIT_NAME = re.compile(r"\w[\w.@-]*")


class StateArguments(TypedDict):
    """The arguments of the module heartbeat_info."""

    absent: list[str]
    service_name: str
    config_dir: str
    linux_ha: bool


class Installation(NamedTuple):
    """Where to look if no daemon answers."""

    service_name: str = "heartbeat"
    config_dir: str = "/etc/ha.d"


_DEFAULT = Installation()


def build_state_arguments(query: StateQuery[Params]) -> StateArguments:
    """Name the members that are down on purpose. The daemon knows them by their node names."""
    names: list[Optional[str]] = [query.get_variable(host, "heartbeat_node_name") for host in query.absent]
    return {
        "absent": [name.lower() for name in (*query.absent, *names) if name],
        "service_name": query.get_variable(query.host, "heartbeat_service_name") or _DEFAULT.service_name,
        "config_dir": query.get_variable(query.host, "heartbeat_config_dir") or _DEFAULT.config_dir,
        # For verify and drills. A migration asks it by itself, and the verbs cannot steer it.
        "linux_ha": not (query.request.verb or (query.params and query.params["migration"])),
    }


def ask_either_daemon(run: Run, ask: Ask, config_dir: str) -> Ask:
    """Return a function that asks Linux-HA while that runs, and otherwise our daemon."""

    def answer(request: dict[str, str]) -> Any:
        node = read_node_name(config_dir)
        configuration = load_directory(config_dir, node).configuration if find_linux_ha_pid() else None
        if configuration is None:
            return ask(request)
        if request["command"] == "status":
            return linux_ha.read_status(run, configuration, node)
        return {
            "times_ms": {
                "deadtime": configuration.settings.deadtime_ms,
                "keepalive": configuration.settings.keepalive_ms,
            }
        }

    return answer


def read_state(
    run: Run, ask: Ask, expected: Expected, wait_s: float = 0.0, installation: Installation = _DEFAULT
) -> State:
    """Return the state of this node. Waits up to ``wait_s`` seconds until it has no problems, and for a failback.

    Raises PermissionError if this user may not ask the daemon.
    """
    daemon = ask_daemon(ask, expected)
    if not daemon["running"] and (manual_stop := _describe_manual_stop(run, installation)):
        node = read_node_name(installation.config_dir)
        daemon = {**daemon, "node": node, "problems": [manual_stop], "manual_stop": manual_stop}
    elif wait_s and not _is_settled(daemon, wait_s):
        is_settled = functools.partial(_is_settled, wait_s=wait_s)
        daemon = poll(lambda: ask_daemon(ask, expected), is_settled, wait_s, _POLL_INTERVAL_S)
    groups = list_held_groups(daemon["status"]) if daemon["running"] else []
    sockets = read_listeners(run) if groups else []
    if daemon["running"]:
        files = load_directory(installation.config_dir, daemon["node"])
        daemon["service_errors"] = _check_service_units(run, daemon["status"], installation.config_dir, files.groups)
        unit = systemd.read_unit(run, f"{installation.service_name}.service", "UnitFileState", "ExecStart")
        daemon["program_errors"] = check_program(systemd.parse_command(unit))
        daemon["is_disabled"] = unit.get("UnitFileState") == "disabled"
        daemon["is_linux_ha"] = bool(find_linux_ha_pid())
        if files.settings:
            returning = files.groups if files.settings.auto_failback is not Failback.OFF else ()
            daemon["failback_groups"] = [group.key for group in returning if group.preferred == daemon["node"]]
            devices = [medium.device for medium in files.settings.media]
            daemon["link_devices"] = sorted({*devices, *(serial.device for serial in files.settings.serials)})
    return {
        **daemon,
        "offers": [
            build_offer(
                group["key"], list_addresses(group), [entry["name"] for entry in group.get("services", ())], sockets
            )
            for group in groups
        ],
        "timers_ms": read_timers(ask) if groups else {},
        "interfaces": network.read_interfaces(run),
        "default_interface": network.read_default_interface(run),
    }


def _is_settled(daemon: RunningState, wait_s: float) -> bool:
    """Return whether there is no problem and no failback is due. Before a failback, a drill sees the wrong holder."""
    delays = [group.get("failback_in_ms") for group in daemon["status"]["groups"]] if daemon["running"] else []
    return not daemon["problems"] and not any(delay is not None and delay < 1000 * wait_s for delay in delays)


def _check_service_units(run: Run, status: Status, config_dir: str, groups: Sequence[Group]) -> list[str]:
    """Return errors for units that are masked, missing or enabled. A name without a suffix may be a script or agent."""
    names = {
        service["name"].removeprefix("systemd:") for group in status["groups"] for service in group.get("services", ())
    }
    errors = []
    for name in sorted(name for name in names if _UNIT_NAME.fullmatch(name)):
        if os.path.exists(f"{config_dir}/resource.d/{name}"):
            continue
        load_state = systemd.read_unit(run, name, "LoadState").get("LoadState")
        if load_state == "masked":
            errors.append(f"this node cannot start {name}, which is masked. Run there: systemctl unmask {name}")
        elif load_state == "not-found" and name.endswith(".service"):
            errors.append(f"this node cannot start {name}, which is not installed. Install it there")
    return errors + [
        f"{unit} starts at boot, so after a reboot its service runs on two nodes. Run there: systemctl disable {unit}"
        for unit in find_boot_units(run, config_dir, groups)
    ]


def _describe_manual_stop(run: Run, installation: Installation) -> str:
    """Return a warning if an operator has stopped our daemon, otherwise ''.

    Linux-HA has a unit of the same name. Ours has a revision, unless a mask has replaced it.
    """
    name = f"{installation.service_name}.service"
    unit = systemd.read_unit(run, name, "LoadState", "FragmentPath")
    if unit.get("LoadState") == "masked":
        is_ours = MARK in read_text(f"{installation.config_dir}/ha.cf")
    else:
        is_ours = bool(systemd.parse_revision(read_text(unit.get("FragmentPath", ""))))
    return systemd.describe_manual_stop(run, name) if is_ours and not find_linux_ha_pid() else ""


def ask_daemon(ask: Ask, expected: Expected) -> RunningState:
    """Return what the daemon reports, or why it does not answer."""
    try:
        status = read_status(ask)
    except PermissionError:
        raise
    except (OSError, ValueError) as error:
        problem = LINUX_HA_RUNS if find_linux_ha_pid() else str(error)
        return {"running": False, "held_here": [], "problems": [problem], "manual_stop": ""}
    return {
        "running": True,
        "manual_stop": "",
        "node": status["node"],
        "state": status["state"],
        "holders": get_holders(status),
        "held_here": [group["key"] for group in list_held_groups(status)],
        "peers": get_peer_states(status),
        "problems": find_node_problems(status, expected),
        "status": status,
    }


def find_linux_ha_pid() -> int:
    """Return the process id of the C daemon, even if systemd has not started it; 0 if it does not run."""
    try:
        pid = int(read_text("/run/heartbeat.pid"))
    except (OSError, ValueError):
        return 0
    return pid if os.path.basename(read_program(pid)) == "heartbeat" and is_root_process(pid) else 0
