# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A kernel made of data, with Linux's rules for primary and secondary addresses (devinet.c, addrconf.c).

tests/integration/daemon/test_own_addresses.py asks the real one the same questions.
"""

from __future__ import annotations

import errno
import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from daemon.host.net import rtnl
from daemon.host.net.deletion import promotes
from daemon.host.net.netlink import NetlinkError

SECONDARY = 0x01


@dataclass
class Kernel:
    """``deaf``: the next answer is lost; ``full``: it refuses that address; ``promotes``: per interface index."""

    there: list[rtnl.KernelAddress] = field(default_factory=list)
    promotes: set[int] = field(default_factory=set)
    deaf: bool = False
    full: str = ""

    def ips(self) -> list[str]:
        return [address.ip for address in self.there]

    def put(self, index: int, ip: str, prefix: int, *, ours: bool = False) -> bool:
        """What another program does (``ours``: an earlier run of the daemon); False: it is there already."""
        flags = rtnl.IFA_F_PERMANENT | (rtnl.IFA_F_NODAD if ours else 0)
        return self._put(rtnl.KernelAddress(index, ip, prefix, "", flags, rtnl.OUR_PROTOCOL if ours else 0)) == 0

    def addresses(self) -> list[rtnl.KernelAddress]:
        return list(self.there)

    def delivers(self, ip: str, _index: int) -> bool:
        return ip in self.ips()

    def device_body(self, index: int) -> bytes:
        values = bytes(4 * 19) + bytes([index in self.promotes, 0, 0, 0])
        inet = rtnl.pack_attribute(2, rtnl.pack_attribute(1, values))
        return bytes(8) + bytes([1, 0, 1, 0]) + bytes(4) + rtnl.pack_attribute(26, inet)

    def execute(self, requests: Sequence[bytes]) -> list[int]:
        answers = [self._one(request) for request in requests]
        if self.deaf:
            self.deaf = False
            raise NetlinkError(errno.EAGAIN, "rtnetlink: timed out")
        return answers

    def _one(self, request: bytes) -> int:
        kind, body = int.from_bytes(request[4:6], "little"), request[16:]
        if kind == rtnl.RTM_SETLINK:
            return self._set(int.from_bytes(body[4:8], "little"), body)
        address = rtnl.parse_address(body)
        assert address is not None
        if kind == rtnl.RTM_DELADDR:
            return self._drop(address.spot)
        return errno.ENOBUFS if address.ip == self.full else self._put(address)

    def _set(self, index: int, body: bytes) -> int:
        nested = rtnl.read_attributes(rtnl.read_attributes(rtnl.device_attributes(body)[26])[2])[1]
        ((number, value),) = rtnl.read_attributes(nested).items()
        assert number == 20
        (self.promotes.add if any(value) else self.promotes.discard)(index)
        assert promotes(self.device_body(index)) is any(value)
        return 0

    def _put(self, new: rtnl.KernelAddress) -> int:
        mates = self._mates(new)
        same = [a for a in self.there if (a.index, a.ip) == (new.index, new.ip)] if ":" in new.ip else mates
        if new.ip in (address.ip for address in same):
            return errno.EEXIST
        self.there.append(replace(new, flags=new.flags | (SECONDARY if mates else 0)))
        return 0

    def _drop(self, spot: rtnl.Spot) -> int:
        gone = next((address for address in self.there if address.spot == spot), None)
        if gone is None:
            return errno.EADDRNOTAVAIL
        self.there.remove(gone)
        mates = [] if gone.flags & SECONDARY else self._mates(gone)
        if mates and gone.index in self.promotes:
            self.there[self.there.index(mates[0])] = replace(mates[0], flags=mates[0].flags & ~SECONDARY)
        else:
            self.there = [address for address in self.there if address not in mates]
        return 0

    def _mates(self, one: rtnl.KernelAddress) -> list[rtnl.KernelAddress]:
        """The IPv4 addresses of the same network and mask on the same interface."""
        return [a for a in self.there if ":" not in a.ip and ":" not in one.ip and _net(a) == _net(one)]


def _net(address: rtnl.KernelAddress) -> tuple[int, str]:
    return address.index, str(ipaddress.ip_network((address.ip, address.prefix), strict=False))
