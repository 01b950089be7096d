# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Media on the loopback device: real sockets, nothing leaves the machine."""

from __future__ import annotations

import os
import socket
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest
from module_utils.daemon.config.model import Bcast, Key, KeyRing, Mcast, Method, Ucast
from module_utils.daemon.host.links import udp as udp_module
from module_utils.daemon.host.links.sources import LocalAddresses
from module_utils.daemon.host.links.udp import Links, build_socket_address, format_medium, list_implicit_media
from module_utils.daemon.host.loop import Loop
from module_utils.daemon.host.net.rtnl import Device, KernelAddress

from simulator.samples import build_sample

LO = {"lo": Device(socket.if_nametoindex("lo"), "lo", bytes(6), 772, True)}
OWN = LocalAddresses((KernelAddress(LO["lo"].index, "127.0.0.1", 8), KernelAddress(LO["lo"].index, "::1", 128)))
pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="binding to a device needs root")


class Bench:
    def __init__(self) -> None:
        self.loop = Loop()
        self.heard: list[tuple[bytes, str]] = []
        self.errors: list[str] = []
        self.links = Links(
            self.loop,
            lambda data, link, source: self.heard.append((data, link)),
            lambda medium, why: self.errors.append(f"{medium}: {why}"),
        )

    def run_until(self, condition: Callable[[], object]) -> None:
        for _ in range(500):
            if condition():
                return
            self.loop.call_at(self.loop.now() + 2_000_000, lambda: None)
            self.loop.run_once(lambda: None, lambda late: None, lambda: None)
        raise AssertionError(f"{self.heard} {self.errors}")


@pytest.fixture
def bench() -> Iterator[Bench]:
    instance = Bench()
    yield instance
    instance.links.close()
    instance.loop.close()


@pytest.fixture
def port() -> int:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def send_datagram(port: int, data: bytes, address: str = "127.0.0.1") -> int:
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.sendto(data, (address, port))
        return int(client.getsockname()[1])


def test_a_datagram_arrives_with_its_device_as_the_link(bench: Bench, port: int) -> None:
    assert bench.links.open([Ucast("lo", "127.0.0.2", port)], LO, {}, OWN) == []
    send_datagram(port, b"hello")
    bench.run_until(lambda: bench.heard)
    assert bench.heard == [(b"hello", "lo")]


def test_ipv6_unicast_works_too(bench: Bench, port: int) -> None:
    if not os.path.exists("/proc/net/if_inet6"):
        pytest.skip("no IPv6 here")
    assert bench.links.open([Ucast("lo", "::1", port)], LO, {}, OWN) == []
    send_datagram(port, b"hello", "::1")
    bench.run_until(lambda: bench.heard)


def test_lines_for_one_device_share_a_receiver_and_each_sends(bench: Bench, port: int) -> None:
    media = [Ucast("lo", "127.0.0.2", port), Ucast("lo", "127.0.0.3", port)]
    assert bench.links.open(media, LO, {}, OWN) == []
    bench.links.send(b"x")
    assert [entry["sent"] for entry in bench.links.get_counters().values()] == [1, 1]
    send_datagram(port, b"once")
    bench.run_until(lambda: bench.heard)
    assert bench.heard == [(b"once", "lo")]


def test_our_own_datagram_is_not_decoded_when_it_comes_back(bench: Bench, port: int) -> None:
    bench.links.open([Ucast("lo", "127.0.0.2", port)], LO, {}, OWN)
    bench.links.send(b"mine")
    send_datagram(port, b"theirs")
    bench.run_until(lambda: bench.heard)
    assert bench.heard == [(b"theirs", "lo")]


def test_a_line_for_our_own_address_only_listens(bench: Bench, port: int) -> None:
    media = [Ucast("lo", "127.0.0.2", port), Ucast("lo", "127.0.0.3", port)]
    bench.links.open(media, LO, {}, LocalAddresses((*OWN.addresses, KernelAddress(LO["lo"].index, "127.0.0.2", 8))))
    bench.links.send(b"x")
    assert [entry["sent"] for entry in bench.links.get_counters().values()] == [0, 1]


def test_the_options_that_peers_and_switches_see(bench: Bench, port: int) -> None:
    listener = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    listener.setsockopt(socket.IPPROTO_IP, socket.IP_RECVTOS, 1)
    listener.bind(("127.0.0.9", port))
    bench.links.open([Ucast("lo", "127.0.0.9", port)], LO, {}, OWN)
    bench.links.send(b"x")
    data, ancillary, _flags, sender = listener.recvmsg(100, 100)
    listener.close()
    assert data == b"x"
    assert sender[1] != port  # an ephemeral source port
    assert ancillary[0][2][0] == 0x10  # low delay


def test_broadcasts_use_the_limited_broadcast_address(bench: Bench, port: int) -> None:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(("255.255.255.255", port))
        listener.settimeout(30)
        assert bench.links.open([Bcast("lo", port)], LO, {}, OWN) == []
        bench.links.send(b"x")
        assert listener.recv(100) == b"x"


def test_multicast_is_sent_and_joined(bench: Bench, port: int) -> None:
    assert bench.links.open([Mcast("lo", "239.255.77.1", port, 0, True)], LO, {}, OWN) == []
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton("127.0.0.1"))
        client.sendto(b"group", ("239.255.77.1", port))
    bench.run_until(lambda: bench.heard)


def test_a_missing_interface_is_named_with_the_available_ones(bench: Bench, port: int) -> None:
    problems = bench.links.open([Ucast("eth77", "10.0.0.1", port), Bcast("lo", port)], LO, {}, OWN)
    assert problems == ["ucast eth77 10.0.0.1: interface eth77 does not exist on this machine (it has: lo)"]
    send_datagram(port, b"the other medium works")
    bench.run_until(lambda: bench.heard)


def test_a_peer_whose_name_is_unknown_does_not_affect_other_links(bench: Bench, port: int) -> None:
    media = [Ucast("lo", "nobody.invalid", port), Ucast("lo", "127.0.0.2", port)]
    assert bench.links.open(media, LO, {}, OWN) == ["ucast lo nobody.invalid: nobody.invalid cannot be resolved"]
    send_datagram(port, b"the other medium works")
    bench.run_until(lambda: bench.heard)


def test_a_send_that_fails_is_counted_and_reported_and_nothing_else(bench: Bench, port: int) -> None:
    media = [Ucast("lo", "192.0.2.1", port), Ucast("lo", "127.0.0.2", port)]
    bench.links.open(media, LO, {}, OWN)
    bench.links.send(b"x" * 65_600)  # too large for any datagram
    assert [entry["errors"] for entry in bench.links.get_counters().values()] == [1, 1]
    assert len(bench.errors) == 2


def test_reopening_with_other_media_keeps_the_rest(bench: Bench, port: int) -> None:
    first = Ucast("lo", "127.0.0.2", port)
    second = Ucast("lo", "127.0.0.3", port)
    bench.links.open([first], LO, {}, OWN)
    bench.links.send(b"x")
    bench.links.open([first, second], LO, {}, OWN)
    assert bench.links.get_counters()[format_medium(first)]["sent"] == 1
    bench.links.open([second], LO, {}, OWN)
    assert list(bench.links.get_counters()) == [format_medium(second)]
    send_datagram(port, b"still there")
    bench.run_until(lambda: (b"still there", "lo") in bench.heard)


def test_names_are_only_taken_from_what_was_looked_up() -> None:
    assert build_socket_address("peer.example", 694, "lo", {"peer.example": "192.0.2.7"})[1] == ("192.0.2.7", 694)
    with pytest.raises(OSError, match="cannot be resolved"):
        build_socket_address("peer.example", 694, "lo", {})


def test_a_device_with_a_new_index_is_opened_again(bench: Bench, port: int) -> None:
    medium = Ucast("lo", "127.0.0.2", port)
    bench.links.open([medium], LO, {}, OWN)
    moved: Any = Device(LO["lo"].index + 1000, "lo", bytes(6), 772, True)
    bench.links.on_device_change(moved, False)
    send_datagram(port, b"after")
    bench.run_until(lambda: bench.heard)
    assert bench.errors == []


def test_a_failed_reopen_is_repeated_at_the_next_device_change(
    bench: Bench, port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    medium = Ucast("lo", "127.0.0.2", port)
    bench.links.open([medium], LO, {}, OWN)
    moved: Any = Device(LO["lo"].index + 1000, "lo", bytes(6), 772, True)
    with monkeypatch.context() as patch:
        patch.setattr(udp_module, "_create_udp_socket", refuse)
        bench.links.on_device_change(moved, False)
    assert bench.errors == [f"{format_medium(medium)}: not yet"]
    bench.links.send(b"into the void")
    bench.links.on_device_change(moved, False)
    bench.links.set_local_addresses(LocalAddresses((KernelAddress(moved.index, "127.0.0.1", 8),)))
    bench.links.send(b"after")
    assert bench.links.get_counters()[format_medium(medium)] == {"sent": 1, "errors": 1}


def refuse(family: int, device: str) -> socket.socket:
    raise OSError(1, "not yet")


def test_without_an_own_address_nothing_is_sent_and_peers_cannot_hear_us(bench: Bench, port: int) -> None:
    media = [Ucast("lo", "127.0.0.2", port), Bcast("lo", port)]
    vip = LocalAddresses((), {"127.0.0.1"}, {LO["lo"].index})  # the kernel would send from it
    bench.links.open(media, LO, {}, vip)
    bench.links.send(b"x")
    assert [entry["sent"] for entry in bench.links.get_counters().values()] == [0, 0]
    assert bench.errors == [f"{format_medium(medium)}: lo has no address but VIPs" for medium in media]
    assert bench.links.has_no_source_address({"lo"})
    assert not bench.links.has_no_source_address(frozenset())  # without carrier that is another fault
    bench.links.set_local_addresses(OWN)
    bench.links.send(b"y")
    assert bench.links.get_counters()[format_medium(media[0])]["sent"] == 1
    assert not bench.links.has_no_source_address({"lo"})


def test_interfaces_with_vips_carry_heartbeats_unless_nothing_signs_them() -> None:
    configuration = build_sample()
    spoken = configuration.settings.media[0].device
    devices = {name: Device(number, name, bytes(6), 1, True) for number, name in enumerate([spoken, "eth7", "eth8"])}
    devices["dummy0"] = Device(9, "dummy0", bytes(6), 1, True, hidden=True)
    serving = {spoken, "eth7", "dummy0", "gone0"}
    assert list_implicit_media(configuration, serving, devices) == (Bcast("eth7", configuration.settings.udpport),)
    unsigned = replace(configuration, keyring=KeyRing(1, (Key(1, Method.CRC),)))
    assert list_implicit_media(unsigned, serving, devices) == ()


def test_a_failed_implicit_link_does_not_prevent_the_start(bench: Bench, port: int) -> None:
    medium = Ucast("lo", "127.0.0.2", port)
    spare = Bcast("eth77", port)
    assert bench.links.open([medium], LO, {}, OWN, [spare]) == []
    bench.links.send(b"x")
    assert [entry["sent"] for entry in bench.links.get_counters().values()] == [1, 0]
    assert bench.errors == []


def test_an_interface_that_is_gone_when_addresses_change_is_not_fatal(
    bench: Bench, port: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    bench.links.open([Ucast("lo", "127.0.0.2", port)], LO, {}, OWN)
    monkeypatch.setattr(udp_module, "_create_udp_socket", refuse)
    bench.links.set_local_addresses(OWN)
    bench.links.send(b"x")
    assert [entry["sent"] for entry in bench.links.get_counters().values()] == [1]


def test_without_carrier_nothing_is_sent_until_it_is_back(bench: Bench, port: int) -> None:
    """The kernel would look for the peer's hardware address in vain, and be slow to look again."""
    medium = Ucast("lo", "127.0.0.2", port)
    unplugged = {"lo": replace(LO["lo"], carrier=False)}
    bench.links.open([medium], unplugged, {}, OWN)
    for carrier, sent in ((False, 0), (True, 1), (False, 1), (True, 2)):
        bench.links.on_device_change(replace(LO["lo"], carrier=carrier), False)
        bench.links.send(b"x")
        assert bench.links.get_counters()[format_medium(medium)] == {"sent": sent, "errors": 0}
