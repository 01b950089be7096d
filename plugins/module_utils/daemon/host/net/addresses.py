# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The groups' addresses in the kernel: add, remove, find leftovers, notice what others add and remove.

Only what this daemon has added is ever removed. Requests are built when the configuration is read, so that a takeover
only sends them.
"""

from __future__ import annotations

import errno
import os
from collections.abc import Generator
from typing import TYPE_CHECKING, Callable, Optional

from ...config.addresses import is_link_local
from . import rtnl
from .audit import ours, survey
from .deletion import delete
from .netlink import Netlink, NetlinkError

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from .placement import Place

_ADDED = (0, errno.EEXIST)
_REMOVED = (0, errno.EADDRNOTAVAIL, errno.ENODEV)

#: So many addresses are added or removed at a time. On a busy machine a thousand take longer than a keepalive.
PORTION = 64
#: Each step is one portion, so that heartbeats can have their turn in between; the result is None, or what is wrong.
Portions = Generator[None, None, Optional[str]]

#: ``lost(group, sentence, interface)``: an address of a held group is gone; the interface is named if it is the reason.
Lost = Callable[[str, str, str], None]


def at_once(portions: Portions) -> str | None:
    """All portions one after the other."""
    while True:
        try:
            next(portions)
        except StopIteration as end:
            return None if end.value is None else str(end.value)


def _identify(ip: str, device: str) -> tuple[str, str]:
    """Return what tells one VIP from another. Only for a link-local address does the interface count."""
    return ip, device if is_link_local(ip) else ""


class Addresses:
    """All VIPs of the configuration, by group. ``_up``: what should be on this machine now."""

    def __init__(self, netlink: Netlink, on_lost: Lost, on_leftover: Callable[[str], None]) -> None:
        """``on_leftover(address)``: an address of an earlier run, which no group needs here, was removed."""
        self._netlink, self._on_lost, self._on_leftover = netlink, on_lost, on_leftover
        self._configured: dict[str, tuple[Place, ...]] = {}
        self._places: dict[str, tuple[Place, ...]] = {}  # the same without the addresses of other machines
        self._avoided: AbstractSet[str] = frozenset()
        self._devices: dict[str, rtnl.Device] = {}
        self._requests: dict[Place, bytes] = {}
        self._owners: dict[tuple[str, str], tuple[str, Place]] = {}  # see _identify -> its group and place
        self._strays: dict[str, list[rtnl.Spot]] = {}  # left by a crash and not decided yet, or about to go
        self._up: dict[str, tuple[Place, ...]] = {}
        self._waiting: dict[str, list[Place]] = {}  # IPv6 addresses that were just added
        self._surprised = False
        #: Addresses of groups that somebody else has added here.
        self.unmanaged: tuple[rtnl.KernelAddress, ...] = ()
        #: Per group, the interface without which it could not be brought up last time.
        self.missing: dict[str, str] = {}

    def places(self, key: str) -> tuple[Place, ...]:
        """Where the group's addresses go."""
        return self._places.get(key, ())

    def is_up(self, ip: str, device: str) -> bool:
        """Tell whether the group of this address is up on this machine."""
        owner = self._owners.get(_identify(ip, device))
        return owner is not None and owner[0] in self._up

    def find_owner(self, address: rtnl.KernelAddress) -> tuple[str, Place] | None:
        """Return group and place of the VIP that an address of the kernel is a copy of; None if it is no VIP."""
        names = (name for name, device in self._devices.items() if device.index == address.index)
        return self._owners.get((address.ip, next(names, "") if is_link_local(address.ip) else ""))

    def has_group(self, key: str) -> bool:
        """Were the group's addresses added, and not removed since?"""
        return key in self._up

    def prepare(self, places: Mapping[str, tuple[Place, ...]], devices: Mapping[str, rtnl.Device]) -> None:
        """Build the requests. What is up stays up, also of groups that are no longer there."""
        self._configured, self._devices = dict(places), dict(devices)
        self.missing = {key: device for key, device in self.missing.items() if key in places}
        groups = (*self._up.items(), *places.items())
        self._owners = {_identify(place.ip, place.device): (key, place) for key, found in groups for place in found}
        self._build()

    def avoid(self, addresses: AbstractSet[str]) -> None:
        """These belong to other machines: never add them, and take down what is up."""
        self._avoided = addresses
        self._build()
        for key, places in list(self._up.items()):
            if self._places.get(key, places) != places:
                at_once(self.add(key))

    def rename(self, formerly: str, key: str) -> None:
        """What is up for a group belongs to it under its new name, too."""
        if formerly in self._up:
            self._up[key] = self._up.pop(formerly)

    def device_changed(self, device: rtnl.Device, gone: bool) -> None:
        """A device got another index: requests that carry the old one are built again."""
        before = self._devices.get(device.name)
        if gone:
            self._devices.pop(device.name, None)
        else:
            self._devices[device.name] = device
        if before is None or gone or before.index != device.index:
            self._surprised = True
            self._build()

    def leftovers(self) -> frozenset[str]:
        """The groups of which a crash has left an address here; to be asked before anything is added."""
        present = self._netlink.addresses()
        for address in present:
            owner = self.find_owner(address)
            if owner is not None and ours(address):
                self._strays.setdefault(owner[0], []).append(address.spot)
        self.look()
        return frozenset(self._strays)

    def add(self, key: str) -> Portions:
        """Put all addresses of a group up; if that fails, none of those added now is left."""
        self.missing.pop(key, None)
        previous = self._up.get(key, ())
        results: dict[Place, int] = {}
        while True:
            rest = [place for place in self._places.get(key, ()) if place not in results]  # a reload may change them
            portion = rest[:PORTION]
            self._up[key] = tuple(dict.fromkeys((*previous, *results, *portion)))
            problem = self._add(key, portion, results)
            if problem is not None:
                self._up[key] = previous
                # also where the kernel's answer was lost: the address may be there all the same
                self._delete(self._spots(place for place, result in results.items() if result != errno.EEXIST))
                return problem
            if len(rest) <= PORTION:
                break
            yield
        self._up[key] = places = self._places.get(key, ())
        self._waiting[key] = [place for place in places if results[place] == 0 and ":" in place.ip]
        # a changed definition, or a leftover with another prefix or device
        right = set(self._spots(places))
        before = self._spots(self._free(key, (*previous, *results)))
        wrong = [spot for spot in (*before, *self._strays.pop(key, ())) if spot not in right]
        self._delete(wrong)
        # An interface has an IPv6 address with one prefix length only, so the new one can be added only now.
        replaced = {spot[:2] for spot in wrong if ":" in spot[1]}
        again = [place for place in places if (spot := self._spot(place)) and spot[:2] in replaced] if replaced else []
        self._waiting[key] += again
        return self._add(key, again, results)

    def _add(self, key: str, places: Sequence[Place], results: dict[Place, int]) -> str | None:
        """One portion; the errno of each goes into ``results``."""
        absent = [place for place in places if place.device not in self._devices]
        if absent:
            self.missing[key] = absent[0].device
            return f"{absent[0]}: interface {absent[0].device} is gone"
        found = dict(zip(places, self._execute([self._requests[place] for place in places])))
        results.update(found)
        failed = [(place, result) for place, result in found.items() if result not in _ADDED]
        if failed and failed[0][1] == errno.ENODEV:
            self.missing[key] = failed[0][0].device
        return "; ".join(f"{place}: {os.strerror(number)}" for place, number in failed[:3]) or None

    def ready(self, key: str) -> bool:
        """Are packets for all addresses of the group taken by now?

        The kernel finishes an IPv6 address in a work queue: on a busy machine many milliseconds after it was added."""
        waiting = [place for place in self._waiting.pop(key, ()) if not self._is_delivered(place)]
        if waiting:
            self._waiting[key] = waiting
        return not waiting

    def remove(self, key: str) -> Portions:
        """Take down what we have added of a group, leftovers included."""
        self._waiting.pop(key, None)
        places = self._up.pop(key, None)
        places = self._places.get(key, ()) if places is None else places
        self._strays[key] = [*self._strays.pop(key, ()), *self._spots(self._free(key, places))]
        failed: list[int] = []
        while True:
            doomed = self._strays.pop(key, [])
            if len(doomed) > PORTION:
                self._strays[key] = doomed[PORTION:]
            failed += [number for number in self._delete(doomed[:PORTION]) if number not in _REMOVED]
            if key not in self._strays:
                return None if not failed else f"address: {os.strerror(failed[0])}"
            yield

    # --- what others do -----------------------------------------------------------------------------------

    def heard(self, address: rtnl.KernelAddress, gone: bool) -> None:
        """The kernel says that an address came or went. :meth:`settle` looks closer if that is a surprise."""
        owner = self.find_owner(address)
        if owner is None or self._surprised:
            return
        known = address.spot in (unmanaged.spot for unmanaged in self.unmanaged)
        wanted = owner[0] in self._up and self._spot(owner[1]) == address.spot
        self._surprised = (known or wanted) if gone else not (wanted if ours(address) else known)

    def settle(self) -> None:
        """After a batch of news."""
        if self._surprised:
            self.look()

    def look(self) -> None:
        """Compare what is here with what should be: report what is missing, remove leftovers, remember the rest."""
        try:
            present = self._netlink.addresses()
        except NetlinkError:
            return  # asked again with the next news
        self._surprised = False
        wanted = [(key, place, self._spot(place)) for key, places in self._up.items() for place in places]
        undecided = {spot for spots in self._strays.values() for spot in spots}
        comparison = survey(present, {ip for ip, _device in self._owners}, wanted, undecided)
        self.unmanaged = tuple(filter(self.find_owner, comparison.unmanaged))
        if comparison.leftover:
            self._delete([address.spot for address in comparison.leftover])
            for address in comparison.leftover:
                self._on_leftover(f"{address.ip}/{address.prefix}")
        for key, place in comparison.missing:
            self._on_lost(key, *self._why(place))

    def _why(self, place: Place) -> tuple[str, str]:
        device = self._devices.get(place.device)
        if device is not None:  # ask: the news of an interface comes after the news of its addresses
            device = rtnl.parse_device(self._netlink.device_body(device.index))
        if device is None:
            return f"{place}: the interface is gone", place.device
        if not device.carrier and ":" in place.ip:
            return f"{place}: the kernel removes IPv6 addresses of an interface that is down", place.device
        return f"{place}: another program removed it", ""

    # --- inside -------------------------------------------------------------------------------------------

    def _build(self) -> None:
        self._places = {
            key: tuple(place for place in places if place.name() not in self._avoided)
            for key, places in self._configured.items()
        }
        self._requests = {
            p: rtnl.new_address(self._devices[p.device].index, p.ip, p.prefix, p.broadcast, p.label)
            for places in self._places.values()
            for p in places
            if p.device in self._devices
        }

    def _is_delivered(self, place: Place) -> bool:
        spot = self._spot(place)
        return self._netlink.delivers(place.ip, spot[0] if spot and is_link_local(place.ip) else 0)

    def _free(self, key: str, places: Iterable[Place]) -> list[Place]:
        """Those that no other group here has: a reload can move an address between groups."""

        def taken(place: Place) -> bool:
            owner, its = self._owners.get(_identify(place.ip, place.device), (key, place))
            return owner != key and owner in self._up and self._spot(its) == self._spot(place)

        return [place for place in places if not taken(place)]

    def _spot(self, place: Place) -> rtnl.Spot | None:
        device = self._devices.get(place.device)
        return None if device is None else (device.index, place.ip, place.prefix)

    def _spots(self, places: Iterable[Place]) -> list[rtnl.Spot]:
        return [spot for spot in map(self._spot, places) if spot is not None]

    def _delete(self, spots: Sequence[rtnl.Spot]) -> list[int]:
        """Whatever is asked for: what somebody else has added stays."""
        foreign = {address.spot for address in self.unmanaged}
        doomed = [spot for spot in dict.fromkeys(spots) if spot not in foreign]
        if not doomed:
            return []
        try:
            return delete(self._netlink, doomed)
        except NetlinkError as error:
            return [error.errno or errno.EIO] * len(doomed)

    def _execute(self, requests: Sequence[bytes]) -> list[int]:
        if not requests:
            return []
        try:
            return self._netlink.execute(requests)
        except NetlinkError as error:
            return [error.errno or errno.EIO] * len(requests)
