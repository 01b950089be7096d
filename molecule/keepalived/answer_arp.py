# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""answer_arp.py ADDRESS MAC: answers each ARP request on eth0 for an address, as the network of a cloud does."""

from __future__ import annotations

import socket
import sys

ARP = 0x0806

address = socket.inet_aton(sys.argv[1])
mac = bytes.fromhex(sys.argv[2].replace(":", ""))
card = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ARP))
card.bind(("eth0", ARP))
print("ready", flush=True)
while request := card.recv(2048):
    if request[7] == 1 and request[24:28] == address:
        card.sendto(request[:7] + b"\2" + mac + address + request[8:18], ("eth0", ARP, 0, 0, request[8:14]))
