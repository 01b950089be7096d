# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The prerequisite network: addresses and bonds. It plans the change and its rollback; rollback.py runs them."""

from __future__ import annotations

import ipaddress
import itertools
from collections.abc import Mapping, Sequence

from ...catalogue.finding import Finding
from ...host.process import MAY_FAIL
from ...pipeline.errors import ValidationError, suggest
from .. import layout
from ..change import Change, Observation, check_running, get_before, get_recorded
from ..gates import NETWORKS_OVERLAP, PAUSES_NETWORK, REMOVES_NETWORK
from ..rollback import find_differences
from ..state_types import Command, Guard, Link, Network
from ..types import NetworkWanted, Params, State
from . import managers
from .managers import list_devices

_CLUSTER_NETWORK_VARIABLES = {
    "heartbeat.service": "heartbeat_cluster_network_enabled",
    "corosync.service": "pacemaker_cluster_network_enabled",
}


def choose_manager(requested: str, state: State) -> str:
    """Return the network manager. Of several that run, take the one with the default route. Raises ValidationError."""
    running = [name for name, unit in layout.UNITS.items() if unit in state["active"]]
    earlier = get_recorded(state).get("network", {}).get("manager", "")
    if earlier and requested not in ("auto", earlier):
        raise ValidationError(
            f"node_network_manager: the networks were made with {earlier}. Remove them before you use another"
        )
    if earlier or requested != "auto":
        return earlier or requested
    if not running:
        raise ValidationError(
            f"node_network_manager: none of {', '.join(layout.UNITS.values())} runs. Start the one you use"
        )
    for device, link in state["links"].items():
        if link["gateways"] and "ifupdown" in running and managers.has_stanza(device, state["files"]):
            return "ifupdown"
        if link["gateways"] and "networkd" in running and not link["profile"]:
            return "networkd"
    return running[0]


def plan_networks(wanted: NetworkWanted, state: State) -> Change:
    """Configure the networks that differ, and leave all other interfaces alone."""
    earlier = get_recorded(state).get("network", {})
    links = state["links"]
    texts = state["files"]
    manager = (wanted or earlier)["manager"]
    old = earlier.get("networks", [])
    new = wanted.get("networks", [])
    same = [network for network in new if network in old and not find_differences(network, links)]
    going, coming = ([network for network in networks if network not in same] for networks in (old, new))
    taken = [name for name in list_devices(coming) if name not in list_devices(old) and name in links]
    before = {**get_before(state).get("network", {}), **{name: links[name] for name in taken}}
    files = managers.render_files(manager, new, texts)

    def list_commands(start: Sequence[Network], freed: Sequence[str]) -> list[Command]:
        restore = [_list_restore_commands(manager, name, before[name], texts) for name in freed if name in before]
        return [
            *_list_up_commands(manager, start),
            *([MAY_FAIL, *command] for commands in restore for command in commands),
        ]

    down = _list_down_commands(manager, [*going, *coming])
    return Change(
        f"configure {', '.join(map(_describe_network, coming)) or 'the network'} by {manager}"
        if coming or not going
        else f"remove {', '.join(map(_describe_network, going))}",
        [reason for network in coming for reason in find_differences(network, links)],
        clients=f"{'a pause on' if coming else 'the end of'} this network"
        if _list_in_use([*going, *coming], links)
        else "nothing",
        first=down,
        files=files,
        commands=list_commands(coming, [name for name in list_devices(going) if name not in list_devices(new)]),
        before={name: link for name, link in before.items() if name in list_devices(new)},
        guard={"back": list_commands(going, taken), "coming": coming, "going": going},
    )


def _describe_network(network: Network) -> str:
    ports = f" ({' + '.join(network['ports'])})" if network["ports"] else ""
    return f"{network['name']}{ports} {' '.join(network['addresses'])}"


def _list_in_use(networks: Sequence[Network], links: Mapping[str, Link]) -> list[str]:
    return [name for name in dict.fromkeys(list_devices(networks)) if name in links and links[name]["addresses"]]


def _list_down_commands(manager: str, networks: Sequence[Network]) -> list[Command]:
    names = list(dict.fromkeys(list_devices(networks)))
    stop = {"ifupdown": ["ifdown", "--force"], "NetworkManager": ["nmcli", "device", "disconnect"]}.get(manager)
    commands = [[*stop, name] for name in names] if stop else []
    commands += [["ip", "address", "flush", "dev", name, "scope", "global"] for name in names]
    commands += [
        ["ip", "link", "delete", name] for name in sorted({network["name"] for network in networks if network["ports"]})
    ]
    return [[MAY_FAIL, *command] for command in commands]


def _list_up_commands(manager: str, networks: Sequence[Network]) -> list[Command]:
    if manager == "ifupdown":
        return [["ifup", "--force", network["name"]] for network in networks]
    if manager == "NetworkManager":
        start = [["nmcli", "--wait", "0", "connection", "up", f"steadfast-{name}"] for name in list_devices(networks)]
        return [["nmcli", "connection", "reload"], *start]
    cables = [name for network in networks for name in network["ports"] or [network["name"]]]
    return [["networkctl", "reload"], *(["networkctl", "reconfigure", name] for name in cables)]


def _list_restore_commands(manager: str, name: str, link: Link, texts: Mapping[str, str]) -> list[Command]:
    """Give an interface back to the operator's configuration; then add what was set by hand."""
    commands: list[Command] = [["ip", "link", "set", name, "mtu", str(link["mtu"]), "up" if link["is_up"] else "down"]]
    if manager == "networkd":
        commands.append(["networkctl", "reconfigure", name])
    elif manager == "ifupdown" and managers.has_stanza(name, texts):
        commands.append(["ifup", "--force", name])
    elif link["profile"]:
        commands.append(["nmcli", "--wait", "5", "connection", "up", link["profile"]])
    commands += [["ip", "address", "add", address, "dev", name] for address in link["primary_addresses"]]
    return commands + [
        ["ip", "route", "add", "default", "via", gateway, "dev", name]
        for gateway in link["gateways"]
        if link["primary_addresses"]
    ]


def check_change(params: Params, guard: Guard, state: State) -> list[str]:
    """Return why a planned change of the network is not made."""
    links = state["links"]
    coming = guard["coming"]
    going = guard["going"]
    errors = ["the last network change is not finished. Wait a minute for its rollback"] if state["is_guarded"] else []
    for network in coming:
        where = network["variable"]
        if network["ports"] and not state["has_bonding"]:
            errors.append(f"{where}: this kernel has no bonding driver. Use one interface")
        if network["ports"] and network["name"] in links and network["name"] not in list_devices(going):
            errors.append(f"{where}: {network['name']} exists, and this role did not make it. Remove it first")
        for name in network["ports"] or [network["name"]]:
            if name not in links:
                errors.append(f"{where}: there is no interface {suggest(name, links)}")
            elif name not in list_devices(going):
                errors += [f"{where}: {reason}" for reason in _check_interface_unused(name, params, state)]
    used = _list_in_use([*going, *coming], links)
    errors += [
        f"{unit} uses {name}; without it two nodes could take one VIP. Stop the service on this node first"
        + (
            f". Or keep the network for one more run, with {_CLUSTER_NETWORK_VARIABLES[unit]}: false"
            if unit in _CLUSTER_NETWORK_VARIABLES and going
            else ""
        )
        for name in used
        for unit, names in state.get("used_by", {}).items()
        if name in names
    ]
    return errors


def find_risks(guard: Guard, state: State) -> list[Finding]:
    """Return what gates object to in a planned change of the network."""
    links = state["links"]
    coming = guard["coming"]
    going = guard["going"]
    risks = [
        NETWORKS_OVERLAP.refuse(
            "", f"{network['variable']}: {address} overlaps {other} on {name}", "Choose another network", subject=name
        )
        for network in coming
        for name in sorted(links.keys() - list_devices([*going, *coming]))
        for address, other in itertools.product(network["addresses"], links[name]["primary_addresses"])
        if ipaddress.ip_interface(address).network.overlaps(ipaddress.ip_interface(other).network)
    ]
    lost = [network for network in going if not set(list_devices([network])) & set(list_devices(coming))]
    for network in lost:
        text = f"{network['variable']}: this run would remove {_describe_network(network)}"
        risks.append(REMOVES_NETWORK.refuse("", text, "", subject=network["name"]))
    if state["daemons"] and not lost:
        for name in _list_in_use([*going, *coming], links):
            text = f"{name} would pause while {', '.join(state['daemons'])} runs"
            risks.append(PAUSES_NETWORK.refuse("", text, "Stop it on this node first", subject=name))
    return risks


def _check_interface_unused(name: str, params: Params, state: State) -> list[str]:
    link = state["links"][name]
    if link["master"]:
        return [f"{name} is a port of {link['master']}. Choose a free interface"]
    if params["replace_network_config"] or not (link["addresses"] or managers.has_stanza(name, state["files"])):
        return []
    return [
        f"{name} is configured already ({', '.join(link['addresses']) or layout.INTERFACES}). "
        "Choose a free interface, or set node_replace_network_config=true"
    ]


def describe_missing_carrier(name: str, link: Link) -> str:
    """Return why an interface carries nothing, and what to do."""
    if link["is_up"]:
        return f"{name} has no carrier. Check its cable"
    return f"{name} is switched off. To switch it on: ip link set {name} up"


def describe_status(wanted: NetworkWanted, state: State) -> Observation:
    """Return the networks, the cables that are out, and a manager that would not bring them back after a boot."""
    links = state["links"]
    unplugged = [name for name in list_devices(wanted["networks"]) if name in links and not links[name]["has_carrier"]]
    problems = [describe_missing_carrier(name, links[name]) for name in unplugged]
    unit = layout.UNITS[wanted["manager"]]
    problems += [f"{reason}. Run 'systemctl enable --now {unit}'" for reason in check_running(state, unit)]
    return Observation(list(map(_describe_network, wanted["networks"])), problems)
