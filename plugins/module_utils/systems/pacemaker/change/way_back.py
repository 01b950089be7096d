# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the way back of a Pacemaker cluster: the CIB, then corosync and the daemons, and last the maintenance mode."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TypedDict, cast

from ....checkpoint.types import Difference, Restore
from ....pipeline.phases import SharedPhase, Wait
from ....pipeline.plan import Step, Turn
from ....pipeline.transaction.interface import Situation, WayBack
from ....pipeline.transaction.way_back import build_restore, plan_restore
from ..config.corosync.changes import compare_keys, needs_restart
from ..config.corosync.options import has_quorum
from ..config.corosync.parser import index_nodes
from ..config.layout import Layout, get_config_path
from ..config.nodes import is_online, list_resources_on
from ..read.saved_change import ENTRY
from ..rules.node import KINDS
from ..types import Params, State
from .join_steps import build_meet
from .phases import Expected, OnNode, Phase, Removal, Timeout, Undo

_NEEDED = "the way back needs it"


class Details(TypedDict):
    """``Scope.details``. All but the first three are the same on each node."""

    layout: Layout
    environment_file: str
    timeout: int
    #: of the corosync.conf that the way back leads to, and of the new one
    former_keys: dict[str, str]
    new_keys: dict[str, str]
    #: host -> node id
    ids: dict[str, int]
    #: the hosts that become members
    added: list[str]
    #: the hosts that ran resources
    holders: list[str]
    #: see ``Undo``
    adopted: list[str]
    #: see ``WayBack``
    stays: list[str]
    is_upgrade: bool
    changes_sbd: bool


def merge_details(earlier: Details, later: Details) -> Details:
    """Return what takes both plans back."""
    has_saved_file = earlier["former_keys"] != earlier["new_keys"]
    is_final = bool(later["stays"]) and not has_saved_file
    return {
        **earlier,
        "former_keys": later["former_keys"] if is_final else earlier["former_keys"],
        "new_keys": later["new_keys"],
        "ids": {**earlier["ids"], **later["ids"]},
        "added": sorted({*earlier["added"], *later["added"]}),
        "holders": sorted({*earlier["holders"], *later["holders"]}),
        "adopted": sorted({*earlier["adopted"], *later["adopted"]}),
        "stays": later["stays"] if is_final else earlier["stays"],
        "is_upgrade": earlier["is_upgrade"] or later["is_upgrade"],
        "changes_sbd": earlier["changes_sbd"] or later["changes_sbd"],
    }


@dataclass(frozen=True)
class _Node:
    """A host that answers, and has the checkpoint."""

    host: str
    state: State
    difference: Difference

    @property
    def details(self) -> Details:
        return cast(Details, self.difference["details"])

    def get_unit(self, service: str) -> str:
        return self.details["layout"]["services"][service]

    def was_active(self, service: str) -> bool:
        return bool(self.difference["former_units"][self.get_unit(service)]["is_active"])

    def is_active(self, service: str) -> bool:
        return bool(self.difference["units"][self.get_unit(service)]["is_active"])

    @property
    def has_new_file(self) -> bool:
        return get_config_path(self.details["layout"]) in self.difference["changed"]

    @cached_property
    def settings(self) -> list[str]:
        """Those in which its running corosync differs from the former file."""
        loaded = self.state["corosync"]["loaded"]
        return list(compare_keys(loaded, self.details["former_keys"])) if loaded and self.has_new_file else []

    @property
    def restarts(self) -> bool:
        """Whether corosync has to stop."""
        return any(map(needs_restart, self.settings))

    @property
    def starts(self) -> bool:
        """Whether Pacemaker has to start. One that the run has only started again stays."""
        if self.state["running"]:
            return self.restarts
        return self.was_active("pacemaker") and not self.state["manual_stop"]

    @property
    def restarting_units(self) -> list[str]:
        """Those that restart in a turn, under a running corosync."""
        if self.starts or not self.state["running"]:
            return []
        has_new_device = any(setting.startswith("quorum.device.") for setting in self.settings)
        services = ["qdevice"] if self.was_active("qdevice") and has_new_device else []
        services += ["pacemaker"] if self.details["environment_file"] in self.difference["changed"] else []
        return list(map(self.get_unit, services))


def plan_way_back(situation: Situation[Params, State]) -> WayBack:
    """Return the steps. Resources keep running in maintenance mode while a daemon stops."""
    states = situation.cluster.states
    nodes = [_Node(host, states[host], difference) for host, difference in situation.differences.items()]
    details = nodes[0].details
    members = [node for node in nodes if node.host not in details["added"]]
    is_in_maintenance = any(node.state["cib"]["in_run_maintenance"] for node in members)
    if details["changes_sbd"]:
        return _stop_here(situation, nodes, [], "a change of SBD is not taken back")
    # In maintenance mode, the added resources would not stop.
    undo = [] if is_in_maintenance else _plan_undo([node for node in members if node.state["running"]], Phase.UNDO_CIB)
    is_pushed = any(ENTRY in node.difference["entries"] for node in nodes)
    if details["is_upgrade"] and (not is_pushed or any(node.settings or node.restarting_units for node in members)):
        return _stop_here(situation, nodes, undo, "a package is not taken back")
    daemon_steps = list(_plan_daemons(nodes, members, is_in_maintenance=is_in_maintenance))
    phases = {step.phase for step in daemon_steps}
    if reason := _find_danger(situation, members, ends_maintenance=Phase.MAINTENANCE_OFF in phases):
        return _stop_here(situation, nodes, undo, reason)
    later = [] if undo else _plan_undo(_list_joining(members), Phase.UNDO_CIB_LATER)
    left = {} if undo or later or not is_pushed else {node.host: "no running node has the former CIB" for node in nodes}
    return WayBack([*undo, *daemon_steps, *later], left, details["stays"])


def _plan_undo(nodes: Sequence[_Node], phase: Phase) -> list[Step]:
    """Return the step for one of these nodes, if the CIB was saved."""
    saving = [node for node in nodes if ENTRY in node.difference["entries"]]
    return [
        Step(
            phase,
            node.host,
            "take the CIB back, and clear the failures",
            "the run has changed the CIB",
            "a changed resource restarts",
            arguments=Undo(adopted=node.details["adopted"], timeout=node.details["timeout"]),
        )
        for node in sorted(saving, key=lambda node: not node.state["quorate"])[:1]
    ]


def _stop_here(situation: Situation[Params, State], nodes: Sequence[_Node], undo: list[Step], reason: str) -> WayBack:
    """No daemon is touched. Maintenance mode ends only if Pacemaker runs and has quorum wherever it did."""
    running = [node for node in nodes if node.was_active("pacemaker")]
    if not any(node.state["cib"]["in_run_maintenance"] for node in nodes):
        steps = undo
    elif running and not situation.lost and all(node.state["quorate"] for node in running):
        steps = list(_plan_end_of_maintenance(running))
    else:
        steps = undo
        reason += ". Maintenance mode stays on, so nothing fails over"
    return WayBack(steps, {node.host: reason for node in nodes}, nodes[0].details["stays"])


def _list_joining(members: Sequence[_Node]) -> list[_Node]:
    """Return the members on which Pacemaker runs at the end."""
    return [node for node in members if node.state["running"] or node.starts]


def _is_cold_start(members: Sequence[_Node]) -> bool:
    """Return whether no part of the cluster that has quorum keeps running."""
    return not any(node.state["quorate"] and not node.restarts for node in members)


def _find_danger(situation: Situation[Params, State], members: Sequence[_Node], *, ends_maintenance: bool) -> str:
    """Return why the daemons must not go back while some hosts do not answer, or ''."""
    if not members:
        return "no former member answers"
    details = members[0].details
    lost = {host: details["ids"][host] for host in situation.lost if host in details["ids"]}
    is_cold_start = _is_cold_start(members) and any(node.starts for node in members)
    views = [node.state for node in members if node.state["running"]]
    hosts = " and ".join(lost)
    if not lost.keys().isdisjoint(details["added"]):
        return f"the new member {hosts} cannot be stopped"
    if lost and is_cold_start:
        ids = [details["ids"][node.host] for node in _list_joining(members)]
        if has_quorum(details["new_keys"], list(lost.values()), has_device_vote=True, after_restart=True):
            return f"{hosts} may come back with the new corosync.conf, and have a quorum of its own"
        if not has_quorum(details["former_keys"], ids, has_device_vote=False, after_restart=True):
            return f"the cluster would have no quorum after a restart without {hosts}"
    for host, node_id in lost.items():
        nodelists = [index_nodes(keys) for keys in (details["former_keys"], details["new_keys"])]
        names = {nodelist[node_id].name for nodelist in nodelists if node_id in nodelist}
        if any(is_online(view, name) for view in views for name in names):
            if any(node.restarts for node in members):
                return f"{host} runs with the new corosync.conf, and would be split off"
            continue
        is_holder = host in details["holders"] or any(list_resources_on(view, name) for view in views for name in names)
        is_unclean = any(view["nodes"][name]["unclean"] for view in views for name in names & view["nodes"].keys())
        # Only a fence makes it safe to start its resources elsewhere. While clients are served, that node is alive.
        is_fenced = (is_cold_start or is_unclean) and not situation.cluster.shared_params["configuration"][
            "without_fencing"
        ]
        if ends_maintenance and is_holder and not (is_fenced and situation.has_outage):
            return f"{host} may still run resources"
    return ""


def _plan_daemons(nodes: Sequence[_Node], members: Sequence[_Node], *, is_in_maintenance: bool) -> Iterator[Step]:
    """Yield the steps that remove new members, and give the others their former files."""
    added = [node for node in nodes if node not in members and (node.has_new_file or node.is_active("corosync"))]
    for node in added:
        if node.is_active("pacemaker"):
            restore = Restore(stops=[node.get_unit("pacemaker")])
            yield plan_restore(node.host, restore, "stop Pacemaker", "its resources move", phase=Phase.LEAVE)
    maintenance = list(_plan_maintenance(members))
    yield from maintenance
    for node in added:
        arguments = OnNode(layout=node.details["layout"])
        yield Step(Phase.RESET, node.host, "stop, and set its files aside", "the run has added it", arguments=arguments)
    restarting = [node for node in members if node.restarts]
    for node in restarting:
        restore = Restore(stops=[node.get_unit("pacemaker")])
        yield plan_restore(node.host, restore, "stop Pacemaker", phase=Phase.STOP_PACEMAKER)
    for node in nodes:
        yield from _plan_files(node, is_added=node in added)
    reloading = [
        node for node in members if node.has_new_file and node.state["corosync"]["loaded"] and not node.restarts
    ]
    # One reload reaches a whole partition.
    for node in reloading[:1] if all(node.state["corosync"]["quorate"] for node in reloading) else reloading:
        yield Step(Phase.RELOAD, node.host, "reload corosync on all nodes", _NEEDED)
    yield from _plan_starts(members)
    joining = _list_joining(members)
    if joining and (maintenance or is_in_maintenance or any(node.starts for node in members)):
        yield from (Step(Phase.JOIN, node.host, arguments=_build_wait(joining)) for node in joining)
    for node in members:
        if node.restarting_units:
            turn = Turn(node.host)
            action = f"restart {', '.join(unit.removesuffix('.service') for unit in node.restarting_units)}"
            yield plan_restore(node.host, Restore(starts=node.restarting_units), action, turn=turn)
            yield Step(SharedPhase.WAIT, node.host, arguments=_build_wait(joining), turn=turn)
    for node in added if joining else ():
        name = index_nodes(node.details["new_keys"])[node.details["ids"][node.host]].name
        removal = Removal(names=[name], timeout=node.details["timeout"])
        yield Step(Phase.REMOVE_FROM_CIB, joining[0].host, f"remove {name} from the CIB", _NEEDED, arguments=removal)
    if joining and (maintenance or is_in_maintenance):
        yield from _plan_end_of_maintenance(joining)


def _plan_maintenance(members: Sequence[_Node]) -> Iterator[Step]:
    """Yield a step for each partition, if a daemon stops under resources, or if the votes change."""
    is_needed = any(
        (node.restarts and (node.state["quorate"] or _is_cold_start(members)))
        or node.restarting_units
        or (not node.restarts and any(setting.startswith(("node.", "quorum.")) for setting in node.settings))
        for node in members
    )
    by_dc = {node.state["dc"] or node.host: node for node in members if is_needed and node.state["running"]}
    for node in by_dc.values():
        reason = "resources keep running, without failover"
        arguments = Timeout(timeout=node.details["timeout"])
        yield Step(Phase.MAINTENANCE_ON, node.host, "enable maintenance mode", reason, arguments=arguments)


def _plan_end_of_maintenance(nodes: Sequence[_Node]) -> Iterator[Step]:
    arguments = Timeout(timeout=nodes[0].details["timeout"])
    yield Step(
        Phase.MAINTENANCE_OFF, nodes[0].host, "disable maintenance mode", "the run has begun it", arguments=arguments
    )


def _plan_files(node: _Node, *, is_added: bool) -> Iterator[Step]:
    """Yield the step that restores the files and units. It first stops what must not run with them."""
    restore = build_restore(node.difference, list(map(node.get_unit, ("corosync", "qdevice", "pacemaker"))))
    has_new_device = node.has_new_file and not node.was_active("qdevice") and node.was_active("corosync")
    stops = ["qdevice"] if node.is_active("qdevice") and (node.restarts or has_new_device) else []
    stops += ["corosync"] if node.restarts else []
    if stops and not is_added:
        restore["stops"] = [*map(node.get_unit, stops), *restore.get("stops", ())]
        yield plan_restore(node.host, restore, f"stop {' and '.join(stops)}, and restore files")
    elif restore:
        yield plan_restore(node.host, restore, "restore files")


def _plan_starts(members: Sequence[_Node]) -> Iterator[Step]:
    """Yield the start of corosync, and that of Pacemaker when corosync has its members."""
    starting = [node for node in members if node.starts]
    for node in starting:
        if node.restarts or not node.state["corosync"]["loaded"]:
            step = Step(
                Phase.RENAME, node.host, "start corosync", _NEEDED, arguments=OnNode(layout=node.details["layout"])
            )
            yield step
            yield replace(step, phase=Phase.START_COROSYNC, arguments=Restore(starts=[node.get_unit("corosync")]))
    for node in starting:
        details = node.details
        ids = [details["ids"][member.host] for member in _list_joining(members)]
        # One link is enough. Another one may have been down before the change.
        yield Step(Phase.MEET, node.host, arguments=build_meet(details["former_keys"], ids, None))
    for node in starting:
        services = ["qdevice", "pacemaker"] if node.was_active("qdevice") else ["pacemaker"]
        restore = Restore(starts=list(map(node.get_unit, services)))
        yield plan_restore(node.host, restore, "start Pacemaker", phase=Phase.START)


def _build_wait(joining: Sequence[_Node]) -> Wait:
    details = joining[0].details
    nodelist = index_nodes(details["former_keys"])
    names = [nodelist[details["ids"][node.host]].name for node in joining]
    return Wait(expected=Expected(expected_nodes=names, tolerates=list(KINDS)))
