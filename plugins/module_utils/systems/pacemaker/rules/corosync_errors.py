# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the settings of corosync.conf with which a cluster cannot work."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..config.corosync import qdevice, timers
from ..config.corosync.options import count_device_votes, find_node_line, get_crypto, get_transport, is_option_enabled
from ..config.corosync.parser import (
    MAX_LINKS,
    CorosyncNode,
    get_declared_link,
    get_effective_link,
    get_number,
    list_nodes,
    parse_number,
)
from ..types import Files, PacemakerRule
from .files import InCorosyncConf, report_line

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")

_NAME_HINT = "Use letters, digits, '.', '-' and '_'"

#: options of votequorum that a quorum device replaces
_CONFLICTS_WITH_DEVICE = (
    "two_node",
    "auto_tie_breaker",
    "auto_tie_breaker_node",
    "last_man_standing",
    "last_man_standing_window",
)

#: option -> the option that enables it
_DEPENDENT_OPTIONS = {"auto_tie_breaker_node": "auto_tie_breaker", "last_man_standing_window": "last_man_standing"}


def _check_totem(files: Files) -> Iterator[Finding]:
    config = files.corosync
    keys = config.keys
    name = keys.get("totem.cluster_name", "")
    if not _NAME.fullmatch(name):
        line = config.find_line("totem.cluster_name")
        text = f"invalid cluster_name {name!r}"
        yield report_line(files, line, "cluster_name", text, _NAME_HINT, variable="pacemaker_cluster_name")
    cipher, digest = get_crypto(keys)
    line = config.find_line("totem.crypto_") or config.find_line("totem.secauth")
    if get_transport(keys) != "knet" and (cipher, digest) != ("none", "none"):
        text = f"{get_transport(keys)} neither signs nor encrypts"
        yield report_line(files, line, "transport", text, "Use knet", variable="pacemaker_transport")
    if cipher != "none" and digest == "none":
        text = f"crypto_cipher {cipher} needs a crypto_hash"
        yield report_line(files, line, "crypto_hash", text, variable="pacemaker_crypto_hash")
    totem = {name: parse_number(str(value)) for name, value in timers.select_totem(keys).items()}
    node_count = len(list_nodes(keys))
    consensus = totem.get("consensus")
    token = timers.compute_token_timeout(totem, node_count)
    minimum = -(-token * 6 // 5)
    if consensus is not None and consensus < minimum:
        line = config.find_line("totem.consensus")
        text = f"consensus is {consensus} ms, less than 1.2 times the token timeout of {node_count} nodes ({token} ms)"
        yield report_line(files, line, "consensus", text, f"Set it to at least {minimum}", variable="pacemaker_totem")


def _check_nodelist(files: Files) -> Iterator[Finding]:
    if not list_nodes(files.corosync.keys):
        yield report_line(files, 0, "nodelist", "there is no nodelist", "Add a section 'node' for each member")
    for section in files.corosync.root.find_sections("nodelist")[1:]:
        text = "this nodelist overwrites the first one"
        yield report_line(files, section.line, "nodelist", text, "Put all nodes into one nodelist")


def _check_nodes(files: Files) -> Iterator[Finding]:
    config = files.corosync
    nodes = list_nodes(config.keys)
    for node_id, node in nodes:
        line = find_node_line(config, node)
        name = node.name
        first = nodes[0][1]
        if not _NAME.fullmatch(name):
            name_line = find_node_line(config, node, "name")
            yield report_line(
                files, name_line, "name", f"invalid node name {name!r}", _NAME_HINT, variable="pacemaker_node_name"
            )
        has_explicit_id = f"nodelist.node.{node.position}.nodeid" in config.keys
        if node_id is None or node_id < 0 or (get_transport(config.keys) == "knet" and not has_explicit_id):
            yield report_line(files, line, name, f"{name} needs a nodeid greater than 0", variable="pacemaker_node_id")
        if node.votes < 0:
            votes_line = find_node_line(config, node, "quorum_votes")
            text = f"quorum_votes of {name} must not be negative"
            yield report_line(files, votes_line, name, text, variable="pacemaker_votes")
        if not node.addresses:
            yield report_line(
                files, line, name, f"{name} has no address", "Add ring0_addr", variable="pacemaker_addresses"
            )
        elif node.addresses.keys() != first.addresses.keys():
            text = f"{name} has the links {_format_links(node)}, but {first.name} has {_format_links(first)}"
            yield report_line(
                files, line, name, text, "Give each node one address for each link", variable="pacemaker_addresses"
            )


def _format_links(node: CorosyncNode) -> str:
    return ", ".join(map(str, node.addresses)) or "none"


def _check_node_uniqueness(files: Files) -> Iterator[Finding]:
    config = files.corosync
    first_lines: dict[tuple[str, object], int] = {}
    for node_id, node in list_nodes(config.keys):
        settings: list[tuple[str, object, str, str]] = [("name", node.name, "name", "pacemaker_node_name")]
        if node_id is not None:
            settings.append(("nodeid", node_id, "nodeid", "pacemaker_node_id"))
        for link, address in node.addresses.items():
            settings.append(("address", address, f"ring{link}_addr", "pacemaker_addresses"))
        for kind, value, option, variable in settings:
            line = find_node_line(config, node, option)
            if (kind, value) in first_lines:
                text = f"the {kind} {value} is already used in line {first_lines[kind, value]}"
                yield report_line(files, line, str(value), text, "Change one of them", variable=variable)
            first_lines.setdefault((kind, value), line)


def _check_links(files: Files) -> Iterator[Finding]:
    config = files.corosync
    transport = get_transport(config.keys)
    links = {link for _id, node in list_nodes(config.keys) for link in node.addresses}
    limit = MAX_LINKS if transport == "knet" else 1
    if max(links, default=0) >= limit:
        option = f"ring{max(links)}_addr"
        line = config.find_line(f"nodelist.node.0.{option}")
        text = f"{transport} has at most {limit} link{'s' if limit > 1 else ''}, so {option} cannot work"
        yield report_line(files, line, option, text, variable="pacemaker_addresses")
    links_with_section = set()
    for section in config.root.find_sections("totem", "interface"):
        link = get_declared_link(section)
        subject = f"link{link}"
        if link != get_effective_link(section):
            text = "corosync 3 ignores ringnumber, and applies this section to link 0"
            yield report_line(files, section.options["ringnumber"].line, subject, text, f"Write 'linknumber: {link}'")
        if link not in links:
            text = f"there is no link {link}: no node has ring{link}_addr"
            yield report_line(files, section.line, subject, text, variable="pacemaker_links")
        if link in links_with_section:
            text = f"link {link} has two interface sections"
            yield report_line(files, section.line, subject, text, "Merge them", variable="pacemaker_links")
        links_with_section.add(link)
        for name, setting in section.options.items():
            if transport != "knet" and name.startswith("knet_"):
                text = f"{name} has no effect with {transport}"
                yield report_line(files, setting.line, name, text, "Remove it", variable="pacemaker_links")


def _check_quorum(files: Files) -> Iterator[Finding]:
    config = files.corosync
    keys = config.keys
    nodes = [node for _id, node in list_nodes(keys)]

    def report(option: str, text: str, remedy: str = "Remove it") -> Finding:
        line = config.find_line(f"quorum.{option}")
        return report_line(files, line, option, f"{option} {text}", remedy, variable="pacemaker_quorum")

    if keys.get("quorum.provider") != "corosync_votequorum":
        text = "Pacemaker needs 'provider: corosync_votequorum' in the section quorum"
        yield report_line(files, config.find_line("quorum."), "provider", text)
    if is_option_enabled(keys, "quorum.two_node"):
        if len(nodes) != 2:
            yield report("two_node", f"is for two nodes, and there are {len(nodes)}")
        if is_option_enabled(keys, "quorum.auto_tie_breaker"):
            yield report("auto_tie_breaker", "cannot be used together with two_node", "Remove one of them")
    for option, switch in _DEPENDENT_OPTIONS.items():
        if f"quorum.{option}" in keys and not is_option_enabled(keys, f"quorum.{switch}"):
            yield report(option, f"has no effect without {switch}", "Enable that, or remove it")
    for option in _CONFLICTS_WITH_DEVICE:
        if qdevice.has_device(keys) and is_option_enabled(keys, f"quorum.{option}"):
            yield report(option, "cannot be used together with a quorum device")
    total = sum(node.votes for node in nodes) + count_device_votes(keys)
    if get_number(keys, "quorum.expected_votes", total) != total:
        yield report("expected_votes", f"differs from the {total} votes of the cluster, so quorum is wrong")


def _check_quorum_device(files: Files) -> Iterator[Finding]:
    keys = files.corosync.keys
    line = files.corosync.find_line("quorum.device.")
    if not qdevice.has_device(keys):
        return
    if not keys.get("quorum.device.net.host"):
        text = "the quorum device has no host"
        yield report_line(files, line, "host", text, "Set the address of qnetd", variable="pacemaker_qdevice")
    if qdevice.get_algorithm(keys) == "ffsplit" and any(node.votes != 1 for _id, node in list_nodes(keys)):
        text = "the algorithm ffsplit needs one vote for each node"
        yield report_line(files, line, "algorithm", text, variable="pacemaker_votes")


def _build_rule(name: str, title: str, source: str, *checks: Callable[[Files], Iterator[Finding]]) -> PacemakerRule:
    return Rule(
        name,
        "medium",
        "upkeep",
        needs=["files"],
        check=InCorosyncConf(checks, is_error=True),
        title=title,
        consequence="corosync does not start, or works in another way than the file says",
        remedy="Correct that line on all nodes",
        source=source,
    )


RULES: Sequence[PacemakerRule] = (
    _build_rule("invalid-totem", "The section totem has an invalid setting", "corosync.conf(5)", _check_totem),
    _build_rule("invalid-node", "The nodelist is invalid", "corosync.conf(5)", _check_nodelist, _check_nodes),
    _build_rule(
        "node-listed-twice", "Two nodes have one name, id or address", "corosync.conf(5)", _check_node_uniqueness
    ),
    _build_rule("invalid-link", "A link of corosync is invalid", "corosync.conf(5)", _check_links),
    _build_rule("contradictory-quorum", "Options of the quorum contradict each other", "votequorum(5)", _check_quorum),
    _build_rule("invalid-quorum-device", "The quorum device is invalid", "corosync-qdevice(8)", _check_quorum_device),
)
