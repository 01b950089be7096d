# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client machine. It finds the holders of an address by ARP, and probes the address."""

from __future__ import annotations

import select
import socket
import struct

from probing import Probe, socket_in

from plugins.plugin_utils.lab.entering import run_in

ARP = 0x0806
#: Not the client's own hardware address: the answers must not correct its ARP cache.
SENDER_MAC = bytes.fromhex("02fe00000001")


class Client:
    """A client that never refreshes its ARP cache. It follows a VIP only if the new holder announces it."""

    def __init__(self, pid: int, names: dict[str, str], unused: str) -> None:
        """`names`: hardware address -> node. `unused`: an address of the network that no machine has."""
        self.pid = pid
        self.names = names
        self.unused = unused
        self.namespace = f"/proc/{pid}/ns/net"
        assert run_in(pid, "ip ntable change name arp_cache dev eth0 delay_probe 3600000".split())[0] == 0

    def find_holders(self, address: str) -> set[str]:
        """Return the machines that answer an ARP request for the address."""
        target = socket.inet_aton(address)
        head = b"\xff" * 6 + SENDER_MAC + struct.pack("!HHHBBH", ARP, 1, 0x0800, 6, 4, 1)
        holders = set()
        with socket_in(self.namespace, socket.AF_PACKET, socket.SOCK_RAW, 0) as link:
            link.bind(("eth0", ARP))
            link.send(head + SENDER_MAC + socket.inet_aton(self.unused) + bytes(6) + target)
            for _frame in range(100):
                if not select.select([link], [], [], 0.1)[0]:
                    break
                frame = link.recv(128)
                if frame[:6] == SENDER_MAC and frame[28:32] == target:
                    holders.add(self.names[frame[22:28].hex(":")])
        return holders

    def find_next_hop(self, address: str) -> str:
        """Return the node that the client's packets for the address go to; empty if it knows none."""
        with socket_in(self.namespace, socket.AF_INET, socket.SOCK_DGRAM) as discard:
            discard.sendto(b"", (address, 9))
        neighbour = run_in(self.pid, ["ip", "neighbour", "show", address])[1].decode()
        return next((name for mac, name in self.names.items() if mac in neighbour), "")

    def create_probe(self, address: str) -> Probe:
        """Return a probe that sends an echo request every 10 ms."""
        return Probe(self.namespace, address, 0.01)
