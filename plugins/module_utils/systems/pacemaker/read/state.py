# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the cluster as this node sees it, corosync, and the files of both. Changes nothing."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Optional
from xml.etree.ElementTree import Element

from ....catalogue.facts import Part
from ....host import network, systemd
from ....host.files import hash_file, read_text
from ....host.inspection import Inspector
from ....host.listeners import read_listeners
from ....host.process import HostError, poll
from ....host.process_table import read_processes
from ....host.start_programs import read_start_programs
from ..config import daemons
from ..config.cib.existing import (
    find_unfenced_members,
)
from ..config.corosync import qdevice
from ..config.corosync.changes import COMPARED_SECTIONS
from ..config.corosync.file import drop_inline_authkey, summarize_file
from ..config.corosync.parser import parse_cmap, parse_links_down
from ..config.databases import list_promoted
from ..config.facts import SlowFacts
from ..config.layout import TEMPLATE_RECORD_PATH, Layout, get_config_path, get_key_path
from ..config.nodes import get_own_name, list_awaited_nodes
from ..config.sbd.types import UNIT as SBD_UNIT
from ..config.template_record import parse_record
from ..rules.databases import find_unpromotable
from ..rules.gate import check_node
from ..types import ChangeReport, CorosyncState, Expectation, State
from .alerts import read_alerts
from .cli import Cli, NoAnswerError, read_cib_from_disk
from .failover import find_missing_files, simulate_failover
from .fence_check import check_fence_devices
from .files import read_files
from .group_agents import read_checks, read_cloud_addresses
from .local import list_offers, read_local_resources
from .replicas import ask_start_guard, list_lagging
from .saved_change import list_new_failures, read_saved_change
from .sbd import read_sbd_state
from .status import make_stopped_status
from .summary import summarize_cib

#: An agent notices a new replica only at its next monitor. A first copy may take hours, so no run waits longer.
_SCORE_WAIT_S = 40


@dataclass(frozen=True)
class Query:
    """What to read of a node."""

    layout: Layout
    expectation: Expectation
    #: The part runtime is always read.
    parts: Collection[Part] = ()
    #: seconds to wait until the node has no problems
    wait_s: float = 0
    #: Whether the part slow also runs the fence agents, and the status command of a cloud address. A check-up does not.
    asks_fence_devices: bool = False
    #: Whether to compare with what an unfinished change has saved. With the part files, that may run the fence agents.
    judges_change: bool = False


def read_state(node: Inspector, cli: Cli, query: Query) -> State:
    """Return the state of this node. Raises ValidationError, HostError and OSError."""
    state, cib = poll(lambda: read_runtime(cli, query), lambda result: _is_final(result[0]), query.wait_s, 1)
    if query.wait_s and any(find_unpromotable(state)) and _is_final(state):
        wait_s = min(query.wait_s, _SCORE_WAIT_S)
        state, cib = poll(
            lambda: read_runtime(cli, query), lambda result: not any(find_unpromotable(result[0])), wait_s, 2
        )
    can_compare = state["cib"]["has_paf"] and not state["maintenance_mode"] and not any(find_unpromotable(state))
    if query.wait_s and can_compare and not state["problems"]:
        name = get_own_name(state)
        wait_s = min(query.wait_s, _SCORE_WAIT_S)
        state["lagging_replicas"] = list_lagging(cli, name, list_promoted(state, name), wait_s)
    if "files" in query.parts:
        state["files"] = read_files(node, cli, state, cib)
        version = re.search(r"Pacemaker (\S+)", cli.try_output("pacemakerd", "--version"))
        state["version"] = version[1] if version else ""
    if "slow" in query.parts and state["running"] and cib is not None:
        unasked_devices = None
        if query.asks_fence_devices:
            state["fence_failures"], unasked_devices = check_fence_devices(cli, state, cib)
        state["slow"] = SlowFacts(
            checks=list(read_checks(state, cib)),
            cloud_addresses=list(read_cloud_addresses(state, cib, asks_provider=query.asks_fence_devices)),
            alerts=read_alerts(state, cib),
            failover=simulate_failover(cli, state, cib),
            missing_files=find_missing_files(cli.run, state, cib),
            unasked_devices=unasked_devices,
        )
    if query.judges_change and state["running"] and cib is not None:
        state["change"] = _report_change(cli, state, cib, asks_devices="files" in query.parts)
    return check_node(state)


def _report_change(cli: Cli, state: State, cib: Element, *, asks_devices: bool) -> Optional[ChangeReport]:
    saved = read_saved_change()
    if saved is None:
        return None
    fence_failures = {}
    if asks_devices and saved["unfenceable"] is not None:
        failures = check_fence_devices(cli, state, cib).failures
        fence_failures = {peer: text for peer, text in failures.items() if peer not in saved["unfenceable"]}
    return ChangeReport(failures=list_new_failures(state, saved), fence_failures=fence_failures)


def _is_final(state: State) -> bool:
    """Return whether to stop waiting: the node is healthy, was stopped by hand, or waits only for absent nodes."""
    awaited = set(list_awaited_nodes(state))
    waits_for_absent = bool(awaited) and awaited <= set(state["expectation"]["absent"])
    return not check_node(state)["problems"] or bool(state["manual_stop"]) or waits_for_absent


def read_runtime(cli: Cli, query: Query) -> tuple[State, Optional[Element]]:
    """Return the part runtime, with empty ``problems``, and the CIB. That has secrets. Raises NoAnswerError."""
    layout = query.layout
    processes = []
    cib: Optional[Element]
    try:
        status = cli.read_status()
        cib = cli.query_cib()
        processes = read_processes()
        status["missing_daemons"] = daemons.find_missing_daemons(daemons.list_programs(processes, layout["user"]))
        status["unfenced"] = find_unfenced_members(cib) if status["fencing"]["enabled"] else []
    except NoAnswerError:
        raise
    except HostError:
        status = make_stopped_status()
        cib = read_cib_from_disk(layout)
    by_name = systemd.read_units(
        cli.run,
        [*layout["services"].values(), SBD_UNIT],
        "MainPID",
        "UnitFileState",
        "ActiveEnterTimestamp",
        "InactiveEnterTimestamp",
    )
    sbd = read_sbd_state(cli.run, by_name.pop(SBD_UNIT, {}), cib)
    units = {service: by_name.get(name, {}) for service, name in layout["services"].items()}
    links = network.read_links(cli.run)
    resources = [] if cib is None else cib.findall("configuration/resources/*")
    local = read_local_resources(cli.run, resources, links)
    active_vips = [name for name, resource in local.items() if resource["address"] and resource["is_active"]]
    summary = summarize_cib(cib)
    corosync = _read_corosync(cli, layout, systemd.parse_timestamp(units["corosync"], "ActiveEnterTimestamp"))
    # A run stops the daemons only in its own maintenance mode, which the CIB on the disk shows.
    is_set_up = corosync["file"]["is_managed"] and not summary["in_run_maintenance"]
    manual_stop = _describe_manual_stop(cli, layout, corosync) if is_set_up and not status["running"] else ""
    rebuild = ask_start_guard(cli.run) if summary["has_paf"] and not status["running"] else ""
    helpers = []
    if is_set_up and status["running"]:
        helpers = _list_stopped_helpers(units, corosync)
    elif is_set_up and not systemd.get_main_pid(units["pcsd"]):
        helpers = ["pcsd"]
    start_programs = [
        read_start_programs(cli.run, name) for name, unit in by_name.items() if systemd.get_main_pid(unit)
    ]
    # It may run under another unit name than the declared one.
    other_pids = [process.pid for process in processes if process.is_root and process.name == "pacemakerd"]
    pid = systemd.get_main_pid(units["pacemaker"]) or min(other_pids, default=0)
    state: State = {
        **status,  # type: ignore[typeddict-item]  # add_parts sets the optional keys
        "layout": layout,
        "expectation": query.expectation,
        "pid": pid if status["running"] else 0,
        "version": "",
        "files": None,
        "slow": None,
        "change": None,
        "cib": summary,
        "template_record": parse_record(read_text(TEMPLATE_RECORD_PATH)),
        "corosync": corosync,
        "sbd": sbd,
        "manual_stop": rebuild or manual_stop,
        "lagging_replicas": [],
        "needs_rebuild": bool(rebuild),
        "stopped_helpers": {
            service: warning
            for service in helpers
            if (warning := systemd.describe_manual_stop(cli.run, layout["services"][service], may_fail=True))
        },
        "units": {
            service: {"pid": systemd.get_main_pid(unit), "is_enabled": unit.get("UnitFileState") == "enabled"}
            for service, unit in units.items()
        },
        "start_programs": start_programs,
        "interfaces": network.parse_interfaces(links),
        "local": local,
        "offers": list_offers(cib, active_vips, read_listeners(cli.run)) if cib is not None and active_vips else [],
        "host_name": os.uname().nodename,
        "problems": [],
        "notes": [],
        "lost_redundancy": [],
        "fence_failures": {},
        "prediction": {"errors": [], "replica_errors": [], "effects": [], "has_pause": False, "resources": []},
    }
    return state, cib


def _list_stopped_helpers(units: Mapping[str, systemd.Unit], corosync: CorosyncState) -> list[str]:
    """Return pcsd and qdevice if they do not run. The client of the quorum device also stops with corosync."""
    has_stopped_alone = qdevice.has_device(corosync["loaded"]) and systemd.parse_timestamp(
        units["qdevice"], "InactiveEnterTimestamp"
    ) > systemd.parse_timestamp(units["corosync"], "ActiveEnterTimestamp")
    services = ["pcsd", "qdevice"] if has_stopped_alone else ["pcsd"]
    return [service for service in services if not systemd.get_main_pid(units[service])]


def _describe_manual_stop(cli: Cli, layout: Layout, corosync: CorosyncState) -> str:
    """Return a warning if an operator has stopped Pacemaker or corosync on this node, or ''.

    If corosync has crashed, systemd may have stopped Pacemaker in order. So corosync decides, unless it runs.
    """
    units = layout["services"]
    if corosync["loaded"]:
        return systemd.describe_manual_stop(cli.run, units["pacemaker"])
    others = ["qdevice", "pacemaker"] if qdevice.has_device(corosync["file"]["keys"]) else ["pacemaker"]
    warning = systemd.describe_manual_stop(cli.run, units["corosync"])
    return warning and f"{warning}; systemctl start {' '.join(units[name] for name in others)}"


def _read_corosync(cli: Cli, layout: Layout, started_at: float) -> CorosyncState:
    """Return the state of corosync on this node: file, loaded settings, node id, quorum and links."""
    cmap = drop_inline_authkey(parse_cmap(cli.try_output("corosync-cmapctl")))
    link_status = cli.try_output("corosync-cfgtool", "-s")
    own_id = re.search(r"Local node ID (\d+)", link_status)
    quorum = cli.try_output("corosync-quorumtool", "-s", "-i")
    votes = re.search(r"Expected votes:\s+(\d+)", quorum)
    config_path = get_config_path(layout)
    key_path = get_key_path(layout)
    return CorosyncState(
        file=summarize_file(read_text(config_path), hash_file(config_path)),
        loaded={key: value for key, value in cmap.items() if key.startswith(COMPARED_SECTIONS)},
        id=int(own_id[1]) if own_id else 0,
        quorate=bool(re.search(r"(?m)^Quorate:\s+Yes", quorum)),
        expected_votes=int(votes[1]) if votes else 0,
        waits_for_all=cmap.get("runtime.votequorum.wait_for_all_status") == "1",
        links_down=parse_links_down(link_status),
        device=cli.try_output("corosync-qdevice-tool", "-s", "-v") if qdevice.has_device(cmap) else "",
        is_key_loaded=not os.path.exists(key_path) or os.path.getmtime(key_path) <= started_at,
    )
