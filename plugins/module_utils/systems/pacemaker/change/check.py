# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rendered corosync.conf of all hosts: against each other, and against the inventory."""

from __future__ import annotations

import itertools
import os
from collections.abc import Iterable, Iterator
from typing import Literal, NamedTuple

from ....pipeline.errors import group_by_message, raise_errors
from ....pipeline.rendered_files import RenderedFile, format_location
from ..config.corosync.changes import COMPARED_SECTIONS
from ..config.corosync.options import find_node_line, get_crypto
from ..config.corosync.parser import Config, get_link_port, index_nodes
from ..config.layout import get_key_path
from ..config.render import COROSYNC_CONF, parse_rendered
from ..types import PacemakerCluster, Params, Values


class _Message(NamedTuple):
    """An error or a warning in corosync.conf. Line 0 means the whole file."""

    line: int
    text: str
    #: the variable from which the role's own template takes the setting
    variable: str = ""


def check_configs(cluster: PacemakerCluster) -> list[str]:
    """Return the warnings about the rendered files. Raises ValidationError. Each names host, file and line."""
    errors = {}
    warnings = {}
    for host, node in cluster.nodes.items():
        file = node.config["corosync_conf"]
        params = node.params
        values = node.values
        parsed = parse_rendered(file)
        messages = [
            *_check_members(parsed, values),
            *_check_node_ids(parsed, values),
            *_check_against_variables(parsed, params),
            *_check_firewall_ports(parsed, params),
        ]
        errors[host] = [*_format_messages(file, messages), *_compare_with_coordinator(cluster, host, "corosync_conf")]
        errors[host] += _compare_with_coordinator(cluster, host, "cib_xml")
        warnings[host] = _format_messages(file, [*_check_sections(parsed), *_check_addresses(parsed, params)])
    raise_errors(group_by_message(errors))
    return group_by_message(warnings)


def _check_sections(config: Config) -> Iterator[_Message]:
    sections = dict.fromkeys(key.partition(".")[0] for key in config.keys if not key.startswith(COMPARED_SECTIONS))
    for section in sections:
        text = (
            f"not checked: the role reloads corosync when '{section}' changes, but cannot tell whether that is enough"
        )
        yield _Message(config.find_line(section), text)


def _format_messages(file: RenderedFile, messages: Iterable[_Message]) -> list[str]:
    """Return each message with file, line, and the variable to correct."""
    is_own_template = file["template"] == COROSYNC_CONF.name
    return [
        f"{format_location(file, line)}: {message}" + (f". See {variable}" if variable and is_own_template else "")
        for line, message, variable in messages
    ]


def _compare_with_coordinator(
    cluster: PacemakerCluster, host: str, key: Literal["corosync_conf", "cib_xml"]
) -> list[str]:
    """Return an error if a rendered file of a host differs from that of the coordinator."""
    node = cluster.nodes[host]
    coordinator = node.values["coordinator"]
    file = node.config[key]
    reference = cluster.nodes[coordinator].config[key]
    pairs = itertools.zip_longest(file["text"].split("\n"), reference["text"].split("\n"))
    line = next((number for number, (text, other) in enumerate(pairs, start=1) if text != other), None)
    if line is None:
        return []
    return [
        f"{format_location(file, line)}: differs from the file of {coordinator}. All nodes need the same "
        f"{os.path.basename(file['path'])}, so its template must not use variables that differ between hosts"
    ]


def _check_members(config: Config, values: Values) -> Iterator[_Message]:
    """Yield an error for each node that is only in the nodelist, or only in the inventory."""
    nodes = index_nodes(config.keys).values()
    members = {node["name"]: node["host"] for node in values["nodes"]}
    for node in nodes:
        if node.name not in members:
            message = f"the node {node.name} is not a member. Remove it, or add its host to the inventory group"
            yield _Message(find_node_line(config, node, "name"), message)
    for name, host in members.items():
        if all(node.name != name for node in nodes):
            message = f"the member {host} is missing. Add a node with 'name: {name}', or set its pacemaker_node_name"
            yield _Message(config.find_line("nodelist."), message)


def _check_node_ids(config: Config, values: Values) -> Iterator[_Message]:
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
            yield _Message(line, message, "pacemaker_node_id")
        elif known_id is None and node_id in owners and node.name in hosts:
            message = f"the nodeid {node_id} of {node.name} belongs to {owners[node_id]}. Choose a free id"
            yield _Message(line, message, "pacemaker_node_id")


def _check_against_variables(config: Config, params: Params) -> Iterator[_Message]:
    """Yield an error where corosync.conf contradicts the variables: cluster name, key file and signing."""
    keys = config.keys
    key_path = get_key_path(params["layout"])
    if keys.get("totem.cluster_name", params["cluster_name"]) != params["cluster_name"]:
        message = (
            f"cluster_name is {keys['totem.cluster_name']}, but pacemaker_cluster_name is {params['cluster_name']}. "
            "The role recognises the cluster by that variable, so set both to the same name"
        )
        yield _Message(config.find_line("totem.cluster_name"), message)
    if "totem.key" in keys:
        yield _Message(
            config.lines["totem.key"], "all users can read this file. Remove 'key', and set pacemaker_authkey"
        )
    if keys.get("totem.keyfile", key_path) != key_path:
        yield _Message(config.lines["totem.keyfile"], f"the role writes the key to {key_path}. Use that as keyfile")
    if get_crypto(keys)[1] == "none" and params["crypto_hash"] != "none":
        message = (
            "packets are not signed, so any host that reaches the port can join. "
            "Add crypto_hash, or accept that with pacemaker_crypto_hash: none"
        )
        yield _Message(config.find_line("totem.crypto_hash") or config.find_line("totem."), message)


def _check_firewall_ports(config: Config, params: Params) -> Iterator[_Message]:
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
            yield _Message(config.find_line(f"{prefix}mcastport") or config.find_line(prefix), message)


def _check_addresses(config: Config, params: Params) -> Iterator[_Message]:
    """Yield a warning if the nodelist has other addresses for this node than ``pacemaker_addresses``."""
    for node in index_nodes(config.keys).values():
        if node.name == params["node_name"] and list(node.addresses.values()) != params["addresses"]:
            message = (
                f"the addresses of {node.name} differ from its pacemaker_addresses ({', '.join(params['addresses'])}). "
                "The role opens the firewall for that variable"
            )
            yield _Message(find_node_line(config, node, "ring"), message)
