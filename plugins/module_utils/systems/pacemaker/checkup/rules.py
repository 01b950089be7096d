# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up for Pacemaker. Most of them report what a rule of the pipeline has found."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from ....catalogue.rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from ....catalogue.rules.vips import judge_config_tests
from ..corosync.parser import index_nodes
from ..health import check_cluster_properties, check_corosync, check_status, list_switches
from ..rules import count_device_votes
from ..serving import check_local_resources, describe_boot_starts, get_own_name, is_banned
from ..types import State
from .read import CIB_COMMAND, Details

_Cluster = FoundCluster[Details]
_Check = Callable[[_Cluster], Iterator[Outcome]]
_MANUAL = "Pacemaker Explained"
_STATUS_COMMAND = "crm_mon -1 --inactive"


def _to_evidence(host: str, message: str, location: str) -> Evidence:
    """Leave out the advice of the pipeline, which names variables of the role."""
    return Evidence(host, message.partition(". ")[0], location)


def _report_nodes(*names: str) -> _Check:
    def check(cluster: _Cluster) -> Iterator[Outcome]:
        for member in cluster.members:
            for name in names:
                yield from (_to_evidence(member.host, *entry) for entry in member.details["violations"].get(name, ()))

    return check


def _report_cib(*names: str) -> _Check:
    def check(cluster: _Cluster) -> Iterator[Outcome]:
        nodes = [member.details for member in cluster.members]
        newest = max(nodes, key=lambda node: (node["state"]["running"], node["state"]["cib"]["version"]))
        if not newest["state"]["cib"]["exists"]:
            yield NotChecked("no node has a CIB")
        for name in names:
            yield from (_to_evidence("", *entry) for entry in newest["violations"].get(name, ()))

    return check


def _on_running_nodes(check_node: Callable[[str, State], Iterator[Outcome]]) -> _Check:
    """Return a check of all nodes on which Pacemaker answers. What several say of the cluster is reported once."""

    def check(cluster: _Cluster) -> Iterator[Outcome]:
        states = {own.host: own.details["state"] for own in cluster.members if own.details["state"]["running"]}
        if not states:
            yield NotChecked("Pacemaker answers on no node")
        yield from dict.fromkeys(outcome for host, state in states.items() for outcome in check_node(host, state))

    return check


def _list_online(state: State) -> list[str]:
    return [name for name, node in state["nodes"].items() if node["online"]]


@_on_running_nodes
def _check_fence_devices(_host: str, state: State) -> Iterator[Outcome]:
    for name in state["fencing"]["devices"]:
        device = state["resources"][name]
        if device["failed"] or not device["active"]:
            yield Evidence("", f"{name} {'has failed' if device['failed'] else 'runs nowhere'}", _STATUS_COMMAND)


@_on_running_nodes
def _check_switches(_host: str, state: State) -> Iterator[Outcome]:
    for message in (*(finding.message for finding in check_cluster_properties(state)), *list_switches(state)):
        yield _to_evidence("", message, _STATUS_COMMAND)


@_on_running_nodes
def _check_moves(_host: str, state: State) -> Iterator[Outcome]:
    for name, resource in state["cib"]["moves"].items():
        yield Evidence("", f"{resource} has the constraint {name}", f"{CIB_COMMAND} --scope constraints")


def _check_votes(cluster: _Cluster) -> Iterator[Outcome]:
    nodes = [
        own.details for own in cluster.members if own.details["expected_votes"] and own.details["state"]["running"]
    ]
    if not nodes:
        yield NotChecked("no node has told the expected votes")
        return
    best = max(nodes, key=lambda node: len(_list_online(node["state"])))
    keys = best["state"]["corosync"]["loaded"]
    online = _list_online(best["state"])
    # corosync also votes while Pacemaker is stopped.
    voting = {member.details["state"]["corosync"]["id"] for member in cluster.members}
    votes = sum(node.votes for number, node in index_nodes(keys).items() if node.name in online or number in voting)
    votes = (votes or len(online)) + count_device_votes(keys)
    if best["expected_votes"] > votes:
        yield Evidence(
            "", f"{best['expected_votes']} votes are expected, and {votes} are there", "corosync-quorumtool -s"
        )


def _check_quorum_device(cluster: _Cluster) -> Iterator[Outcome]:
    yield from _report_nodes("quorum-device-on-member")(cluster)
    for member in cluster.members:
        for kind, message in check_corosync({**member.details["state"], "stopped_helpers": {}}, ()):
            if kind == "device":
                yield _to_evidence(member.host, message, "corosync-qdevice-tool -s")


@_on_running_nodes
def _check_quorum(host: str, state: State) -> Iterator[Outcome]:
    if not state["quorate"]:
        yield Evidence(host, f"it sees only {', '.join(_list_online(state)) or 'itself'}", _STATUS_COMMAND)


@_on_running_nodes
def _check_links(host: str, state: State) -> Iterator[Outcome]:
    nodes = index_nodes(state["corosync"]["loaded"])
    for link, number in state["corosync"]["links_down"]:
        if number in nodes and nodes[number].name in _list_online(state):
            yield Evidence(host, f"link {link} to {nodes[number].name} is not connected", "corosync-cfgtool -s")


def _check_boot(cluster: _Cluster) -> Iterator[Outcome]:
    for member in cluster.members:
        for name, local in member.details["state"]["local"].items():
            location = f"systemctl is-enabled {local['unit']}" if local["unit"] else "/etc/fstab"
            yield from (_to_evidence(member.host, message, location) for message in describe_boot_starts(name, local))


@_on_running_nodes
def _check_resources(host: str, state: State) -> Iterator[Outcome]:
    for place, findings in (("", check_status(state)), (host, check_local_resources(state))):
        yield from (_to_evidence(place, message, _STATUS_COMMAND) for kind, message in findings if kind == "resources")


@_on_running_nodes
def _check_prerequisites(host: str, state: State) -> Iterator[Outcome]:
    at_boot = [message for name, local in state["local"].items() for message in describe_boot_starts(name, local)]
    # The ban of a move may be gone on the day on which the node is needed.
    bans = [ban for ban in state["bans"] if ban["id"] not in state["cib"]["moves"]]
    for kind, message in check_local_resources({**state, "bans": bans}):
        if kind == "takeover" and message not in at_boot:
            yield _to_evidence(host, message, CIB_COMMAND)


def _check_service_configs(cluster: _Cluster) -> Iterator[Outcome]:
    for member in cluster.members:
        has_storage = any(own["agent"].endswith("Filesystem") for own in member.details["state"]["resources"].values())
        yield from judge_config_tests(member.host, member.details["config_tests"], has_storage=has_storage)


def _check_files(cluster: _Cluster) -> Iterator[Outcome]:
    for member in cluster.members:
        state = member.details["state"]
        has_storage = any(own["agent"].endswith("Filesystem") for own in state["resources"].values())
        for name, files in member.details["missing_files"].items():
            text = f"{name} lacks {' and '.join(files)}"
            if has_storage and name in state["resources"] and name not in state["fencing"]["devices"]:
                yield NotChecked(f"{text} on {member.host}, which may come with the takeover")
            else:
                yield Evidence(member.host, text, CIB_COMMAND)
    if any(member.details["state"]["fencing"]["devices"] for member in cluster.members):
        yield NotChecked("no fence agent was run, so it is unknown whether each node can log in at the fence devices")


def _check_takeover(cluster: _Cluster) -> Iterator[Outcome]:
    """Pacemaker's simulation counts on nodes that lack a unit or an agent."""
    yield from _report_nodes("no-takeover")(cluster)
    states = {get_own_name(own.details["state"]): own.details["state"] for own in cluster.members}
    for member in cluster.members:
        state = member.details["state"]
        holder = get_own_name(state)
        others = [states.get(name) for name in state["nodes"] if name != holder]
        for name in (name for name, own in state["resources"].items() if own["nodes"] == [holder]):
            places = [(other, other["local"][name]) for other in others if other and name in other["local"]]
            allowed = [local for other, local in places if not is_banned(other, local)]
            if len(places) == len(others) and allowed and all(local["missing"] for local in allowed):
                yield Evidence(member.host, f"if {holder} fails, no node that may run {name} can start it", CIB_COMMAND)


RULES: Sequence[Rule[Details]] = (
    Rule(
        "fencing-off",
        "high",
        "Fencing is switched off",
        "After a split or a hang, two nodes run the same resource and write to the same data",
        "Add a fence device for each node, test it, and set stonith-enabled=true",
        _MANUAL,
        _report_cib("fencing-disabled"),
    ),
    Rule(
        "node-without-fence-device",
        "high",
        "No device can fence a node",
        "If that node fails, nothing is taken over",
        "Add the node to pcmk_host_list or pcmk_host_map of a started device",
        _MANUAL,
        _report_cib("node-without-fence-device"),
    ),
    Rule(
        "fence-device-down",
        "high",
        "A fence device is stopped or has failed",
        "The fencing may fail, and then nothing is taken over",
        "Repair its address or login, enable it, and run crm_resource --cleanup",
        _MANUAL,
        _check_fence_devices,
        is_transient=True,
    ),
    Rule(
        "fence-wrong-plug",
        "high",
        "A fence device switches the wrong node",
        "A healthy node is switched off, and the failed one runs on",
        "Correct plug, ip or pcmk_host_map, and fence each node once as a test",
        _MANUAL,
        _report_cib("fence-wrong-plug"),
    ),
    Rule(
        "fence-race",
        "medium",
        "Two nodes fence each other at the same time",
        "After a split, both may be switched off",
        "Set pcmk_delay_base for one node",
        _MANUAL,
        _report_cib("fence-race"),
    ),
    Rule(
        "unsafe-fencing",
        "high",
        "Resources can start before a node is fenced",
        "A resource runs on two nodes",
        "Remove that setting. A watchdog needs a third vote",
        _MANUAL,
        _report_cib(
            "watchdog-without-quorum", "startup-fencing-disabled", "failed-stop-ignored", "start-before-fencing"
        ),
    ),
    Rule(
        "resource-conflict",
        "high",
        "An address, a unit or a disk is used twice",
        "The resources stop each other, or destroy the filesystem",
        "Give each address, unit and local filesystem to one resource",
        _MANUAL,
        _report_cib("cloned-local-filesystem", "address-used-twice", "unit-used-twice"),
    ),
    Rule(
        "maintenance-left-on",
        "high",
        "Maintenance, standby or unmanaged is left on",
        "Resources are not restarted, or cannot move there",
        "End it with pcs or crm when the work is done",
        _MANUAL,
        _check_switches,
    ),
    Rule(
        "move-left-over",
        "high",
        "A move has left a constraint",
        "The resource may not start on the surviving node, or moves back at once",
        "Run crm_resource --clear --resource NAME",
        "ClusterLabs/pcs#697",
        _check_moves,
    ),
    Rule(
        "too-many-votes-expected",
        "high",
        "corosync expects votes of nodes that are not there",
        "The quorum is lost earlier than the number of nodes suggests",
        "Start the missing nodes, or remove them and expected_votes from corosync.conf",
        "votequorum(5)",
        _check_votes,
        is_transient=True,
    ),
    Rule(
        "two-node-quorum",
        "high",
        "Two nodes lack two_node or wait_for_all",
        "The loss of one node stops both, or both start alone",
        "Set two_node: 1 and leave wait_for_all on, or add a quorum device",
        "votequorum(5)",
        _report_nodes("two-nodes-without-tie-breaker", "two-nodes-without-wait-for-all"),
    ),
    Rule(
        "quorum-device-unusable",
        "high",
        "The quorum device is not connected, or on a member",
        "Its vote is missing when a node fails",
        "Run corosync-qnetd on a third host, and open its port",
        "corosync-qdevice(8)",
        _check_quorum_device,
    ),
    Rule(
        "quorum-ignored",
        "high",
        "The loss of quorum is ignored",
        "A node that is cut off goes on alone",
        "Set no-quorum-policy=stop",
        _MANUAL,
        _report_cib("quorum-ignored"),
    ),
    Rule(
        "no-quorum",
        "high",
        "A node has no quorum",
        "It runs no resources, and takes none over",
        "Start the other nodes, or repair the network between them",
        "votequorum(5)",
        _check_quorum,
        is_transient=True,
    ),
    Rule(
        "single-link",
        "high",
        "corosync has one link",
        "One cable or switch splits the cluster, unless the network itself is redundant",
        "Add ring1_addr on another network",
        "corosync.conf(5)",
        _report_nodes("single-link"),
    ),
    Rule(
        "link-down",
        "high",
        "A link of corosync is down",
        "The loss of the other link splits the cluster",
        "Check the cable, the address and the firewall of that link",
        "corosync-cfgtool(8)",
        _check_links,
        is_transient=True,
    ),
    Rule(
        "short-token",
        "medium",
        "The token timeout is very short",
        "A node that is only busy is fenced",
        "Set token to 3000 or more",
        "corosync.conf(5)",
        _report_nodes("short-token"),
    ),
    Rule(
        "config-not-loaded",
        "medium",
        "corosync runs with other settings than its file has",
        "The next start brings settings that were never tested",
        "Make the file equal on all nodes, and run corosync-cfgtool -R",
        "Trento 53D035",
        _report_nodes("config-not-loaded"),
    ),
    Rule(
        "service-starts-at-boot",
        "high",
        "A resource also starts at boot",
        "After a reboot it runs on two nodes",
        "Disable the unit, or add noauto in /etc/fstab",
        _MANUAL,
        _check_boot,
    ),
    Rule(
        "resource-without-monitor",
        "high",
        "A resource has no monitor",
        "Its failure goes unnoticed",
        "Add a monitor operation, or enable it",
        _MANUAL,
        _report_cib("resource-without-monitor"),
    ),
    Rule(
        "address-without-link-monitor",
        "medium",
        "An address does not follow the loss of its network",
        "The other link keeps the node in the cluster, and clients get no answer",
        "Add a ping or ethmonitor resource with a location rule",
        _MANUAL,
        _report_cib("address-without-link-monitor"),
    ),
    Rule(
        "fail-counts",
        "medium",
        "Old failures still count",
        "At migration-threshold, the resource may not run on that node",
        "Run crm_resource --cleanup, and set failure-timeout",
        _MANUAL,
        _report_cib("fail-counts"),
    ),
    Rule(
        "resource-unhealthy",
        "high",
        "A resource does not run as Pacemaker wants",
        "Clients are not served, or two nodes answer",
        "Repair the cause, and run crm_resource --cleanup",
        _MANUAL,
        _check_resources,
        is_transient=True,
    ),
    Rule(
        "resource-cannot-start",
        "high",
        "A node lacks what a resource needs",
        "The takeover fails on that node",
        "Install the unit or the agent there, or correct the interface",
        _MANUAL,
        _check_prerequisites,
    ),
    Rule(
        "agent-cannot-run",
        "high",
        "A resource, a fence device or an alert lacks a file",
        "The takeover, the fencing or the alert fails on that node",
        "Copy the file there, or install the agent",
        _MANUAL,
        _check_files,
    ),
    Rule(
        "service-cannot-start",
        "high",
        "A service would not start on a standby node",
        "The takeover fails on that node",
        "Give it the files of the node that serves",
        "the service's own test",
        _check_service_configs,
    ),
    Rule(
        "no-takeover",
        "high",
        "No other node would take a resource over",
        "The service ends with its node",
        "See crm_mon -1 --include=bans,failcounts, and remove what keeps it off the others",
        "crm_simulate(8)",
        _check_takeover,
    ),
)
