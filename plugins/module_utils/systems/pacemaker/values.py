# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the wanted files of every node, and says what they take, before any node is touched."""

from __future__ import annotations

import base64
import secrets
from typing import Any

from ..common.cluster import Cluster
from ..common.refusal import Refused
from . import corosync_change, corosync_conf
from .corosync_syntax import keys_of, nodes_in
from .identity import Identity, identity, name_of
from .qdevice_state import is_outdated
from .tools import KEY

#: variables that must be the same on all hosts
_SHARED = (
    "cluster_name", "transport", "links", "link_mode", "crypto_cipher", "crypto_hash", "totem", "quorum", "qdevice",
    "corosync_logging", "authkey", "hacluster_password",
)  # fmt: skip


def draft(cluster: Cluster) -> dict[str, dict[str, Any]]:
    """Return host -> its files and what they take. Raises Refused with everything that can't work."""
    who = identity(cluster)
    request, state = cluster.requests[who.speaker], cluster.states[who.speaker]
    differing = [
        f"pacemaker_{name}: differs between {who.speaker} and {host}. Set it once, in group_vars"
        for name in _SHARED
        for host, other in cluster.requests.items()
        if other[name] != request[name]
    ]
    if differing:
        raise Refused(*differing)
    known = {int(number): name for number, name in state["cib"].get("nodes", {}).items() if who.nodes}
    known.update({number: node.name for number, node in who.nodes.items()})
    # no new node gets the number of one that leaves
    taken = {f"#{number}": number for number in known}
    taken.update({name_of(cluster, host): number for host, number in who.numbers.items()})
    content = corosync_conf.configuration(
        {**request, "nodes": [_node(cluster, who, host) for host in cluster.members]}, taken
    )
    numbers = {node.name: number for number, node in nodes_in(keys_of(content)).items()}
    hosts = {name_of(cluster, host): host for host in cluster.inventory if host not in cluster.members}
    key = request["authkey"] or ("" if request["authkey_is_renewed"] else who.key)
    shared = {
        "content": content,
        "authkey": key or base64.b64encode(secrets.token_bytes(256)).decode(),
        "password": request["hacluster_password"] or secrets.token_urlsafe(24),
        "speaker": who.speaker,
        "names": list(numbers),
        "present": {one["node_name"]: one["addresses"][0] for one in cluster.requests.values()},
        # name -> its host, if the inventory still has one
        "departed": {name: hosts.get(name, "") for number, name in known.items() if number not in numbers.values()},
    }
    drafts = {}
    for host in filter(cluster.requests.__contains__, cluster.members):
        mine = {**shared, "id": numbers[name_of(cluster, host)], **_change(cluster, who, host, shared)}
        drafts[host] = {**mine, "trial": _trial(cluster, host, mine)}
    return drafts


def _trial(cluster: Cluster, host: str, mine: dict[str, Any]) -> dict[str, Any]:
    """What the module pacemaker_trial takes. No secret is in it."""
    asked = ("configuration", "scope", "environment", "is_upgraded", "manage_pcs", "hacluster_is_renewed")
    state, device = cluster.states[host], cluster.requests[host]["qdevice"]
    pending = (
        mine["action"] != "none",
        mine["services"],
        mine["restarts_device"],
        mine["departed"],
        state["cib"].get("is_held"),
    )
    return {
        **{name: cluster.requests[host][name] for name in asked},
        **{name: mine[name] for name in ("content", "names", "present", "reset")},
        "is_signed": bool(device.get("qnetd")) and device.get("tls") != "off",
        "speaks": host == mine["speaker"],
        "pid": state["units"]["pacemaker"]["pid"],
        "runs_pcsd": all(state["units"]["pcsd"].values()),
        "differs": any(pending),
    }


def _node(cluster: Cluster, who: Identity, host: str) -> dict[str, Any]:
    """A node of corosync.conf. One that is down stays as the cluster knows it."""
    named = {"host": host, "name": name_of(cluster, host)}
    if host in cluster.requests:
        request = cluster.requests[host]
        return {**named, "id": request["node_id"], "votes": request["votes"], "addresses": request["addresses"]}
    if not who.nodes:
        raise Refused(
            f"{host} is absent, and no other member knows the cluster. Bring {host} back first. Without it in the "
            "group, a new cluster starts all resources: do that only if it is switched off for certain"
        )
    if host not in who.numbers:
        raise Refused(f"{host} is absent, and the cluster does not know it. Leave it out of the group until it is up")
    known = who.nodes[who.numbers[host]]
    return {**named, "id": 0, "votes": known.votes, "addresses": list(known.addresses.values())}


def _change(cluster: Cluster, who: Identity, host: str, wanted: dict[str, Any]) -> dict[str, Any]:
    """What corosync and the units of one node need."""
    request, state = cluster.requests[host], cluster.states[host]
    corosync = state["corosync"]
    is_key_right = request["found"].get(KEY) == wanted["authkey"] and corosync["is_key_loaded"]
    action, reasons = corosync_change.plan(corosync["conf"], corosync["loaded"], wanted["content"], is_key_right)
    # a node that has missed a change restarts alone
    is_outside = action in ("reload", "together") and not corosync["quorate"]
    is_stopped = host in who.resets or (is_outside and cluster.states[who.speaker]["corosync"]["quorate"])
    units = ["corosync", *(["corosync-qdevice"] if request["qdevice"] else []), "pacemaker"]
    services = []
    for name, unit in state["units"].items():
        if name in units and not unit["pid"]:
            services.append(f"{name} does not run")
        elif name in units and unit["is_enabled"] != request["is_enabled"]:
            services.append(f"{name} is {'enabled' if unit['is_enabled'] else 'disabled'} at boot")
    drops_device = not request["qdevice"] and any(state["units"]["corosync-qdevice"].values())
    return {
        "action": "start" if is_stopped else action,
        "reasons": ["it joins the cluster"] if host in who.resets else reasons,
        "reset": who.resets.get(host, ""),
        "is_stopped": is_stopped,
        "units": units,
        "services": services + (["the quorum device is removed"] if drops_device else []),
        "drops_device": drops_device,
        "restarts_device": is_outdated(corosync["device"], wanted["content"]),
    }
