# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the three files of all nodes. They see the parsed text, so they hold for any template."""

from __future__ import annotations

import dataclasses
import ipaddress
import itertools
from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from ...daemon.config.authkeys import parse_authkeys
from ...daemon.config.diagnostics import Diagnostic, PositionKey, Severity
from ...daemon.config.fingerprint import hash_files
from ...daemon.config.ha_cf import parse_ha_cf
from ...daemon.config.haresources import parse_haresources
from ...daemon.config.model import Configuration, Mcast, Ucast
from ...daemon.config.text import split_lines
from ...pipeline.errors import group_by_message
from ...pipeline.templates import RenderedFile, format_location
from ...pipeline.types import Findings
from . import links
from .types import HeartbeatCluster
from .values import describe_member

#: Directives that may differ between the nodes, and those that rules of their own compare.
_PER_NODE_DIRECTIVES = (
    "ucast", "ucast6", "bcast", "mcast", "mcast6", "serial", "baud", "logfile", "debugfile", "logfacility", "debug",
    "env", "respawn", "failfast", "realtime", "rtprio", "watchdog", "stonith", "stonith_host",
)  # fmt: skip


@dataclasses.dataclass(frozen=True)
class ParsedNode:
    """The files of one node, without errors."""

    files: Mapping[str, RenderedFile]
    configuration: Configuration
    #: what stands in the files -> its line
    lines: Mapping[PositionKey, int]
    #: the addresses at which the other nodes can reach it
    addresses: Collection[str]

    def locate(self, name: str, line: int = 0) -> str:
        """Return the start of a message about one of its files."""
        return format_location(self.files[name], line)


def check_configs(cluster: HeartbeatCluster) -> Findings:
    """Return what is wrong in the rendered files, and between those of different nodes."""
    nodes: dict[str, ParsedNode] = {}
    errors: dict[str, list[str]] = {}
    for host, config in cluster.configs.items():
        if config["rendered"]:
            node, errors[host] = _parse_node(cluster, host)
            nodes.update({host: node} if node else {})
    if any(errors.values()):
        return Findings(group_by_message(errors))
    warnings: dict[str, list[str]] = {host: [] for host in nodes}
    for host, node in nodes.items():
        errors[host] += check_firewall(node, cluster.params[host]["open_ports"])
        warnings[host] += [f"{node.locate('ha.cf')}: {risk}" for risk in list_risks(node.configuration)]
        first_host = next(iter(nodes))
        errors[host] += check_shared_settings(node, first_host, nodes[first_host])
    for (host, node), (peer_host, peer) in itertools.permutations(nodes.items(), 2):
        errors[host] += check_key(node, peer_host, peer)
        reach = check_reach(node, peer_host, peer)
        errors[host] += reach.errors
        warnings[host] += reach.warnings
    return Findings(group_by_message(errors), group_by_message(warnings))


def describe_diagnostic(diagnostic: Diagnostic, files: Mapping[str, RenderedFile]) -> str:
    """Return a message of the daemon's parser. For a rendered file, it names the template."""
    file = files.get(diagnostic.file.rpartition("/")[2])
    if file is None:
        return str(diagnostic)
    suggestion = f" (did you mean '{diagnostic.nearest}'?)" if diagnostic.nearest else ""
    return f"{format_location(file, diagnostic.line)}: {diagnostic.message}{suggestion}"


def _parse_node(cluster: HeartbeatCluster, host: str) -> tuple[Optional[ParsedNode], list[str]]:
    """Return the parsed files of a host, or None and the errors of the daemon's parser."""
    config = cluster.configs[host]
    files = config["rendered"]
    ha_cf = parse_ha_cf(files["ha.cf"]["text"], node_name=config["node_name"])
    authkeys = parse_authkeys(files["authkeys"]["text"])
    haresources = parse_haresources(files["haresources"]["text"], ha_cf.draft.nodes)
    diagnostics = [*ha_cf.diagnostics, *authkeys.diagnostics, *haresources.diagnostics]
    errors = [describe_diagnostic(entry, files) for entry in diagnostics if entry.severity is Severity.ERROR]
    if errors or ha_cf.settings is None or authkeys.keyring is None:
        return None, [*errors, *_list_variable_hints(errors)]
    configuration = Configuration(ha_cf.settings, authkeys.keyring, haresources.groups)
    places = {**ha_cf.positions, **authkeys.positions, **haresources.positions}
    member = describe_member(cluster, host)
    vips = [address.ip for group in configuration.groups for address in group.addresses()]
    addresses = [address for _device, address in links.list_own_addresses(member, vips)]
    lines = {key: place[1] for key, place in places.items()}
    return ParsedNode(files, configuration, lines, [*addresses, *member.link_addresses.values()]), []


def _list_variable_hints(errors: Collection[str]) -> Iterator[str]:
    """Yield which variables to correct, for errors in files from the role's own templates."""
    for name, source in (("haresources", "heartbeat_vip_groups"), ("ha.cf", "your heartbeat_* variables")):
        if any(f"(rendered from {name}.j2)" in error for error in errors):
            yield f"The role writes {name} from {source}. Correct it there, not on the nodes"


def check_shared_settings(node: ParsedNode, other_host: str, other: ParsedNode) -> list[str]:
    """Return an error if members, timers, ports, keys or groups differ. The nodes would disagree in a failover."""
    own_hashes = hash_files(node.configuration)
    other_hashes = hash_files(other.configuration)
    errors = []
    for name in own_hashes:
        if own_hashes[name] == other_hashes[name]:
            continue
        line, detail = _find_difference(name, node.files[name]["text"], other.files[name]["text"])
        errors.append(
            f"{node.locate(name, line)}: differs from the file of {other_host}{detail}. Make it equal on all members"
            + (". Only links, logging, respawn lines, fence devices and the watchdog may differ" * (name == "ha.cf"))
        )
    return errors


def _find_difference(name: str, text: str, other_text: str) -> tuple[int, str]:
    """Return the first line that the other file lacks, and words for the message. Line 0 if there is none."""

    def read_lines(content: str) -> dict[tuple[str, ...], int]:
        numbers = {tuple(word.text for word in line.words()): line.number for line in split_lines(content)}
        return {words: number for words, number in numbers.items() if words and words[0] not in _PER_NODE_DIRECTIVES}

    own = read_lines(text)
    other = read_lines(other_text)
    # The lines of the other two files may contain secrets.
    is_shown = name == "ha.cf"
    for words, number in own.items():
        if words not in other:
            return number, f", which does not have '{' '.join(words)}'" * is_shown
    missing = next((words for words in other if words not in own), None)
    return 0, f", which also has '{' '.join(missing)}'" if missing and is_shown else ""


def check_key(node: ParsedNode, peer_host: str, peer: ParsedNode) -> list[str]:
    """Return an error if the peer lacks the signing key. It would drop all messages, and both would take the VIPs."""
    key = node.configuration.keyring.signing_key()
    if peer.configuration.keyring.key(key.id) == key:
        return []
    place = node.locate("authkeys", node.lines["key", str(key.id)])
    return [f"{place}: signs with key {key.id}, but {peer_host} does not have the same key. Give all members the same"]


def check_reach(node: ParsedNode, peer_host: str, peer: ParsedNode) -> Findings:
    """Check that a link leads to the peer. The usual mistake is one file with ``ucast`` for all nodes."""
    settings = node.configuration.settings
    targets = [medium.address for medium in settings.media if isinstance(medium, Ucast)]
    groups = {medium.group for medium in settings.media if isinstance(medium, Mcast)}
    peer_groups = {medium.group for medium in peer.configuration.settings.media if isinstance(medium, Mcast)}
    has_broadcast = any(not isinstance(medium, (Ucast, Mcast)) for medium in settings.media)
    if has_broadcast or settings.serials or groups & peer_groups or set(targets) & set(peer.addresses):
        return Findings()
    place = node.locate("ha.cf", _find_first_link(node.files["ha.cf"]["text"]))
    foreign_targets = [target for target in targets if target not in node.addresses]
    if not foreign_targets:
        return Findings(
            errors=[
                f"{place}: no link leads to {peer_host}, so both nodes would take the addresses. Add a ucast line "
                f"with an address of {peer_host}, or use the same multicast group on both"
            ]
        )
    # Behind NAT, or with a host name, the address of a peer is on none of its interfaces.
    addresses = [target for target in foreign_targets if _is_address(target)]
    reason = f"it has none of the addresses {', '.join(addresses)}" if addresses else "the links have host names"
    return Findings(warnings=[f"{place}: not checked whether a link leads to {peer_host}, because {reason}"])


def _is_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def _find_first_link(ha_cf: str) -> int:
    link_lines = (line for line in split_lines(ha_cf) if line.words() and "cast" in line.words()[0].text)
    return next((line.number for line in link_lines), 0)


def check_firewall(node: ParsedNode, open_ports: Optional[Collection[str]]) -> list[str]:
    """Return an error for each port of a link that the firewall of the role node does not open."""
    if open_ports is None:
        return []
    ranges = [[int(number) for number in port.split("-") if number.isdigit()] for port in open_ports]
    ports = sorted({medium.port for medium in node.configuration.settings.media})
    return [
        f"{node.locate('ha.cf', _find_first_link(node.files['ha.cf']['text']))}: a link uses UDP port {port}, which "
        f"the firewall does not open. Set heartbeat_udpport to {port}, or add the port to heartbeat_firewall_openings"
        for port in ports
        if not any(numbers and numbers[0] <= port <= numbers[-1] for numbers in ranges)
    ]


def list_risks(configuration: Configuration) -> list[str]:
    """Return one warning for each risk of a node's files."""
    settings = configuration.settings
    if len(settings.nodes) < 2:
        return []
    risks = []
    has_services = any(group.services() for group in configuration.groups)
    devices = {medium.device for medium in settings.media}
    if has_services and len(devices) + len(settings.serials) < 2 and not settings.fences:
        risks.append(
            "there is one link and no fence device, so one broken cable can make a service run on two nodes. "
            "Add a second entry to heartbeat_links, or set up fencing"
        )
    if has_services and settings.service_restarts is None:
        risks.append(
            "a service that dies is not restarted, and its group does not move. Add service_restarts, or set "
            "heartbeat_service_recovery_enabled to true"
        )
    unwatched = {address.device for group in configuration.groups for address in group.addresses()} - {None, *devices}
    if unwatched and not settings.pings:
        risks.append(
            f"no link and no ping node is on {', '.join(sorted(map(str, unwatched)))}, so a VIP stays on a node whose "
            "switch port there forwards nothing. Add a link on that interface, and a ping node"
        )
    return risks
