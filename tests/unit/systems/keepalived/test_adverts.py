# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Overhearing adverts of other machines before a group joins a segment."""

from __future__ import annotations

import ipaddress
import struct
from typing import Any

import pytest
from keepalived_group import parse
from module_utils.systems.keepalived.change import adverts
from module_utils.systems.keepalived.change.adverts import Advert
from module_utils.systems.keepalived.config import routers

#: protocol, type and version, virtual router id, priority, count, and what is left of an advert
BODY_2 = bytes([0x21, 51, 100, 1, 1, 1, 0, 0])
BODY_3 = bytes([0x31, 51, 150, 1, 0, 20, 0, 0])


def ipv4(body: bytes, source: str = "192.0.2.7", protocol: int = 112, options: bytes = b"") -> bytes:
    head = bytes([0x45 + len(options) // 4, 0xC0]) + struct.pack("!HHHBBH", 20 + len(body), 0, 0, 255, protocol, 0)
    return head + ipaddress.ip_address(source).packed + bytes([224, 0, 0, 18]) + options + body


def ipv6(body: bytes, source: str = "fe80::7") -> bytes:
    head = struct.pack("!IHBB", 6 << 28, len(body), 112, 255)
    return head + ipaddress.ip_address(source).packed + ipaddress.ip_address("ff02::12").packed + body


@pytest.mark.parametrize(
    ("packet", "advert"),
    [
        (ipv4(BODY_2), Advert(4, "192.0.2.7", 51, 100)),
        (ipv4(BODY_3, options=b"\x94\x04\0\0"), Advert(4, "192.0.2.7", 51, 150)),
        (ipv6(BODY_3), Advert(6, "fe80::7", 51, 150)),
        (ipv4(BODY_2, protocol=17), None),
        (ipv4(b"\x22\x33\x64"), None),
        (ipv4(b"\x21"), None),
        (b"", None),
        (ipv6(BODY_3)[:30], None),
    ],
)
def test_an_advert_differs_from_other_packets(packet: bytes, advert: Advert) -> None:
    assert adverts.parse_advert(packet) == advert


def read(*instances: tuple[str, str, str]) -> Any:
    """Return instances with the id 51, each given by name, interface and address."""
    block = "vrrp_instance {} {{\ninterface {}\nvirtual_router_id 51\nvirtual_ipaddress {{ {} }}\n}}\n"
    return routers.read_routers(parse("".join(block.format(*instance) for instance in instances)))[0]


WANTED = read(("web", "eth0", "192.0.2.100/24"), ("web_6", "eth0", "2001:db8::100"))


def test_only_another_machine_with_the_same_id_is_a_conflict() -> None:
    def hear(*heard: Advert, interface: str = "eth0") -> list[str]:
        return adverts.describe_conflicts(WANTED, {interface: heard}, ["192.0.2.2", "fe80::1"])

    assert hear(Advert(4, "192.0.2.2", 51, 100), Advert(6, "fe80::1", 51, 100)) == []
    assert hear(Advert(4, "192.0.2.7", 52, 100)) == []
    assert hear(Advert(4, "192.0.2.7", 51, 100), interface="eth1") == []
    (error,) = hear(Advert(4, "192.0.2.7", 51, 100), Advert(4, "192.0.2.7", 51, 100))
    assert error.startswith("keepalived.conf:3: 192.0.2.7, which is not in this group")
    assert hear(Advert(6, "fe80::7", 51, 100))[0].endswith("another id for web_6")


def test_the_role_listens_only_for_new_instances() -> None:
    assert adverts.list_new_routers(WANTED, []) == WANTED
    assert adverts.list_new_routers(WANTED, read(("other", "eth0", "192.0.2.100"))) == WANTED[1:]
    assert adverts.list_new_routers(WANTED, read(("web", "eth1", "192.0.2.100"))) == WANTED
