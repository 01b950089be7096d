# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates of a change: why the nodes cannot restart one after the other, and the consent to move shards."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....pipeline.endings import SHUTS_OUT_CLIENTS
from ....pipeline.errors import group_by_message
from ..config.declared import FEWER_RIGHTS
from ..config.settings import LACKS_DISK, LAST_COPY, TLS, get_http_port, get_transport_port
from ..config.view import NodeView
from ..rules.node import WAITS_FOR_NODES, check_joined, describe_unassigned
from ..rules.shards import BLOCKED
from ..types import ElasticsearchCluster, State
from .check import is_port_open, locate_setting
from .clients import list_shutting_changes

_AT_ONCE = "All changed nodes restart at once, and clients are interrupted"
SPLIT = Gate(
    "split-during-change", "Changed and unchanged nodes would not work together", _AT_ONCE, is_for_availability=True
)
NO_SAFE_STOP = Gate(
    "no-safe-stop", "The cluster cannot spare a node, or that is not known", _AT_ONCE, is_for_availability=True
)
CLOSES_PORT = Gate(
    "firewall-closes-port", "The firewall would close a port that is still in use", _AT_ONCE, is_for_availability=True
)
REMOVES_NODE = Gate("removes-node", "A node is in elasticsearch_leaving", "Its shards move away, and it stops")
STOPS_LAST_COPY = Gate(
    LAST_COPY, "A node stops before its shards have another copy", "These shards are unavailable until it is back"
)
TARGET_LACKS_DISK = Gate(
    LACKS_DISK,
    "The shards of a drain, a removal or a restore do not fit",
    "The disks fill up to their watermarks. The other shards stay where they are, or are not restored",
    refusal="new",
)
GATES = (SPLIT, NO_SAFE_STOP, CLOSES_PORT, SHUTS_OUT_CLIENTS, REMOVES_NODE, STOPS_LAST_COPY, TARGET_LACKS_DISK)

_OR_AT_ONCE = "Or accept that all changed nodes restart at once, with an interruption"
_ROTATION_ADVICE = (
    "If the password in the inventory is new, put the former one into elasticsearch_former_password, and run "
    "steadfast.ha.elasticsearch_rotate -e ha_secrets=password"
)


def select_checks(cluster: ElasticsearchCluster) -> dict[str, bool]:
    """Return which of the gates are in force that a node judges, right before their step."""
    accepts = cluster.request.acceptance.accepts
    return {
        "needs_copy": not accepts(STOPS_LAST_COPY.refuse("", "", "")),
        "check_disks": not accepts(TARGET_LACKS_DISK.refuse("", "", "")),
    }


def warn_of_unchecked_room(cluster: ElasticsearchCluster) -> list[str]:
    """Return the warning for a plan that moves or restores shards. Check mode ends before a node judges the disks."""
    if not (cluster.is_check_mode and select_checks(cluster)["check_disks"]):
        return []
    return ["not checked: whether the shards fit on the disks. A run without --check tests that before it copies any"]


def check_blocked_replicas(view: NodeView, names: Sequence[str]) -> Iterator[Finding]:
    """Yield the replicas that allocation rules keep away, so that it is of no use to wait for them."""
    for name in names:
        shards = [shard for shard in view["unassigned"] if shard["kind"] == BLOCKED and shard["holders"] == [name]]
        for text in describe_unassigned(shards):
            remedy = "Correct that setting, or set number_of_replicas: 0"
            yield STOPS_LAST_COPY.refuse("", f"{name} has to restart, and has the last copy of {text}", remedy)


def check_split(cluster: ElasticsearchCluster) -> Iterator[Finding]:
    """Yield the changes after which a node could not join the others."""
    for host, node in cluster.nodes.items():
        state = node.state
        config = node.config
        present = state["settings"]
        port = str(get_transport_port(config["settings"]))
        pairs = {
            "cluster.name": (state["cluster_name"], config["settings"]["cluster.name"]),
            TLS: (present.get(TLS, "false"), config["settings"].get(TLS, "false")),
            "transport.port": (present.get("transport.port", port), port),
        }
        for name, (old, new) in pairs.items():
            if old != new and len(state["members"]) > 1:
                text = f"{name} changes from {old} to {new}. A changed node could not join the others"
                remedy = f"Keep the value. {_OR_AT_ONCE}"
                yield SPLIT.refuse(host, text, remedy, subject=name, location=locate_setting(config, name))
        if node.validation["has_other_ca"] and state["master"]:
            place = state["secrets"]["path"] if state["secrets"]["is_ca_used"] else "elasticsearch_ca_dir"
            remedy = f"Keep or bring back its CA. {_OR_AT_ONCE}"
            yield SPLIT.refuse(host, f"{place}: it trusts another CA", remedy, subject="ca")


def check_stops(cluster: ElasticsearchCluster, view: NodeView, changing: Sequence[str]) -> Iterator[Finding]:
    """Yield what may interrupt clients, and what the checks between restarts cannot see."""
    if view["is_waiting_for_nodes"] and any(cluster.nodes[host].state["master"] for host in changing):
        yield NO_SAFE_STOP.refuse("", WAITS_FOR_NODES, f"Start them. {_OR_AT_ONCE}", subject="recovery")
    # without a master, nodes cannot read their users: then those that are down have to start first
    is_all_up = all(state["running"] for state in cluster.states.values())
    for host, node in cluster.nodes.items():
        state = node.state
        if not view["master"] and state["error"] and state["is_listening"] and (is_all_up or host in changing):
            text = f"it runs, but its HTTP API cannot be read: {check_joined(state)[0]}"
            remedy = _ROTATION_ADVICE if state["is_login_refused"] else f"Read its log. {_OR_AT_ONCE}"
            yield NO_SAFE_STOP.refuse(host, text, remedy, subject=host)
        port = get_http_port(state["settings"])
        open_ports = node.params["open_ports"]
        if state["master"] and host in changing and open_ports is not None and not is_port_open(port, open_ports):
            text = f"the firewall would close port {port} while it still serves there"
            remedy = f"For this run, name the old and the new port in elasticsearch_firewall_openings. {_OR_AT_ONCE}"
            yield CLOSES_PORT.refuse(host, text, remedy, subject=str(port))


def check_clients(cluster: ElasticsearchCluster, hosts: Sequence[str]) -> Iterator[Finding]:
    """Yield what shuts out the present clients of these hosts."""
    for host in hosts:
        if changes := list_shutting_changes(cluster.nodes[host]):
            text = f"its present clients are shut out: {'; '.join(changes)}"
            yield SHUTS_OUT_CLIENTS.refuse(host, text, "Keep the value, or prepare the clients first", subject=host)


def check_logins(differences: Sequence[str]) -> Iterator[Finding]:
    """Yield the users and roles whose clients lose a password or a right. ``differences`` are those of the objects."""
    for phrase in differences:
        if phrase.startswith("user ") and phrase.endswith("password)"):
            name = phrase.removeprefix("user ").rpartition(" (")[0]
            text = f"the user {name} gets another password, and the former one stops working at once"
            remedy = "For no interruption, add a second user, move the clients to it, and remove this one"
            yield SHUTS_OUT_CLIENTS.refuse("", text, remedy, subject=name)
        title, _parenthesis, keys = phrase.rpartition(" (")
        if keys.startswith(FEWER_RIGHTS):
            text = f"the {title} gets fewer rights, so requests of its clients may be refused"
            remedy = "Check that no client needs the former rights"
            yield SHUTS_OUT_CLIENTS.refuse("", text, remedy, subject=title.rpartition(" ")[2])


def refuse_stop(host: str, reason: str, manual_stops: Sequence[str]) -> Finding:
    """Return the finding for a node that the cluster needs. ``manual_stops``: how to start the stopped nodes."""
    return NO_SAFE_STOP.refuse("", reason, ". ".join([*manual_stops, _OR_AT_ONCE]), subject=host)


def check_connections(states: Mapping[str, State]) -> list[str]:
    """Return the members that could not be reached again after a restart, or in an election."""
    return group_by_message(
        {
            host: [
                f"cannot open a new connection to {name} ({error}), so a restart or an election would fail. "
                "If that node runs, open its transport port in the firewall"
                for name, error in state["unreachable_members"].items()
            ]
            for host, state in states.items()
        }
    )
