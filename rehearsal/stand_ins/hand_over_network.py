# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs at each boot of a stand-in. A real machine boots without addresses, and its network manager sets them.

So this takes away those that the lab has set. At the first boot it writes them down for the manager, as an installer
would.
"""

from __future__ import annotations

import ipaddress
import json
import os
import subprocess
from pathlib import Path

DONE = Path("/var/lib/stand-in/has-network")
KEYFILES = Path("/etc/NetworkManager/system-connections")


def read_addresses() -> dict[str, list[str]]:
    """Return interface -> its addresses, IPv4 first."""
    links = json.loads(subprocess.check_output(["ip", "--json", "address", "show", "scope", "global"]))
    return {
        link["ifname"]: [f"{entry['local']}/{entry['prefixlen']}" for entry in link["addr_info"] if entry]
        for link in links
        if any(link["addr_info"])
    }


def find_gateways(addresses: list[str]) -> list[str]:
    """Return the gateway for each address. Only a twin has one; elsewhere the router has the first address."""
    gateways = []
    for address in map(ipaddress.ip_interface, addresses):
        routes = json.loads(
            subprocess.check_output(["ip", "--json", f"-{address.version}", "route", "show", "default"])
        )
        gateways.append(routes[0]["gateway"] if routes else str(address.network[1]))
    return gateways


def write_keyfile(name: str, addresses: list[str], gateways: list[str]) -> None:
    """Write the connection of an interface for NetworkManager."""
    lines = ["[connection]", f"id={name}", "type=ethernet", f"interface-name={name}"]
    for number, address in enumerate(addresses):
        lines += ["[ipv6]" if ":" in address else "[ipv4]", "method=manual", f"address1={address}"]
        lines += [f"gateway={gateways[number]}"] if gateways else []
    (KEYFILES / f"{name}.nmconnection").write_text("\n".join([*lines, ""]), encoding="ascii")


def write_netplan(name: str, addresses: list[str], gateways: list[str]) -> None:
    """Write the same for netplan."""
    device = {"addresses": addresses, "routes": [{"to": "default", "via": gateway} for gateway in gateways]}
    text = json.dumps({"network": {"version": 2, "ethernets": {name: device}}}, indent=2)
    Path(f"/etc/netplan/50-{name}.yaml").write_text(text, encoding="ascii")


def main() -> None:
    """Hand the interfaces over."""
    os.umask(0o077)
    write = write_keyfile if KEYFILES.exists() else write_netplan
    for name, addresses in read_addresses().items():
        if not DONE.exists():
            write(name, addresses, find_gateways(addresses) if name == "eth0" else [])
        subprocess.run(["ip", "address", "flush", name, "scope", "global"], check=True)
        subprocess.run(["ip", "link", "set", name, "down"], check=True)
    DONE.touch()
    if not KEYFILES.exists():
        subprocess.run(["/usr/libexec/netplan/generate"], check=True, umask=0o022)


if __name__ == "__main__":
    main()
