# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables that one host has for the role node, checked."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Iterable
from typing import Any

from ..common.cluster import Told
from ..common.refusal import Refused, flag, twice, unknown
from .hosts import is_address
from .managers import UNITS, devices
from .services import MODES

CLUSTER_BOND = "habond"
_MODES = ("active-backup", "802.3ad", "broadcast", "balance-rr", "balance-xor", "balance-tlb", "balance-alb")
_LABEL = r"[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?"
#: Values end up in files and commands, so each kind has a pattern; and an example for the error.
_FORMS = {
    "host name": (rf"(?=.{{1,64}}$)({_LABEL}[.])*(?![0-9]+$){_LABEL}", "web1"),
    "interface": (r"(?!lo$)\w[\w.-]{0,14}", "eth1"),
    "server": (r"[\w:][\w.:-]*", "ntp1.example.com"),
    "name": (r"\w[\w.:-]*", "data_1"),
    "iSCSI name": (r"(iqn|eui|naa)[.][\w.:-]+", "iqn.2026-01.com.example:san"),
    "portal": (r"([0-9]+([.][0-9]+){3}|\[[0-9a-f:]+\])(:[0-9]+)?", "192.0.2.10:3260"),
    "kernel setting": (r"\w+[.][\w./-]+", "vm.swappiness"),
    "value": (r"[ -~\t]+", "1"),
    "port": (r"((tcp|udp)/)?[0-9]{1,5}(-[0-9]{1,5})?", "7000 or udp/694"),
    "package": (r"\w[\w.+-]*", "nginx"),
    "service": (r"\w[\w.@:-]*", "nginx"),
    "folder": (r"(/[\w.@-]+)+/?", "/srv/www"),
}


def request(variables: Told) -> dict[str, Any]:
    """Return the variables without ``node_``, in one spelling. ``needs``: system -> what it needs. Raises Refused."""
    wanted, refusals = dict(variables), list[str]()
    for part in (_identity, _networks, _disks, _settings, _services):
        try:
            wanted.update(part(variables))
        except Refused as error:
            refusals += error.args
    if refusals:
        raise Refused(*refusals)
    return wanted


def asked(wanted: Told) -> dict[str, list[str]]:
    """Return chore -> the names that the node has to look up for it."""
    switches = {
        "ssh": wanted["manage_ssh_trust"],
        "network": wanted["networks"] or wanted["cluster_address"],
        "updates": wanted["stagger_updates"],
        "iscsi": wanted["sessions"],
    }
    found: dict[str, list[str]] = {chore: [] for chore, is_on in switches.items() if is_on}
    for needs in (*wanted["needs"].values(), wanted["own"], {"disks": [one["wwid"] for one in wanted["shared_disks"]]}):
        found.update({chore: [*found.get(chore, ()), *names] for chore, names in needs.items() if names})
    return {**found, **{chore: list(wanted[chore]) for chore in ("packages", "services") if wanted[chore]}}


def _valid(where: str, kind: str, value: Any) -> str:
    pattern, example = _FORMS[kind]
    if value is None or not re.fullmatch(pattern, str(value), re.ASCII):
        raise Refused(f"{where}: invalid {kind} {value!r}. Example: {example}")
    return str(value)


def _list(value: Any) -> list[Any]:
    """Ansible lets a text or a number pass as a list, and does not convert it."""
    return value if isinstance(value, list) else [one.strip() for one in str(value).split(",")] if value else []


def _number(where: str, value: Any, least: float, most: float) -> float:
    if not re.fullmatch(r"[0-9]+([.][0-9]+)?", str(value)) or not least <= float(value) <= most:
        raise Refused(f"{where}: must be between {least} and {most}, not {value!r}")
    return float(value)


def _choice(where: str, value: Any, known: Iterable[str]) -> str:
    if value not in known:
        raise Refused(f"{where}: unknown value {unknown(value, known)}")
    return str(value)


def _address(where: str, value: Any, parse: Callable[[str], Any] = ipaddress.ip_address) -> str:
    try:
        return str(parse(str(value)))
    except ValueError:
        raise Refused(f"{where}: invalid address {value!r}") from None


def _with_prefix(where: str, value: Any) -> str:
    found = ipaddress.ip_interface(_address(where, value, ipaddress.ip_interface))
    if "/" not in str(value):
        raise Refused(f"{where}: {value} needs the length of its prefix, for example {value}/24")
    if found.network.num_addresses > 2 and found.ip in (found.network[0], found.network[-1]):
        raise Refused(f"{where}: {value} names a network. Give the address of this host in it")
    return str(found)


def _once(where: str, names: Iterable[str]) -> None:
    if found := twice(where, names):
        raise Refused(*found)


def _identity(variables: Told) -> dict[str, Any]:
    name = str(variables["name"])
    if variables["host"] not in variables["members"]:
        # the firewall would shut out the others
        members = ", ".join(variables["members"]) or "empty"
        groups = ", ".join(variables.get("group_names") or ()) or "none"
        raise Refused(
            f"node_members: {variables['host']} is not one of them ({members}). Name the inventory group of your nodes "
            f"in SYSTEM_group, e.g. heartbeat_group or keepalived_group. Groups of this host: {groups}"
        )
    if variables["manage_hosts"] and not variables["addresses"]:
        raise Refused(f"node_addresses: no address is known of {name}. Set it for this host")
    addresses = _list(variables["addresses"])
    # a system may speak from an address that is not the first of its interface; it may also give names
    more = [str(one) for needs in variables["needs"].values() for one in _list(needs.get("addresses"))]
    for source in _list(variables["firewall_addresses"]) if variables["manage_firewall"] else ():
        _address("node_firewall_addresses (by default node_addresses)", source, ipaddress.ip_interface)
    needed = variables["system_openings"]
    own = [one for one in variables["firewall_openings"] or () if one not in needed]
    _once(
        "node_firewall_openings and those of the systems",
        [*{one["name"] for one in needed}, *(one["name"] for one in own)],
    )
    return {
        "firewall_openings": [*needed, *own],
        "name": _valid("node_name", "host name", name) if variables["manage_hostname"] else name,
        "addresses": [_address("node_addresses", one) for one in addresses] if variables["manage_hosts"] else addresses,
        "aliases": [_valid("node_aliases", "name", one) for one in _list(variables["aliases"])],
        "firewall_addresses": [*_list(variables["firewall_addresses"]), *filter(is_address, more)],
    }


def _networks(variables: Told) -> dict[str, Any]:
    address = variables["cluster_address"] and _with_prefix("node_cluster_address", variables["cluster_address"])
    mode, cables = _choice("node_bond_mode", variables["bond_mode"], _MODES), _list(variables["cluster_interfaces"])
    found = [_network("node_networks", entry, mode) for entry in variables["networks"] or ()]
    if cables and not address:
        raise Refused("node_cluster_interfaces: set node_cluster_address for this host, for example 10.0.0.1/24")
    if cables:
        entry = {"name": CLUSTER_BOND, "ports": cables} if len(cables) > 1 else {"name": cables[0]}
        found.append(_network("node_cluster_interfaces", {**entry, "addresses": [address]}, mode))
    _once("node_networks and node_cluster_interfaces", devices(found))
    return {
        "networks": found,
        "cluster_address": address or "",
        "network_manager": _choice("node_network_manager", variables["network_manager"], ["auto", *UNITS]),
        "rollback_seconds": int(_number("node_rollback_seconds", variables["rollback_seconds"], 10, 3600)),
    }


def _network(where: str, entry: Told, mode: str) -> dict[str, Any]:
    if not entry["addresses"]:
        raise Refused(f"{where} {entry['name']}: needs at least one address")
    return {
        "variable": where,
        "name": _valid(where, "interface", entry["name"]),
        "addresses": [_with_prefix(where, one) for one in _list(entry["addresses"])],
        "ports": [_valid(where, "interface", one) for one in _list(entry.get("ports"))],
        "mode": _choice(f"{where} mode", entry.get("mode") or mode, _MODES) if entry.get("ports") else "",
        "mtu": int(_number(f"{where} mtu", entry["mtu"], 576, 65535)) if entry.get("mtu") else 0,
        "gateway": _address(f"{where} gateway", entry["gateway"]) if entry.get("gateway") else "",
        "dns": [_address(f"{where} dns", one) for one in _list(entry.get("dns"))],
    }


def _disks(variables: Told) -> dict[str, Any]:
    sessions = []
    for target in variables["iscsi_targets"] or ():
        name = _valid("node_iscsi_targets", "iSCSI name", target["name"])
        portals = [_valid("node_iscsi_targets", "portal", one) for one in _list(target["portals"]) or [""]]
        sessions += [f"{name} {one}" + ("" if re.search(r":[0-9]+$", one) else ":3260") for one in portals]
    if variables["iscsi_initiator"]:
        _valid("node_iscsi_initiator", "iSCSI name", variables["iscsi_initiator"])
    shared: list[dict[str, Any]] = [
        {
            **{key: _valid(f"node_shared_disks {key}", "name", entry[key]) for key in ("name", "wwid")},
            "has_our_data": flag("node_shared_disks has_our_data", entry.get("has_our_data")),
        }
        for entry in variables["shared_disks"] or ()
    ]
    _once("node_iscsi_targets", sessions)
    _once("node_shared_disks", [entry["wwid"] for entry in shared])
    return {"sessions": sessions, "shared_disks": shared}


def _services(variables: Told) -> dict[str, Any]:
    units = {}
    for name, mode in (variables["services"] or {}).items():
        unit = _valid("node_services", "service", name).removesuffix(".service") + ".service"
        units[unit] = _choice(f"node_services {name}", mode, MODES)
        if mode == "cluster" and unit in ("ssh.service", "sshd.service", *UNITS.values()):
            raise Refused(f"node_services {name}: you could not log in after a reboot. Use 'started'")
    return {
        "packages": [_valid("node_packages", "package", one) for one in _list(variables["packages"])],
        "services": units,
    }


def _settings(variables: Told) -> dict[str, Any]:
    servers = [_valid("node_time_servers", "server", one) for one in _list(variables["time_servers"])]
    promote = {"net.ipv4.conf.all.promote_secondaries": 1} if variables["promote_secondaries"] else {}
    own = {**variables, "time": variables["manage_time"] or bool(servers), "watchdog": False}
    found = _needs("node", {**own, "sysctl": {**promote, **(variables["sysctl"] or {})}})
    if variables["watchdog_module"]:
        found["watchdog"] = [_valid("node_watchdog_module", "name", variables["watchdog_module"]).replace("-", "_")]
    return {
        "own": found,
        "needs": {system: _needs(system, needs) for system, needs in variables["needs"].items()},
        "time_servers": servers,
        "time_max_offset": _number("node_time_max_offset", variables["time_max_offset"], 0.001, 3600),
        "update_hour": int(_number("node_update_hour", variables["update_hour"], 0, 23)),
    }


def _needs(role: str, told: Told) -> dict[str, Any]:
    """Chore -> what a role asks of it; only chores of which it asks something."""

    def each(name: str) -> list[tuple[str, str, Any]]:
        if not isinstance(told.get(name) or {}, dict):
            raise Refused(f"{role}_{name}: must be a dictionary")
        return [(f"{role}_{name}", key, value) for key, value in (told.get(name) or {}).items()]

    sysctl, labels = {}, {}
    for where, name, value in each("sysctl"):
        text = _valid(f"{where} {name}", "value", int(value) if isinstance(value, bool) else value)
        sysctl[_valid(where, "kernel setting", name)] = " ".join(text.split())
    for where, name, value in each("selinux_booleans"):
        labels[f"boolean {_valid(where, 'name', name)}"] = "on" if flag(f"{where} {name}", value) else "off"
    for where, kind, ports in each("selinux_ports"):
        for port in (_valid(where, "port", one) for one in _list(ports)):
            labels[f"port {port if '/' in port else 'tcp/' + port}"] = _valid(where, "name", kind)
    for where, folder, kind in each("selinux_contexts"):
        labels[f"fcontext {_valid(where, 'folder', folder).rstrip('/')}"] = _valid(where, "name", kind)
    found = {
        "sysctl": sysctl,
        "selinux": labels,
        "time": flag(role, told.get("time")) and ["chrony"],
        "watchdog": flag(role, told.get("watchdog")) and ["softdog"],
    }
    return {chore: value for chore, value in found.items() if value}
