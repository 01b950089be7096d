# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the keys of Pacemaker Remote and of fence_xvm. Other machines have them, too, so none is replaced unasked."""

from __future__ import annotations

import base64
import secrets
from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ..types import PacemakerCluster, SharedKey, VariableParams
from .cib.elements import find_resources, read_pairs
from .cib.existing import uses_remote_key
from .cib.link_monitors import declares_remote_node
from .cib.template import CibTemplate
from .cib.types import Configuration
from .identity import Identity
from .layout import FENCE_XVM_KEY_PATH, REMOTE_KEY_PATH

KEY_REPLACED = Gate(
    "key-replaced",
    "A node has another key for Pacemaker Remote or fence_xvm",
    "The node cannot reach the machines that still have the former key",
)
#: Debian's package gives each node a random key of this size for Pacemaker Remote.
_PACKAGE_KEY_BYTES = 4096


class _Kind(NamedTuple):
    #: without its prefix
    variable: Literal["remote_key", "fence_xvm_key"]
    #: who else needs the key
    others: str


KEY_KINDS = {
    REMOTE_KEY_PATH: _Kind("remote_key", "each remote or guest node"),
    FENCE_XVM_KEY_PATH: _Kind("fence_xvm_key", "each hypervisor"),
}


def check_key_variables(params: VariableParams) -> Iterator[str]:
    """Yield an error for each declared key that is invalid."""
    for kind in KEY_KINDS.values():
        variable = kind.variable
        if params[variable] and not 16 <= len(_decode(params[variable])) <= 4096:
            yield f"pacemaker_{variable}: must be 16 to 4096 bytes in base64, as from 'openssl rand -base64 512'"


def _decode(text: str) -> bytes:
    try:
        return base64.b64decode("".join(text.split()), validate=True)
    except ValueError:
        return b""


def choose_keys(cluster: PacemakerCluster, identity: Identity) -> list[SharedKey]:
    """Return each key: the declared one, or that of the members, or a random one."""
    old_members = [host for host in cluster.nodes if host in identity.node_ids and host not in identity.replacements]
    keys = []
    for path, kind in KEY_KINDS.items():
        declared = cluster.nodes[identity.coordinator].params[kind.variable]
        by_host = {host: node.params["current_keys"][path] for host, node in cluster.nodes.items()}
        of_members = [by_host[host] for host in old_members]
        present = list(filter(None, of_members)) or list(filter(None, by_host.values()))
        if declared:
            key = SharedKey(path=path, content=base64.b64encode(_decode(declared)).decode(), source="variable")
        elif present:
            content = max(present, key=present.count)
            key = SharedKey(path=path, content=content, source="cluster" if set(of_members) == {content} else "host")
        else:
            key = SharedKey(path=path, content=base64.b64encode(secrets.token_bytes(512)).decode(), source="random")
        keys.append(key)
    return keys


def select_needed_keys(
    keys: Sequence[SharedKey], configuration: Configuration, template: CibTemplate
) -> list[SharedKey]:
    """Return the keys that are declared, that all old members have, or that a declared resource needs."""
    resources = find_resources(template.cib)
    devices = [(entry["agent"] or "", set(entry.get("parameters") or ())) for entry in configuration["fence_devices"]]
    devices += [(entry.get("type", ""), set(read_pairs(entry, "instance_attributes"))) for entry in resources]
    is_needed = {
        REMOTE_KEY_PATH: declares_remote_node(configuration) or uses_remote_key(template.cib),
        FENCE_XVM_KEY_PATH: any(agent.endswith("fence_xvm") and "key_file" not in names for agent, names in devices),
    }
    return [key for key in keys if key["source"] in ("variable", "cluster") or is_needed[key["path"]]]


def _find_chosen_key(cluster: PacemakerCluster, host: str, path: str) -> str:
    """Return the key of a host, unless it seems to come from the package, and no resource uses it."""
    node = cluster.nodes[host]
    key = node.params["current_keys"][path]
    is_like_package = path == REMOTE_KEY_PATH and len(_decode(key)) == _PACKAGE_KEY_BYTES
    return "" if is_like_package and not node.state["cib"]["uses_remote_key"] else key


def refuse_replaced_keys(cluster: PacemakerCluster) -> Iterator[Finding]:
    """Yield a finding for each host that has another key than the one that it would get."""
    for host, node in cluster.nodes.items():
        for key in node.config["keys"]:
            variable = f"pacemaker_{KEY_KINDS[key['path']].variable}"
            if _find_chosen_key(cluster, host, key["path"]) not in ("", key["content"]):
                source = variable if key["source"] == "variable" else "that of the other members"
                yield KEY_REPLACED.refuse(
                    host,
                    f"{key['path']} differs from {source}, and would be replaced. A dated copy is kept",
                    f"To use this host's key, set {variable} to the output of 'base64 {key['path']}'",
                    subject=variable,
                )


def list_key_warnings(keys: Sequence[SharedKey]) -> Iterator[str]:
    """Yield a warning for each key that the role has chosen."""
    for key in keys:
        if key["source"] in ("host", "random"):
            variable, others = KEY_KINDS[key["path"]]
            yield f"{key['path']} is new on some members. Copy it to {others}. Or set pacemaker_{variable}"
