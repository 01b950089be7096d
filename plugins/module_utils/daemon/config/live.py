# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a configuration against a machine: its interfaces, addresses, services and programs."""

from __future__ import annotations

import ipaddress
import os
import re
from dataclasses import replace

from .addresses import list_address_warnings
from .classic_scripts import SCRIPTS, check_argument_count
from .diagnostics import Diagnostic, Position, Severity, escape_word, find_nearest, join_with_or
from .load import LoadResult, load_directory, read_node_name
from .machine import Machine
from .model import Address, Group, Ucast
from .resolve import INIT_D, RESOURCE_D, Kind, resolve_service, suggest_replacement, suggest_service, to_unit_name
from .staticnet import StaticAddress, find_static_addresses

_ROOM_FOR_ALIAS = 13  # an interface name of at most 15 characters, with ":0"
#: Where Pacemaker keeps its configuration: since version 1.1.8, and before.
_CIBS = ("/var/lib/pacemaker/cib/cib.xml", "/var/lib/heartbeat/crm/cib.xml")
#: These run ipmitool, which Debian's packages of them do not require.
_IPMI_DEVICE = re.compile(r"(fence_(ipmilan(plus)?|idrac|imm|ilo[345])|external/ipmi)$")
_IPMITOOL = "/usr/bin/ipmitool"


def check_interfaces(loaded: LoadResult, machine: Machine, severity: Severity) -> tuple[Diagnostic, ...]:
    """Check that every interface in ha.cf and haresources exists."""
    existing = machine.list_interfaces()
    diagnostics: list[Diagnostic] = []

    def check(device: str, position: Position, quoted: str) -> None:
        if device not in existing and not machine.get_primary_name(device):
            hint = f"; this machine has {join_with_or(existing)}" if existing else ""
            message = f"interface '{escape_word(device)}' does not exist here{hint}"
            diagnostics.append(Diagnostic(severity, *position, message, quoted, find_nearest(device, existing)))

    if loaded.settings is not None:
        for device in dict.fromkeys(medium.device for medium in loaded.settings.media):
            check(device, loaded.positions["device", device], device)
    for group, address in _list_vips(loaded):
        if address.device is not None:
            check(address.device, loaded.positions["resource", group.key, address.text], address.text)
    return tuple(diagnostics)


def check_own_addresses(loaded: LoadResult, machine: Machine, severity: Severity) -> tuple[Diagnostic, ...]:
    """Check that no VIP is the machine's own address."""
    device_by_ip = _find_own_addresses(loaded, machine)
    diagnostics: list[Diagnostic] = []
    for group, address in _list_vips(loaded):
        if address.ip in device_by_ip:
            message = (
                f"the VIP {address.ip} is this machine's own address, the only one on {device_by_ip[address.ip]}: "
                "a VIP moves, this address must stay; choose another address for the VIP, on all nodes"
            )
            position = loaded.positions["resource", group.key, address.text]
            diagnostics.append(Diagnostic(severity, *position, message, address.text))
    return tuple(diagnostics)


def _find_own_addresses(loaded: LoadResult, machine: Machine) -> dict[str, str]:
    """VIPs that are the only IPv4 address of an interface, and its name. What heartbeat adds has an alias as label,
    where the name of the interface leaves room for one."""
    vips = {vip.ip: vip for _group, vip in _list_vips(loaded)}
    ipv4_addresses = [item for item in machine.list_addresses() if ":" not in item.ip]
    fixed = {item.label.partition(":")[0] for item in ipv4_addresses if item.ip not in vips}
    return {
        item.ip: item.label
        for item in ipv4_addresses
        if item.ip in vips and ":" not in item.label and item.label not in fixed and len(item.label) <= _ROOM_FOR_ALIAS
        if machine.counts_as_holding(vips[item.ip], item.label)
    }


def check_machine(
    loaded: LoadResult, machine: Machine, config_directory: str, conflict_severity: Severity = Severity.ERROR
) -> tuple[Diagnostic, ...]:
    """Check services, VIPs, respawn clients, devices and links against the machine.

    ``conflict_severity``: for a VIP that is also configured statically, and for a client that needs the C daemon.
    """
    diagnostics: list[Diagnostic] = []
    diagnostics.extend(check_services(loaded, machine, config_directory))
    diagnostics.extend(_check_clients(loaded, machine))
    diagnostics.extend(check_api_clients(loaded, machine, conflict_severity))
    diagnostics.extend(_check_crm(loaded, machine))
    diagnostics.extend(_check_devices(loaded, machine))
    diagnostics.extend(_check_fencing(loaded, machine))
    diagnostics.extend(_check_peers(loaded, machine))
    machine_ips = _find_own_addresses(loaded, machine)
    static = [item for file in machine.read_network_files() for item in find_static_addresses(file.path, file.text)]
    for group, address in _list_vips(loaded):
        position = loaded.positions["resource", group.key, address.text]
        diagnostics.extend(_check_vip_network(address, position, machine))
        if address.ip not in machine_ips:
            copies = [item for item in static if item.ip == address.bare_ip()]
            holding = [item for item in copies if machine.counts_as_holding(address, item.interface)]
            diagnostics.extend(
                _check_static_vip(address, position, holding, conflict_severity)
                or _check_leftover_vip(address, position, machine)
            )
            diagnostics.extend(_check_hidden_vip(address, position, copies, machine))
    return tuple(diagnostics)


def _list_vips(loaded: LoadResult) -> list[tuple[Group, Address]]:
    return [(group, address) for group in loaded.groups for address in group.addresses()]


def check_services(loaded: LoadResult, machine: Machine, config_directory: str) -> list[Diagnostic]:
    """Check that the machine has each service of haresources."""
    diagnostics = []
    for group in loaded.groups:
        for service in group.services():
            position = loaded.positions["resource", group.key, service.text]
            resolved = resolve_service(service.name, machine, config_directory, service.arguments)
            if resolved is not None:
                is_mapped = resolved.kind is Kind.OCF and service.name in SCRIPTS
                usage = check_argument_count(service.name, service.arguments) if is_mapped else ""
                if usage:
                    message = f"wrong number of arguments for {service.name}: write {usage}"
                    diagnostics.append(Diagnostic(Severity.ERROR, *position, message, service.text))
                continue
            similar, remark = suggest_service(service.name, machine, config_directory)
            name = escape_word(service.name)
            if service.name in machine.list_interfaces():
                message = f"'{name}' is an interface: it belongs behind the address, as 10.0.0.9/24/{name}"
            elif ":" in service.name:
                message = f"there is no '{name}' on this machine"
            else:
                script = os.path.join(config_directory, RESOURCE_D, name)
                message = (
                    f"'{name}' is not a service on this machine: there is neither an executable {script} nor "
                    f"{INIT_D}/{name}, nor a systemd unit {to_unit_name(name)}"
                )
            if remark:
                message += f"; {remark}"
            diagnostics.append(Diagnostic(Severity.ERROR, *position, message, service.text, similar))
    return diagnostics


def _check_clients(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    diagnostics = []
    if loaded.settings is not None:
        for client in loaded.settings.respawns:
            position = loaded.positions["respawn", client.user, client.command]
            name = "failfast" if client.vital else "respawn"
            if not machine.user_exists(client.user):
                message = f"{name}: there is no user '{escape_word(client.user)}' on this machine"
                diagnostics.append(Diagnostic(Severity.ERROR, *position, message, client.user))
            program = client.command.split()[0]
            if not machine.is_executable(program) and not suggest_replacement(program, machine):
                message = f"{name}: '{escape_word(program)}' is not an executable file on this machine"
                diagnostics.append(Diagnostic(Severity.ERROR, *position, message, program))
    return diagnostics


def check_api_clients(loaded: LoadResult, machine: Machine, severity: Severity) -> list[Diagnostic]:
    """Report respawn clients that need the C daemon's API."""
    diagnostics = []
    if loaded.settings is not None:
        for client in loaded.settings.respawns:
            program = client.command.split()[0]
            advice = suggest_replacement(program, machine)
            if advice:
                message = (
                    f"'{escape_word(program)}' cannot work: "
                    "it needs the C daemon's client interface (/run/heartbeat/register). "
                    f"{advice}. Then remove this line"
                )
                diagnostics.append(
                    Diagnostic(severity, *loaded.positions["respawn", client.user, client.command], message, program)
                )
    return diagnostics


def _check_crm(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    """Report 'crm on' if Pacemaker really has the resources. Tutorials often set it beside haresources, without
    harm.
    """
    evidence = [f"{path} exists" for path in _CIBS if machine.exists(path)]
    evidence += [] if loaded.groups else ["haresources has no group"]
    if ("crm",) not in loaded.positions or not evidence:
        return []
    message = (
        f"the resources of this cluster are in Pacemaker ({evidence[0]}), "
        "and this daemon does not start Pacemaker. Use "
        "the role steadfast.ha.pacemaker. If haresources has all resources, remove this line"
    )
    return [Diagnostic(Severity.ERROR, *loaded.positions["crm",], message, "")]


def _check_devices(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    if loaded.settings is None:
        return []
    remedies = {("serial", line.device): "Correct the line, or remove it" for line in loaded.settings.serials}
    if loaded.settings.watchdog:
        remedy = "Load its driver (without hardware: modprobe softdog), or remove the line"
        remedies["watchdog", loaded.settings.watchdog] = remedy
    return [
        Diagnostic(
            Severity.ERROR,
            *loaded.positions[kind, path],
            f"there is no {kind} device '{escape_word(path)}' here. {remedy}",
            path,
        )
        for (kind, path), remedy in remedies.items()
        if not machine.exists(path)
    ]


def _check_fencing(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    diagnostics = []
    if loaded.settings is not None:
        for device in loaded.settings.fences:
            position = loaded.positions["stonith", device.type]
            if not machine.is_executable(device.program()):
                package = "fence-agents" if device.is_agent() else "cluster-glue"
                message = f"{escape_word(device.program())} is not installed. It comes with the package {package}"
                diagnostics.append(Diagnostic(Severity.ERROR, *position, message, device.type))
            if _IPMI_DEVICE.search(device.type) and not machine.is_executable(_IPMITOOL):
                # No error: the agent may have been given another path.
                message = f"this device cannot fence without {_IPMITOOL}. Install the package ipmitool"
                diagnostics.append(Diagnostic(Severity.WARNING, *position, message, device.type))
    return diagnostics


def _check_peers(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    """Report a ha.cf whose ucast lines all point to this machine, as after a copy from the other node."""
    settings = loaded.settings
    if settings is None or len(settings.nodes) < 2 or not settings.media or settings.serials:
        return []
    local = {address.ip for address in machine.list_addresses()}
    ucasts = [medium for medium in settings.media if isinstance(medium, Ucast)]
    if len(ucasts) < len(settings.media) or not all(medium.address in local for medium in ucasts):
        return []
    first_address = ucasts[0].address
    message = (
        f"{first_address} is this machine's own address, and no other medium reaches a peer: ucast needs "
        "the other node's address (was this ha.cf copied from there?)"
    )
    return [Diagnostic(Severity.ERROR, *loaded.positions["ucast", first_address], message, first_address)]


def _check_vip_network(address: Address, position: Position, machine: Machine) -> list[Diagnostic]:
    ip = ipaddress.ip_address(address.bare_ip())
    device = address.device and (machine.get_primary_name(address.device) or address.device)
    for local in machine.list_networks():
        network = ipaddress.ip_network(local.network)
        if device in (None, local.device) and ip in network:
            guessed = replace(address, prefix=network.prefixlen)
            warnings = list_address_warnings(guessed, "") if address.prefix is None else ()
            return [Diagnostic(Severity.WARNING, *position, message, address.text) for message in warnings]
    if address.device is None and address.prefix is None:
        networks = ", ".join(
            f"{local.network} on {local.device}"
            for local in machine.list_networks()
            if local.device != "lo" and ipaddress.ip_network(local.network).version == ip.version
        )
        message = (
            f"no local network contains {ip} (this machine has {networks or 'none'}). Correct the address, or write "
            f"{address.agent}::{ip}/PREFIX/INTERFACE"
        )
        return [Diagnostic(Severity.ERROR, *position, message, address.text)]
    where = f"of {address.device} " if address.device is not None else ""
    message = f"no local network {where}contains {ip}: clients reach it only if they have a route to it"
    return [Diagnostic(Severity.WARNING, *position, message, address.text)]


def _check_static_vip(
    address: Address, position: Position, static: list[StaticAddress], conflict_severity: Severity
) -> list[Diagnostic]:
    if not static:
        return []
    item = static[0]
    alias = f" as {item.interface}" if item.interface else ""
    message = (
        f"the VIP {address.ip} is also configured statically{alias} by the operating system ({item.path}:"
        f"{item.line}): this machine would hold it from boot on, whatever the cluster decides; remove it "
        "there, heartbeat adds and removes it itself"
    )
    return [Diagnostic(conflict_severity, *position, message, address.text)]


def _check_hidden_vip(
    address: Address, position: Position, static: list[StaticAddress], machine: Machine
) -> list[Diagnostic]:
    """Warn if the VIP is also on ``lo`` or a dummy (as LVS needs it), and the machine answers ARP for it."""
    labels = [*machine.list_labels(address.ip), *(item.interface for item in static)]
    hidden = [label for label in labels if not machine.counts_as_holding(address, label)]
    if ":" in address.ip or not hidden:
        return []
    ip = ipaddress.ip_address(address.ip)
    connected = (local.device for local in machine.list_networks() if ip in ipaddress.ip_network(local.network))
    device = address.device or next(connected, "all")
    if not machine.answers_arp_for_all(machine.get_primary_name(device) or device):
        return []
    message = (
        f"the VIP {address.ip} is also on {hidden[0]}, and this machine answers ARP for it even as a standby: set "
        "net.ipv4.conf.all.arp_ignore=1 and net.ipv4.conf.all.arp_announce=2, unless a firewall drops these answers"
    )
    return [Diagnostic(Severity.WARNING, *position, message, address.text)]


def _check_leftover_vip(address: Address, position: Position, machine: Machine) -> list[Diagnostic]:
    if machine.runs_daemon():
        return []
    label = machine.find_vip_label(address)
    if label is None:
        return []
    message = (
        f"the VIP {address.ip} is already configured as {label} although no heartbeat daemon runs here: if it is "
        "configured statically, remove it there; after a crash, the daemon adopts or removes it"
    )
    return [Diagnostic(Severity.WARNING, *position, message, address.text)]


def check_live(
    loaded: LoadResult, machine: Machine, config_directory: str, conflict_severity: Severity = Severity.ERROR
) -> LoadResult:
    """Run all checks against the machine, and return ``loaded`` with their diagnostics."""
    diagnostics = (
        *check_interfaces(loaded, machine, Severity.ERROR),
        *check_own_addresses(loaded, machine, conflict_severity),
    )
    return loaded.with_findings((*diagnostics, *check_machine(loaded, machine, config_directory, conflict_severity)))


def check_directory(directory: str, node_name: str | None, *, live: bool, machine: Machine) -> LoadResult:
    """Load ``directory`` and compare it with ``machine``: strictly with ``live``, else with warnings only."""
    strict = live or node_name is not None
    result = load_directory(
        directory,
        node_name or read_node_name(directory),
        node_severity=Severity.ERROR if strict else Severity.WARNING,
    )
    if live:
        return check_live(result, machine, directory)
    findings = (
        *check_interfaces(result, machine, Severity.WARNING),
        *check_own_addresses(result, machine, Severity.WARNING),
        *check_api_clients(result, machine, Severity.ERROR),
    )
    return result.with_findings(findings)
