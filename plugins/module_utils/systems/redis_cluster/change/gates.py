# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses changes that would lose keys or lock clients out. Pure."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline.errors import shorten_reasons
from ....pipeline.types import Action
from ..config.hosts import advise_undrain, describe_stopped_by_hand, list_foreign
from ..config.memory import MAKE_ROOM, list_overfilled, parse_size
from ..config.params import get_client_port
from ..config.parser import parse_config
from ..config.spaces import list_spaces
from ..rules.views import list_cluster_findings
from ..types import InstanceState, InstanceValidation, Params, Preview, RedisCluster
from . import refusals
from .instance.data import describe_member
from .instance.formats import can_read_data, get_server_format
from .starts import DataHolder, StartPlan, plan_starts
from .topology.losses import LOSING_REPAIRS
from .topology.room import list_shortages


@dataclass(frozen=True)
class PlannedInstance:
    """One instance, with its present state and the change that it needs."""

    host: str
    port: int
    state: InstanceState
    validation: InstanceValidation
    #: the server that it will run, such as 'valkey 8.0.1'
    server: str

    @property
    def name(self) -> str:
        """The name of the instance, as HOST:PORT."""
        return f"{self.host}:{self.port}"

    @property
    def action(self) -> Action:
        """The action that the instance needs: none, start, reload or restart."""
        return self.validation["action"]

    @property
    def reason(self) -> str:
        """The reasons for the action, shortened for the plan."""
        return shorten_reasons(self.validation["reasons"])

    @property
    def is_new(self) -> bool:
        """Whether it has neither files nor data yet."""
        return self.state["stopped"] and not (self.state["files"] or self.state["id"] or self.validation["data_format"])

    @property
    def starts_with_data(self) -> bool:
        """Whether the run starts the instance with the data or the node id of an earlier start."""
        return self.action == "start" and bool(self.validation["id"] or self.validation["data_format"])


def list_instances(cluster: RedisCluster) -> list[PlannedInstance]:
    """Return the instances whose files this run manages."""
    return [
        PlannedInstance(host, int(port), node.state["instances"][port], instance, node.validation["server"])
        for host, node in cluster.nodes.items()
        for port, instance in node.validation["instances"].items()
    ]


def has_failover(params: Params) -> bool:
    """Return whether a replica can take over from a master."""
    return params["mode"] == "cluster" and params["replicas"] > 0


def has_members_down(cluster: RedisCluster) -> bool:
    """Return whether the run goes on without an absent member, or an instance that was stopped by hand."""
    coordinator = cluster.nodes[cluster.shared_params["host"]].values["coordinator"]
    return any(node["is_down"] for node in cluster.nodes[coordinator].values["connection"]["nodes"])


def needs_snapshot(cluster: RedisCluster, instance: PlannedInstance) -> bool:
    """Return whether a master restarts while neither its disk nor a replica would keep its keys."""
    state = instance.state
    if instance.action not in ("start", "restart") or not (state["is_master"] and instance.validation["is_volatile"]):
        return False
    if instance.action == "start" or not (has_failover(cluster.shared_params) and state["replicas"]):
        return True
    return bool(_find_drained_successor(cluster, state))


def find_clones(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> dict[str, str]:
    """Return each instance that would start with the node id of another one -> the name of that original.

    A copy that already runs is left to the repair of the topology.
    """

    def rank_original(instance: PlannedInstance) -> tuple[bool, bool]:
        has_moved = instance.validation["known_address"] != cluster.nodes[instance.host].params["address"]
        return has_moved, instance.action == "start"

    originals: dict[str, str] = {}
    for instance in sorted(instances, key=rank_original):
        originals.setdefault(instance.validation["id"], instance.name)
    return {
        instance.name: originals[node_id]
        for instance in instances
        if (node_id := instance.validation["id"]) and instance.action == "start" and originals[node_id] != instance.name
    }


def check_starts(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> StartPlan:
    """Compare the keys of all instances, and return what has to be done so that no start loses keys."""
    clones = find_clones(cluster, instances)
    holders = []
    for instance in instances:
        if data := instance.validation["data"]:
            params = cluster.nodes[instance.host].params
            is_stopped = data["is_stopped"]
            holders.append(
                DataHolder(
                    instance.name,
                    f"{params['address']}:{get_client_port(params, instance.port)}",
                    # A copy starts empty, with a new identity.
                    describe_member(()) if instance.name in clones else data,
                    is_changed=not is_stopped and instance.action != "none",
                    lacks_aof=is_stopped and not instance.validation["has_aof"],
                )
            )
    return plan_starts(holders, cluster.shared_params["allowed_repairs"])


def check_change(
    cluster: RedisCluster, instances: Sequence[PlannedInstance], preview: Preview, starts: StartPlan
) -> list[Finding]:
    """Return all that the gates object to."""
    params = cluster.shared_params
    clones = find_clones(cluster, instances)
    findings = []
    for instance in instances:
        objections = [
            *_find_impossible_changes(params, instance, clones.get(instance.name, "")),
            *_find_unsafe_changes(cluster, instance),
        ]
        findings += [
            replace(entry, host=instance.host, instance=str(instance.port), subject=entry.subject or instance.name)
            for entry in objections
        ]
    findings += _check_tls_ports(cluster)
    findings += [refusals.START_LOSES_KEYS.refuse("", text, "") for text in starts.errors]
    if list_foreign(cluster.states) and not any(instance.starts_with_data for instance in instances):
        findings += [
            refusals.ADOPTION_UNHEALTHY.refuse(
                "", text, "The role takes over only a healthy cluster that is as declared"
            )
            for text in preview["cluster_problems"] or preview["steps"]
        ]
    is_loss_planned = "lose_data" in params["allowed_repairs"] and bool(starts.backed_up - starts.overwritten)
    # The preview also sees replicas on hosts outside of this run. Their keys cannot be counted or copied.
    findings += [
        refusals.START_LOSES_KEYS.refuse(
            instance.host,
            f"{instance.name} would start empty or with an old snapshot, and its replica would copy that and "
            "lose its keys",
            f"First run redis_cluster_fix on the other members, with {instance.host} in redis_cluster_absent_members "
            "and redis_cluster_allowed_repairs: [takeover]",
        )
        for instance in instances
        if not starts.errors and instance.name not in starts.deferred
        if instance.name in preview["awaited_masters"] and not is_loss_planned
        if instance.action == "start" and (instance.name in clones or not instance.validation["has_aof"])
    ]
    if any(instance.validation["tls_switch"] for instance in instances):
        return (
            findings
            + _check_tls_switch_is_complete(cluster, instances)
            + _check_data_move(cluster, preview, is_final=False)
        )
    return findings + _check_topology(cluster, instances, preview)


def is_accepted(cluster: RedisCluster, gate: Gate, subject: str = "") -> bool:
    """Return whether the operator has accepted what a gate objects to."""
    return cluster.request.acceptance.accepts(gate.refuse("", "", "", subject=subject))


def ask_for_repairs(params: Params) -> list[Finding]:
    """Return a finding for each allowed repair that can lose writes. In a file, it would also allow later losses."""
    return [
        refusals.REPAIR_LOSES_DATA.refuse(
            "",
            f"redis_cluster_allowed_repairs has {name}, which can lose writes",
            "If it is left over from an earlier run, remove it",
            subject=name,
        )
        for name in LOSING_REPAIRS
        if name in params["allowed_repairs"]
    ]


def _check_topology(cluster: RedisCluster, instances: Sequence[PlannedInstance], preview: Preview) -> list[Finding]:
    is_running = any(state["running"] for state in cluster.states.values())
    stopped = [f"{host}:{port}" for host, node in cluster.nodes.items() for port in node.values["left_stopped"]]
    # In an outage the cluster may look different after the starts, so the repair decides then.
    is_final = is_running and not list_cluster_findings(cluster.states)
    errors = []
    if stopped and preview["errors"] and all(instance.action != "start" for instance in instances):
        errors = [describe_stopped_by_hand(name) for name in stopped]
        errors += preview["errors"] if is_running else ["No instance runs, so clients are not served"]
    elif is_final:
        errors = preview["errors"]
    findings = [refusals.TOPOLOGY_REFUSED.refuse("", text, "") for text in errors]
    for finding in _check_memory(cluster, preview):
        findings.append(finding if is_final else replace(finding, refusal="never"))
    if any(preview["growth"].values()):
        # The module does not see this. So a move is refused here even after an outage; a mere repair is not.
        for text in list_overfilled(list_spaces(cluster, "{}:{}".format), preview["growth"]):
            finding = refusals.TARGET_LACKS_MEMORY.refuse("", text, "Make room there, or delete keys")
            may_move = (
                cluster.nodes[cluster.shared_params["host"]].values["goal"]["allow_data_move"] and preview["moves"]
            )
            findings.append(finding if is_final or may_move else replace(finding, refusal="never"))
    return findings + _check_data_move(cluster, preview, is_final=is_final)


def _check_memory(cluster: RedisCluster, preview: Preview) -> list[Finding]:
    """An instance gets the ``maxmemory`` of its new file before any key moves."""
    limits = dict(preview["limits"])
    for host, node in cluster.nodes.items():
        if node.config["manages_instances"] and preview["needs"]:
            for instance in node.config["instances"]:
                with contextlib.suppress(ValueError):  # config-invalid reports it
                    size = parse_config(instance["config"]["text"]).get("maxmemory", "0")
                    limits[f"{host}:{instance['port']}"] = parse_size(size)
    return [
        refusals.TARGET_LACKS_MEMORY.refuse("", text, MAKE_ROOM) for text in list_shortages(preview["needs"], limits)
    ]


def _check_data_move(cluster: RedisCluster, preview: Preview, *, is_final: bool) -> list[Finding]:
    """Unless the preview ``is_final``, the repair comes first, and the module then refuses by itself."""
    findings = [
        refusals.MEMBER_REMOVAL.refuse(
            "", f"{name} is a member but is not declared", "To keep it, add it to the inventory", subject=name
        )
        for name in preview["removed"]
    ]
    if preview["moves"]:
        text = f"the inventory asks to {'; '.join(preview['moves'])}"
        findings.append(refusals.DATA_MOVE.refuse("", text, "The keys move with their slots"))
    if is_final or cluster.nodes[cluster.shared_params["host"]].values["goal"]["allow_data_move"]:
        return findings
    return [replace(finding, refusal="never") for finding in findings]


def _find_impossible_changes(params: Params, instance: PlannedInstance, original: str) -> Iterator[Finding]:
    """Yield what cannot be accepted. ``original`` is the instance whose nodes.conf it has a copy of, or ''."""
    current = instance.state["server"]
    data_format = max(instance.validation["data_format"], get_server_format(current))
    if instance.action in ("start", "restart") and not can_read_data(instance.server, current, data_format):
        yield refusals.DATA_FORMAT_UNREADABLE.refuse(
            "",
            f"{instance.server} can neither load nor replicate the data of {current or 'this instance'} (RDB format "
            f"{data_format})",
            "Set redis_cluster_flavour and the version back. To undo an upgrade, see "
            "docs/systems/redis-cluster-changes.md#roll-back",
            subject=str(data_format),
        )
    if original and "reset_copy" not in params["allowed_repairs"]:
        yield refusals.START_WITH_COPIED_ID.refuse(
            "",
            f"its nodes.conf is a copy of that of {original}, so both would have one identity",
            "To set its data aside and start it empty, add reset_copy to redis_cluster_allowed_repairs",
        )
    if params["state"] and (instance.action == "restart" or instance.validation["tls_switch"]):
        text = f"the variables ask for a restart ({instance.reason})"
        yield refusals.CHANGE_PENDING.refuse("", text, "Run the playbook redis_cluster instead", subject="restart")


def _find_unsafe_changes(cluster: RedisCluster, instance: PlannedInstance) -> Iterator[Finding]:
    """Yield the changes of an instance that lose keys or interrupt clients, and so need consent."""
    state = instance.state
    switch = instance.validation["tls_switch"]
    yield from (Finding(**data) for data in instance.validation["unsafe"])
    if switch and switch["locked_out"]:
        yield refusals.TLS_LOCKS_OUT.refuse(
            "",
            f"the change of TLS would lock out the clients at {', '.join(switch['locked_out'])}",
            refusals.OFFER_BOTH_PORTS.text,
        )
    fails_over = instance.action == "restart" and has_failover(cluster.shared_params)
    remedy = explain_missing_successor(cluster, instance)
    if remedy:
        yield refusals.RESTART_WITHOUT_REPLICA.refuse("", "it has to restart, but no replica can take over", remedy)
    # Otherwise the repair gives it a replica first, or the run stops.
    may_go_alone = not fails_over or bool(remedy) or is_accepted(cluster, refusals.RESTART_WHILE_UNHEALTHY)
    if may_go_alone and needs_snapshot(cluster, instance):
        yield refusals.RESTART_LOSES_WRITES.refuse(
            "",
            "it has to restart without a failover, but has no AOF and saves no snapshot. The run would take a "
            f"snapshot of its {state['key_count']} keys first. Writes after that snapshot are lost",
            "Stop its clients first",
        )


def explain_missing_successor(cluster: RedisCluster, instance: PlannedInstance) -> str:
    """Return what to do if a master should fail over for its restart, and no replica can take over; or ''."""
    state = instance.state
    if not (instance.action == "restart" and state["is_master"] and has_failover(cluster.shared_params)):
        return ""
    if state["slots"] and not state["replicas"] and has_members_down(cluster):
        return "Bring the absent or stopped instances back first"
    host = _find_drained_successor(cluster, state)
    return f"Its replica on {host} is drained. {advise_undrain(host)}" if host else ""


def _find_drained_successor(cluster: RedisCluster, master: InstanceState) -> str:
    """Return the host of a replica if all replicas of this master are drained, or else ''."""
    replicas = [
        (host, instance["is_drained"])
        for host, state in cluster.states.items()
        for instance in state["instances"].values()
        if instance["shard_id"] == master["id"] and not instance["is_master"]
    ]
    return replicas[0][0] if replicas and all(is_drained for _host, is_drained in replicas) else ""


def _check_tls_ports(cluster: RedisCluster) -> list[Finding]:
    """Return a finding for each TLS port that is in use and that the firewall would close.

    The role opens the ports of the variables before the instances change, and closes all others.
    """
    return [
        refusals.TLS_PORT_CLOSED.refuse(
            host,
            f"TLS runs on port {instance['tls_port']}, which the firewall would close before the switch",
            "Keep redis_cluster_tls_port_offset as it was. To move TLS to another port, keep this one open yourself",
            subject=str(instance["tls_port"]),
        )
        for host, node in cluster.nodes.items()
        for port, instance in node.state["instances"].items()
        if instance["tls_port"] not in (0, int(port), int(port) + node.params["tls_port_offset"])
    ]


def _check_tls_switch_is_complete(cluster: RedisCluster, instances: Sequence[PlannedInstance]) -> list[Finding]:
    """Return a finding if running members are outside of this run, and so would miss the change of TLS."""
    reports = [state["cluster"] for state in cluster.states.values() if state["cluster"]]
    members = max((report["reachable_count"] for report in reports), default=0)
    if members <= sum(instance.state["running"] for instance in instances):
        return []
    text = "a change of TLS would cut off running members of the cluster that are not in this run, or that are to leave"
    return [refusals.TLS_SWITCH_INCOMPLETE.refuse("", text, "Remove them in a run before, or declare them")]
