# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface through which checks inspect a node. ``this_machine`` implements it; tests use recorded data."""

from __future__ import annotations

import abc
from dataclasses import dataclass

from .addresses import is_link_local
from .model import Address


@dataclass(frozen=True)
class LocalAddress:
    """An address that is configured now. ``label`` is the interface or its alias, as in ``eth0:1``."""

    ip: str
    label: str


@dataclass(frozen=True)
class LocalNetwork:
    """A network that is directly reachable: ``10.0.0.0/24`` through ``device``."""

    network: str
    device: str


@dataclass(frozen=True)
class NetworkFile:
    """A file from which the operating system configures addresses at boot."""

    path: str
    text: str


class Machine(abc.ABC):
    """No method raises. What cannot be read counts as absent."""

    @abc.abstractmethod
    def list_interfaces(self) -> tuple[str, ...]:
        """Return names of the network interfaces."""

    def get_primary_name(self, interface: str) -> str:
        """Return the primary name of an interface, given any of its names (altname). Empty if it does not exist."""
        del interface
        return ""

    @abc.abstractmethod
    def list_addresses(self) -> tuple[LocalAddress, ...]:
        """Return the addresses configured now, IPv4 and IPv6."""

    def list_labels(self, ip: str) -> tuple[str, ...]:
        """Return the labels under which an address is configured now."""
        return tuple(address.label for address in self.list_addresses() if address.ip == ip)

    def find_vip_label(self, vip: Address) -> str | None:
        """Return the label under which the machine holds a VIP now, or None."""
        return next((label for label in self.list_labels(vip.bare_ip()) if self.counts_as_holding(vip, label)), None)

    def counts_as_holding(self, vip: Address, label: str) -> bool:
        """Return whether the machine holds a VIP if it has the address on this interface or alias (empty: unknown).

        It does not if the interface is hidden, or if the VIP is link-local and belongs to another link."""
        interface = label.partition(":")[0]
        if not interface or (vip.device and interface in (vip.device, self.get_primary_name(vip.device))):
            return True
        return not self.is_hidden(interface) and not (vip.device and is_link_local(vip.ip))

    @abc.abstractmethod
    def is_hidden(self, interface: str) -> bool:
        """Return whether no neighbour can find an address on this interface: ``lo``, a dummy or a tunnel (NOARP)."""

    @abc.abstractmethod
    def answers_arp_for_all(self, interface: str) -> bool:
        """Return whether this interface answers ARP requests also for the addresses of other interfaces."""

    @abc.abstractmethod
    def list_networks(self) -> tuple[LocalNetwork, ...]:
        """Return the directly reachable networks."""

    @abc.abstractmethod
    def read_network_files(self) -> tuple[NetworkFile, ...]:
        """The operating system's own network configuration."""

    @abc.abstractmethod
    def user_exists(self, name: str) -> bool:
        """Return whether there is such a user."""

    @abc.abstractmethod
    def is_executable(self, path: str) -> bool:
        """Return whether ``path`` is a regular file that may be executed."""

    def read_file_start(self, program: str) -> bytes:
        """Return the beginning of an executable file, where it names its libraries."""
        del program
        return b""

    @abc.abstractmethod
    def exists(self, path: str) -> bool:
        """Return whether there is anything under this path."""

    @abc.abstractmethod
    def find_unit_file(self, unit: str) -> str:
        """Return the file of a unit such as ``nginx.service``; empty if there is none, or if the unit is masked."""

    @abc.abstractmethod
    def is_masked(self, unit: str) -> bool:
        """Return whether this unit is masked."""

    def has_unit(self, unit: str) -> bool:
        """Return whether systemd has this unit."""
        return bool(self.find_unit_file(unit))

    @abc.abstractmethod
    def runs_systemd(self) -> bool:
        """Return whether the machine was booted with systemd."""

    @abc.abstractmethod
    def runs_outside_unit(self, script: str) -> bool:
        """Return whether processes are left from a ``start`` of this init script by a heartbeat daemon."""

    @abc.abstractmethod
    def list_service_names(self) -> tuple[str, ...]:
        """Return names that could have been meant: scripts in resource.d and init.d, systemd services."""

    @abc.abstractmethod
    def runs_daemon(self) -> bool:
        """Return whether a heartbeat daemon runs on this machine."""
