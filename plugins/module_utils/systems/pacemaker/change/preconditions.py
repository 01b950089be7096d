# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses unsafe changes."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from ....catalogue.finding import Finding
from ....pipeline.endings import refuse_other_member
from ....pipeline.rendered_files import format_location
from ....pipeline.types import OtherCluster
from ..config.corosync.options import has_quorum
from ..config.corosync.parser import Keys, find_value_line, index_nodes
from ..config.identity import Machine
from ..config.layout import get_config_path
from ..config.nodes import advise_confirm, is_online, list_own_addresses, list_resources_on
from ..config.render import parse_rendered
from ..types import Config, PacemakerCluster, State
from . import gates


@dataclass(frozen=True)
class ClusterChange:
    """A change as a whole. ``config`` and ``state`` are those of the coordinator."""

    cluster: PacemakerCluster
    coordinator: str
    #: whether corosync restarts on a running member
    restarts_corosync: bool
    #: whether no Pacemaker runs at some moment, so that the cluster forgets which nodes have left in order
    is_cold_start: bool

    @property
    def config(self) -> Config:
        """The rendered files of the coordinator, the host that changes the CIB."""
        return self.cluster.nodes[self.coordinator].config

    @property
    def state(self) -> State:
        """The cluster, as the coordinator sees it."""
        return self.cluster.nodes[self.coordinator].state

    @cached_property
    def keys(self) -> Keys:
        """The settings of the new corosync.conf, by their keys in corosync-cmapctl."""
        return parse_rendered(self.config["corosync_conf"]).keys

    @cached_property
    def other_clusters(self) -> Mapping[str, OtherCluster]:
        """The former members that the inventory has in another cluster."""
        nodes = self.config["change"]["removed_nodes"]
        return self.cluster.find_other_clusters([node["host"] for node in nodes if node["host"]])

    def may_stop(self, host: str) -> bool:
        """Return whether the run may stop a former member, and remove its secrets."""
        return host in self.config["params"]["removed_members"] and host not in self.other_clusters

    def is_online(self, name: str) -> bool:
        """Return whether the cluster sees a node as online."""
        return is_online(self.state, name)

    def is_unclean(self, name: str) -> bool:
        """Return whether the cluster has lost a node, and not fenced it."""
        return name in self.state["nodes"] and self.state["nodes"][name]["unclean"]

    def list_node_ids(self, *, only_running: bool = False) -> list[int]:
        """Return the ids of the nodes in this run on which corosync runs, or will run."""
        changes = [node.config["change"] for host, node in self.cluster.nodes.items() if not self.has_no_vote(host)]
        return [change["node_id"] for change in changes if not only_running or change["action"] != "start"]

    def has_no_vote(self, host: str) -> bool:
        """Return whether a member has no vote after this run: it is absent, or corosync was stopped by hand."""
        state = self.cluster.states.get(host)
        return state is None or (self.cluster.nodes[host].values["stays_stopped"] and not state["corosync"]["loaded"])

    def has_quorum(self, keys: Keys, node_ids: Collection[int], *, after_restart: bool = False) -> bool:
        """Return whether these nodes have quorum under a configuration, by the rules of votequorum(5)."""
        has_vote = "Connected" in self.state["corosync"]["device"]
        return has_quorum(keys, node_ids, has_device_vote=has_vote, after_restart=after_restart)


def check_preconditions(change: ClusterChange) -> Iterator[Finding]:
    """Yield every reason against the change."""
    node_checks = _check_services, _check_manual_stops, _check_machines, _check_replacements, _check_removed_nodes
    for check in (*node_checks, _check_quorum, _check_links, _check_dlm, _check_databases):
        yield from check(change)


def _check_services(change: ClusterChange) -> Iterator[Finding]:
    """Refuse if corosync or Pacemaker runs under another unit name than the declared one.

    The role would start a second daemon, or could not stop the one that runs.
    """
    for host, node in change.cluster.nodes.items():
        for service in ("corosync", "pacemaker"):
            if node.state["running"] and not node.state["units"][service]["pid"]:
                unit = node.params["layout"]["services"][service]
                yield gates.WRONG_UNIT_NAME.refuse(
                    "",
                    f"pacemaker_services.{service}: {service} runs on {host}, but not as {unit}",
                    "Correct the name",
                    subject=host,
                )


def _check_manual_stops(change: ClusterChange) -> Iterator[Finding]:
    """Refuse each node that was stopped by hand, if this run starts the whole cluster.

    A cluster that starts as a whole fences the nodes that it does not see, or waits for them.
    """
    cluster = change.cluster
    if change.is_cold_start:
        stopped = [host for host, node in cluster.nodes.items() if node.values["stays_stopped"]]
        for host in stopped:
            yield gates.START_WITHOUT_MEMBER.refuse(
                "",
                f"This run starts the whole cluster, which would fence {host} or wait for it",
                f"Start that node first. {host}: {cluster.nodes[host].state['manual_stop']}",
                subject=host,
            )


def _check_databases(change: ClusterChange) -> Iterator[Finding]:
    """Refuse to start a cluster that is down, if it may promote old data."""
    states = change.cluster.states.values()
    if change.is_cold_start and not any(state["running"] for state in states):
        for name in sorted({name for state in states for name in state["cib"]["unguarded_databases"]}):
            yield gates.START_PROMOTES_ANY_NODE.refuse(
                "",
                f"This run starts the whole cluster, which may promote {name} on a node with old data",
                "Start corosync on all nodes, and Pacemaker only on the node with the newest data. "
                "Run again when that node is the primary",
                subject=name,
            )


def _check_machines(change: ClusterChange) -> Iterator[Finding]:
    """Refuse a host with a missing address, the name of another node, or a foreign corosync.conf."""
    cluster = change.cluster
    nodes = index_nodes(change.keys)
    for host, node in cluster.nodes.items():
        config = node.config
        params = node.params
        state = node.state
        binds_again = config["change"]["action"] == "start" or change.restarts_corosync
        for address in nodes[config["change"]["node_id"]].addresses.values():
            is_needed = binds_again or address not in state["corosync"]["loaded"].values()
            if is_needed and _lacks_address(state, address):
                rendered = config["corosync_conf"]
                location = format_location(rendered, find_value_line(rendered["text"], address))
                source = "pacemaker_addresses" if address in params["addresses"] else "the template"
                yield gates.ADDRESS_NOT_ON_NODE.refuse(
                    "",
                    f"{location}: {host} does not have {address}",
                    f"Add the address to an interface, or correct {source}",
                    subject=address,
                )
        is_other_node = (
            state["host_name"] != params["node_name"] and state["host_name"] in config["node_names"].values()
        )
        if is_other_node and "hostname" not in cluster.pending_prerequisites:
            yield gates.NAME_OF_OTHER_NODE.refuse(
                "",
                f"{host} has the host name {state['host_name']}, so corosync would take it for that node",
                gates.SET_HOST_NAME.text,
                subject=host,
            )
        file = state["corosync"]["file"]
        is_foreign = not file["is_managed"] and (file["error"] or (file["keys"] and Machine(host, params, state).keys))
        if is_foreign and not node.values["reset_reason"] and not (params["replace_config"] or params["adopted"]):
            yield gates.FOREIGN_CLUSTER.refuse(
                "",
                f"{host}: a cluster runs here that this role did not make",
                f"To take it over, run steadfast.ha.adopt. To replace {get_config_path(params['layout'])} with "
                "your variables, set pacemaker_replace_config=true; a dated copy is kept",
                subject=host,
            )


def _lacks_address(state: State, address: str) -> bool:
    try:
        return str(ipaddress.ip_address(address)) not in list_own_addresses(state)
    except ValueError:
        # a name, which corosync resolves
        return False


def _check_replacements(change: ClusterChange) -> Iterator[Finding]:
    """Refuse if a new machine replaces a node whose old machine may still run.

    If the new machine joined while the old one runs, the cluster would start its resources a second time.
    """
    state = change.state
    for node in change.config["values"]["known_nodes"]:
        host = node["host"]
        name = node["name"]
        if not (
            node["is_member"] and host in change.cluster.nodes and change.cluster.nodes[host].values["is_replacement"]
        ):
            continue
        explanation = f"{host} has no files of this cluster, so it would replace the node {name}"
        if change.is_online(name) and not change.cluster.nodes[host].state["corosync"]["quorate"]:
            yield gates.OLD_MACHINE_MAY_RUN.refuse(
                "", f"{explanation}, which is online", "Switch the old machine off first", subject=name
            )
        elif change.is_unclean(name):
            yield gates.OLD_MACHINE_MAY_RUN.refuse(
                "", f"{explanation}. {name} may still run resources", advise_confirm(name), subject=name
            )
        elif not state["running"] and state["cib"]["resources"] and not state["cib"]["in_run_maintenance"]:
            yield gates.OLD_MACHINE_MAY_RUN.refuse(
                "",
                f"{explanation}. Only a running member can tell whether the old machine is off",
                f"Run 'systemctl start pacemaker' on {change.coordinator}, then run this again",
                subject=name,
            )


def _check_removed_nodes(change: ClusterChange) -> Iterator[Finding]:
    """Refuse each node that cannot be removed, because it may still run resources."""
    state = change.state
    for node in change.config["change"]["removed_nodes"]:
        name = node["name"]
        host = node["host"]
        resources = list_resources_on(state, name)
        if host in change.other_clusters:
            finding = refuse_other_member(host, change.other_clusters[host])
            if change.is_online(name):
                yield replace(finding, refusal="always")
                continue
            yield finding
        # an interrupted run has passed this check before it stopped the cluster
        if not state["running"] and not state["cib"]["in_run_maintenance"]:
            yield gates.REMOVED_NODE_MAY_RUN.refuse(
                "",
                f"{name} cannot be removed while the other members are stopped: it may run the resources",
                f"Start pacemaker on {change.coordinator} ('systemctl start pacemaker'), then run this again",
                subject=name,
            )
        elif change.is_unclean(name):
            yield gates.REMOVED_NODE_MAY_RUN.refuse(
                "", f"{name} may still run resources", advise_confirm(name), subject=name
            )
        elif change.is_online(name) and not host:
            yield gates.REMOVED_NODE_MAY_RUN.refuse(
                "",
                f"{name} runs in the cluster, but is not in the inventory",
                "To remove it, run 'systemctl disable --now pacemaker corosync' there, then run this again",
                subject=name,
            )
        elif resources and (state["nodes"][name]["maintenance"] or state["maintenance_mode"]):
            yield gates.REMOVED_NODE_MAY_RUN.refuse(
                "",
                f"{name} cannot leave in maintenance mode: its resources would run twice",
                "End the maintenance first",
                subject=name,
            )
        elif change.is_online(name) and host not in change.config["params"]["removed_members"]:
            effect = f"move {', '.join(resources)} away, " if resources else ""
            yield gates.MEMBER_LEFT_OUT.refuse(
                "",
                f"{host} runs in the cluster, but is no longer a member",
                f"This run would {effect}stop it, and set its files aside. To do that, add it to "
                "pacemaker_removed_members",
                subject=name,
            )


def _check_quorum(change: ClusterChange) -> Iterator[Finding]:
    """Refuse if the cluster would lose its quorum. One without quorum may do anything to get it back."""
    if not change.state["quorate"] or change.config["values"]["reset_reason"]:
        return
    leaving_nodes = [
        node["name"] for node in change.config["change"]["removed_nodes"] if change.is_online(node["name"])
    ]
    if leaving_nodes and not change.has_quorum(
        change.state["corosync"]["loaded"], change.list_node_ids(only_running=True)
    ):
        yield gates.STEP_LOSES_QUORUM.refuse(
            "",
            f"The cluster has no quorum without {', '.join(leaving_nodes)}",
            "Start the other members first, or remove fewer at a time",
        )
    absent = [node for node in change.config["values"]["nodes"] if change.has_no_vote(node["host"])]
    if not absent or not (change.restarts_corosync or change.config["change"]["action"] == "reload"):
        return
    for node in absent:
        if change.is_online(node["name"]):
            yield gates.ABSENT_MEMBER_ONLINE.refuse(
                "",
                f"pacemaker_absent_members: {node['host']} is online, and would miss this change of corosync",
                "Remove it from the list, or stop the cluster software there",
                subject=node["host"],
            )
    if not change.has_quorum(change.keys, change.list_node_ids(), after_restart=change.restarts_corosync):
        yield gates.STEP_LOSES_QUORUM.refuse(
            "",
            f"After this change the cluster has no quorum without {', '.join(node['host'] for node in absent)}",
            "Start these nodes first, or remove them from the group",
        )


def _check_links(change: ClusterChange) -> Iterator[Finding]:
    """Refuse if the change removes the only working corosync link to a node."""
    if not change.state["quorate"] or change.config["values"]["reset_reason"] or change.restarts_corosync:
        return
    corosync = change.state["corosync"]
    remaining_links = index_nodes(change.keys)[change.config["change"]["node_id"]].addresses.keys()
    for node_id, node in index_nodes(corosync["loaded"]).items():
        are_all_down = all([link, node_id] in corosync["links_down"] for link in remaining_links)
        if are_all_down and change.is_online(node.name) and node.addresses.keys() - remaining_links:
            yield gates.LAST_LINK_REMOVED.refuse(
                "",
                f"This change removes the only link that reaches {node.name}",
                "Repair the other link first",
                subject=node.name,
            )


def _check_dlm(change: ClusterChange) -> Iterator[Finding]:
    """Refuse if corosync would restart while DLM, the distributed lock manager, runs and needs it."""
    for name, resource in change.state["resources"].items():
        if change.restarts_corosync and resource["active"] and resource["agent"].endswith(":controld"):
            yield gates.DLM_NEEDS_COROSYNC.refuse(
                "",
                "This change restarts corosync, and DLM would have the nodes fenced",
                f"Stop DLM first: crm_resource --resource {name} --meta --set-parameter target-role "
                "--parameter-value Stopped",
                subject=name,
            )
