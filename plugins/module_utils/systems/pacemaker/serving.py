# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks on one node that clients are served now, and would be after the loss of that node."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from xml.etree.ElementTree import Element

from ...pipeline.types import Findings
from .cib.elements import LINK_ID_PREFIX, get_id
from .cli import Cli
from .corosync.parser import index_nodes
from .types import Finding, LocalResource, ResourceStatus, State, Status

#: the beginning of a finding
CANNOT_START = "this node cannot start"


def get_own_name(state: State) -> str:
    """Return the name of this node in the cluster, or '' while corosync is stopped."""
    node = index_nodes(state["corosync"]["loaded"]).get(state["corosync"]["id"])
    return node.name if node else ""


def is_banned(state: State, local: LocalResource) -> bool:
    """Return whether a constraint keeps a resource off this node. A ban for a lost carrier does not count."""
    return any(
        ban["node"] == get_own_name(state)
        and ban["resource"] in local["containers"]
        and not ban["promoted_only"]
        and not ban["id"].startswith(LINK_ID_PREFIX)
        for ban in state["bans"]
    )


def _is_managed(state: State, resource: ResourceStatus) -> bool:
    """Return whether Pacemaker manages a resource on this node, so that no maintenance applies to it."""
    node = state["nodes"].get(get_own_name(state))
    return resource["managed"] and not state["maintenance_mode"] and not (node and node["maintenance"])


def check_local_resources(state: State) -> Iterator[Finding]:
    """Yield where this node differs from what Pacemaker believes, and why it could not take a resource over."""
    for name, local in state["local"].items():
        resource = state["resources"].get(name)
        if resource is None:
            continue
        is_holder = get_own_name(state) in resource["nodes"]
        yield from (Finding("takeover", message) for message in describe_boot_starts(name, local))
        if local["is_active"] is not None and local["is_active"] != is_holder and _is_managed(state, resource):
            yield from _describe_difference(name, local, resource)
        if not is_holder and (is_banned(state, local) or not state["symmetric"]):
            continue
        if local["dead_interface"]:
            effect = f"clients cannot reach {name}" if is_holder else f"this node cannot take over {name}"
            message = f"{local['dead_interface']} has no carrier, so {effect}. Check the cable and the switch"
            yield Finding("resources" if is_holder else "takeover", message)
        if local["missing"]:
            yield Finding("takeover", f"{CANNOT_START} {name}: {local['missing']}")


def list_leftover_addresses(state: State) -> Iterator[str]:
    """Yield the addresses that a node still has while Pacemaker is stopped on it, for example after a crash."""
    for name, local in state["local"].items():
        if local["address"] and local["is_active"]:
            advice = "Start Pacemaker here" if state["manual_stop"] else "Run steadfast.ha.pacemaker"
            yield (
                f"this node still has {local['address']} ({name}), so two nodes may answer. "
                f"{advice}: the cluster then stops it on all nodes but one"
            )


def describe_boot_starts(name: str, local: LocalResource) -> Iterator[str]:
    """Yield a message for each way in which this node starts a resource without Pacemaker."""
    if local["is_enabled"]:
        yield (
            f"{local['unit']} starts at boot, so after a reboot {name} runs twice. "
            f"Run 'systemctl disable {local['unit']}' on this node"
        )
    if local["boot_triggers"]:
        yield describe_boot_triggers(name, local)
    if local["boot_mount"]:
        yield describe_boot_mount(name, local)


def describe_boot_mount(name: str, local: LocalResource) -> str:
    """Return the error for a filesystem resource that /etc/fstab also mounts at boot."""
    return (
        f"/etc/fstab mounts {local['boot_mount']} at boot, so after a reboot {name} is mounted on two nodes, "
        "which destroys its data. Remove that line, or add the option noauto"
    )


def describe_boot_triggers(name: str, local: LocalResource) -> str:
    """Return the error for a socket, path or timer unit that can start a resource outside of the cluster."""
    # The role does not disable such a unit: the service may need it.
    units = " ".join(local["boot_triggers"])
    return (
        f"{units} is enabled, and can start {name} while another node runs it. Run 'systemctl disable --now {units}' "
        "on this node. If the service needs that unit, make it a resource of the same group"
    )


def _describe_difference(name: str, local: LocalResource, resource: ResourceStatus) -> Iterator[Finding]:
    """Yield a finding for a unit or address whose real state on this node differs from Pacemaker's status."""
    subject = local["unit"] or local["address"]
    if not local["is_active"]:
        message = f"Pacemaker shows {name} as started on this node, but {subject} is not active. Check its monitor"
        yield Finding("resources", message)
    elif not resource["cloned"]:
        place = f"runs {name} on {' and '.join(resource['nodes'])}" if resource["nodes"] else f"has stopped {name}"
        command = f"systemctl stop {subject}" if local["unit"] else f"ip address flush to {subject}"
        yield Finding("resources", f"{subject} is active on this node, but Pacemaker {place}. Run '{command}' here")


def check_declared_resources(state: State, expected: Mapping[str, str]) -> Iterator[Finding]:
    """Yield how the cluster differs from the declared resources. ``expected``: name -> its address, or ''."""
    advice = "Run steadfast.ha.pacemaker"
    for name, address in expected.items():
        resource = state["resources"].get(name)
        local = state["local"].get(name)
        if resource is None:
            yield Finding("resources", f"{name} is declared, but the cluster does not have it. {advice}")
        elif address and local and local["address"] != address:
            yield Finding("resources", f"{name} has {local['address']}, but {address} is declared. {advice}")
        elif (
            not resource["active"] and resource["target_role"] == "Stopped" and name not in state["fencing"]["devices"]
        ):
            owners = " or ".join(local["containers"] if local else [name])
            yield Finding(
                "resources",
                f"{name} serves no clients: an operator has stopped it. Run 'pcs resource enable' for {owners}, "
                "or declare 'target-role: Stopped' in its meta",
            )


def check_failover(cli: Cli, state: State) -> Findings:
    """Report the resources that no other node would take over if this node failed. Raises HostError.

    That is an error, unless an operator has ruled out every other node. A node that is offline is reported elsewhere.
    """
    own_name = get_own_name(state)
    own_resources = {
        name
        for name, resource in state["resources"].items()
        if own_name in resource["nodes"] and not resource["cloned"] and name not in state["fencing"]["devices"]
    }
    if not own_resources or not state["quorate"]:
        return Findings()
    cib = cli.query_cib()
    moves = cli.simulate(cib, f"--node-fail={own_name}")
    stopped_resources = {move["resource"] for move in moves if move["action"] == "stop"} & own_resources
    without_standby = sorted(name for name in stopped_resources if _is_managed(state, state["resources"][name]))
    if not without_standby:
        return Findings()
    message = (
        f"if {own_name} fails, no other node may run {', '.join(without_standby)}. "
        "See standby, constraints, capacities and fail counts in 'crm_mon --one-shot --include=bans,failcounts'"
    )
    # One ban is enough for all that is grouped or colocated.
    names = {
        *without_standby,
        *(name for key in without_standby if key in state["local"] for name in state["local"][key]["containers"]),
    }
    # A ban that a move has left is easily forgotten. It is no decision to do without a standby.
    move_bans = {ban["id"]: ban["resource"] for ban in state["bans"] if ban["id"].startswith("cli-ban-")}
    message += "".join(
        f". A move has left the ban {ban}: run steadfast.ha.pacemaker_clear -e ha_resource={resource}"
        for ban, resource in move_bans.items()
        if resource in names
    )
    intended_bans = _list_static_locations(cib) - set(move_bans)
    banned = {ban["node"] for ban in state["bans"] if ban["resource"] in names and ban["id"] in intended_bans}
    has_standby = state["symmetric"] and set(list_available_nodes(state)) - banned - {own_name}
    return Findings(errors=[message]) if has_standby else Findings(warnings=[message])


def list_available_nodes(status: Status) -> list[str]:
    """Return the nodes that can run resources: online, and neither in standby nor in maintenance."""
    return [
        name
        for name, node in status["nodes"].items()
        if node["online"] and not (node["standby"] or node["maintenance"] or node["pending"])
    ]


def _list_static_locations(cib: Element) -> set[str]:
    """Return the location constraints that do not depend on what an agent measures, such as ping."""
    permanent = {pair.get("name") for pair in cib.findall("configuration/nodes/node/instance_attributes/nvpair")}
    return {
        get_id(location)
        for location in cib.iter("rsc_location")
        if all(
            entry.get("attribute", "").startswith("#") or entry.get("attribute") in permanent
            for entry in location.iter("expression")
        )
    }
