# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Does the configuration fit the machine? Questions go to a ``Machine``, so that every answer can be tested."""

from __future__ import annotations

import ipaddress
import os
from dataclasses import replace

from .addresses import doubts
from .api_clients import replacement
from .classic_scripts import SCRIPTS, wrong_usage
from .diagnostics import Diagnostic, Place, Severity, listed, nearest, shown
from .load import LoadResult
from .machine import Machine
from .model import Address, Group, Ucast
from .resolve import INIT_D, RESOURCE_D, Kind, resolve_service, suggest, unit_name
from .staticnet import StaticAddress, scan

_ROOM_FOR_ALIAS = 13  # an interface name of at most 15 characters, with ":0"
#: Where Pacemaker keeps its configuration: since version 1.1.8, and before.
_CIBS = ("/var/lib/pacemaker/cib/cib.xml", "/var/lib/heartbeat/crm/cib.xml")


def check_interfaces(loaded: LoadResult, machine: Machine, severity: Severity) -> tuple[Diagnostic, ...]:
    """Every interface that ha.cf or haresources names must exist."""
    existing = machine.interfaces()
    found: list[Diagnostic] = []

    def check(device: str, place: Place, quoted: str) -> None:
        if device not in existing and not machine.own_name(device):
            have = f"; this machine has {listed(existing)}" if existing else ""
            message = f"interface '{shown(device)}' does not exist here{have}"
            found.append(Diagnostic(severity, *place, message, quoted, nearest(device, existing)))

    if loaded.settings is not None:
        for device in dict.fromkeys(medium.device for medium in loaded.settings.media):
            check(device, loaded.places["device", device], device)
    for group, address in _addresses(loaded):
        if address.device is not None:
            check(address.device, loaded.places["resource", group.key, address.text], address.text)
    return tuple(found)


def check_own_addresses(loaded: LoadResult, machine: Machine, severity: Severity) -> tuple[Diagnostic, ...]:
    """A VIP must not be the machine's own address."""
    own = _own_addresses(loaded, machine)
    found: list[Diagnostic] = []
    for group, address in _addresses(loaded):
        if address.ip in own:
            message = (
                f"the VIP {address.ip} is this machine's own address, the only one on {own[address.ip]}: a VIP moves, "
                "this address must stay; choose another address for the VIP, on all nodes"
            )
            place = loaded.places["resource", group.key, address.text]
            found.append(Diagnostic(severity, *place, message, address.text))
    return tuple(found)


def _own_addresses(loaded: LoadResult, machine: Machine) -> dict[str, str]:
    """VIPs that are the only IPv4 address of an interface, and its name. What heartbeat adds has an alias as label,
    where the name of the interface leaves room for one."""
    vips = {vip.ip: vip for _group, vip in _addresses(loaded)}
    here = [item for item in machine.addresses() if ":" not in item.ip]
    fixed = {item.label.partition(":")[0] for item in here if item.ip not in vips}
    return {
        item.ip: item.label
        for item in here
        if item.ip in vips and ":" not in item.label and item.label not in fixed and len(item.label) <= _ROOM_FOR_ALIAS
        if machine.counts_as_holding(vips[item.ip], item.label)
    }


def check_machine(
    loaded: LoadResult, machine: Machine, config_directory: str, taken: Severity = Severity.ERROR
) -> tuple[Diagnostic, ...]:
    """Everything else that only the machine itself can tell: services, VIPs, clients, links. ``taken``: how bad it is
    that the machine has a VIP for itself, or that a client needs the C daemon."""
    found: list[Diagnostic] = []
    found.extend(_check_services(loaded, machine, config_directory))
    found.extend(_check_clients(loaded, machine))
    found.extend(check_api_clients(loaded, machine, taken))
    found.extend(_check_crm(loaded, machine))
    found.extend(_check_devices(loaded, machine))
    found.extend(_check_fencing(loaded, machine))
    found.extend(_check_peers(loaded, machine))
    own = _own_addresses(loaded, machine)
    static = [item for file in machine.network_files() for item in scan(file.path, file.text)]
    for group, address in _addresses(loaded):
        place = loaded.places["resource", group.key, address.text]
        found.extend(_check_network(address, place, machine))
        if address.ip not in own:
            copies = [item for item in static if item.ip == address.bare_ip()]
            holding = [item for item in copies if machine.counts_as_holding(address, item.interface)]
            found.extend(_check_static(address, place, holding, taken) or _check_present(address, place, machine))
            found.extend(_check_hidden(address, place, copies, machine))
    return tuple(found)


def _addresses(loaded: LoadResult) -> list[tuple[Group, Address]]:
    return [(group, address) for group in loaded.groups for address in group.addresses()]


def _check_services(loaded: LoadResult, machine: Machine, config_directory: str) -> list[Diagnostic]:
    found = []
    for group in loaded.groups:
        for service in group.services():
            place = loaded.places["resource", group.key, service.text]
            resolved = resolve_service(service.name, machine, config_directory, service.arguments)
            if resolved is not None:
                is_mapped = resolved.kind is Kind.OCF and service.name in SCRIPTS
                usage = wrong_usage(service.name, service.arguments) if is_mapped else ""
                if usage:
                    message = f"wrong number of arguments for {service.name}: write {usage}"
                    found.append(Diagnostic(Severity.ERROR, *place, message, service.text))
                continue
            close, remark = suggest(service.name, machine, config_directory)
            name = shown(service.name)
            if service.name in machine.interfaces():
                message = f"'{name}' is an interface: it belongs behind the address, as 10.0.0.9/24/{name}"
            elif ":" in service.name:
                message = f"there is no '{name}' on this machine"
            else:
                script = os.path.join(config_directory, RESOURCE_D, name)
                message = (
                    f"'{name}' is no service of this machine: there is neither an executable {script} nor "
                    f"{INIT_D}/{name}, nor a systemd unit {unit_name(name)}"
                )
            if remark:
                message += f"; {remark}"
            found.append(Diagnostic(Severity.ERROR, *place, message, service.text, close))
    return found


def _check_clients(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    found = []
    for client in loaded.settings.respawns if loaded.settings is not None else ():
        place = loaded.places["respawn", client.user, client.command]
        name = "failfast" if client.vital else "respawn"
        if not machine.user_exists(client.user):
            message = f"{name}: there is no user '{shown(client.user)}' on this machine"
            found.append(Diagnostic(Severity.ERROR, *place, message, client.user))
        program = client.command.split()[0]
        if not machine.is_executable(program) and not replacement(program, machine):
            message = f"{name}: '{shown(program)}' is not an executable file on this machine"
            found.append(Diagnostic(Severity.ERROR, *place, message, program))
    return found


def check_api_clients(loaded: LoadResult, machine: Machine, severity: Severity) -> list[Diagnostic]:
    """Clients of the C daemon's interface cannot work."""
    found = []
    for client in loaded.settings.respawns if loaded.settings is not None else ():
        program = client.command.split()[0]
        instead = replacement(program, machine)
        if instead:
            message = (
                f"'{shown(program)}' cannot work: it needs the C daemon's client interface (/run/heartbeat/register). "
                f"{instead}. Then remove this line"
            )
            found.append(Diagnostic(severity, *loaded.places["respawn", client.user, client.command], message, program))
    return found


def _check_crm(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    """Tutorials have 'crm on' beside haresources. But where Pacemaker has the resources, haresources is out of date."""
    signs = [f"{path} exists" for path in _CIBS if machine.exists(path)]
    signs += [] if loaded.groups else ["haresources has no group"]
    if ("crm",) not in loaded.places or not signs:
        return []
    message = (
        f"the resources of this cluster are in Pacemaker ({signs[0]}), and this daemon does not start Pacemaker. Use "
        "the role steadfast.ha.pacemaker. If haresources has all resources, remove this line"
    )
    return [Diagnostic(Severity.ERROR, *loaded.places["crm",], message, "")]


def _check_devices(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    if loaded.settings is None:
        return []
    wanted = {("serial", line.device): "Correct the line, or remove it" for line in loaded.settings.serials}
    if loaded.settings.watchdog:
        remedy = "Load its driver (without hardware: modprobe softdog), or remove the line"
        wanted["watchdog", loaded.settings.watchdog] = remedy
    return [
        Diagnostic(
            Severity.ERROR,
            *loaded.places[kind, path],
            f"there is no {kind} device '{shown(path)}' here. {remedy}",
            path,
        )
        for (kind, path), remedy in wanted.items()
        if not machine.exists(path)
    ]


def _check_fencing(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    found = []
    for device in loaded.settings.fences if loaded.settings is not None else ():
        if not machine.is_executable(device.program()):
            package = "fence-agents" if device.is_agent() else "cluster-glue"
            message = f"{shown(device.program())} is not installed. It comes with the package {package}"
            found.append(Diagnostic(Severity.ERROR, *loaded.places["stonith", device.type], message, device.type))
    return found


def _check_peers(loaded: LoadResult, machine: Machine) -> list[Diagnostic]:
    """A ha.cf copied from the other node with its ucast lines unchanged only talks to itself."""
    settings = loaded.settings
    if settings is None or len(settings.nodes) < 2 or not settings.media or settings.serials:
        return []
    local = {address.ip for address in machine.addresses()}
    ucasts = [medium for medium in settings.media if isinstance(medium, Ucast)]
    if len(ucasts) < len(settings.media) or not all(medium.address in local for medium in ucasts):
        return []
    own = ucasts[0].address
    message = (
        f"{own} is this machine's own address, and no other medium reaches a peer: ucast needs the other node's "
        "address (was this ha.cf copied from there?)"
    )
    return [Diagnostic(Severity.ERROR, *loaded.places["ucast", own], message, own)]


def _check_network(address: Address, place: Place, machine: Machine) -> list[Diagnostic]:
    ip = ipaddress.ip_address(address.bare_ip())
    device = address.device and (machine.own_name(address.device) or address.device)
    for local in machine.networks():
        network = ipaddress.ip_network(local.network)
        if device in (None, local.device) and ip in network:
            guessed = replace(address, prefix=network.prefixlen)
            found = doubts(guessed, "") if address.prefix is None else ()
            return [Diagnostic(Severity.WARNING, *place, message, address.text) for message in found]
    if address.device is None and address.prefix is None:
        message = (
            f"no local network contains {ip}, and neither mask nor interface says where it belongs: write "
            f"{address.agent}::{ip}/PREFIX/INTERFACE"
        )
        return [Diagnostic(Severity.ERROR, *place, message, address.text)]
    where = f"of {address.device} " if address.device is not None else ""
    message = f"no local network {where}contains {ip}: clients reach it only if they have a route to it"
    return [Diagnostic(Severity.WARNING, *place, message, address.text)]


def _check_static(address: Address, place: Place, static: list[StaticAddress], taken: Severity) -> list[Diagnostic]:
    if not static:
        return []
    item = static[0]
    alias = f" as {item.interface}" if item.interface else ""
    message = (
        f"the VIP {address.ip} is also configured statically{alias} by the operating system ({item.path}:"
        f"{item.line}): this machine would hold it from boot on, whatever the cluster decides; remove it "
        "there, heartbeat adds and removes it itself"
    )
    return [Diagnostic(taken, *place, message, address.text)]


def _check_hidden(address: Address, place: Place, static: list[StaticAddress], machine: Machine) -> list[Diagnostic]:
    """A real server of LVS has the VIP on a hidden interface. By default, Linux answers ARP for it all the same."""
    labels = [*machine.list_labels(address.ip), *(item.interface for item in static)]
    hidden = [label for label in labels if not machine.counts_as_holding(address, label)]
    if ":" in address.ip or not hidden:
        return []
    ip = ipaddress.ip_address(address.ip)
    connected = (local.device for local in machine.networks() if ip in ipaddress.ip_network(local.network))
    device = address.device or next(connected, "all")
    if not machine.answers_arp_for_all(machine.own_name(device) or device):
        return []
    message = (
        f"the VIP {address.ip} is also on {hidden[0]}, and this machine answers ARP for it even as a standby: set "
        "net.ipv4.conf.all.arp_ignore=1 and net.ipv4.conf.all.arp_announce=2, unless a firewall drops these answers"
    )
    return [Diagnostic(Severity.WARNING, *place, message, address.text)]


def _check_present(address: Address, place: Place, machine: Machine) -> list[Diagnostic]:
    if machine.runs_daemon():
        return []
    label = machine.label_of(address)
    if label is None:
        return []
    message = (
        f"the VIP {address.ip} is already configured as {label} although no heartbeat daemon runs here: if it is "
        "configured statically, remove it there; after a crash, the daemon adopts or removes it"
    )
    return [Diagnostic(Severity.WARNING, *place, message, address.text)]


def check_live(
    loaded: LoadResult, machine: Machine, config_directory: str, taken: Severity = Severity.ERROR
) -> LoadResult:
    """``loaded`` with everything that stands between this configuration and this machine, as errors; ``taken``: see
    ``check_machine``."""
    found = (*check_interfaces(loaded, machine, Severity.ERROR), *check_own_addresses(loaded, machine, taken))
    return loaded.with_findings((*found, *check_machine(loaded, machine, config_directory, taken)))
