# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the settings of corosync.conf that work, and are a risk."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ....pipeline.errors import find_nearest
from ..config.corosync import qdevice
from ..config.corosync.changes import COMPARED_SECTIONS
from ..config.corosync.options import find_node_line, is_known_key, is_option_enabled, list_section_options
from ..config.corosync.parser import get_number, list_nodes
from ..config.nodes import get_own_name
from ..types import Files, PacemakerFacts, PacemakerRule
from .files import InCorosyncConf, find_newest_cib, report_line

_SHORTEST_TOKEN_MS = 1000


def _check_link_count(facts: PacemakerFacts) -> Iterator[Finding]:
    cib = find_newest_cib(facts)
    for host, files in facts.files.items():
        nodes = [node for _id, node in list_nodes(files.corosync.keys)]
        if len(nodes) < 2 or len(nodes[0].addresses) != 1:
            continue
        line = find_node_line(files.corosync, nodes[0], "ring")
        text = "there is one link, so one cable or switch can split the cluster"
        finding = report_line(files, line, "", text, "Add a link on another network", variable="pacemaker_addresses")
        if cib and cib["has_unfenced_storage"]:
            finding = replace(
                finding, text=f"{text}. Both halves then write to the storage", level="high", stake="data"
            )
        yield replace(finding, host=host)


_SINGLE_LINK: PacemakerRule = Rule(
    "single-link",
    "medium",
    "failover",
    needs=["files"],
    check=_check_link_count,
    title="corosync has one link",
    consequence="One cable or switch splits the cluster, unless the network itself is redundant",
    remedy="Add ring1_addr on another network",
    source="corosync.conf(5)",
)


def _check_two_nodes(facts: PacemakerFacts) -> Iterator[Finding]:
    cib = find_newest_cib(facts)
    for host, files in facts.files.items():
        keys = files.corosync.keys
        is_two_node = is_option_enabled(keys, "quorum.two_node")
        has_tie_breaker = is_two_node or is_option_enabled(keys, "quorum.auto_tie_breaker") or qdevice.has_device(keys)
        votes = [node.votes for _id, node in list_nodes(keys)]
        if len(votes) == 2 and votes[0] == votes[1] and not has_tie_breaker:
            line = files.corosync.find_line("quorum.")
            text = "if one of the two nodes fails, the other has no quorum"
            finding = report_line(
                files, line, "two_node", text, "Set two_node, or add a quorum device", variable="pacemaker_quorum"
            )
            if cib and cib["ignores_quorum"]:
                # Before corosync 2, this was the way to build a pair. It does fail over.
                yield replace(finding, host=host, level="medium")
            else:
                yield replace(finding, host=host, critical_hosts=facts.hosts)
        if is_two_node and not get_number(keys, "quorum.wait_for_all", 1):
            line = files.corosync.find_line("quorum.wait_for_all")
            text = "without wait_for_all, a fenced node that boots during a split fences the other one"
            finding = report_line(files, line, "wait_for_all", text, "Enable it", variable="pacemaker_quorum")
            yield replace(finding, host=host, stake="data")


_TWO_NODE_QUORUM: PacemakerRule = Rule(
    "two-node-quorum",
    "high",
    "failover",
    needs=["files"],
    check=_check_two_nodes,
    title="Two nodes lack two_node or wait_for_all",
    consequence="The loss of one node stops both, or both start alone",
    remedy="Set two_node: 1 and leave wait_for_all on, or add a quorum device",
    source="votequorum(5)",
)


def _check_qnetd_host(facts: PacemakerFacts) -> Iterator[Finding]:
    hosts = {get_own_name(state): host for host, state in facts.runtimes.items()}
    for host, files in facts.files.items():
        server = files.corosync.keys.get("quorum.device.net.host")
        for _id, node in list_nodes(files.corosync.keys):
            if server in (node.name, *node.addresses.values()):
                line = files.corosync.find_line("quorum.device.net.host")
                text = f"qnetd runs on the member {node.name}, so its vote is lost with that node"
                finding = report_line(files, line, node.name, text, "Use a third host", variable="pacemaker_qdevice")
                yield replace(finding, host=host, critical_hosts=[hosts.get(node.name, node.name)])


_QUORUM_DEVICE_ON_MEMBER: PacemakerRule = Rule(
    "quorum-device-on-member",
    "high",
    "failover",
    needs=["files"],
    check=_check_qnetd_host,
    title="The quorum device runs on a member",
    consequence="Its vote is missing when that node fails",
    remedy="Run corosync-qnetd on a third host",
    source="corosync-qdevice(8)",
)


def _check_token_timeout(files: Files) -> Iterator[Finding]:
    if get_number(files.corosync.keys, "totem.token", _SHORTEST_TOKEN_MS) < _SHORTEST_TOKEN_MS:
        text = f"with a token below {_SHORTEST_TOKEN_MS} ms, a node that is only busy can be fenced"
        yield report_line(
            files, files.corosync.find_line("totem.token"), "", text, "Raise it", variable="pacemaker_totem"
        )


_SHORT_TOKEN: PacemakerRule = Rule(
    "short-token",
    "medium",
    "upkeep",
    needs=["files"],
    check=InCorosyncConf([_check_token_timeout]),
    title="The token timeout is very short",
    consequence="A node that is only busy is fenced",
    remedy="Set token to 3000 or more",
    source="corosync.conf(5)",
)


def _check_unknown_options(files: Files) -> Iterator[Finding]:
    for key in files.corosync.keys:
        if key.startswith(COMPARED_SECTIONS) and not is_known_key(key):
            nearest = find_nearest(key.rpartition(".")[2], list_section_options(key))
            remedy = f"Did you mean {nearest}?" if nearest else ""
            text = f"corosync 3.1 has no option {key}, and ignores it"
            yield report_line(files, files.corosync.find_line(key), key, text, remedy)


_UNKNOWN_OPTION: PacemakerRule = Rule(
    "unknown-option",
    "medium",
    "upkeep",
    needs=["files"],
    check=InCorosyncConf([_check_unknown_options]),
    title="corosync.conf has an option that corosync does not know",
    consequence="The setting has no effect, and corosync says nothing",
    remedy="Check its name and its section",
    source="corosync.conf(5)",
)


RULES: Sequence[PacemakerRule] = (
    _TWO_NODE_QUORUM,
    _QUORUM_DEVICE_ON_MEMBER,
    _SINGLE_LINK,
    _SHORT_TOKEN,
    _UNKNOWN_OPTION,
)
