# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides what it takes to bring a running corosync to a new corosync.conf.

The comparison is with the keys that corosync runs with, not with the old file. So the next run finds a change that was
interrupted between writing and reloading.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from .....host.secret_lines import is_plain_value, mask_after_keywords, mask_marked_line
from .parser import Keys, index_nodes, parse_config, parse_number

#: the sections whose keys corosync shows as they are in the file
COMPARED_SECTIONS = ("totem.", "nodelist.", "quorum.", "logging.", "system.")
#: settings that all members must share, or that corosync reads only at its start
_NEEDS_RESTART = re.compile(
    # corosync refuses to reload a new address, and Pacemaker treats a renamed node as lost
    r"node\.\d+\.(name|address\d)|"
    r"totem\.(version|cluster_name|transport|link_mode|ip_version|crypto_.*|secauth|netmtu|keyfile|threads)|"
    r"totem\.(rrp_mode|ip_dscp|interface\.\d+\.(knet_transport|mcastport|ttl|broadcast|mcastaddr))|"
    r"quorum\.(provider|wait_for_all|auto_tie_breaker|auto_tie_breaker_node|last_man_standing|"
    r"last_man_standing_window|expected_votes_tracking|allow_downscale)|"
    r"system\..*"
)
#: keys that corosync adds itself
_ADDED_BY_COROSYNC = re.compile(
    r"quorum\.cancel_wait_for_all|totem\.(interface\.\d+\.(bindnetport|mcastaddr)|config_.*|nodeid|keyfile)"
)
#: the nodelist is compared by node id; corosync overwrites bindnetaddr; the inline key is a secret
_NOT_COMPARED = re.compile(r"nodelist\..*|totem\.interface\.\d+\.bindnetaddr|totem\.key")
#: what corosync does if a key is not set
_DEFAULTS = {"totem.link_mode": "passive"}


def needs_restart(setting: str) -> bool:
    """Return whether a setting from ``compare_keys`` can change only while corosync is stopped on all members."""
    return _NEEDS_RESTART.fullmatch(setting) is not None


def find_secret_keys(text: str) -> list[str]:
    """Return the keys of a corosync.conf whose values a diff hides. Raises ParseError."""
    lines = text.split("\n")
    by_key = {key: lines[number - 1] for key, number in parse_config(text).lines.items()}
    return [key for key, line in by_key.items() if mask_after_keywords(mask_marked_line(line, text)) != line]


def compare_keys(running: Keys, desired: Keys, secret_keys: Collection[str] = ()) -> dict[str, str]:
    """Return setting -> message for each change of corosync's settings, without the values of ``secret_keys``."""
    differences = _compare_nodes(running, desired)
    for key in sorted({*running, *desired}):
        if not key.startswith(COMPARED_SECTIONS) or _NOT_COMPARED.fullmatch(key):
            continue
        if key not in desired and _ADDED_BY_COROSYNC.fullmatch(key):
            continue
        old, new = (keys.get(key, _DEFAULTS.get(key)) for keys in (running, desired))
        if old != new and (parse_number(old) is None or parse_number(old) != parse_number(new)):
            # After an interrupted run, no file shows any more whether a removed value was a secret.
            is_hidden = key in secret_keys or (key not in desired and not is_plain_value(running.get(key, "")))
            change = describe_change(key, running.get(key), desired.get(key))
            differences[key] = f"{key} {'changes' if key in desired else 'will be removed'}" if is_hidden else change
    return differences


def describe_change(setting: str, old: object, new: object) -> str:
    """Return the message for a setting that changes. None means that it is not set."""
    return f"{setting} is {'not set' if old is None else old}, will be {'removed' if new is None else new}"


def _compare_nodes(running: Keys, desired: Keys) -> dict[str, str]:
    """Return setting -> message for each difference between two nodelists. Nodes are matched by id."""
    before = index_nodes(running)
    after = index_nodes(desired)
    differences = {f"node.{node_id}": f"{node.name} leaves" for node_id, node in before.items() if node_id not in after}
    in_use = {address for node in before.values() for address in node.addresses.values()}
    for node_id, node in after.items():
        old = before.get(node_id)
        if old is None:
            differences[f"node.{node_id}"] = f"{node.name} joins"
            # an address that another node has used so far is a change of address
            old = node._replace(addresses=_drop_addresses(node.addresses, in_use))
        if old.name != node.name:
            differences[f"node.{node_id}.name"] = describe_change(f"name of node {node_id}", old.name, node.name)
        if old.votes != node.votes:
            differences[f"node.{node_id}.votes"] = describe_change(
                f"quorum_votes of {node.name}", old.votes, node.votes
            )
        for link in sorted({*old.addresses, *node.addresses}):
            old_address = old.addresses.get(link)
            new_address = node.addresses.get(link)
            if old_address != new_address:
                kind = "address" if (old_address and new_address) or new_address in in_use else "link"
                message = describe_change(f"link {link} of {node.name}", old_address, new_address)
                differences[f"node.{node_id}.{kind}{link}"] = message
    return differences


def _drop_addresses(addresses: Mapping[int, str], dropped: set[str]) -> dict[int, str]:
    return {link: address for link, address in addresses.items() if address not in dropped}
