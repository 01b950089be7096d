# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true on the node where it runs: the cluster as seen from here, corosync, and the files of both."""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
from typing import Any, Optional
from xml.etree.ElementTree import Element

from ..common import network, systemd
from ..common.files import text_of
from . import daemons, describe, live
from .corosync_change import running_keys
from .listed import is_of_a_move
from .operate import is_of_a_run
from .status import NOT_RUNNING, facts
from .tools import CONF, KEY, Failed, Tools

UNITS = ("corosync", "corosync-qdevice", "pacemaker", "pcsd")


def state(tools: Tools) -> dict[str, Any]:
    """Return what the module pacemaker_info documents, without ``problems`` and ``notes``."""
    cib: Optional[Element]
    try:
        found, cib = facts(tools.status()), tools.query()
        found["missing_daemons"] = daemons.missing(set(daemons.programs()))
        found["unfenced"] = live.unfenced(cib) if found["fencing"]["enabled"] else []
    except Failed:
        found, cib = dict(NOT_RUNNING), tools.last_known()
    shown = systemd.units(
        tools.said(*systemd.show(UNITS, "ActiveState", "MainPID", "UnitFileState", "ActiveEnterTimestamp"))
    )
    units = {name: shown.get(f"{name}.service", {}) for name in UNITS}
    return {
        **found,
        "cib": {} if cib is None else of_cib(cib),
        "corosync": _corosync(tools, systemd.moment(units["corosync"], "ActiveEnterTimestamp")),
        "units": {
            name: {"pid": int(unit.get("MainPID") or 0), "is_enabled": unit.get("UnitFileState") == "enabled"}
            for name, unit in units.items()
        },
        "interfaces": network.interfaces(network.links(tools.run)),
        "host_name": os.uname().nodename,
    }


def of_cib(cib: Element) -> dict[str, Any]:
    """Return what tells one CIB from another, and what health needs of it. No secret is in it."""
    properties = {pair.get("name"): pair.get("value", "") for pair in cib.findall("configuration/crm_config/*/nvpair")}
    shown = describe.shown(cib)
    return {
        "cluster_name": properties.get("cluster-name", ""),
        "version": [int(cib.get("admin_epoch", "0")), int(cib.get("epoch", "0"))],
        "checksum": hashlib.sha256("".join(sorted(re.findall(r'"[^"]*"', shown))).encode()).hexdigest(),
        "nodes": live.members(cib),
        "resources": [entry.get("id") for entry in cib.findall("configuration/resources/*")],
        "addresses": [pair.get("value") for pair in cib.findall(".//primitive[@class='ocf']/*/nvpair[@name='ip']")],
        "moves": {entry.get("id"): entry.get("rsc") for entry in cib.iter("rsc_location") if is_of_a_move(entry)},
        "has_probes": properties.get("enable-startup-probes", "").lower() not in ("false", "no", "off", "n", "0"),
        "is_held": is_of_a_run(cib),
    }


def _corosync(tools: Tools, started: float) -> dict[str, Any]:
    keys, links = running_keys(tools.said("corosync-cmapctl")), tools.said("corosync-cfgtool", "-s")
    own = re.search(r"Local node ID (\d+)", links)
    is_key_loaded = True
    with contextlib.suppress(OSError):
        is_key_loaded = os.stat(KEY).st_mtime <= started
    return {
        "conf": text_of(CONF),
        "loaded": keys,
        "id": int(own[1]) if own else 0,
        "quorate": bool(re.search(r"(?m)^Quorate:\s+Yes", tools.said("corosync-quorumtool", "-s", "-i"))),
        "links_down": links_down(links),
        "device": tools.said("corosync-qdevice-tool", "-s", "-v") if "quorum.device.model" in keys else "",
        "is_key_loaded": is_key_loaded,
    }


def links_down(said: str) -> list[list[int]]:
    """Return [link, node id] for each peer that ``corosync-cfgtool -s`` shows as not connected."""
    return [
        [int(block.split()[0]), int(number)]
        for block in said.split("LINK ID ")[1:]
        for number, word in re.findall(r"nodeid:\s*(\d+):\s*(\S+)", block)
        if word not in ("localhost", "connected")
    ]
