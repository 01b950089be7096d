# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adds and removes the VIPs of groups, finds leftovers, and notices changes by other programs.

Only addresses that this daemon has added are removed. The netlink requests are built when the configuration is read,
so that a takeover only sends them.
"""

from __future__ import annotations

import errno
import os
from collections.abc import Generator
from typing import TYPE_CHECKING, Callable, Optional

from ...config.addresses import is_link_local
from . import rtnl
from .audit import audit_addresses, is_managed
from .deletion import delete_addresses
from .netlink import Netlink, NetlinkError

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from .placement import Placement

_ADDED = (0, errno.EEXIST)
_REMOVED = (0, errno.EADDRNOTAVAIL, errno.ENODEV)

#: So many addresses are added or removed at a time. On a busy machine a thousand take longer than a keepalive.
BATCH_SIZE = 64
#: Each step handles one batch, so that heartbeats are sent in between. The result is an error message or None.
Batches = Generator[None, None, Optional[str]]

#: ``on_lost(group, message, interface)``: an address of a held group is gone. The interface is set if it is the cause.
LossHandler = Callable[[str, str, str], None]


def run_all_batches(batches: Batches) -> str | None:
    """Run all batches without a pause. Return the error message, or None."""
    while True:
        try:
            next(batches)
        except StopIteration as end:
            return None if end.value is None else str(end.value)


def _build_vip_key(ip: str, device: str) -> tuple[str, str]:
    """Return the unique key of a VIP. It includes the interface only for a link-local address."""
    return ip, device if is_link_local(ip) else ""


class Addresses:
    """All VIPs of the configuration, by group. ``_up`` has those that should be on this machine now."""

    def __init__(self, netlink: Netlink, on_lost: LossHandler, on_leftover: Callable[[str], None]) -> None:
        """Store the callbacks. ``on_leftover(address)`` reports that an unused address of an earlier run was
        removed.
        """
        self._netlink = netlink
        self._on_lost = on_lost
        self._on_leftover = on_leftover
        self._configured: dict[str, tuple[Placement, ...]] = {}
        self._placements: dict[str, tuple[Placement, ...]] = {}  # the same without the addresses of other machines
        self._excluded: AbstractSet[str] = frozenset()
        self._devices: dict[str, rtnl.Device] = {}
        self._requests: dict[Placement, bytes] = {}
        self._owners: dict[tuple[str, str], tuple[str, Placement]] = {}  # VIP key -> group and placement
        self._leftovers: dict[str, list[rtnl.AddressId]] = {}  # left by a crash, or about to be removed
        self._up: dict[str, tuple[Placement, ...]] = {}
        self._pending_ipv6: dict[str, list[Placement]] = {}  # IPv6 addresses that were just added
        self._needs_audit = False
        #: Addresses of groups that another program has added here.
        self.unmanaged: tuple[rtnl.KernelAddress, ...] = ()
        #: Per group, the interface without which it could not be brought up last time.
        self.missing_interfaces: dict[str, str] = {}

    def get_placements(self, key: str) -> tuple[Placement, ...]:
        """Return the placements of a group's addresses."""
        return self._placements.get(key, ())

    def is_up(self, ip: str, device: str) -> bool:
        """Return whether the group of this address is up on this machine."""
        owner = self._owners.get(_build_vip_key(ip, device))
        return owner is not None and owner[0] in self._up

    def find_owner(self, address: rtnl.KernelAddress) -> tuple[str, Placement] | None:
        """Return the group and the placement of the VIP that matches a kernel address, or None if it is not a VIP."""
        names = (name for name, device in self._devices.items() if device.index == address.index)
        return self._owners.get((address.ip, next(names, "") if is_link_local(address.ip) else ""))

    def has_group(self, key: str) -> bool:
        """Return whether the addresses of a group were added and not removed since."""
        return key in self._up

    def prepare(self, placements: Mapping[str, tuple[Placement, ...]], devices: Mapping[str, rtnl.Device]) -> None:
        """Set the VIPs and build their netlink requests. Added addresses stay, even if their group was removed."""
        self._configured = dict(placements)
        self._devices = dict(devices)
        self.missing_interfaces = {key: device for key, device in self.missing_interfaces.items() if key in placements}
        groups = (*self._up.items(), *placements.items())
        self._owners = {
            _build_vip_key(placement.ip, placement.device): (key, placement)
            for key, group in groups
            for placement in group
        }
        self._build_requests()

    def exclude_addresses(self, addresses: AbstractSet[str]) -> None:
        """Exclude addresses that belong to other machines: never add them, and remove them if they were added."""
        self._excluded = addresses
        self._build_requests()
        for key, placements in list(self._up.items()):
            if self._placements.get(key, placements) != placements:
                run_all_batches(self.add(key))

    def rename_group(self, old_key: str, key: str) -> None:
        """Move the added addresses of a group to its new key."""
        if old_key in self._up:
            self._up[key] = self._up.pop(old_key)

    def on_device_change(self, device: rtnl.Device, removed: bool) -> None:
        """Update a device, and rebuild the requests if its index has changed."""
        before = self._devices.get(device.name)
        if removed:
            self._devices.pop(device.name, None)
        else:
            self._devices[device.name] = device
        if before is None or removed or before.index != device.index:
            self._needs_audit = True
            self._build_requests()

    def find_leftover_groups(self) -> frozenset[str]:
        """Return the groups of which a crash has left an address here. Call this before any address is added."""
        present = self._netlink.list_addresses()
        for address in present:
            owner = self.find_owner(address)
            if owner is not None and is_managed(address):
                self._leftovers.setdefault(owner[0], []).append(address.address_id)
        self.audit()
        return frozenset(self._leftovers)

    def add(self, key: str) -> Batches:
        """Add all addresses of a group, in batches. After an error, remove those that this call has added."""
        self.missing_interfaces.pop(key, None)
        previous = self._up.get(key, ())
        results: dict[Placement, int] = {}
        up = dict.fromkeys(previous)
        wanted: tuple[Placement, ...] = ()
        remaining: list[Placement] = []
        while True:
            if wanted is not self._placements.get(key, ()):  # at first, and after a reload
                wanted = self._placements.get(key, ())
                remaining = [placement for placement in wanted if placement not in results]
            batch = remaining[:BATCH_SIZE]
            remaining = remaining[BATCH_SIZE:]
            up.update(dict.fromkeys(batch))
            self._up[key] = tuple(up)
            problem = self._add_batch(key, batch, results)
            if problem is not None:
                self._up[key] = previous
                # also where the kernel's answer was lost: the address may be there all the same
                self._delete_addresses(
                    self._list_address_ids(placement for placement, result in results.items() if result != errno.EEXIST)
                )
                return problem
            if not remaining:
                break
            yield
        self._up[key] = placements = self._placements.get(key, ())
        self._pending_ipv6[key] = [
            placement for placement in placements if results[placement] == 0 and ":" in placement.ip
        ]
        if len(up) == len(placements) and key not in self._leftovers:
            return None
        # a changed definition, or a leftover with another prefix or device
        desired = set(self._list_address_ids(placements))
        before = self._list_address_ids(self._filter_unshared(key, (*previous, *results)))
        obsolete = [address_id for address_id in (*before, *self._leftovers.pop(key, ())) if address_id not in desired]
        self._delete_addresses(obsolete)
        # An interface has an IPv6 address with one prefix length only, so the new one can be added only now.
        replaced = {address_id[:2] for address_id in obsolete if ":" in address_id[1]}
        to_add = (
            [
                placement
                for placement in placements
                if (address_id := self._get_address_id(placement)) and address_id[:2] in replaced
            ]
            if replaced
            else []
        )
        self._pending_ipv6[key] += to_add
        return self._add_batch(key, to_add, results)

    def _add_batch(self, key: str, placements: Sequence[Placement], results: dict[Placement, int]) -> str | None:
        """Add one batch of addresses and store the errno of each in ``results``. Return an error message or None."""
        absent = [placement for placement in placements if placement.device not in self._devices]
        if absent:
            self.missing_interfaces[key] = absent[0].device
            return f"{absent[0]}: interface {absent[0].device} is gone"
        batch_results = dict(
            zip(placements, self._execute_requests([self._requests[placement] for placement in placements]))
        )
        results.update(batch_results)
        failed = [(placement, result) for placement, result in batch_results.items() if result not in _ADDED]
        if failed and failed[0][1] == errno.ENODEV:
            self.missing_interfaces[key] = failed[0][0].device
        return "; ".join(f"{placement}: {os.strerror(code)}" for placement, code in failed[:3]) or None

    def is_ready(self, key: str) -> bool:
        """Return whether the kernel accepts packets for all addresses of the group.

        The kernel finishes an IPv6 address in a work queue: on a busy machine many milliseconds after it was added.
        """
        waiting = [placement for placement in self._pending_ipv6.pop(key, ()) if not self._accepts_packets(placement)]
        if waiting:
            self._pending_ipv6[key] = waiting
        return not waiting

    def remove(self, key: str) -> Batches:
        """Remove the addresses that the daemon has added for a group, including leftovers, in batches."""
        self._pending_ipv6.pop(key, None)
        placements = self._up.pop(key, None)
        placements = self._placements.get(key, ()) if placements is None else placements
        self._leftovers[key] = [
            *self._leftovers.pop(key, ()),
            *self._list_address_ids(self._filter_unshared(key, placements)),
        ]
        failed: list[int] = []
        while True:
            to_delete = self._leftovers.pop(key, [])
            if len(to_delete) > BATCH_SIZE:
                self._leftovers[key] = to_delete[BATCH_SIZE:]
            failed += [code for code in self._delete_addresses(to_delete[:BATCH_SIZE]) if code not in _REMOVED]
            if key not in self._leftovers:
                return None if not failed else f"address: {os.strerror(failed[0])}"
            yield

    # --- changes by other programs ------------------------------------------------------------------------

    def on_address_change(self, address: rtnl.KernelAddress, removed: bool) -> None:
        """Handle the kernel's notification of an added or removed address. An unexpected change requires an audit."""
        owner = self.find_owner(address)
        if owner is None or self._needs_audit:
            return
        known = address.address_id in (unmanaged.address_id for unmanaged in self.unmanaged)
        wanted = owner[0] in self._up and self._get_address_id(owner[1]) == address.address_id
        self._needs_audit = (known or wanted) if removed else not (wanted if is_managed(address) else known)

    def audit_if_needed(self) -> None:
        """Audit the addresses if a kernel notification was unexpected. Call this after each batch of notifications."""
        if self._needs_audit:
            self.audit()

    def audit(self) -> None:
        """Compare the kernel's addresses with the desired ones: report missing ones and remove leftovers.

        Also update ``unmanaged``.
        """
        try:
            present = self._netlink.list_addresses()
        except NetlinkError:
            return  # repeated at the next notification
        self._needs_audit = False
        wanted = [
            (key, placement, self._get_address_id(placement))
            for key, placements in self._up.items()
            for placement in placements
        ]
        undecided = {address_id for address_ids in self._leftovers.values() for address_id in address_ids}
        comparison = audit_addresses(present, {ip for ip, _device in self._owners}, wanted, undecided)
        self.unmanaged = tuple(filter(self.find_owner, comparison.unmanaged))
        if comparison.leftover:
            self._delete_addresses([address.address_id for address in comparison.leftover])
            for address in comparison.leftover:
                self._on_leftover(f"{address.ip}/{address.prefix}")
        for key, placement in comparison.missing:
            self._on_lost(key, *self._explain_loss(placement))

    def _explain_loss(self, placement: Placement) -> tuple[str, str]:
        """Return why a VIP has disappeared, and the name of the interface if that is the cause."""
        device = self._devices.get(placement.device)
        if device is not None:  # query it: the interface's notification comes after those of its addresses
            device = rtnl.parse_device(self._netlink.query_device(device.index))
        if device is None:
            return f"{placement}: the interface is gone", placement.device
        if not device.carrier and ":" in placement.ip:
            return f"{placement}: the kernel removes IPv6 addresses of an interface that is down", placement.device
        return f"{placement}: another program removed it", ""

    # --- helpers ------------------------------------------------------------------------------------------

    def _build_requests(self) -> None:
        self._placements = {
            key: tuple(placement for placement in placements if placement.name() not in self._excluded)
            for key, placements in self._configured.items()
        }
        self._requests = {
            placement: rtnl.build_add_request(
                self._devices[placement.device].index,
                placement.ip,
                placement.prefix,
                placement.broadcast,
                placement.label,
            )
            for placements in self._placements.values()
            for placement in placements
            if placement.device in self._devices
        }

    def _accepts_packets(self, placement: Placement) -> bool:
        address_id = self._get_address_id(placement)
        return self._netlink.is_local_address(
            placement.ip, address_id[0] if address_id and is_link_local(placement.ip) else 0
        )

    def _filter_unshared(self, key: str, placements: Iterable[Placement]) -> list[Placement]:
        """Return the placements that no other group on this node uses. A reload can move an address between groups."""

        def is_shared(placement: Placement) -> bool:
            owner, owner_placement = self._owners.get(_build_vip_key(placement.ip, placement.device), (key, placement))
            return (
                owner != key
                and owner in self._up
                and self._get_address_id(owner_placement) == self._get_address_id(placement)
            )

        return [placement for placement in placements if not is_shared(placement)]

    def _get_address_id(self, placement: Placement) -> rtnl.AddressId | None:
        device = self._devices.get(placement.device)
        return None if device is None else (device.index, placement.ip, placement.prefix)

    def _list_address_ids(self, placements: Iterable[Placement]) -> list[rtnl.AddressId]:
        return [address_id for address_id in map(self._get_address_id, placements) if address_id is not None]

    def _delete_addresses(self, address_ids: Sequence[rtnl.AddressId]) -> list[int]:
        """Delete addresses, except those that another program has added. Return the errno of each deletion."""
        foreign = {address.address_id for address in self.unmanaged}
        to_delete = [address_id for address_id in dict.fromkeys(address_ids) if address_id not in foreign]
        if not to_delete:
            return []
        try:
            return delete_addresses(self._netlink, to_delete)
        except NetlinkError as error:
            return [error.errno or errno.EIO] * len(to_delete)

    def _execute_requests(self, requests: Sequence[bytes]) -> list[int]:
        if not requests:
            return []
        try:
            return self._netlink.execute(requests)
        except NetlinkError as error:
            return [error.errno or errno.EIO] * len(requests)
