# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role node undoes when a system is uninstalled. What the operator has declared for the machine stays."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Optional

from ..uninstall.types import Footprint
from . import layout
from .change import Change, get_before, get_recorded
from .layout import DAEMON_RELOAD
from .prerequisites import members, openings
from .prerequisites.table import compute_change
from .state_types import PlannedChange, ResolvedOpening
from .stored import format_openings
from .types import State, Wanted

#: They go when they are empty.
DIRECTORIES = ("/etc/steadfast", "/usr/local/lib/steadfast", "/etc/systemd/system/nftables.service.d")


def plan_undo(state: State, system: str, footprint: Footprint, others: Mapping[str, Footprint]) -> list[PlannedChange]:
    """Return the changes in their order. ``others`` are the other systems in the record of the node."""
    recorded = get_recorded(state)
    unknown = {*members.list_running_systems(state), *recorded.get("needs", {})} - {system, *others}
    is_last = not (others or unknown)
    # The members of a system that is not in the record may be any.
    leaving = set() if unknown else set(footprint.members).difference(*(other.members for other in others.values()))
    wanted = Wanted(hosts={}, ssh={}) if is_last else _drop_members(recorded, system, leaving)
    wanted.update(_drop_needs(recorded, system))
    changes = [_to_planned("firewall", change, None) for change in _plan_firewall(state, system, footprint, is_last)]
    if is_last and get_before(state).get("ssh", {}).get("is_key_new"):
        files = dict.fromkeys([layout.KEY, layout.KEY.removesuffix(".pub")], "")
        changes.append(_to_planned("ssh", Change("remove the SSH key of root", files=files), None))
    for name, value in wanted.items():
        if name in state["record"] and (value != recorded.get(name) or state["record"][name].get("is_open")):
            changes.append(_to_planned(name, compute_change(name, value, state), value))
    return changes


def _drop_members(recorded: Wanted, system: str, leaving: Collection[str]) -> Wanted:
    wanted: Wanted = {}
    if "hosts" in recorded:
        wanted["hosts"] = {"rows": [row for row in recorded["hosts"]["rows"] if set(row.split()).isdisjoint(leaving)]}
    if ssh := recorded.get("ssh"):
        wanted["ssh"] = {
            **ssh,
            "authorized_keys": [row for row in ssh["authorized_keys"] if row.split()[-1] not in leaving],
            "known_hosts": [row for row in ssh["known_hosts"] if row.split()[-1] not in leaving],
            "clusters": {name: hosts for name, hosts in ssh.get("clusters", {}).items() if name != system},
            "without_key": [],
        }
    return wanted


def _drop_needs(recorded: Wanted, system: str) -> Wanted:
    """Return the prerequisites without what only this system needs. ``needs`` is last, for an interrupted run."""
    needs = dict(recorded.get("needs", {}))
    leaving_needs = needs.pop(system, None)
    if leaving_needs is None:
        return {}
    sysctl = [other.get("sysctl", {}) for other in needs.values()]
    selinux = [other.get("selinux", {}) for other in needs.values()]
    wanted: Wanted = {
        "sysctl": _drop_settings(recorded.get("sysctl", {}), leaving_needs.get("sysctl", {}), sysctl),
        "selinux": _drop_settings(recorded.get("selinux", {}), leaving_needs.get("selinux", {}), selinux),
    }
    units = sorted({unit for other in needs.values() for unit in other.get("units", ())})
    wanted["needrestart"] = {"units": units} if units else {}
    only_own = set(leaving_needs).difference(*needs.values())
    if "time" in only_own and not recorded.get("time", {}).get("is_chrony"):
        wanted["time"] = {}
    if "watchdog" in only_own and recorded.get("watchdog", {}).get("module") in leaving_needs["watchdog"]:
        wanted["watchdog"] = {}
    return {**wanted, "needs": needs}


def _drop_settings(present: dict[str, str], leaving: dict[str, str], others: list[dict[str, str]]) -> dict[str, str]:
    shared = {name: value for settings in others for name, value in settings.items()}
    return {**shared, **{name: value for name, value in present.items() if leaving.get(name) != value}}


def _plan_firewall(state: State, system: str, footprint: Footprint, is_last: bool) -> list[Change]:
    """Remove the openings of the system. Those of the inventory go with the last system, except the one for SSH."""
    if layout.FIREWALL_TOOL not in state["files"]:
        return []
    content = members.read_openings(state)
    present = content.get("openings", [])
    for_ssh = openings.list_covering(present, state["connection"].get("port", 22))
    staying: list[ResolvedOpening] = []
    for opening in present:
        owners = opening.get("systems", [])
        rest = [owner for owner in owners if owner != system]
        if opening in for_ssh or (opening["name"] not in footprint.openings and (rest if owners else not is_last)):
            staying.append({**opening, "systems": rest} if owners else opening)
    content["openings"] = staying
    if (is_last and not staying) or (content.get("is_closing_only") and not openings.list_closed(content)):
        change = members.plan_firewall({}, state)
        return [Change(change.action, first=change.first, files=change.files, commands=[DAEMON_RELOAD])]
    if staying == present and not (footprint.openings and state["firewall"]):
        return []
    files = {layout.OPENINGS: format_openings(content)}
    change = Change("remove its firewall openings", files=files, commands=[[*layout.FIREWALL_COMMAND, "apply"]])
    return [change if members.needs_unit(content) else members.apply_without_unit(change, state)]


def _to_planned(name: str, change: Change, wanted: Optional[object]) -> PlannedChange:
    return {
        "prerequisite": name,
        "action": "forget its needs" if name == "needs" else change.action,
        "reasons": [],
        "clients": change.clients,
        "packages": [],
        "first": list(change.first),
        "files": dict(change.files),
        "commands": list(change.commands),
        "before": change.before,
        "wanted": wanted,
        "is_early": False,
        "guard": {},
        "undo": None,
    }
