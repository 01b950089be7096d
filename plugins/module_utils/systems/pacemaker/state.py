# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the cluster as this node sees it, corosync, and the files of both. Changes nothing."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Mapping
from typing import Optional
from xml.etree.ElementTree import Element

from ...host import network, systemd
from ...host.files import hash_file, read_text
from ...host.listeners import read_listeners
from ...host.process import HostError
from ...pipeline.templates import format_mark
from . import daemons
from .cib.describe import format_configuration
from .cib.elements import get_id, is_move_constraint, make_empty_cib
from .cib.existing import (
    find_unfenced_members,
    is_in_run_maintenance,
    list_fencing_ids,
    read_member_names,
    read_properties,
)
from .cib.schema import parse_boolean
from .cib.timers import may_fail_back, read_fence_delays, read_timers
from .cli import Cli, read_cib_from_disk
from .corosync import qdevice
from .corosync.changes import COMPARED_SECTIONS, find_secret_keys
from .corosync.parser import Keys, ParseError, index_nodes, parse_cmap, parse_config
from .layout import Layout, get_config_path, get_key_path
from .local import list_offers, read_local_resources
from .status import make_stopped_status
from .types import CibSummary, ConfigFile, CorosyncState, State


def read_state(cli: Cli, layout: Layout) -> State:
    """Return the state of this node, with empty ``problems`` and ``notes``. Raises ValidationError."""
    cib: Optional[Element]
    try:
        status, cib = cli.read_status(), cli.query_cib()
        status["missing_daemons"] = daemons.find_missing_daemons(daemons.list_programs())
        status["unfenced"] = find_unfenced_members(cib) if status["fencing"]["enabled"] else []
    except HostError:
        status, cib = make_stopped_status(), read_cib_from_disk(layout)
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
    held = [name for name, resource in local.items() if resource["address"] and resource["is_active"]]
    summary = summarize_cib(cib)
    corosync = _read_corosync(cli, layout, systemd.parse_timestamp(units["corosync"], "ActiveEnterTimestamp"))
    # A run stops the daemons only in its own maintenance mode, which the CIB on the disk shows.
    may_be_manual = not status["running"] and corosync["file"]["is_managed"] and not summary["in_run_maintenance"]
    is_in_service = status["running"] and corosync["file"]["is_managed"] and not summary["in_run_maintenance"]
    helpers = _list_stopped_helpers(units, corosync) if is_in_service else []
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
        "interfaces": network.parse_interfaces(links),
        "local": local,
        "offers": list_offers(cib, held, read_listeners(cli.run)) if cib is not None and held else [],
        "host_name": os.uname().nodename,
        "problems": [],
        "notes": [],
        "lost_redundancy": [],
        "fence_failures": {},
    }


def _list_stopped_helpers(units: Mapping[str, systemd.Unit], corosync: CorosyncState) -> list[str]:
    """Return pcsd and qdevice if they do not run. The client of the quorum device also stops with corosync."""
    has_stopped_alone = qdevice.has_device(corosync["loaded"]) and systemd.parse_timestamp(
        units["qdevice"], "InactiveEnterTimestamp"
    ) > systemd.parse_timestamp(units["corosync"], "ActiveEnterTimestamp")
    services = ["pcsd", "qdevice"] if has_stopped_alone else ["pcsd"]
    return [service for service in services if not systemd.get_main_pid(units[service])]


def _describe_manual_stop(cli: Cli, layout: Layout, corosync: CorosyncState) -> str:
    """If corosync has crashed, systemd may have stopped Pacemaker in order. So corosync decides, unless it runs."""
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


def summarize_cib(cib_or_none: Optional[Element]) -> CibSummary:
    """Return what distinguishes a CIB from others, and what the health check needs of it."""
    cib = make_empty_cib() if cib_or_none is None else cib_or_none
    properties = read_properties(cib)
    # the order of elements and attributes differs between the live CIB and its file
    values = sorted(re.findall(r'"[^"]*"', format_configuration(cib)))
    return CibSummary(
        exists=cib_or_none is not None,
        cluster_name=properties.get("cluster-name", ""),
        version=[] if cib_or_none is None else [int(cib.get("admin_epoch", "0")), int(cib.get("epoch", "0"))],
        checksum=hashlib.sha256("".join(values).encode()).hexdigest(),
        nodes=read_member_names(cib),
        resources=list(map(get_id, cib.findall("configuration/resources/*"))),
        addresses=[pair.get("value", "") for pair in cib.findall(".//primitive[@class='ocf']/*/nvpair[@name='ip']")],
        moves={get_id(entry): entry.get("rsc", "") for entry in cib.iter("rsc_location") if is_move_constraint(entry)},
        timers_ms=read_timers(cib),
        fence_delays_ms=read_fence_delays(cib),
        fencing_ids=list_fencing_ids(cib),
        may_fail_back=may_fail_back(cib),
        has_watchdog=bool(parse_boolean(properties.get("have-watchdog"))),
        has_probes=parse_boolean(properties.get("enable-startup-probes")) is not False,
        stops_all=bool(parse_boolean(properties.get("stop-all-resources"))),
        paused_monitors=[
            get_id(primitive)
            for primitive in cib.findall("configuration/resources//primitive")
            if any(parse_boolean(op.get("enabled")) is False for op in primitive.findall("*/op[@name='monitor']"))
        ],
        in_run_maintenance=is_in_run_maintenance(cib),
    )


def is_managed(text: str) -> bool:
    """Return whether the role has written a corosync.conf."""
    return f"# {format_mark('pacemaker')}" in text.split("\n")[:2]


def summarize_file(text: str, checksum: str) -> ConfigFile:
    """Return what the state has about a corosync.conf."""
    try:
        keys, secret_keys, error = _drop_secret(parse_config(text).keys), find_secret_keys(text), ""
    except ParseError as parse_error:
        keys, secret_keys, error = {}, [], f"line {parse_error.line}: {parse_error}"
    return ConfigFile(checksum=checksum, is_managed=is_managed(text), keys=keys, secret_keys=secret_keys, error=error)


def _drop_secret(keys: Keys) -> dict[str, str]:
    return {key: value for key, value in keys.items() if key != "totem.key"}


def _read_corosync(cli: Cli, layout: Layout, started_at: float) -> CorosyncState:
    cmap = _drop_secret(parse_cmap(cli.try_output("corosync-cmapctl")))
    link_status = cli.try_output("corosync-cfgtool", "-s")
    own_id = re.search(r"Local node ID (\d+)", link_status)
    config_path, key_path = get_config_path(layout), get_key_path(layout)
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
