# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From which address heartbeats are sent. Interface 2 has VIPs, 3 is a cable for the heartbeat."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.host.links.sources import LocalAddresses
from module_utils.daemon.host.net.rtnl import IFA_F_TENTATIVE, KernelAddress

BROADCAST = "255.255.255.255"
VIP = KernelAddress(2, "10.77.0.100", 24)
OWN = KernelAddress(2, "10.77.0.1", 24)
SECOND = KernelAddress(2, "192.168.9.1", 24)
CABLE = KernelAddress(3, "10.78.0.1", 24)
LOOPBACK = KernelAddress(1, "127.0.0.1", 8)
SIX = KernelAddress(2, "fd77::1", 64)
SIX_LOCAL = KernelAddress(2, "fe80::1", 64)
UNFINISHED = KernelAddress(2, "fd77::2", 64, flags=IFA_F_TENTATIVE)


def make_local_addresses(*addresses: KernelAddress) -> LocalAddresses:
    return LocalAddresses(addresses, frozenset({VIP.ip}), frozenset({2}))


@pytest.mark.parametrize(
    ("addresses", "target", "index", "usual", "expected"),
    [
        ([OWN], "10.77.0.2", 2, VIP.ip, OWN.ip),  # the VIP was there first, so the kernel would take it
        ([SECOND, OWN], "10.77.0.2", 2, VIP.ip, OWN.ip),  # the one in the network of the peer
        ([SECOND, OWN], "172.16.0.2", 2, OWN.ip, OWN.ip),  # behind a gateway the kernel knows best
        ([OWN], BROADCAST, 2, "", OWN.ip),
        ([VIP, OWN], BROADCAST, 2, VIP.ip, OWN.ip),  # another program has added the VIP
        ([VIP], BROADCAST, 2, VIP.ip, VIP.ip),  # haresources has the own address by mistake
        ([], BROADCAST, 2, VIP.ip, None),
        ([CABLE, LOOPBACK], BROADCAST, 2, CABLE.ip, None),  # the own address is late
        ([OWN, LOOPBACK], BROADCAST, 3, OWN.ip, OWN.ip),  # a cable without addresses borrows one
        ([LOOPBACK], BROADCAST, 3, "", None),
        ([SIX_LOCAL, UNFINISHED, SIX], "fd77::3", 2, "fd77::100", SIX.ip),
        ([SIX, SIX_LOCAL], "fe80::3", 2, "", SIX_LOCAL.ip),
    ],
)
def test_heartbeats_come_from_an_own_address(
    addresses: list[KernelAddress], target: str, index: int, usual: str, expected: str | None
) -> None:
    assert make_local_addresses(*addresses).choose_source(target, index, usual) == expected


@given(
    st.lists(st.sampled_from([OWN, SECOND, CABLE, LOOPBACK, SIX, SIX_LOCAL]), unique=True),
    st.sampled_from(["10.77.0.2", "10.9.9.9", BROADCAST, "225.0.0.1", "fd77::3", "fe80::3"]),
    st.sampled_from([2, 3]),
    st.sampled_from(["", VIP.ip, "fd77::100", OWN.ip, CABLE.ip]),
)
def test_a_vip_that_the_daemon_added_is_never_the_source(
    addresses: list[KernelAddress], target: str, index: int, usual: str
) -> None:
    assert make_local_addresses(*addresses).choose_source(target, index, usual) in {
        None,
        *(address.ip for address in addresses),
    }
