# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step params: checks the variables that one host has for the role node."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypedDict

from ansible.module_utils.parsing.convert_bool import boolean

from ..pipeline.errors import ValidationError, check_unique, name_character, raise_errors, suggest
from ..pipeline.types import HostInput, Variables, select_keys
from ..pipeline.variables.clients import parse_client_ports
from .layout import FIREWALL_DROP_IN, FIREWALL_TOOL, FIREWALL_UNIT_PATH, UNITS
from .prerequisites.hosts import is_address, list_needed_names
from .prerequisites.managers import list_devices
from .prerequisites.needrestart import parse_unit
from .prerequisites.services import MODES
from .state_types import FirewallParams, MemberPorts, Needs, Network, Opening
from .types import DiskParams, IdentityParams, NeedsParams, NetworkParams, Params, ServiceParams, SharedDisk

CLUSTER_BOND = "habond"
_BOND_MODES = ("active-backup", "802.3ad", "broadcast", "balance-rr", "balance-xor", "balance-tlb", "balance-alb")
_LABEL = r"[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?"
#: Values end up in files and commands, so each kind has a pattern. The example is for the error.
_FORMATS = {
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
    "directory": (r"(/[\w.@-]+)+/?", "/srv/www"),
}


class PlayInput(TypedDict):
    """What the role that runs says beside the variables. It arrives as the variable ``play``."""

    #: see ``Params``
    scope: list[str]
    #: system -> its ``__SYSTEM_needs``: sysctl, selinux_booleans, selinux_ports, selinux_contexts, selinux_rules, time,
    #: units, watchdog, the addresses that it sends from, the targets and vips that add more such sources, firewall (see
    #: ``_FirewallNeeds``), the names (or addresses) by which it finds members, and own_name if it looks that up
    needs: dict[str, Variables]
    #: system -> the members, for each cluster of this host
    clusters: dict[str, list[str]]
    openings: list[Opening]
    #: see ``FirewallParams``
    cluster_names: dict[str, list[str]]
    #: Those of sysctl and firewall_openings that the inventory does not set. If the play does, they belong to its
    #: system, so that the play of another system leaves them alone.
    play_variables: list[str]
    is_limited: bool
    #: ``ha_client_ports``
    client_ports: object


class _NetworkEntry(TypedDict, total=False):
    name: str
    addresses: list[str]
    ports: list[str]
    mode: str
    mtu: int
    gateway: str
    dns: list[str]


class _FirewallNeeds(TypedDict, total=False):
    """What a system says about its traffic, beside its openings."""

    #: the names of openings that it works without
    optional_openings: list[str]
    member_ports: MemberPorts
    multicast: bool
    client_ports: list[int]
    #: whether it serves clients on a port that only the user knows
    has_services: bool
    #: ``SYSTEM_client_sources``, if it has that variable
    client_sources: list[str]


def parse_params(host_input: HostInput) -> Params:
    """Return the checked variables, each in one spelling. Raises ValidationError with the first error of each topic."""
    params = {**host_input.variables, "absent_members": []}
    errors = []
    for parse_topic in (_parse_identity, _parse_firewall, _parse_networks, _parse_disks, _parse_needs, _parse_services):
        try:
            params.update(parse_topic(host_input))
        except ValidationError as error:
            errors += error.messages
    raise_errors(errors)
    return select_keys(Params, params)


def _check_format(variable: str, kind: str, value: object) -> str:
    pattern, example = _FORMATS[kind]
    if value is None or not re.fullmatch(pattern, str(value), re.ASCII):
        raise ValidationError(f"{variable}: invalid {kind} {value!r}. Example: {example}")
    return str(value)


def _to_list(value: object) -> list[object]:
    """Convert a value that no argument spec covers to a list. It may be a string with commas, or a single number."""
    return value if isinstance(value, list) else [entry.strip() for entry in str(value).split(",")] if value else []


def _to_bool(variable: str, value: object) -> bool:
    try:
        return bool(value and boolean(value))
    except TypeError:
        raise ValidationError(f"{variable}: must be true or false, not {value!r}") from None


def _check_range(variable: str, value: float, least: float, most: float) -> None:
    if not least <= value <= most:
        raise ValidationError(f"{variable}: must be between {least} and {most}, not {value!r}")


def _check_choice(variable: str, value: str, choices: Iterable[str]) -> str:
    if value not in choices:
        raise ValidationError(f"{variable}: unknown value {suggest(value, choices)}")
    return value


def _parse_address(variable: str, value: str, parse: Callable[[str], object] = ipaddress.ip_address) -> str:
    try:
        return str(parse(value))
    except ValueError:
        raise ValidationError(f"{variable}: invalid address {value!r}") from None


def _parse_address_with_prefix(variable: str, value: str) -> str:
    address = ipaddress.ip_interface(_parse_address(variable, value, ipaddress.ip_interface))
    if "/" not in value:
        raise ValidationError(f"{variable}: {value} needs the length of its prefix, for example {value}/24")
    if address.network.num_addresses > 2 and address.ip in (address.network[0], address.network[-1]):
        raise ValidationError(f"{variable}: {value} names a network. Give the address of this host in it")
    return str(address)


def _parse_identity(host_input: HostInput) -> IdentityParams:
    variables = host_input.variables
    name = variables["name"]
    addresses = variables["addresses"]
    if variables["host"] not in variables["members"]:
        # The firewall would shut out the others.
        members = ", ".join(variables["members"]) or "empty"
        raise ValidationError(
            f"node_members: {variables['host']} is not one of them ({members}). Add it, or remove the variable"
        )
    if variables["manage_hosts"] and (character := name_character(r"[\s#]", name)):
        raise ValidationError(f"node_name: /etc/hosts cannot hold this name{character}. Choose another one")
    if variables["manage_hosts"] is not False:
        addresses = [_parse_address("node_addresses", address) for address in addresses]
    play: PlayInput = variables["play"]
    own_names = [needs["own_name"] for needs in play["needs"].values() if needs.get("own_name")]
    is_default = set(variables["members"]) == {host for cluster in play["clusters"].values() for host in cluster}
    return {
        "name": _check_format("node_name", "host name", name) if variables["manage_hostname"] else name,
        "addresses": addresses,
        "aliases": [_check_format("node_aliases", "name", alias) for alias in variables["aliases"]],
        "scope": play["scope"],
        "systems": sorted(play["needs"]),
        "clusters": play["clusters"] if is_default else {name: list(variables["members"]) for name in play["clusters"]},
        "needed_names": list_needed_names(play["needs"])
        + _list_member_names(variables["time_servers"], variables["members"]),
        "own_names": [name] if variables["manage_hostname"] else own_names,
        "is_limited": play["is_limited"],
    }


def _list_member_names(names: list[str], members: list[str]) -> list[str]:
    """Only these are looked up: a lookup of a name on the internet can take long."""
    short_names = {member.partition(".")[0] for member in members}
    return [name for name in names if name.partition(".")[0] in short_names]


def _parse_firewall(host_input: HostInput) -> FirewallParams:
    variables = host_input.variables
    play: PlayInput = variables["play"]
    files = {}
    if variables["manage_firewall"] is not False:
        for address in variables["firewall_addresses"]:
            _parse_address("node_firewall_addresses (by default node_addresses)", address, ipaddress.ip_interface)
        sources = {
            FIREWALL_TOOL: "steadfast-firewall",
            FIREWALL_UNIT_PATH: "steadfast-firewall.service",
            FIREWALL_DROP_IN: "steadfast-firewall.conf",
        }
        files = {path: host_input.read_local_file(source).decode() for path, source in sources.items()}
    needs: dict[str, _FirewallNeeds] = {system: entry.get("firewall") or {} for system, entry in play["needs"].items()}
    multicast_systems = [system for system, entry in needs.items() if _to_bool(system, entry.get("multicast"))]
    # A switch stops sending a multicast group to a node that does not answer its queries.
    igmp: list[Opening] = [
        {"name": f"{system} igmp", "protocol": "igmp", "from": ["0.0.0.0/0"]} for system in multicast_systems
    ]
    system_openings = [*play["openings"], *igmp]
    user_openings = [opening for opening in variables["firewall_openings"] or () if opening not in system_openings]
    names = [*{opening["name"] for opening in system_openings}, *(opening["name"] for opening in user_openings)]
    raise_errors(check_unique("node_firewall_openings and those of the systems", names))
    has_services = any(_to_bool(system, entry.get("has_services")) for system, entry in needs.items())
    ports = [int(port) for entry in needs.values() for port in entry.get("client_ports", ()) if str(port).isdigit()]
    declared = parse_client_ports(play["client_ports"])
    if declared is not None:
        # One variable may serve several clusters, so an entry with an address may belong to another one.
        ports = [
            entry["port"] for entry in declared if entry["port"] in ports or (has_services and not entry["address"])
        ]
    is_of_play = "firewall_openings" in play["play_variables"]
    return {
        "cluster_names": {system: " ".join(sorted(set(names))) for system, names in play["cluster_names"].items()},
        "play_openings": [opening["name"] for opening in user_openings if is_of_play],
        "firewall_openings": [*system_openings, *user_openings],
        "system_openings": system_openings,
        "firewall_addresses": variables["firewall_addresses"],
        "firewall_files": files,
        "optional_openings": [name for entry in needs.values() for name in entry.get("optional_openings", ())],
        "member_ports": {system: entry["member_ports"] for system, entry in needs.items() if "member_ports" in entry},
        "has_multicast": bool(multicast_systems),
        "client_ports": sorted(set(ports)),
        "has_unknown_client_port": has_services and not ports and declared != [],
        "systems_without_clients": [system for system, entry in needs.items() if entry.get("client_sources") == []],
    }


def _parse_networks(host_input: HostInput) -> NetworkParams:
    variables = host_input.variables
    address = variables["cluster_address"] or ""
    interfaces = variables["cluster_interfaces"]
    address = address and _parse_address_with_prefix("node_cluster_address", address)
    mode = _check_choice("node_bond_mode", variables["bond_mode"], _BOND_MODES)
    networks = [_parse_network("node_networks", entry, mode) for entry in variables["networks"] or ()]
    if interfaces and not address:
        raise ValidationError(
            "node_cluster_interfaces: set node_cluster_address for this host, for example 10.0.0.1/24"
        )
    if interfaces:
        entry = _NetworkEntry(name=interfaces[0], addresses=[address])
        if len(interfaces) > 1:
            entry = _NetworkEntry(name=CLUSTER_BOND, addresses=[address], ports=interfaces)
        networks.append(_parse_network("node_cluster_interfaces", entry, mode))
    raise_errors(check_unique("node_networks and node_cluster_interfaces", list_devices(networks)))
    _check_choice("node_network_manager", variables["network_manager"], ["auto", *UNITS])
    _check_range("node_rollback_seconds", variables["rollback_seconds"], 10, 3600)
    return {"networks": networks, "cluster_address": address}


def _parse_network(variable: str, entry: _NetworkEntry, default_mode: str) -> Network:
    if not entry["addresses"]:
        raise ValidationError(f"{variable} {entry['name']}: needs at least one address")
    if entry.get("mtu"):
        _check_range(f"{variable} mtu", entry["mtu"], 576, 65535)
    ports = [_check_format(variable, "interface", port) for port in entry.get("ports", [])]
    return {
        "variable": variable,
        "name": _check_format(variable, "interface", entry["name"]),
        "addresses": [_parse_address_with_prefix(variable, address) for address in entry["addresses"]],
        "ports": ports,
        "mode": _check_choice(f"{variable} mode", entry.get("mode") or default_mode, _BOND_MODES) if ports else "",
        "mtu": entry.get("mtu", 0),
        "gateway": _parse_address(f"{variable} gateway", entry["gateway"]) if entry.get("gateway") else "",
        "dns": [_parse_address(f"{variable} dns", address) for address in entry.get("dns", [])],
    }


def _parse_disks(host_input: HostInput) -> DiskParams:
    variables = host_input.variables
    sessions = []
    for target in variables["iscsi_targets"] or ():
        name = _check_format("node_iscsi_targets", "iSCSI name", target["name"])
        for portal in target["portals"] or [""]:
            _check_format("node_iscsi_targets", "portal", portal)
            sessions.append(f"{name} {portal}" if re.search(r":[0-9]+$", portal) else f"{name} {portal}:3260")
    if variables["iscsi_initiator"]:
        _check_format("node_iscsi_initiator", "iSCSI name", variables["iscsi_initiator"])
    disks: list[SharedDisk] = [
        {
            "name": _check_format("node_shared_disks name", "name", entry["name"]),
            "wwid": _check_format("node_shared_disks wwid", "name", entry["wwid"]),
            "has_our_data": entry.get("has_our_data", False),
        }
        for entry in variables["shared_disks"] or ()
    ]
    raise_errors(check_unique("node_iscsi_targets", sessions))
    raise_errors(check_unique("node_shared_disks", [disk["wwid"] for disk in disks]))
    return {"sessions": sessions, "shared_disks": disks}


def _parse_services(host_input: HostInput) -> ServiceParams:
    variables = host_input.variables
    services = {}
    for name, mode in (variables["services"] or {}).items():
        unit = _check_format("node_services", "service", name).removesuffix(".service") + ".service"
        services[unit] = _check_choice(f"node_services {name}", mode, MODES)
        if mode == "cluster" and unit in ("ssh.service", "sshd.service", *UNITS.values()):
            raise ValidationError(
                f"node_services {name}: with the mode 'cluster', you could not log in after a reboot. Use 'started'"
            )
    _check_range("node_update_hour", variables["update_hour"], 0, 23)
    packages = [_check_format("node_packages", "package", package) for package in variables["packages"]]
    package_names = {**variables["__node_distribution"]["package_names"], **variables["package_names"]}
    return {"packages": packages, "package_names": package_names, "services": services}


def _parse_needs(host_input: HostInput) -> NeedsParams:
    variables = host_input.variables
    for server in variables["time_servers"]:
        _check_format("node_time_servers", "server", server)
    _check_range("node_time_max_offset", variables["time_max_offset"], 0.001, 3600)
    promote = {"net.ipv4.conf.all.promote_secondaries": 1} if variables["promote_secondaries"] else {}
    sysctl = {**promote, **(variables["sysctl"] or {})}
    needs_time = variables["manage_time"] or bool(variables["time_servers"])
    own_needs = _parse_role_needs("node", {**variables, "sysctl": sysctl, "time": needs_time, "addresses": []})
    if variables["watchdog_module"]:
        module = _check_format("node_watchdog_module", "name", variables["watchdog_module"])
        own_needs["watchdog"] = [module.replace("-", "_")]
    names = variables["watchdog_blocked_modules"]
    blocked = [_check_format("node_watchdog_blocked_modules", "name", name).replace("-", "_") for name in names]
    if blocked and not set(own_needs.get("watchdog", ())).difference(blocked):
        raise ValidationError("node_watchdog_blocked_modules: name another driver in node_watchdog_module")
    needs = {system: _parse_role_needs(system, declared) for system, declared in variables["play"]["needs"].items()}
    if own_needs.get("sysctl") and "sysctl" in variables["play"]["play_variables"]:
        for entry in needs.values():
            for name in variables["sysctl"] or ():
                entry.setdefault("sysctl", {})[name] = own_needs["sysctl"][name]
    return {"own_needs": own_needs, "needs": needs, "watchdog_blocked_modules": blocked}


def _parse_role_needs(role: str, declared: Variables) -> Needs:
    def list_entries(name: str) -> list[tuple[str, str, Any]]:
        """Return the name of the variable, key and value for each entry of a dictionary."""
        entries = declared.get(name) or {}
        if not isinstance(entries, Mapping):
            raise ValidationError(f"{role}_{name}: must be a dictionary")
        return [(f"{role}_{name}", key, value) for key, value in entries.items()]

    sysctl = {}
    selinux = {}
    for variable, name, value in list_entries("sysctl"):
        text = _check_format(f"{variable} {name}", "value", int(value) if isinstance(value, bool) else value)
        sysctl[_check_format(variable, "kernel setting", name)] = " ".join(text.split())
    for variable, name, value in list_entries("selinux_booleans"):
        is_on = _to_bool(f"{variable} {name}", value)
        selinux[f"boolean {_check_format(variable, 'name', name)}"] = "on" if is_on else "off"
    for variable, label, ports in list_entries("selinux_ports"):
        for port in (_check_format(variable, "port", entry) for entry in _to_list(ports)):
            selinux[f"port {port if '/' in port else 'tcp/' + port}"] = _check_format(variable, "name", label)
    for variable, directory, label in list_entries("selinux_contexts"):
        path = _check_format(variable, "directory", directory).rstrip("/")
        selinux[f"fcontext {path}"] = _check_format(variable, "name", label)
    # Only systems have rules. No variable of the user does.
    selinux.update({f"rule {rule}": "on" for rule in _to_list(declared.get("selinux_rules"))})
    needs: Needs = {}
    if sysctl:
        needs["sysctl"] = sysctl
    if selinux:
        needs["selinux"] = selinux
    if _to_bool(role, declared.get("time")):
        needs["time"] = ["chrony"]
    if _to_bool(role, declared.get("watchdog")):
        needs["watchdog"] = ["softdog"]
    if units := sorted(set(filter(None, map(parse_unit, declared.get("units") or ())))):
        needs["units"] = units
    # A system may also give host names.
    entries = [*_to_list(declared.get("addresses")), *declared.get("sources", ())]
    sources = [str(entry).partition("/")[0] for entry in entries]
    if addresses := list(filter(is_address, sources)):
        needs["addresses"] = addresses
    return needs
