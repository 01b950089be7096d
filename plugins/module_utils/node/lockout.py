# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings that can shut somebody out. Clients need the operator's consent, and Ansible gets a timer."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from typing import Optional

from ..catalogue.finding import Finding
from ..pipeline.endings import SHUTS_OUT_CLIENTS
from ..pipeline.errors import shorten_reasons
from . import layout
from .change import Change
from .prerequisites import openings
from .state_types import Guard, OpeningsFile, ResolvedOpening
from .stored import parse_openings
from .types import Params, State

_SSH_PORT = 22


def find_lockouts(params: Params, state: State, final: OpeningsFile) -> Iterator[Finding]:
    """Yield a finding for each port with a service that admits fewer clients when the run has ended."""
    if not state["daemons"] or final.get("is_closing_only"):
        return
    earlier = parse_openings(state["files"].get(layout.OPENINGS))
    members = {address for addresses in earlier.get("hosts", {}).values() for address in addresses}
    of_systems = {opening["name"] for opening in params["system_openings"]}
    for port in state["listening_ports"]:
        before, after = (_list_admitting(content, state, port) for content in (earlier, final))
        if after is None:
            continue
        if before is not None:
            lost = sorted(set(openings.find_removed_sources([_join(after)], {"openings": [_join(before)]})) - members)
        elif port in params["client_ports"] or not of_systems.issuperset(opening["name"] for opening in after):
            lost = [] if "0.0.0.0/0" in _join(after)["sources"] else ["all other sources"]
        else:
            lost = []
        if lost:
            text = f"the firewall would no longer admit {shorten_reasons(lost)} to port {port}, where a service listens"
            remedy = "If clients come from there, add their networks to the opening"
            yield SHUTS_OUT_CLIENTS.refuse("", text, remedy, subject=str(port))


def _list_admitting(content: OpeningsFile, state: State, port: int) -> Optional[list[ResolvedOpening]]:
    """Return the openings through which a TCP port is reached, or None if the openings do not limit it."""
    covering = openings.list_covering(content.get("openings", ()), port)
    if openings.list_covering(openings.list_closed(content), port):
        return covering
    earlier = parse_openings(state["files"].get(layout.OPENINGS))
    # The firewall of the machine closes what no opening has.
    was_opened = state["host_firewall"]["name"] and openings.list_covering(earlier.get("openings", ()), port)
    return covering if was_opened else None


def _join(entries: Sequence[ResolvedOpening]) -> ResolvedOpening:
    sources = [source for opening in entries for source in opening["sources"]]
    return ResolvedOpening(name="", protocol="tcp", ports=[], sources=sources)


def plan_timer(params: Params, state: State, changes: Mapping[str, Change]) -> Optional[Change]:
    """Return the timer that undoes those of these changes that could cut Ansible off, or None if none could."""
    risky = [change for change in changes.values() if change.undo and _may_cut_off(change, state)]
    if not risky:
        return None
    undos = [change.undo or {} for change in risky]
    names = [name for undo in undos for name in undo.get("kernel_settings", ())]
    guard = Guard(
        seconds=params["rollback_seconds"],
        back=[
            layout.DAEMON_RELOAD,
            *(["sysctl", "--write", f"{name}={state['sysctl'][name]}"] for name in names),
            *(command for undo in undos for command in undo.get("commands", ())),
        ],
    )
    timer = Change(
        f"set a timer that undoes the next steps after {params['rollback_seconds']} s",
        ["they could cut Ansible off. The run stops the timer when it has connected again"],
        first=[command for undo in undos for command in undo.get("first", ())],
        guard=guard,
    )
    # Only the paths count: the node saves their present texts.
    paths = [layout.RECORD, *(path for change in risky for path in change.files)]
    return dataclasses.replace(timer, files=dict.fromkeys(paths, ""))


def _may_cut_off(change: Change, state: State) -> bool:
    """Before a first run, the kernel settings are only what the systems need."""
    if any(name.startswith("net") for name in (change.undo or {}).get("kernel_settings", ())):
        return bool(state["daemons"])
    closed = openings.list_closed(parse_openings(change.files.get(layout.OPENINGS)))
    return bool(openings.list_covering(closed, state["connection"]["port"] if state["connection"] else _SSH_PORT))
