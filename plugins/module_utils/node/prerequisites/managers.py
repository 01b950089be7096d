# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of systemd-networkd, NetworkManager and ifupdown for a list of networks.

Sources: systemd.network(5), systemd.netdev(5), nm-settings-keyfile(5), interfaces(5).
"""

from __future__ import annotations

import fnmatch
import uuid
from collections.abc import Collection, Iterable, Mapping, Sequence

from ..blocks import DISABLED, append_block, format_own_file, remove_block
from ..layout import INTERFACES, KEYFILE, NETWORKD, PATTERNS
from ..state_types import Network

#: how often a bond looks at the carrier of its ports; packets of that moment are lost. It only reads a flag.
MIIMON_MS = 10


def list_devices(networks: Iterable[Network]) -> list[str]:
    """Return all interfaces of these networks, each bond before its ports."""
    return [name for network in networks for name in (network["name"], *network["ports"])]


def select_files(manager: str, texts: Mapping[str, str]) -> dict[str, str]:
    """Return those of a node's files that the role may change for this manager."""
    return {path: texts[path] for pattern in PATTERNS[manager] for path in fnmatch.filter(texts, pattern)}


def render_files(manager: str, networks: Sequence[Network], texts: Mapping[str, str]) -> dict[str, str]:
    """Return path -> wanted text, empty for a file that has to go. ``texts``: the files of the node."""
    if manager == "ifupdown":
        block = [line for network in networks for line in _format_stanzas(network)]
        return {
            path: append_block(
                _disable_stanzas(remove_block(text), list_devices(networks)), block if path == INTERFACES else []
            )
            for path, text in {INTERFACES: "", **select_files(manager, texts)}.items()
        }
    format_files = _format_networkd if manager == "networkd" else _format_keyfiles
    wanted = {path: format_own_file(lines) for network in networks for path, lines in format_files(network).items()}
    return {**dict.fromkeys(select_files(manager, texts), ""), **wanted}


def has_stanza(device: str, texts: Mapping[str, str]) -> bool:
    """Return whether the operator has configured an interface for ifupdown."""
    lines = [line for text in select_files("ifupdown", texts).values() for line in remove_block(text)]
    return any(line.split()[:2] == ["iface", device] for line in lines)


def _format_non_empty(form: str, *values: object) -> list[str]:
    return [form.format(value) for value in values if value]


def _select_version(version: int, *addresses: str) -> list[str]:
    return [address for address in addresses if address and (":" in address) == (version == 6)]


def _format_networkd(network: Network) -> dict[str, list[str]]:
    name = network["name"]
    lines = [
        "[Match]",
        f"Name={name}",
        "[Link]",
        "RequiredForOnline=no-carrier",
        *_format_non_empty("MTUBytes={}", network["mtu"]),
    ]
    # Daemons bind to the address while a cable is out, and a restart of networkd must not remove a VIP.
    lines += ["[Network]", "ConfigureWithoutCarrier=yes", "KeepConfiguration=static", "IPv6AcceptRA=no"]
    lines += _format_non_empty("Address={}", *network["addresses"]) + _format_non_empty(
        "Gateway={}", network["gateway"]
    )
    files = {f"{name}.network": lines + _format_non_empty("DNS={}", *network["dns"])}
    if network["ports"]:
        bond = ["[Bond]", f"Mode={network['mode']}", f"MIIMonitorSec={MIIMON_MS}ms"]
        files[f"{name}.netdev"] = ["[NetDev]", f"Name={name}", "Kind=bond", *bond]
    for port in network["ports"]:
        files[f"{port}.network"] = [
            "[Match]",
            f"Name={port}",
            "[Link]",
            "RequiredForOnline=no",
            "[Network]",
            f"Bond={name}",
        ]
    return {NETWORKD.format(file): lines for file, lines in files.items()}


def _format_connection(name: str, kind: str) -> list[str]:
    identity = [f"id=steadfast-{name}", f"uuid={uuid.uuid5(uuid.NAMESPACE_OID, f'steadfast-{name}')}"]
    return ["[connection]", *identity, f"type={kind}", f"interface-name={name}", "autoconnect-priority=999"]


def _format_keyfiles(network: Network) -> dict[str, list[str]]:
    name = network["name"]
    lines = _format_connection(name, "bond" if network["ports"] else "ethernet")
    lines += ["[bond]", f"mode={network['mode']}", f"miimon={MIIMON_MS}"] if network["ports"] else []
    lines += _format_non_empty("[ethernet]\nmtu={}", network["mtu"])
    for version, without in ((4, "disabled"), (6, "link-local")):
        addresses = _select_version(version, *network["addresses"])
        lines += [f"[ipv{version}]", f"method={'manual' if addresses else without}"]
        lines += [f"address{number}={address}" for number, address in enumerate(addresses, 1)]
        lines += _format_non_empty("gateway={}", *_select_version(version, network["gateway"]))
        lines += _format_non_empty("dns={};", ";".join(_select_version(version, *network["dns"])))
    ports = {
        port: [*_format_connection(port, "ethernet"), f"master={name}", "slave-type=bond"] for port in network["ports"]
    }
    return {KEYFILE.format(device): text for device, text in {name: lines, **ports}.items()}


def _format_stanzas(network: Network) -> list[str]:
    """Return the ifupdown lines of a network. A bond is made with ip, so the package ifenslave is not needed."""
    name = network["name"]
    once = _format_non_empty("mtu {}", network["mtu"]) + _format_non_empty(
        "dns-nameservers {}", " ".join(network["dns"])
    )
    if network["ports"]:
        once.append(f"pre-up ip link add {name} type bond mode {network['mode']} miimon {MIIMON_MS}")
        # a broken card must not keep the bond down
        once += [
            f"pre-up ip link set {port} down && ip link set {port} master {name} || true" for port in network["ports"]
        ]
        once.append(f"post-down ip link delete {name}")
    lines = [f"auto {name}"]
    for version, family in ((4, "inet"), (6, "inet6")):
        gateway = _format_non_empty("gateway {}", *_select_version(version, network["gateway"]))
        for address in _select_version(version, *network["addresses"]):
            lines += [
                f"iface {name} {family} static",
                *_format_non_empty("    {}", f"address {address}", *gateway, *once),
            ]
            gateway = []
            once = []
    return lines


def _disable_stanzas(lines: Iterable[str], names: Collection[str]) -> list[str]:
    """Return the lines, with the stanzas of these interfaces turned into comments."""
    result = []
    is_inside = False
    for line in lines:
        word, *rest = line.split() or ["#"]
        if word == "iface":
            is_inside = bool(rest) and rest[0] in names
        elif word in ("auto", "mapping", "rename") or word.startswith(("allow-", "source", "no-")):
            is_inside = all(name in names for name in rest)
        result.append(DISABLED + line if is_inside and not word.startswith("#") else line)
    return result
