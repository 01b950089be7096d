# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns a running Pacemaker cluster into variables. The key and the secrets of the CIB stay on the nodes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Optional

from ....catalogue.finding import Level
from ....pipeline.errors import ValidationError, raise_errors
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.corosync.changes import compare_keys
from ..config.corosync.options import get_crypto, get_transport
from ..config.corosync.parser import CorosyncNode, Keys, index_nodes, parse_config
from ..config.layout import DEFAULT_LAYOUT
from ..read.reader import AGENT_PACKAGES, PACKAGES
from ..types import NodeExport, PacemakerFacts, PacemakerMember, State

#: The role's template always writes these. To add one, all nodes would have to restart corosync.
_ALWAYS_WRITTEN = {f"totem.{name}" for name in ("version", "cluster_name", "transport", "crypto_cipher", "crypto_hash")}
_NODE_KEY = re.compile(r"nodelist\.node\.\d+\.(name|nodeid|quorum_votes|ring\d_addr)|quorum\.provider")
_NUMBER_KEY = re.compile(r"totem\.(token|consensus|join|token_retransmits_before_loss_const|max_messages)")
_SWITCH_KEY = re.compile(r"quorum\.(two_node|wait_for_all|auto_tie_breaker|last_man_standing)")
_LOGGING_KEY = re.compile(r"logging\.(to_logfile|logfile|to_syslog|timestamp)")


_COMMENTS = {
    "pacemaker_adopted": "The role did not build this. An uninstall brings the former files back, and stops nothing",
    "pacemaker_without_fencing": "Fencing is off: after a split, two nodes run the same resources. To switch it on, "
    "declare pacemaker_fence_devices, and remove this",
    "pacemaker_link_monitor_enabled": "Off, as in the cluster: a VIP stays on a node whose cable is out",
    "pacemaker_fence_delay": "Off, as in the cluster: the role adds no delay that lets one node of a pair win a split",
    "pacemaker_default_properties": "Empty, so that the role adds none of its own properties",
    "pacemaker_default_resource_defaults": "Empty, so that the role adds no stickiness",
    "pacemaker_manage_pcs": "pcsd, the clock and SELinux stay yours",
    "pacemaker_enabled": "If this is false, Pacemaker has to be started by hand after a reboot",
}
_CRYPTO_COMMENTS = {
    "pacemaker_crypto_cipher": "Off, as in the cluster: the network can read the CIB, with its passwords",
    "pacemaker_crypto_hash": "Off, as in the cluster: any host that reaches the port can pose as a node",
}
#: the variables and options whose values are name-value pairs of the CIB
_PAIRS = ("pacemaker_properties", "pacemaker_resource_defaults", "pacemaker_operation_defaults", "parameters", "meta")


def list_variables(facts: PacemakerFacts) -> dict[str, str]:
    """Return the variables that verify and drills need to find a cluster with another directory."""
    directories = {state["layout"]["config_dir"] for state in facts.runtimes.values()} - {DEFAULT_LAYOUT["config_dir"]}
    return {"pacemaker_config_dir": min(directories)} if directories else {}


def adopt_cluster(facts: PacemakerFacts, exports: Mapping[str, NodeExport]) -> Adoption:
    """Return the variables with which the role changes no setting. Raises ValidationError."""
    raise_errors(f"{member.host}: {error}" for member in facts.members for error in _find_obstacles(member, facts))
    states = facts.runtimes
    first = facts.members[0]
    export = exports[first.label]
    directory = states[first.host]["layout"]["config_dir"]
    keys = parse_config(export["corosync_conf"]).keys
    if export["refusal"]:
        raise ValidationError(f"the role would refuse this CIB. Correct that in the cluster first: {export['refusal']}")
    if "totem.key" in keys or keys.get("totem.keyfile", f"{directory}/authkey") != f"{directory}/authkey":
        raise ValidationError(f"the role keeps corosync's key in {directory}/authkey. Move it there first")
    cipher, digest = get_crypto(keys)
    # The role disables the units of the declared resources.
    adoption = Adoption("pacemaker", notes=list(export["notes"]), corrected=["service-starts-at-boot"])
    nodes = {host: index_nodes(keys)[state["corosync"]["id"]] for host, state in states.items()}
    hosts = sorted(nodes, key=lambda host: nodes[host].position)
    adoption.variables = {
        "pacemaker_members": hosts,
        "pacemaker_adopted": True,
        "pacemaker_cluster_name": first.cluster_name,
        "pacemaker_transport": get_transport(keys),
        "pacemaker_crypto_cipher": cipher,
        "pacemaker_crypto_hash": digest,
        **(_declare_corosync(keys) or _keep_corosync_conf(adoption, export["corosync_conf"])),
        **dict.fromkeys(("pacemaker_manage_pcs", "pacemaker_manage_time_sync", "pacemaker_manage_selinux"), False),
        "pacemaker_link_monitor_enabled": False,
        **{name: _unquote(name, value) for name, value in export["variables"].items()},
    }
    adoption.comments = dict(_COMMENTS)
    adoption.comments.update(
        {name: text for name, text in _CRYPTO_COMMENTS.items() if adoption.variables[name] == "none"}
    )
    _declare_nodes(adoption, states, nodes, exports)
    adoption.notes += _list_notes(facts)
    return adoption


def _declare_nodes(
    adoption: Adoption,
    states: Mapping[str, State],
    nodes: Mapping[str, CorosyncNode],
    exports: Mapping[str, NodeExport],
) -> None:
    adoption.set_by_host("pacemaker_node_name", {host: node.name for host, node in nodes.items()})
    adoption.set_by_host("pacemaker_node_id", {host: state["corosync"]["id"] for host, state in states.items()})
    adoption.set_by_host("pacemaker_addresses", {host: list(node.addresses.values()) for host, node in nodes.items()})
    adoption.set_by_host("pacemaker_votes", {host: node.votes for host, node in nodes.items()})
    adoption.set_by_host(
        "pacemaker_enabled", {host: state["units"]["pacemaker"]["is_enabled"] for host, state in states.items()}
    )
    layouts = {host: state["layout"] for host, state in states.items()}
    if any(layout["config_dir"] != DEFAULT_LAYOUT["config_dir"] for layout in layouts.values()):
        adoption.set_by_host("pacemaker_config_dir", {host: layout["config_dir"] for host, layout in layouts.items()})
    if any(layout["services"] != DEFAULT_LAYOUT["services"] for layout in layouts.values()):
        adoption.set_by_host("pacemaker_services", {host: layout["services"] for host, layout in layouts.items()})
    for variable, names in (("pacemaker_packages", PACKAGES), ("pacemaker_agent_packages", AGENT_PACKAGES)):
        # An empty list would mean all packages of the distribution.
        adoption.set_by_host(
            variable,
            {host: [name for name in names if name in exports[host]["packages"]] or ["pacemaker"] for host in nodes},
        )


def _unquote(name: str, value: Value, *, is_in_pairs: bool = False) -> Value:
    """Return the value with plain numbers and booleans in its name-value pairs. The CIB gets the same text."""
    if isinstance(value, Mapping):
        return {key: _unquote(key, entry, is_in_pairs=name in _PAIRS) for key, entry in value.items()}
    if isinstance(value, list):
        return [_unquote(name, entry) for entry in value]
    if is_in_pairs and value in ("true", "false"):
        return value == "true"
    if is_in_pairs and isinstance(value, str) and re.fullmatch(r"0|-?[1-9][0-9]{0,8}", value):
        return int(value)
    return value


def _list_notes(facts: PacemakerFacts) -> Iterator[str]:
    first = facts.members[0]
    yield "corosync's key stays on the nodes. pcsd, sbd, qnetd, /etc/hosts, the firewall and the clock are left alone"
    yield "The first run adds a header to corosync.conf, a delay of Pacemaker at boot, and two agents that are not used"
    if others := [member.host for member in facts.members if _list_differences(member, first, "advice")]:
        yield f"The first run gives {', '.join(others)} the logging of {first.host}, with a reload of corosync"
    if not any(state["corosync"]["is_key_loaded"] for state in facts.runtimes.values()):
        yield (
            "Each key file is newer than the start of corosync, and may have another key. "
            "So the first run restarts corosync on all nodes, while the resources run"
        )
    if not first.paths:
        yield "There is no key. The first run writes one, and restarts corosync while the resources run"


def _list_differences(member: PacemakerMember, other: PacemakerMember, level: Level) -> list[str]:
    return [
        name
        for name, setting in member.shared.items()
        if setting.level == level and name in other.shared and setting.value != other.shared[name].value
    ]


def _find_obstacles(member: PacemakerMember, facts: PacemakerFacts) -> Iterator[str]:
    state = facts.runtimes[member.host]
    corosync = state["corosync"]
    file = corosync["file"]
    if file["is_managed"]:
        yield "the role manages this node already"
        return
    if not state["quorate"]:
        yield "Pacemaker does not run, or has no quorum. Repair that first"
    if file["error"] or compare_keys(corosync["loaded"], file["keys"]):
        yield "corosync does not run with its corosync.conf. Correct the file, or run 'corosync-cfgtool -R'"
    if names := _list_differences(member, facts.members[0], "high"):
        yield f"{', '.join(names)} differs from that of {facts.hosts[0]}. Make them equal first"
    present = {other["corosync"]["id"] for other in facts.runtimes.values()}
    if present != set(index_nodes(file["keys"])) or not member.cluster_name:
        yield "corosync.conf needs a cluster_name, and a nodelist with the ids of just the hosts of this run"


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
