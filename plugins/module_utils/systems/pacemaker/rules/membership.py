# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the running corosync: members, quorum and links."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, Level, Value
from ....catalogue.rule import Rule
from ..config.corosync import qdevice
from ..config.corosync.changes import compare_keys
from ..config.corosync.options import count_device_votes, has_quorum
from ..config.corosync.parser import get_link_port, index_nodes
from ..config.layout import get_config_path
from ..config.nodes import advise_confirm, is_online, list_awaited_nodes, list_expected_nodes
from ..types import PacemakerFacts, PacemakerRule, State
from .files import MANUAL
from .node import OnEachNode, list_running_states, name_hosts


def _find_missing_quorum(state: State) -> Iterator[Finding]:
    """Yield why the part of the cluster that a node is in runs nothing."""
    if awaited := list_awaited_nodes(state):
        names = " and ".join(awaited)
        confirm = "; ".join(f"stonith_admin --confirm {name}" for name in awaited)
        # No command to paste: it is safe only after a look at the other node.
        yield Finding(
            "",
            f"no quorum, so nothing runs: corosync has not seen {names} since its start, and waits (wait_for_all)",
            remedy=f"Start {names}, or repair the network. To go on alone, make sure that {names} is switched off. "
            f"Then run here: '{confirm}; corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'",
        )
    elif not state["quorate"]:
        offline = [name for name, node in state["nodes"].items() if not node["online"]]
        without = f" without {' and '.join(offline)}" if offline else ""
        yield Finding("", f"this part of the cluster has no quorum{without}")
    if not state["dc"]:
        yield Finding("", "no node has been elected as coordinator (DC)", subject="dc")


def _check_quorum(facts: PacemakerFacts) -> Iterator[Finding]:
    """A node that is cut off from a part with quorum is a lost standby. Clients are served."""
    is_served = any(state["quorate"] for state in facts.runtimes.values())
    for finding in QUORUM_CHECK(facts):
        yield replace(finding, stake="failover" if is_served else None)


_NO_QUORUM: PacemakerRule = Rule(
    "no-quorum",
    "high",
    "service",
    needs=["runtime"],
    check=_check_quorum,
    title="A node has no quorum",
    consequence="It runs no resources, and takes none over",
    remedy="Start the other nodes, or repair the network between them",
    source="votequorum(5)",
    is_transient=True,
)


def _find_missing_nodes(state: State) -> Iterator[Finding]:
    for name in list_expected_nodes(state):
        node = state["nodes"].get(name)
        if node is None:
            condition = "not a member"
        elif node["unclean"]:
            condition = "unclean: it failed and has not been fenced"
        elif node["pending"]:
            condition = "joining"
        elif not node["online"]:
            condition = "offline"
        else:
            continue
        # The rule too-many-votes-expected says which node must not follow it.
        yield Finding("", f"node {name} is {condition}", subject=name, critical_hosts=())


_NODE_OFFLINE: PacemakerRule = Rule(
    "node-offline",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("nodes", _find_missing_nodes, is_for_cluster=True),
    title="A node is not online",
    consequence="It cannot take over",
    remedy="Start it. If it is down on purpose, name it in pacemaker_absent_members",
    source=MANUAL,
    is_transient=True,
)


def _find_unclean_absent_nodes(state: State) -> Iterator[Finding]:
    expected = list_expected_nodes(state)
    for name, node in state["nodes"].items():
        if node["unclean"] and name not in expected:
            yield Finding("", f"{name} may still run resources", subject=name, remedy=advise_confirm(name))


_ABSENT_NODE_NOT_FENCED: PacemakerRule = Rule(
    "absent-node-not-fenced",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("fencing", _find_unclean_absent_nodes, is_for_cluster=True),
    title="An absent node was lost, and not fenced",
    consequence="The cluster waits, and takes nothing over from it",
    remedy="Switch it off, and confirm that with stonith_admin --confirm",
    source="stonith_admin(8)",
    is_transient=True,
)


def _find_missing_daemons(state: State) -> Iterator[Finding]:
    # systemd restarts pacemakerd, which adopts the running daemons and starts the missing ones
    # Before systemd 252 the option has no m. Later versions accept both.
    command = f"systemctl kill --kill-who=main --signal=KILL {state['layout']['services']['pacemaker']}"
    for name in state["missing_daemons"]:
        yield Finding("", f"{name} does not run, and pacemakerd will not restart it", subject=name, command=command)


_DAEMON_MISSING: PacemakerRule = Rule(
    "daemon-missing",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("nodes", _find_missing_daemons),
    title="A daemon of Pacemaker does not run",
    consequence="The node looks healthy, and hangs at its next stop",
    remedy="Restart pacemakerd alone",
    source="pacemakerd(8)",
    is_transient=True,
)


def _describe_links(state: State, *, to_online: bool) -> Iterator[Finding]:
    keys = state["corosync"]["loaded"]
    nodes = index_nodes(keys)
    expected = list_expected_nodes(state)
    for link, node_id in state["corosync"]["links_down"]:
        node = nodes.get(node_id)
        if node and node.name in expected and is_online(state, node.name) == to_online:
            yield Finding(
                "",
                f"corosync cannot reach {node.name} on link {link} ({node.addresses.get(link)}, port "
                f"{get_link_port(keys, link)})",
                subject=f"{node.name}/{link}",
                command="corosync-cfgtool -s",
                critical_hosts=(),
                remedy=""
                if to_online
                else f"Check that corosync runs on {node.name}, then the network and the firewall",
            )


def _find_broken_links(state: State) -> Iterator[Finding]:
    return _describe_links(state, to_online=True)


_LINK_DOWN: PacemakerRule = Rule(
    "link-down",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("corosync", _find_broken_links),
    title="A link of corosync is down",
    consequence="The loss of the other link splits the cluster",
    remedy="Check the cable, the address and the firewall of that link",
    source="corosync-cfgtool(8)",
    is_transient=True,
)


def find_unreachable_nodes(state: State) -> Iterator[Finding]:
    """Yield the links to the nodes that are missing. They are the cause."""
    return _describe_links(state, to_online=False)


_NODE_UNREACHABLE: PacemakerRule = Rule(
    "node-unreachable",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("nodes", find_unreachable_nodes),
    title="corosync does not reach a node",
    consequence="That node cannot join",
    remedy="Check corosync there, then the network and the firewall",
    source="corosync-cfgtool(8)",
    is_transient=True,
)


def _find_unloaded_settings(state: State) -> Iterator[Finding]:
    """If the role has written the file, a change is not finished, and the nodes may not agree after a restart."""
    corosync = state["corosync"]
    file = corosync["file"]
    path = get_config_path(state["layout"])
    level: Level = "high" if file["is_managed"] else "medium"
    if file["error"]:
        text = f"corosync.conf is damaged, so corosync would not start again: {file['error']}"
        yield Finding("", text, path, level=level, critical_hosts=(), remedy="Correct that line")
    elif file["keys"] or file["is_managed"]:
        for key, difference in compare_keys(corosync["loaded"], file["keys"], file["secret_keys"]).items():
            text = f"corosync has not loaded corosync.conf: {difference}"
            yield Finding("", text, path, key, level=level, critical_hosts=())


_CONFIG_NOT_LOADED: PacemakerRule = Rule(
    "config-not-loaded",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("corosync", _find_unloaded_settings),
    title="corosync runs with other settings than its file has",
    consequence="The next start brings settings that were never tested",
    remedy="Make the file equal on all nodes, and run corosync-cfgtool -R",
    source="Trento 53D035",
)


def _list_voting_ids(state: State) -> set[int]:
    """A node also votes while only its Pacemaker is stopped. Then a link to it is connected."""
    down = state["corosync"]["links_down"]
    # With udp and udpu, corosync does not show its links.
    return {
        node_id
        for node_id, node in index_nodes(state["corosync"]["loaded"]).items()
        if is_online(state, node.name) or (down and any([link, node_id] not in down for link in node.addresses))
    }


def _list_critical_nodes(state: State, voting: Collection[int]) -> list[str]:
    """Return the nodes without which the others have no quorum."""
    keys = state["corosync"]["loaded"]
    has_vote = "Connected" in state["corosync"]["device"]
    return [
        node.name
        for node_id, node in index_nodes(keys).items()
        if node_id in voting and not has_quorum(keys, set(voting) - {node_id}, has_device_vote=has_vote)
    ]


def _find_silent_device(state: State) -> Iterator[Finding]:
    keys = state["corosync"]["loaded"]
    if not qdevice.has_device(keys) or "Connected" in state["corosync"]["device"]:
        return
    server = f"{keys.get('quorum.device.net.host')}, TCP port {keys.get('quorum.device.net.port', 5403)}"
    manual_stop = state["stopped_helpers"].get("qdevice")
    yield Finding(
        "",
        manual_stop or f"the quorum device ({server}) is not connected",
        command="" if manual_stop else "corosync-qdevice-tool -s",
        is_intended=bool(manual_stop),
        critical_hosts=_list_critical_nodes(state, _list_voting_ids(state)),
        remedy="Until then its vote is missing" if manual_stop else "",
    )


_QUORUM_DEVICE_UNUSABLE: PacemakerRule = Rule(
    "quorum-device-unusable",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("device", _find_silent_device),
    title="The quorum device is not connected",
    consequence="Its vote is missing when a node fails",
    remedy="Check corosync-qnetd there, and the firewall",
    source="corosync-qdevice(8)",
    is_transient=True,
)


def _check_votes(facts: PacemakerFacts) -> Iterator[Finding]:
    states = [state for state in list_running_states(facts).values() if state["corosync"]["expected_votes"]]
    if not states:
        return
    best = max(states, key=lambda state: sum(node["online"] for node in state["nodes"].values()))
    keys = best["corosync"]["loaded"]
    nodes = index_nodes(keys)
    voting = _list_voting_ids(best).union(state["corosync"]["id"] for state in facts.runtimes.values())
    votes = sum(node.votes for node_id, node in nodes.items() if node_id in voting)
    online = [name for name, node in best["nodes"].items() if node["online"]]
    votes = (votes or len(online)) + count_device_votes(keys)
    expected_votes = best["corosync"]["expected_votes"]
    if expected_votes <= votes:
        return
    missing = [node.name for node_id, node in nodes.items() if node_id not in voting]
    if missing:
        critical = _list_critical_nodes(best, voting)
    else:
        critical = [node.name for node in nodes.values() if 2 * (votes - node.votes) <= expected_votes]
    finding = Finding(
        "",
        f"{expected_votes} votes are expected, and {votes} are there",
        command="corosync-quorumtool -s",
        is_intended=bool(missing) and set(missing).isdisjoint(list_expected_nodes(best)),
        critical_hosts=critical,
        level=None if critical else "medium",
    )
    yield name_hosts(facts, finding)


_TOO_MANY_VOTES_EXPECTED: PacemakerRule = Rule(
    "too-many-votes-expected",
    "high",
    "failover",
    needs=["files", "runtime"],
    check=_check_votes,
    title="corosync expects votes of nodes that are not there",
    consequence="The quorum is lost earlier than the number of nodes suggests",
    remedy="Start the missing nodes, or remove them and expected_votes from corosync.conf",
    source="votequorum(5)",
    is_transient=True,
)


def _check_coordinators(facts: PacemakerFacts) -> Iterator[Finding]:
    states = {host: state for host, state in facts.runtimes.items() if state["running"]}
    values = [Value(member=host, value=state["dc"], location="") for host, state in states.items()]
    if len({entry["value"] for entry in values}) > 1:
        yield Finding("", "the nodes are not one cluster: they follow different coordinators (DC)", values=values)


_CLUSTER_SPLIT: PacemakerRule = Rule(
    "cluster-split",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_coordinators,
    title="The nodes are not one cluster",
    consequence="Each part decides alone, or waits",
    remedy="Repair the network between them, and compare their corosync.conf and key",
    source=MANUAL,
    is_transient=True,
)


def _check_pcsd(facts: PacemakerFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        if manual_stop := state["stopped_helpers"].get("pcsd"):
            yield Finding(host, manual_stop, is_intended=True)


_PCSD_STOPPED: PacemakerRule = Rule(
    "pcsd-stopped",
    "medium",
    "upkeep",
    needs=["runtime"],
    check=_check_pcsd,
    title="An operator has stopped pcsd",
    consequence="pcs cannot manage that node from another one",
    remedy="A run leaves it alone",
    source="pcsd(8)",
)


QUORUM_CHECK = OnEachNode("nodes", _find_missing_quorum)


RULES: Sequence[PacemakerRule] = (
    _NO_QUORUM,
    _CLUSTER_SPLIT,
    _NODE_OFFLINE,
    _NODE_UNREACHABLE,
    _ABSENT_NODE_NOT_FENCED,
    _DAEMON_MISSING,
    _TOO_MANY_VOTES_EXPECTED,
    _LINK_DOWN,
    _CONFIG_NOT_LOADED,
    _QUORUM_DEVICE_UNUSABLE,
    _PCSD_STOPPED,
)
