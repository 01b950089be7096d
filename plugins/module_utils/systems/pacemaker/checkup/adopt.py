# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a running Pacemaker cluster into variables. The key and the secrets of the CIB stay on the nodes."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Mapping
from typing import Optional, TypedDict

from ....catalogue.facts import Member
from ....catalogue.rule import FoundCluster
from ....host.files import read_text
from ....host.inspection import Node
from ....host.packages import detect_os_family, find_missing
from ....host.secret_lines import mask_after_keywords
from ....pipeline.adoption import Adoption, Value
from ....pipeline.errors import ValidationError, raise_errors
from ..cib.export import Export
from ..corosync.parser import Keys, index_nodes, parse_config
from ..layout import DEFAULT_LAYOUT
from ..rules import get_crypto, get_transport
from .read import Details, build_cli

_PACKAGES = ("corosync", "pacemaker", "pacemaker-cli-utils", "corosync-qdevice")
_AGENT_PACKAGES = (
    "resource-agents",
    "resource-agents-base",
    "resource-agents-extra",
    "fence-agents",
    "fence-agents-all",
)
#: The role's template always writes these. To add one, all nodes would have to restart corosync.
_ALWAYS_WRITTEN = {f"totem.{name}" for name in ("version", "cluster_name", "transport", "crypto_cipher", "crypto_hash")}
_NODE_KEY = re.compile(r"nodelist\.node\.\d+\.(name|nodeid|quorum_votes|ring\d_addr)|quorum\.provider")
_NUMBER_KEY = re.compile(r"totem\.(token|consensus|join|token_retransmits_before_loss_const|max_messages)")
_SWITCH_KEY = re.compile(r"quorum\.(two_node|wait_for_all|auto_tie_breaker|last_man_standing)")
_LOGGING_KEY = re.compile(r"logging\.(to_logfile|logfile|to_syslog|timestamp)")


class NodeExport(TypedDict):
    """What adopt needs of one node."""

    corosync_conf: str
    #: those of ``_PACKAGES`` and ``_AGENT_PACKAGES`` that are installed
    packages: list[str]
    #: the CIB; see ``Export``
    variables: dict[str, Value]
    notes: list[str]
    refusal: str


def read_export(node: Node, member: Member[Details]) -> NodeExport:
    """Return corosync.conf, the packages, and the CIB without its secrets. Raises HostError and OSError."""
    export = Export(build_cli(node).query_cib(), is_exact=True)
    names = [*_PACKAGES, *_AGENT_PACKAGES]
    missing = find_missing(node.run, names, detect_os_family())
    notes = list(map(describe_entry, export.not_expressible))
    notes += [
        f"{', '.join(own)} of {owner} stays in the CIB. A new cluster needs it in pacemaker_secrets"
        for owner, own in export.secrets.items()
    ]
    return NodeExport(
        corosync_conf=read_text(member.details["config_file"]),
        packages=[name for name in names if name not in missing],
        variables=json.loads(json.dumps(export.to_variables())),
        notes=[*notes, *(warning.rstrip(".") for warning in export.warnings)],
        refusal=export.refusal,
    )


def describe_entry(entry: str) -> str:
    """Return the note for an entry of ``Export.not_expressible``."""
    start = "The first run" if entry.startswith("adds ") else "Not declared, and left alone in the CIB:"
    return f"{start} {mask_after_keywords(entry)}"


def adopt_cluster(cluster: FoundCluster[Details], exports: Mapping[str, NodeExport]) -> Adoption:
    """Return the variables with which the role changes no setting. Raises ValidationError."""
    raise_errors(f"{member.host}: {error}" for member in cluster.members if (error := _find_obstacle(member, cluster)))
    first = cluster.members[0]
    export = exports[first.label]
    directory = os.path.dirname(first.details["config_file"])
    keys = parse_config(export["corosync_conf"]).keys
    if export["refusal"]:
        raise ValidationError(f"the role would refuse this CIB. Correct that in the cluster first: {export['refusal']}")
    if "totem.key" in keys or keys.get("totem.keyfile", f"{directory}/authkey") != f"{directory}/authkey":
        raise ValidationError(f"the role keeps corosync's key in {directory}/authkey. Move it there first")
    cipher, digest = get_crypto(keys)
    adoption = Adoption("pacemaker", notes=list(export["notes"]))
    nodes = {member.host: index_nodes(keys)[member.details["state"]["corosync"]["id"]] for member in cluster.members}
    hosts = sorted(nodes, key=lambda host: nodes[host].position)
    adoption.variables = {
        "pacemaker_members": hosts,
        "pacemaker_adopted": True,
        "pacemaker_cluster_name": first.cluster_name,
        "pacemaker_transport": get_transport(keys),
        "pacemaker_crypto_cipher": cipher,
        "pacemaker_crypto_hash": digest,
        **({} if directory == DEFAULT_LAYOUT["config_dir"] else {"pacemaker_config_dir": directory}),
        **(_declare_corosync(keys) or _keep_corosync_conf(adoption, export["corosync_conf"])),
        **dict.fromkeys(("pacemaker_manage_pcs", "pacemaker_manage_time_sync", "pacemaker_manage_selinux"), False),
        **dict.fromkeys(("pacemaker_link_monitor_enabled", "node_manage_hosts", "node_manage_firewall"), False),
        **export["variables"],
    }
    states = {member.host: member.details["state"] for member in cluster.members}
    adoption.set_by_host("pacemaker_node_name", {host: node.name for host, node in nodes.items()})
    adoption.set_by_host("pacemaker_node_id", {host: state["corosync"]["id"] for host, state in states.items()})
    adoption.set_by_host("pacemaker_addresses", {host: list(node.addresses.values()) for host, node in nodes.items()})
    adoption.set_by_host("pacemaker_votes", {host: node.votes for host, node in nodes.items()})
    adoption.set_by_host(
        "pacemaker_enabled", {host: own["units"]["pacemaker"]["is_enabled"] for host, own in states.items()}
    )
    for variable, names in (("pacemaker_packages", _PACKAGES), ("pacemaker_agent_packages", _AGENT_PACKAGES)):
        # An empty list would mean all packages of the distribution.
        adoption.set_by_host(
            variable,
            {host: [name for name in names if name in exports[host]["packages"]] or ["pacemaker"] for host in nodes},
        )
    adoption.notes += [
        "corosync's key stays on the nodes. pcsd, sbd, qnetd, /etc/hosts, the firewall and the clock are left alone",
        "The first run adds a header to corosync.conf, a delay of Pacemaker at boot, and two agents that are not used",
    ]
    if not any(state["corosync"]["is_key_loaded"] for state in states.values()):
        adoption.notes.append(
            "Each key file is newer than the start of corosync, and may have another key. "
            "So the first run restarts corosync on all nodes, while the resources run"
        )
    if not first.files:
        adoption.notes.append(
            "There is no key. The first run writes one, and restarts corosync while the resources run"
        )
    return adoption


def _find_obstacle(member: Member[Details], cluster: FoundCluster[Details]) -> str:
    state = member.details["state"]
    if state["corosync"]["file"]["is_managed"]:
        return "the role manages this node already"
    if not state["quorate"]:
        return "Pacemaker does not run, or has no quorum. Repair that first"
    if state["corosync"]["file"]["error"] or member.details["violations"].get("config-not-loaded"):
        return "corosync does not run with its corosync.conf. Correct the file, or run 'corosync-cfgtool -R'"
    if member.shared != cluster.members[0].shared:
        return f"corosync.conf or the key differs from that of {cluster.hosts[0]}. Make them equal first"
    present = {other.details["state"]["corosync"]["id"] for other in cluster.members}
    if present != set(index_nodes(state["corosync"]["file"]["keys"])) or not member.cluster_name:
        return "corosync.conf needs a cluster_name, and a nodelist with the ids of just the hosts of this run"
    return ""


def _declare_corosync(keys: Keys) -> Optional[dict[str, Value]]:
    """Return the variables with which the role's template has these settings, or None if there are none."""
    nodes = index_nodes(keys).values()
    has_link_gaps = any(list(node.addresses) != list(range(len(node.addresses))) for node in nodes)
    if has_link_gaps or not keys.keys() >= _ALWAYS_WRITTEN or get_transport(keys) != "knet":
        return None
    if len(nodes) == 2 and "quorum.two_node" not in keys:
        return None
    sections: dict[str, dict[str, Value]] = {"totem": {}, "quorum": {}, "corosync_logging": {}}
    for key, value in keys.items():
        option = key.partition(".")[2]
        if _NUMBER_KEY.fullmatch(key) and value.isdecimal():
            sections["totem"][option] = int(value)
        elif _SWITCH_KEY.fullmatch(key):
            sections["quorum"][option] = value != "0"
        elif _LOGGING_KEY.fullmatch(key):
            sections["corosync_logging"][option] = value == "yes" if option.startswith("to_") else value
        elif key not in _ALWAYS_WRITTEN and not _NODE_KEY.fullmatch(key):
            return None
    return {f"pacemaker_{name}": options for name, options in sections.items()}


def _keep_corosync_conf(adoption: Adoption, text: str) -> dict[str, Value]:
    adoption.notes.append(
        "Variables cannot say all of corosync.conf, so it is your template. Add a new node there, too"
    )
    return {"pacemaker_config_template": adoption.add_template("corosync.conf", text)}
