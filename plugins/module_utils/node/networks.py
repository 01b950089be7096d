# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The chore network: addresses and bonds. It plans the way there and the way back; rollback.py runs them."""

from __future__ import annotations

import ipaddress
import itertools
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ..common.cluster import Told
from ..common.refusal import Refused, unknown
from . import managers
from .chore import MAY_FAIL, UNSAFE, Change, Command, not_running, recorded
from .managers import devices

#: daemons that take a VIP when they stop hearing each other
CONFIGURATIONS = {
    "heartbeat.service": "/etc/ha.d/ha.cf",
    "corosync.service": "/etc/corosync/corosync.conf",
    "keepalived.service": "/etc/keepalived/keepalived.conf",
}
_LEAVES = {
    "heartbeat.service": "heartbeat_cluster_network_enabled",
    "corosync.service": "pacemaker_use_cluster_network",
}


def named_in(text: str, links: Mapping[str, Told]) -> list[str]:
    """Return the interfaces that a configuration names, itself or by an address. If it names none, it may use any."""
    words = set(re.split(r"[\s,]+", re.sub(r"#.*", "", text)))
    own = {name: {name, *(one.partition("/")[0] for one in link["addresses"])} for name, link in links.items()}
    return [name for name in links if own[name] & words] or list(links)


def manager_of(asked: str, state: Told) -> str:
    """Return what configures the network: of several that run, the one that has the default route. Raises Refused."""
    running = [name for name, unit in managers.UNITS.items() if unit in state["active"]]
    earlier = str(recorded(state, "network", "wanted").get("manager", ""))
    if earlier and asked not in ("auto", earlier):
        raise Refused(f"node_network_manager: the networks were made with {earlier}. Remove them first")
    if earlier or asked != "auto":
        return earlier or asked
    if not running:
        raise Refused(f"node_network_manager: none of {', '.join(managers.UNITS.values())} runs. Start the one you use")
    for device, link in state["links"].items():
        if link["gateways"] and "ifupdown" in running and managers.has_stanza(device, state["files"]):
            return "ifupdown"
        if link["gateways"] and "networkd" in running and not link["profile"]:
            return "networkd"
    return running[0]


def differences(network: Told, links: Mapping[str, Told]) -> list[str]:
    """Return how the kernel's interfaces differ from a network."""
    name = network["name"]
    if name not in links:
        return [f"there is no {name}"]
    found = [f"{name} lacks {address}" for address in network["addresses"] if address not in links[name]["addresses"]]
    found += [f"{name} has the MTU {links[name]['mtu']}"] if network["mtu"] not in (0, links[name]["mtu"]) else []
    return found + [
        f"{port} is not in {name}" for port in network["ports"] if links.get(port, {}).get("master") != name
    ]


def change(wanted: Told, state: Told) -> Change:
    """Configure the networks that differ, and leave all other interfaces alone."""
    earlier, links, texts = recorded(state, "network", "wanted"), state["links"], state["files"]
    manager = (wanted or earlier)["manager"]
    old, new = earlier.get("networks", []), wanted.get("networks", [])
    same = [network for network in new if network in old and not differences(network, links)]
    going, coming = ([network for network in networks if network not in same] for networks in (old, new))
    taken = [name for name in devices(coming) if name not in devices(old) and name in links]
    before = {**recorded(state, "network", "before"), **{name: links[name] for name in taken}}
    files = managers.files(manager, new, texts)

    def commands(start: Sequence[Told], freed: Sequence[str]) -> list[Command]:
        restore = [_restore(manager, name, before[name], texts) for name in freed if name in before]
        return [*_up(manager, start), *([MAY_FAIL, *command] for some in restore for command in some)]

    down = _down(manager, [*going, *coming])
    return Change(
        f"configure {', '.join(map(_described, coming)) or 'the network'} by {manager}"
        if coming or not going
        else f"remove {', '.join(map(_described, going))}",
        [reason for network in coming for reason in differences(network, links)],
        clients=f"{'a pause on' if coming else 'the end of'} this network"
        if _in_use([*going, *coming], links)
        else "nothing",
        first=down,
        files=files,
        commands=commands(coming, [name for name in devices(going) if name not in devices(new)]),
        before={name: link for name, link in before.items() if name in devices(new)},
        guard={"back": commands(going, taken), "coming": coming, "going": going},
    )


def _described(network: Told) -> str:
    ports = f" ({' + '.join(network['ports'])})" if network["ports"] else ""
    return f"{network['name']}{ports} {' '.join(network['addresses'])}"


def _in_use(networks: Sequence[Told], links: Mapping[str, Told]) -> list[str]:
    return [name for name in dict.fromkeys(devices(networks)) if links.get(name, {}).get("addresses")]


def _down(manager: str, networks: Sequence[Told]) -> list[Command]:
    names = list(dict.fromkeys(devices(networks)))
    stop = {"ifupdown": ["ifdown", "--force"], "NetworkManager": ["nmcli", "device", "disconnect"]}.get(manager)
    found = [[*stop, name] for name in names] if stop else []
    found += [["ip", "address", "flush", "dev", name, "scope", "global"] for name in names]
    found += [["ip", "link", "delete", name] for name in sorted({one["name"] for one in networks if one["ports"]})]
    return [[MAY_FAIL, *command] for command in found]


def _up(manager: str, networks: Sequence[Told]) -> list[Command]:
    if manager == "ifupdown":
        return [["ifup", "--force", network["name"]] for network in networks]
    if manager == "NetworkManager":
        start = [["nmcli", "--wait", "0", "connection", "up", f"steadfast-{name}"] for name in devices(networks)]
        return [["nmcli", "connection", "reload"], *start]
    cables = [name for network in networks for name in network["ports"] or [network["name"]]]
    return [["networkctl", "reload"], *(["networkctl", "reconfigure", name] for name in cables)]


def _restore(manager: str, name: str, link: Told, texts: Mapping[str, str]) -> list[Command]:
    """Give an interface back to the operator's configuration; then add what was set by hand."""
    found: list[Command] = [["ip", "link", "set", name, "mtu", str(link["mtu"]), "up" if link["is_up"] else "down"]]
    if manager == "networkd":
        found.append(["networkctl", "reconfigure", name])
    elif manager == "ifupdown" and managers.has_stanza(name, texts):
        found.append(["ifup", "--force", name])
    elif link["profile"]:
        found.append(["nmcli", "--wait", "5", "connection", "up", link["profile"]])
    found += [["ip", "address", "add", address, "dev", name] for address in link["own"]]
    return found + [
        ["ip", "route", "add", "default", "via", one, "dev", name] for one in link["gateways"] if link["own"]
    ]


def refusals(request: Told, guard: Told, state: Told) -> list[str]:
    """Return why a planned change of the network is not made."""
    links, coming, going = state["links"], guard["coming"], guard["going"]
    found = ["the last network change is not finished. Wait a minute for its rollback"] if state["is_guarded"] else []
    for network in coming:
        where = network["variable"]
        if network["ports"] and not state["has_bonding"]:
            found.append(f"{where}: this kernel has no bonding driver. Use one interface")
        if network["ports"] and network["name"] in links and network["name"] not in devices(going):
            found.append(f"{where}: {network['name']} exists, and this role did not make it. Remove it first")
        for name in network["ports"] or [network["name"]]:
            if name not in links:
                found.append(f"{where}: there is no interface {unknown(name, links)}")
            elif name not in devices(going):
                found += [f"{where}: {reason}" for reason in _not_free(name, request, state)]
    used = _in_use([*going, *coming], links)
    found += [
        f"{unit} uses {name}; without it two nodes could take one VIP. Stop the service on this node first"
        + (f". Or keep the network for one more run, with {_LEAVES[unit]}: false" if unit in _LEAVES and going else "")
        for name in used
        for unit, names in state.get("used_by", {}).items()
        if name in names
    ]
    if found or request["allow_unsafe_change"]:
        return found
    found += [
        f"{network['variable']}: {address} overlaps {other} on {name}. Choose another network, or set {UNSAFE}"
        for network in coming
        for name in sorted(links.keys() - devices([*going, *coming]))
        for address, other in itertools.product(network["addresses"], links[name]["own"])
        if ipaddress.ip_interface(address).network.overlaps(ipaddress.ip_interface(other).network)
    ]
    lost = [network for network in going if not set(devices([network])) & set(devices(coming))]
    found += [f"{one['variable']}: this run would remove {_described(one)}. To do so, set {UNSAFE}" for one in lost]
    if used and state["daemons"] and not lost:
        found.append(
            f"{', '.join(used)} would pause while {', '.join(state['daemons'])} runs. "
            f"Stop it on this node first, or set {UNSAFE}"
        )
    return found


def _not_free(name: str, request: Told, state: Told) -> list[str]:
    link = state["links"][name]
    if link["master"]:
        return [f"{name} is a port of {link['master']}. Choose a free interface"]
    if request["replace_network_config"] or not (link["addresses"] or managers.has_stanza(name, state["files"])):
        return []
    return [
        f"{name} is configured already ({', '.join(link['addresses']) or managers.INTERFACES}). "
        "Choose a free interface, or set node_replace_network_config=true"
    ]


def observed(wanted: Told, state: Told) -> tuple[list[str], list[str]]:
    """Return the networks, the cables that are out, and a manager that would not bring them back after a boot."""
    out = [name for name in devices(wanted["networks"]) if not state["links"].get(name, {}).get("has_carrier", True)]
    found = [f"{name} has no carrier. Check its cable" for name in out]
    unit = managers.UNITS[wanted["manager"]]
    found += [f"{reason}. Run 'systemctl enable --now {unit}'" for reason in not_running(state, unit)]
    return list(map(_described, wanted["networks"])), found


def expected(state: Told, guard: Told) -> dict[str, Any]:
    """Return the state that a system has read on a node, as it will be after the change of the network."""
    found = {**state, "interfaces": dict(state.get("interfaces") or {})}
    for network in guard["coming"]:
        pairs = [address.split("/") for address in network["addresses"]]
        entries = [{"address": ip, "prefix": int(prefix), "scope": "global", "label": ""} for ip, prefix in pairs]
        found["interfaces"].update({**{port: [] for port in network["ports"]}, network["name"]: entries})
        found.update({"default_interface": network["name"]} if network["gateway"] else {})
    return found
