# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fake kernel, with Linux's rules for primary and secondary addresses (devinet.c, addrconf.c).

tests/integration/daemon/test_own_addresses.py asks the real one the same questions.
"""

from __future__ import annotations

import errno
import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from module_utils.daemon.host.net import rtnl
from module_utils.daemon.host.net.deletion import has_promote_secondaries
from module_utils.daemon.host.net.netlink import NetlinkError

SECONDARY = 0x01


@dataclass
class Kernel:
    """``full``: it refuses that address; ``promotes``: per interface index."""

    there: list[rtnl.KernelAddress] = field(default_factory=list)
    promotes: set[int] = field(default_factory=set)
    loses_next_reply: bool = False
    full: str = ""

    def ips(self) -> list[str]:
        return [address.ip for address in self.there]

    def put(self, index: int, ip: str, prefix: int, *, ours: bool = False) -> bool:
        """What another program does (``ours``: an earlier run of the daemon); False: it is there already."""
        flags = rtnl.IFA_F_PERMANENT | (rtnl.IFA_F_NODAD if ours else 0)
        return self._put(rtnl.KernelAddress(index, ip, prefix, "", flags, rtnl.OUR_PROTOCOL if ours else 0)) == 0

    def list_addresses(self) -> list[rtnl.KernelAddress]:
        return list(self.there)

    def is_local_address(self, ip: str, _index: int) -> bool:
        return ip in self.ips()

    def query_device(self, index: int) -> bytes:
        values = bytes(4 * 19) + bytes([index in self.promotes, 0, 0, 0])
        inet = rtnl.pack_attribute(2, rtnl.pack_attribute(1, values))
        return bytes(8) + bytes([1, 0, 1, 0]) + bytes(4) + rtnl.pack_attribute(26, inet)

    def execute(self, requests: Sequence[bytes]) -> list[int]:
        answers = [self._execute_one(request) for request in requests]
        if self.loses_next_reply:
            self.loses_next_reply = False
            raise NetlinkError(errno.EAGAIN, "rtnetlink: timed out")
        return answers

    def _execute_one(self, request: bytes) -> int:
        kind = int.from_bytes(request[4:6], "little")
        body = request[16:]
        if kind == rtnl.RTM_SETLINK:
            return self._set(int.from_bytes(body[4:8], "little"), body)
        address = rtnl.parse_address(body)
        assert address is not None
        if kind == rtnl.RTM_DELADDR:
            return self._drop(address.address_id)
        return errno.ENOBUFS if address.ip == self.full else self._put(address)

    def _set(self, index: int, body: bytes) -> int:
        nested = rtnl.read_attributes(rtnl.read_attributes(rtnl.read_device_attributes(body)[26])[2])[1]
        ((number, value),) = rtnl.read_attributes(nested).items()
        assert number == 20
        (self.promotes.add if any(value) else self.promotes.discard)(index)
        assert has_promote_secondaries(self.query_device(index)) is any(value)
        return 0

    def _put(self, new: rtnl.KernelAddress) -> int:
        mates = self._list_same_network(new)
        same = [a for a in self.there if (a.index, a.ip) == (new.index, new.ip)] if ":" in new.ip else mates
        if new.ip in (address.ip for address in same):
            return errno.EEXIST
        self.there.append(replace(new, flags=new.flags | (SECONDARY if mates else 0)))
        return 0

    def _drop(self, spot: rtnl.AddressId) -> int:
        gone = next((address for address in self.there if address.address_id == spot), None)
        if gone is None:
            return errno.EADDRNOTAVAIL
        self.there.remove(gone)
        mates = [] if gone.flags & SECONDARY else self._list_same_network(gone)
        if mates and gone.index in self.promotes:
            self.there[self.there.index(mates[0])] = replace(mates[0], flags=mates[0].flags & ~SECONDARY)
        else:
            self.there = [address for address in self.there if address not in mates]
        return 0

    def _list_same_network(self, one: rtnl.KernelAddress) -> list[rtnl.KernelAddress]:
        """The IPv4 addresses of the same network and mask on the same interface."""
        return [a for a in self.there if ":" not in a.ip and ":" not in one.ip and _get_network(a) == _get_network(one)]


def _get_network(address: rtnl.KernelAddress) -> tuple[int, str]:
    return address.index, str(ipaddress.ip_network((address.ip, address.prefix), strict=False))
