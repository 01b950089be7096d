# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rendered corosync.conf of all hosts: by the rules, against each other, and against the inventory."""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator

from ...pipeline.errors import group_by_message
from ...pipeline.templates import RenderedFile, format_location
from ...pipeline.types import Findings
from . import rules
from .config import COROSYNC_CONF, parse_rendered
from .corosync.parser import Config, get_link_port, index_nodes
from .layout import get_key_path
from .rules import Finding, find_node_line
from .types import PacemakerCluster, Params, Values


def check_configs(cluster: PacemakerCluster) -> Findings:
    """Return the errors and warnings in the rendered files. Each names host, file and line."""
    errors = {}
    warnings = {}
    for host, config in cluster.configs.items():
        file = config["corosync_conf"]
        params = cluster.params[host]
        values = cluster.values[host]
        parsed = parse_rendered(file)
        file_errors = list(rules.find_errors(parsed))
        tolerated = list[Finding]()
        if params["adopted"] and cluster.states[host]["quorate"] and config["change"]["action"] in ("none", "write"):
            # The cluster runs with these settings.
            tolerated = file_errors
            file_errors = []
        # a broken nodelist would only add misleading errors about members
        findings = file_errors or [
            *_check_members(parsed, values),
            *_check_node_ids(parsed, values),
        ]
        errors[host] = _format_findings(
            file, [*findings, *_check_against_variables(parsed, params), *_check_firewall_ports(parsed, params)]
        )
        errors[host] += _compare_with_coordinator(cluster, host)
        warnings[host] = _format_findings(
            file, [*tolerated, *rules.find_warnings(parsed), *_check_addresses(parsed, params)]
        )
    return Findings(group_by_message(errors), group_by_message(warnings))


def _format_findings(file: RenderedFile, findings: Iterable[Finding]) -> list[str]:
    """Return one message for each finding, with file, line, and the variable to correct."""
    is_own_template = file["template"] == COROSYNC_CONF.name
    return [
        f"{format_location(file, line)}: {message}" + (f". See {variable}" if variable and is_own_template else "")
        for line, message, variable in findings
    ]


def _compare_with_coordinator(cluster: PacemakerCluster, host: str) -> list[str]:
    """Return an error if the rendered corosync.conf of a host differs from that of the coordinator."""
    coordinator = cluster.values[host]["coordinator"]
    file = cluster.configs[host]["corosync_conf"]
    reference = cluster.configs[coordinator]["corosync_conf"]
    pairs = itertools.zip_longest(file["text"].split("\n"), reference["text"].split("\n"))
    line = next((number for number, (own, other) in enumerate(pairs, start=1) if own != other), None)
    if line is None:
        return []
    return [
        f"{format_location(file, line)}: differs from the file of {coordinator}. All nodes need the same "
        "corosync.conf, so its template must not use variables that differ between hosts"
    ]


def _check_members(config: Config, values: Values) -> Iterator[Finding]:
    """Yield an error for each node that is only in the nodelist, or only in the inventory."""
    nodes = index_nodes(config.keys).values()
    members = {node["name"]: node["host"] for node in values["nodes"]}
    for node in nodes:
        if node.name not in members:
            message = f"the node {node.name} is not a member. Remove it, or add its host to the inventory group"
            yield Finding(find_node_line(config, node, "name"), message)
    for name, host in members.items():
        if all(node.name != name for node in nodes):
            message = f"the member {host} is missing. Add a node with 'name: {name}', or set its pacemaker_node_name"
            yield Finding(config.find_line("nodelist."), message)


def _check_node_ids(config: Config, values: Values) -> Iterator[Finding]:
    """Yield an error for each node id that changes or is taken. The cluster would fence a node whose id changes."""
    hosts = {node["name"]: node["host"] for node in values["nodes"]}
    known_nodes = [node for node in values["known_nodes"] if node["id"] > 0]
    known_ids = {node["host"]: node["id"] for node in known_nodes if node["is_member"]}
    owners = {node["id"]: node["name"] for node in known_nodes}
    for node_id, node in index_nodes(config.keys).items():
        line = find_node_line(config, node, "nodeid")
        known_id = known_ids.get(hosts.get(node.name, ""))
        if known_id is not None and known_id != node_id:
            message = (
                f"{node.name} has nodeid {node_id}, but the cluster knows it as {known_id}. "
                "To change an id, remove the node and add it again"
            )
            yield Finding(line, message, "pacemaker_node_id")
        elif known_id is None and node_id in owners and node.name in hosts:
            message = f"the nodeid {node_id} of {node.name} belongs to {owners[node_id]}. Choose a free id"
            yield Finding(line, message, "pacemaker_node_id")


def _check_against_variables(config: Config, params: Params) -> Iterator[Finding]:
    """Yield an error where corosync.conf contradicts the variables: cluster name, key file and signing."""
    keys = config.keys
    key_path = get_key_path(params["layout"])
    if keys.get("totem.cluster_name", params["cluster_name"]) != params["cluster_name"]:
        message = (
            f"cluster_name is {keys['totem.cluster_name']}, but pacemaker_cluster_name is {params['cluster_name']}. "
            "The role recognises the cluster by that variable, so set both to the same name"
        )
        yield Finding(config.find_line("totem.cluster_name"), message)
    if "totem.key" in keys:
        yield Finding(
            config.lines["totem.key"], "all users can read this file. Remove 'key', and set pacemaker_authkey"
        )
    if keys.get("totem.keyfile", key_path) != key_path:
        yield Finding(config.lines["totem.keyfile"], f"the role writes the key to {key_path}. Use that as keyfile")
    if rules.get_crypto(keys)[1] == "none" and params["crypto_hash"] != "none":
        message = (
            "packets are not signed, so any host that reaches the port can join. "
            "Add crypto_hash, or accept that with pacemaker_crypto_hash: none"
        )
        yield Finding(config.find_line("totem.crypto_hash") or config.find_line("totem."), message)


def _check_firewall_ports(config: Config, params: Params) -> Iterator[Finding]:
    """Yield an error for each corosync link whose port the managed firewall would block."""
    open_ports = params["open_ports"]
    if open_ports is None:
        return
    for link in sorted({link for node in index_nodes(config.keys).values() for link in node.addresses}):
        prefix = f"totem.interface.{link}."
        protocol = config.keys.get(f"{prefix}knet_transport", "udp")
        port = get_link_port(config.keys, link)
        if not any(first <= port <= last for first, last in open_ports.get(protocol, ())):
            message = (
                f"link {link} uses {protocol} port {port}, which the firewall would block. "
                "Add it to pacemaker_links or to pacemaker_firewall_openings"
            )
            yield Finding(config.find_line(f"{prefix}mcastport") or config.find_line(prefix), message)


def _check_addresses(config: Config, params: Params) -> Iterator[Finding]:
    """Yield a warning if the nodelist has other addresses for this node than ``pacemaker_addresses``."""
    for node in index_nodes(config.keys).values():
        if node.name == params["node_name"] and list(node.addresses.values()) != params["addresses"]:
            message = (
                f"the addresses of {node.name} differ from its pacemaker_addresses ({', '.join(params['addresses'])}). "
                "The role node opens the firewall for that variable"
            )
            yield Finding(find_node_line(config, node, "ring"), message)
