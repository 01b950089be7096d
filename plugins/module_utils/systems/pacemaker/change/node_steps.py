# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that one node has by itself. ``plan.py`` puts those of all nodes into their order."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from os.path import dirname

from ....host.files import FileEntry
from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Step, Turn
from ....pipeline.transaction.interface import plan_watch
from ..config.nodes import list_resources_on
from ..types import PacemakerNode
from .keys import KEY_CHANGES
from .phases import Expected, Files, Names, Phase, Reset

#: How long clients may wait after Pacemaker has finished a step, until the service listens. In seconds.
PATIENCE_S = 8
#: for a restarted node to join a running cluster
_REJOIN_S = 60


def plan_packages(node: PacemakerNode) -> Iterator[Step]:
    """Yield the installation of the missing packages."""
    missing = node.validation["missing_packages"]
    if not missing:
        return
    step = Step(Phase.PACKAGES, node.host, f"install {', '.join(missing)}", "not installed")
    yield replace(step, arguments=Names(names=missing))
    if node.config["sbd"] and "sbd" in missing:
        yield replace(step, phase=Phase.DISABLE_NEW_SBD)


def plan_boot(node: PacemakerNode) -> Iterator[Step]:
    """Yield the steps that install the agents, and set what starts at boot."""
    if node.validation["agents_differ"]:
        yield Step(Phase.AGENTS, node.host, "install the agents of the role", "one is missing, or has another version")
    if node.validation["drop_ins_differ"]:
        step = Step(
            Phase.DROP_INS, node.host, "set when Pacemaker may start", "a fenced node must not return too early"
        )
        has_guard = any(file["template"] == "start-guard.conf.j2" for file in node.config["drop_ins"])
        if has_guard and node.state["units"]["pacemaker"]["pid"]:
            yield replace(step, phase=Phase.ALLOW_START)
        drop_ins = node.config["drop_ins"]
        directories = FileEntry(path=sorted({dirname(file["path"]) for file in drop_ins}), state="directory")
        files = [FileEntry(path=[file["path"]], content=file["content"]) for file in drop_ins]
        yield replace(step, arguments=Files(files=[directories, *files]))
    for unit in node.validation["enabled_units"]:
        reason = "Pacemaker starts it, and it must not run twice"
        yield Step(Phase.DISABLE_UNITS, node.host, f"disable {unit} at boot", reason, arguments=Names(names=[unit]))


def plan_keys(node: PacemakerNode) -> Iterator[Step]:
    """Yield a step for each key of Pacemaker Remote or fence_xvm that is written."""
    for path, reason in node.validation["outdated_keys"].items():
        yield Step(Phase.KEYS, node.host, f"write {path}", reason, is_final=reason == KEY_CHANGES)


def plan_certificate(node: PacemakerNode) -> Iterator[Step]:
    """Yield the step that gets a certificate for the quorum device."""
    if reason := node.validation["certificate_reason"]:
        yield Step(Phase.CERTIFICATE, node.host, "get a certificate from qnetd", reason)


def plan_reset(node: PacemakerNode) -> Iterator[Step]:
    """Yield the stop of a node that has to join again."""
    if not node.config["change"]["stops_first"]:
        return
    resources = ", ".join(list_resources_on(node.state, node.state["host_name"]))
    clients = f"{resources} stops" if resources else "nothing"
    if reason := node.values["reset_reason"]:
        action = "stop, and set its files aside"
        yield Step(Phase.RESET, node.host, action, reason, clients, arguments=Reset(step="reset"), is_final=True)
    else:
        yield Step(Phase.RESET, node.host, "stop", "it has missed a change", clients, arguments=Reset(step="stop"))


def plan_stop(node: PacemakerNode, *, stops_pacemaker_first: bool) -> Iterator[Step]:
    """Yield the stop of a node in a restart of all nodes."""
    step = Step(Phase.STOP, node.host, "stop corosync, all at once", "a reload cannot make this change")
    if stops_pacemaker_first:
        yield replace(step, phase=Phase.STOP_PACEMAKER)
    yield step


def plan_write(node: PacemakerNode) -> Iterator[Step]:
    """Yield the step that writes corosync.conf and the key."""
    change = node.config["change"]
    if change["action"] != "none":
        step = Step(Phase.WRITE, node.host, "write corosync.conf", shorten_reasons(change["reasons"]))
        yield step
        if node.state["corosync"]["loaded"] and node.params["current_authkey"] != node.values["authkey"]:
            yield replace(step, action="replace the key of corosync", reason="the key changes", is_final=True)


def plan_start(node: PacemakerNode, join_moves: Sequence[str], *, restarts_all: bool) -> Iterator[Step]:
    """Yield the steps that start a node, or set up its services. ``join_moves``: what moves when nodes join."""
    change = node.config["change"]
    reasons = list(change["service_changes"])
    if node.validation["environment_differs"] and not node.validation["restart_reasons"]:
        reasons.append("the environment of pacemaker changes")
    clients = "; ".join(join_moves) if join_moves and not node.state["quorate"] else "nothing"
    if restarts_all or change["action"] == "start":
        yield from _plan_services(node, Step(Phase.START, node.host, "start", "corosync is stopped", clients))
    elif reasons:
        step = Step(Phase.START, node.host, "set up the services", shorten_reasons(reasons), clients)
        yield from _plan_services(node, step)


def plan_turn(node: PacemakerNode, services: list[str], joined: Expected, *, is_alone: bool) -> Iterator[Step]:
    """Yield the turn in which these services of a node restart under its running resources."""
    upgrades = node.validation["upgrades"]
    units = node.params["layout"]["services"]
    reasons = [*(f"a newer {package}" for package in upgrades), *node.validation["restart_reasons"]]
    action = f"restart {', '.join(units[service].removesuffix('.service') for service in services)}"
    start = Step(
        Phase.START,
        node.host,
        action,
        shorten_reasons(reasons) or "its settings change",
        turn=Turn(node.host),
        is_final=bool(upgrades),
    )
    yield replace(start, phase=Phase.STOP_SERVICES, arguments=Names(names=services[::-1]))
    if upgrades:
        yield replace(start, phase=Phase.UPGRADE)
    yield from _plan_services(node, start)
    # A node that starts alone waits for dc-deadtime.
    yield plan_watch(start, patience_s=PATIENCE_S, settle_s=0 if is_alone else _REJOIN_S, expected=joined)


def _plan_services(node: PacemakerNode, start: Step) -> Iterator[Step]:
    """Yield the start, after the steps that have to come with it."""
    if node.validation["environment_differs"]:
        yield replace(start, phase=Phase.ENVIRONMENT)
    if node.config["change"]["removes_qdevice"]:
        yield replace(start, phase=Phase.REMOVE_QDEVICE)
    yield start


def plan_record(node: PacemakerNode) -> Iterator[Step]:
    """Yield the step that records the resources of the CIB template."""
    if node.config["record_files"]:
        yield Step(Phase.RECORD, node.host, "record the resources of the CIB template", "verify looks for them")


def plan_pcs(node: PacemakerNode) -> Iterator[Step]:
    """Yield the steps that set up pcs. If one node needs that, all log in again."""
    action = f"set up pcs, and the password of user {node.params['layout']['user']}"
    reason = node.validation["pcs_reason"] or "another node needs it"
    is_final = node.state["running"] and bool(node.validation["new_password"])
    step = Step(Phase.PCS_ACCOUNT, node.host, action, reason, is_final=is_final)
    runs_pcsd = not node.values["is_pcsd_stopped"]
    if runs_pcsd:
        yield replace(step, phase=Phase.START_PCSD)
    yield step
    if "password" in node.params["rotates"]:
        yield replace(step, phase=Phase.REVOKE_PCS)
    if runs_pcsd:
        yield replace(step, phase=Phase.PCS_LOGIN)
