# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the cluster as this node sees it, corosync, and the files of both. Changes nothing."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from typing import Optional
from xml.etree.ElementTree import Element

from ...host import network, systemd
from ...host.files import hash_file, read_text
from ...host.listeners import read_listeners
from ...host.process import HostError
from ...host.process_table import read_processes
from ...host.start_programs import check_start_programs
from ...pipeline.templates import format_mark
from . import daemons
from .cib.existing import (
    find_unfenced_members,
)
from .cib.summary import summarize_cib
from .cli import Cli, read_cib_from_disk
from .corosync import qdevice
from .corosync.changes import COMPARED_SECTIONS, find_secret_keys
from .corosync.parser import Keys, ParseError, index_nodes, parse_cmap, parse_config
from .layout import Layout, get_config_path, get_key_path
from .local import list_offers, read_local_resources
from .status import make_stopped_status
from .types import ConfigFile, CorosyncState, State


def read_state(cli: Cli, layout: Layout) -> State:
    """Return the state of this node, with empty ``problems`` and ``notes``. Raises ValidationError."""
    cib: Optional[Element]
    try:
        status = cli.read_status()
        cib = cli.query_cib()
        status["missing_daemons"] = daemons.find_missing_daemons(
            daemons.list_programs(read_processes(), layout["user"])
        )
        status["unfenced"] = find_unfenced_members(cib) if status["fencing"]["enabled"] else []
    except HostError:
        status = make_stopped_status()
        cib = read_cib_from_disk(layout)
    by_name = systemd.read_units(
        cli.run,
        list(layout["services"].values()),
        "MainPID",
        "UnitFileState",
        "ActiveEnterTimestamp",
        "InactiveEnterTimestamp",
    )
    units = {service: by_name.get(name, {}) for service, name in layout["services"].items()}
    links = network.read_links(cli.run)
    resources = [] if cib is None else cib.findall("configuration/resources/*")
    local = read_local_resources(cli.run, resources, links)
    active_vips = [name for name, resource in local.items() if resource["address"] and resource["is_active"]]
    summary = summarize_cib(cib)
    corosync = _read_corosync(cli, layout, systemd.parse_timestamp(units["corosync"], "ActiveEnterTimestamp"))
    # A run stops the daemons only in its own maintenance mode, which the CIB on the disk shows.
    may_be_manual = not status["running"] and corosync["file"]["is_managed"] and not summary["in_run_maintenance"]
    is_in_service = status["running"] and corosync["file"]["is_managed"] and not summary["in_run_maintenance"]
    helpers = _list_stopped_helpers(units, corosync) if is_in_service else []
    running_units = [name for name, unit in by_name.items() if systemd.get_main_pid(unit)]
    return {
        **status,
        "cib": summary,
        "corosync": corosync,
        "manual_stop": _describe_manual_stop(cli, layout, corosync) if may_be_manual else "",
        "stopped_helpers": {
            service: warning
            for service in helpers
            if (warning := systemd.describe_manual_stop(cli.run, layout["services"][service], may_fail=True))
        },
        "units": {
            service: {"pid": systemd.get_main_pid(unit), "is_enabled": unit.get("UnitFileState") == "enabled"}
            for service, unit in units.items()
        },
        "start_warnings": [warning for name in running_units for warning in check_start_programs(cli.run, name)],
        "interfaces": network.parse_interfaces(links),
        "local": local,
        "offers": list_offers(cib, active_vips, read_listeners(cli.run)) if cib is not None and active_vips else [],
        "host_name": os.uname().nodename,
        "problems": [],
        "notes": [],
        "lost_redundancy": [],
        "fence_failures": {},
        "prediction": {"errors": [], "effects": [], "resources": []},
    }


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
    # It ends with the command that starts corosync.
    return warning and " ".join([warning, *(units[name] for name in others)])


def list_own_names(state: State) -> list[str]:
    """Return the name that corosync.conf has for this machine, also while corosync is stopped."""
    own = {state["host_name"], *list_own_addresses(state)}
    nodes = index_nodes(state["corosync"]["file"]["keys"]).values()
    return [node.name for node in nodes if not own.isdisjoint([node.name, *node.addresses.values()])]


def list_own_addresses(state: State) -> list[str]:
    """Return the addresses on the interfaces of a node."""
    return [entry["address"] for entries in state["interfaces"].values() for entry in entries]


def is_managed(text: str) -> bool:
    """Return whether the role has written a corosync.conf."""
    return f"# {format_mark('pacemaker')}" in text.split("\n")[:2]


def summarize_file(text: str, checksum: str) -> ConfigFile:
    """Return the parsed settings of a corosync.conf without its inline key, or its syntax error."""
    try:
        keys = _drop_inline_authkey(parse_config(text).keys)
        secret_keys = find_secret_keys(text)
        error = ""
    except ParseError as parse_error:
        keys = {}
        secret_keys = []
        error = f"line {parse_error.line}: {parse_error}"
    return ConfigFile(checksum=checksum, is_managed=is_managed(text), keys=keys, secret_keys=secret_keys, error=error)


def _drop_inline_authkey(keys: Keys) -> dict[str, str]:
    return {key: value for key, value in keys.items() if key != "totem.key"}


def _read_corosync(cli: Cli, layout: Layout, started_at: float) -> CorosyncState:
    """Return the state of corosync on this node: file, loaded settings, node id, quorum and links."""
    cmap = _drop_inline_authkey(parse_cmap(cli.try_output("corosync-cmapctl")))
    link_status = cli.try_output("corosync-cfgtool", "-s")
    own_id = re.search(r"Local node ID (\d+)", link_status)
    config_path = get_config_path(layout)
    key_path = get_key_path(layout)
    return CorosyncState(
        file=summarize_file(read_text(config_path), hash_file(config_path)),
        loaded={key: value for key, value in cmap.items() if key.startswith(COMPARED_SECTIONS)},
        id=int(own_id[1]) if own_id else 0,
        quorate=bool(re.search(r"(?m)^Quorate:\s+Yes", cli.try_output("corosync-quorumtool", "-s", "-i"))),
        waits_for_all=cmap.get("runtime.votequorum.wait_for_all_status") == "1",
        links_down=parse_links_down(link_status),
        device=cli.try_output("corosync-qdevice-tool", "-s", "-v") if qdevice.has_device(cmap) else "",
        is_key_loaded=not os.path.exists(key_path) or os.path.getmtime(key_path) <= started_at,
    )


def parse_links_down(output: str) -> list[list[int]]:
    """Return [link, node id] for each peer that ``corosync-cfgtool -s`` shows as not connected."""
    return [
        [int(block.split()[0]), int(node_id)]
        for block in output.split("LINK ID ")[1:]
        for node_id, status in re.findall(r"nodeid:\s*(\d+):\s*(\S+)", block)
        if status not in ("localhost", "connected")
    ]
