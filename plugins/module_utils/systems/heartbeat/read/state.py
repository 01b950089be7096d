# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader: reads what is true about heartbeat on this node. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import functools
import os
import re
import time
from collections.abc import Collection
from typing import Any, NamedTuple

from ....catalogue.facts import Part
from ....daemon.config.fingerprint import hash_configuration
from ....daemon.config.live import check_services
from ....daemon.config.load import LoadResult, load_directory, read_node_name
from ....daemon.config.model import Failback
from ....daemon.config.this_machine import ThisMachine
from ....host import network, systemd
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.listeners import build_offer, read_listeners
from ....host.process import Run, poll
from ....host.process_table import is_root_process, read_program
from ....host.start_programs import read_unsafe_commands
from ..config.status import (
    LINUX_HA_RUNS,
    Ask,
    Status,
    get_holders,
    get_peer_states,
    list_active_peers,
    list_addresses,
    list_held_groups,
    read_status,
    read_timers,
)
from ..rules.node import Expected, find_node_problems
from ..types import MARK, ExpectedData, RunningState, State
from . import linux_ha
from .arp_answers import find_answered_peers
from .boot_units import find_boot_units
from .checks import add_checks, list_checks
from .files import Places, describe_files
from .program import find_damaged_program

_POLL_INTERVAL_S = 0.2
_UNIT_NAME = re.compile(r"\w[\w.@-]*")


class Installation(NamedTuple):
    """Where the daemon is."""

    service_name: str = "heartbeat"
    config_dir: str = "/etc/ha.d"
    #: whether Linux-HA is asked while it runs
    asks_linux_ha: bool = False


DEFAULT_INSTALLATION = Installation()


def _ask_either_daemon(run: Run, ask: Ask, config_dir: str) -> Ask:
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
    node: Inspector,
    ask: Ask,
    expected: Expected,
    wait_s: float = 0.0,
    *,
    installation: Installation = DEFAULT_INSTALLATION,
    parts: Collection[Part] = (),
) -> State:
    """Return the state of this node. Waits up to ``wait_s`` seconds until it has no problems, and for a failback.

    The caller adds the part machine. Raises PermissionError if this user may not ask the daemon.
    """
    run = node.run
    directory = installation.config_dir
    if installation.asks_linux_ha:
        ask = _ask_either_daemon(run, ask, directory)
    daemon = ask_daemon(ask, expected)
    if not daemon["running"] and (manual_stop := _describe_manual_stop(run, installation)):
        daemon = {**daemon, "node": read_node_name(directory), "problems": [manual_stop], "manual_stop": manual_stop}
    elif wait_s and not _is_settled(daemon, wait_s):
        is_settled = functools.partial(_is_settled, wait_s=wait_s)
        daemon = poll(lambda: ask_daemon(ask, expected), is_settled, wait_s, _POLL_INTERVAL_S)
    groups = list_held_groups(daemon["status"]) if daemon["running"] else []
    sockets = read_listeners(run) if groups else []
    unit_name = f"{installation.service_name}.service"
    unit = systemd.read_unit(run, unit_name, "LoadState", "ActiveState", "MainPID", "ExecStart")
    linux_ha_pid = find_linux_ha_pid()
    loaded = load_directory(directory)
    if daemon["running"]:
        _add_services(run, daemon, directory, loaded)
        daemon["has_fencing"] = bool(loaded.settings and loaded.settings.fences)
        add_checks(daemon, loaded, directory, asks_provider="slow" in parts)
        damaged = find_damaged_program(systemd.parse_command(unit))
        unsafe = read_unsafe_commands(run, unit_name)
        daemon["start_programs"] = [{"unit": unit_name, "damaged": damaged, "unsafe": unsafe, "not_checked": ""}]
    state: State = {
        **daemon,
        "pid": linux_ha_pid or (systemd.get_main_pid(unit) if systemd.is_running(unit) else 0),
        "unit": unit_name if unit.get("LoadState") in ("loaded", "masked") else "",
        "version": daemon["status"].get("version", "") if daemon["running"] else "",
        "is_linux_ha": bool(linux_ha_pid),
        "is_asked": installation.asks_linux_ha,
        "files": None,
        "offers": [
            build_offer(
                group["key"],
                list_addresses(group),
                [entry["name"] for entry in group.get("services", ())],
                sockets,
                pages=[check.target[0] for check in list_checks(loaded, group["key"]) if check.kind == "url"],
            )
            for group in groups
        ],
        "timers_ms": read_timers(ask) if groups else {},
        "interfaces": network.read_interfaces(run),
        "default_interface": network.read_default_interface(run),
    }
    if daemon["running"] and not state["pid"]:
        state["pid"] = daemon["status"].get("pid", 0)
    if "slow" in parts and daemon["running"] and loaded.configuration and not linux_ha_pid:
        state["answered_peers"] = find_answered_peers(loaded.configuration, state["interfaces"])
    if "files" in parts:
        _add_files(node, state, directory, loaded)
    return state


def _add_services(run: Run, daemon: RunningState, directory: str, loaded: LoadResult) -> None:
    daemon["unusable_units"] = _find_unusable_units(run, daemon["status"], directory)
    daemon["boot_units"] = find_boot_units(run, directory, loaded.groups)
    if settings := loaded.settings:
        returning = loaded.groups if settings.auto_failback is not Failback.OFF else []
        daemon["failback_groups"] = [group.key for group in returning if group.preferred == daemon["node"]]
        devices = [medium.device for medium in settings.media]
        daemon["link_devices"] = sorted({*devices, *(serial.device for serial in settings.serials)})
    if loaded.configuration and not find_linux_ha_pid():
        is_loaded = hash_configuration(loaded.configuration) == daemon["status"]["configuration_hash"]
        daemon["loaded_at"] = time.time() if is_loaded else 0.0


def _add_files(node: Inspector, state: State, directory: str, loaded: LoadResult) -> None:
    places = Places(directory)
    name = read_node_name(directory)
    state["files"] = describe_files(node, loaded, directory, places, name, is_linux_ha=state["is_linux_ha"])
    missing = check_services(loaded, ThisMachine(directory), directory)
    state["missing_services"] = [places.describe(diagnostic).to_data() for diagnostic in missing]
    if state["is_linux_ha"]:
        state["version"] = linux_ha.run_cl_status(node.run, "hbparameter", "-p", "hbversion")
    if state["is_linux_ha"] and state["running"]:
        state["dead_links"] = [
            {"link": link, "peer": peer}
            for peer in list_active_peers(state["status"])
            for link in state.get("link_devices", ())
            if linux_ha.run_cl_status(node.run, "hblinkstatus", peer, link) == "dead"
        ]


def _is_settled(daemon: RunningState, wait_s: float) -> bool:
    """Return whether there is no problem and no failback is due. Before a failback, a drill sees the wrong holder."""
    delays = [group.get("failback_in_ms") for group in daemon["status"]["groups"]] if daemon["running"] else []
    return not daemon["problems"] and not any(delay is not None and delay < 1000 * wait_s for delay in delays)


def _find_unusable_units(run: Run, status: Status, config_dir: str) -> dict[str, str]:
    """Return the units that are masked or missing. A name without a suffix may be a script or an agent."""
    names = {
        service["name"].removeprefix("systemd:") for group in status["groups"] for service in group.get("services", ())
    }
    load_states = {}
    for name in sorted(name for name in names if _UNIT_NAME.fullmatch(name)):
        if os.path.exists(f"{config_dir}/resource.d/{name}"):
            continue
        load_state = systemd.read_unit(run, name, "LoadState").get("LoadState", "")
        if load_state == "masked" or (load_state == "not-found" and name.endswith(".service")):
            load_states[name] = load_state
    return load_states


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
    given = ExpectedData(
        absent=list(expected.absent),
        groups=None if expected.groups is None else list(expected.groups),
        configuration_hash=expected.configuration_hash,
    )
    try:
        status = read_status(ask)
    except PermissionError:
        raise
    except (OSError, ValueError) as error:
        problem = LINUX_HA_RUNS if find_linux_ha_pid() else str(error)
        return {
            "running": False,
            "held_here": [],
            "problems": [problem],
            "manual_stop": "",
            "error": problem,
            "expected": given,
        }
    return {
        "running": True,
        "manual_stop": "",
        "error": "",
        "expected": given,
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
