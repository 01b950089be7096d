# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step render: the files and commands that bring one node from its state to what is wanted.

The role has no templates, because most of its files belong to the operator, and it changes only a block in them.
"""

from __future__ import annotations

import dataclasses
import ipaddress

from ..host.files import diff_texts
from ..pipeline.errors import ValidationError, raise_errors
from . import layout, lockout
from .change import Change
from .prerequisites import clock, disks, members, networks
from .prerequisites.table import PREREQUISITES, UNRECORDED, compute_change, list_recorded
from .state_types import Guard, PlannedChange, Undo
from .stored import parse_openings
from .types import Config, NodeHost, State

_SECRET_KEYWORDS = (r"[\w-]*(?:psk|password|passphrase|-key\d?)",)


def render_config(host: NodeHost) -> Config:
    """Return the changes of one node. Raises ValidationError."""
    changes = _find_changes(host)
    files = {path: text for change in changes.values() for path, text in change.files.items()}
    diffs = [
        diff_texts(path, host.state["files"].get(path, ""), text, _SECRET_KEYWORDS) for path, text in files.items()
    ]
    name_of_host = host.params["host"]
    risks = [risk for change in changes.values() for risk in change.risks]
    timers = {
        "first": lockout.plan_timer(
            host.params, host.state, {name: changes[name] for name in changes if name != "last"}
        ),
        "last": lockout.plan_timer(
            host.params, host.state, {name: changes[name] for name in changes if name == "last"}
        ),
    }
    return {
        "changes": {name: _to_planned(name, change, host) for name, change in changes.items()},
        # They have no record, as the last change has none.
        "timers": {name: _to_planned("last", timer, host) for name, timer in timers.items() if timer},
        "packages": sorted({package for change in changes.values() for package in change.packages}),
        "diffs": [diff for diff in diffs if diff],
        "probes": host.values["probes"],
        "host": name_of_host,
        "findings": [
            *host.values["findings"],
            *(dataclasses.replace(risk, host=name_of_host).to_data() for risk in risks),
        ],
    }


def _find_changes(host: NodeHost) -> dict[str, Change]:
    params = host.params
    wanted = host.values["wanted"]
    state: State = {**host.state, "package_names": params["package_names"]}
    errors = disks.check_shared_disks(params, state, host.values["own_disks"]) if "disks" in params["scope"] else []
    changes = {}
    for name in PREREQUISITES:
        if name not in wanted and (name in host.values["kept"] or name not in list_recorded(state)):
            continue
        try:
            change = compute_change(name, wanted.get(name) or {}, state)
        except ValidationError as error:
            errors += error.messages
            continue
        if change.reasons and change.guard:
            errors += networks.check_change(params, change.guard, state)
            guard: Guard = {
                **change.guard,
                "reach": _list_addresses_to_reach(host, change),
                "seconds": params["rollback_seconds"],
            }
            change = dataclasses.replace(change, guard=guard, risks=networks.find_risks(guard, state))
        if change.reasons:
            changes[name] = change
    if "time" in changes and "network" not in changes:
        new_names = changes["hosts"].files.get(layout.HOSTS, "").split() if "hosts" in changes else []
        errors += clock.check_server_names(wanted.get("time") or {}, state, new_names)
    raise_errors(errors)
    if "firewall" in wanted:
        now, last = (members.plan_firewall(wanted["firewall"], state, is_last) for is_last in (False, True))
        final = parse_openings(last.files[layout.OPENINGS])
        if now.files != last.files:
            files = {layout.OPENINGS: last.files[layout.OPENINGS]}
            undo: Undo = {**(last.undo or {}), "files": {layout.OPENINGS: now.files[layout.OPENINGS]}}
            reasons = ["an address has left the cluster"]
            changes["last"] = dataclasses.replace(last, files=files, reasons=reasons, undo=undo)
            if last.files[layout.OPENINGS].count('"guard":') > now.files[layout.OPENINGS].count('"guard":'):
                action = "close the ports of the members to other local users, at the end"
                changes["last"] = dataclasses.replace(changes["last"], action=action, reasons=["they have no login"])
            elif last.files[layout.OPENINGS].count('"is_closed":') < now.files[layout.OPENINGS].count('"is_closed":'):
                action = "remove the rules for a former port, at the end"
                changes["last"] = dataclasses.replace(changes["last"], action=action, reasons=["it is no longer used"])
        if name := next((name for name in ("last", "firewall") if name in changes), ""):
            risks = [*changes[name].risks, *lockout.find_lockouts(params, state, final)]
            changes[name] = dataclasses.replace(changes[name], risks=risks)
    return changes


def _list_addresses_to_reach(host: NodeHost, change: Change) -> list[str]:
    """Return the addresses that have to answer in the new networks: the gateway, and the other members."""
    reach = set()
    for network in change.guard["coming"]:
        subnets = [ipaddress.ip_interface(address).network for address in network["addresses"]]
        peers = host.values["peer_addresses"]
        reach |= {ip for ip in peers if any(ipaddress.ip_address(ip) in subnet for subnet in subnets)}
        reach |= {network["gateway"]} - {""}
    return sorted(reach)


def _to_planned(name: str, change: Change, host: NodeHost) -> PlannedChange:
    return {
        "prerequisite": name,
        "action": change.action,
        "reasons": list(change.reasons),
        "clients": change.clients,
        "packages": list(change.packages),
        "first": list(change.first),
        "files": dict(change.files),
        "commands": list(change.commands),
        "before": change.before,
        "wanted": None if name in UNRECORDED else host.values["wanted"].get(name, {}),
        "is_early": change.is_early,
        "guard": change.guard,
        "undo": change.undo if change.undo or change.first or change.commands or change.packages else Undo(),
    }
