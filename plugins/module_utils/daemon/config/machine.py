# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a configuration is checked against on a node: the questions, not the answers.

``this_machine`` answers them for the machine it runs on; tests answer them from data."""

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
    """One machine. No answer raises; what cannot be found out is answered as absent."""

    @abc.abstractmethod
    def interfaces(self) -> tuple[str, ...]:
        """Names of the network interfaces."""

    def own_name(self, interface: str) -> str:
        """The name under which an interface is listed that has ``interface`` as another name (altname), or empty."""
        del interface
        return ""

    @abc.abstractmethod
    def addresses(self) -> tuple[LocalAddress, ...]:
        """The addresses configured now, IPv4 and IPv6."""

    def list_labels(self, ip: str) -> tuple[str, ...]:
        """Return the labels under which an address is configured now."""
        return tuple(address.label for address in self.addresses() if address.ip == ip)

    def label_of(self, vip: Address) -> str | None:
        """Return the label under which the machine holds a VIP now, or None."""
        return next((label for label in self.list_labels(vip.bare_ip()) if self.counts_as_holding(vip, label)), None)

    def counts_as_holding(self, vip: Address, label: str) -> bool:
        """Tell whether the machine holds a VIP if it has the address on this interface or alias (empty: unknown).

        It does not if the interface is hidden, or if the VIP is link-local and belongs to another link."""
        interface = label.partition(":")[0]
        if not interface or (vip.device and interface in (vip.device, self.own_name(vip.device))):
            return True
        return not self.is_hidden(interface) and not (vip.device and is_link_local(vip.ip))

    @abc.abstractmethod
    def is_hidden(self, interface: str) -> bool:
        """Whether no neighbour can find an address on this interface: ``lo``, a dummy or a tunnel (NOARP)."""

    @abc.abstractmethod
    def answers_arp_for_all(self, interface: str) -> bool:
        """Whether this interface answers ARP requests also for the addresses of other interfaces."""

    @abc.abstractmethod
    def networks(self) -> tuple[LocalNetwork, ...]:
        """The directly reachable networks."""

    @abc.abstractmethod
    def network_files(self) -> tuple[NetworkFile, ...]:
        """The operating system's own network configuration."""

    @abc.abstractmethod
    def user_exists(self, name: str) -> bool:
        """Whether there is such a user."""

    @abc.abstractmethod
    def is_executable(self, path: str) -> bool:
        """Whether ``path`` is a regular file that may be executed."""

    def head(self, program: str) -> bytes:
        """The beginning of an executable file, where it names its libraries."""
        del program
        return b""

    @abc.abstractmethod
    def exists(self, path: str) -> bool:
        """Whether there is anything under this path."""

    @abc.abstractmethod
    def find_unit_file(self, unit: str) -> str:
        """Return the file of a unit such as ``nginx.service``; empty if there is none, or if the unit is masked."""

    def has_unit(self, unit: str) -> bool:
        """Whether systemd has this unit."""
        return bool(self.find_unit_file(unit))

    @abc.abstractmethod
    def runs_systemd(self) -> bool:
        """Whether the machine was booted with systemd."""

    @abc.abstractmethod
    def runs_outside_unit(self, script: str) -> bool:
        """Whether processes are left from a ``start`` of this init script by a heartbeat daemon."""

    @abc.abstractmethod
    def service_names(self) -> tuple[str, ...]:
        """Names that could have been meant: scripts in resource.d and init.d, systemd services."""

    @abc.abstractmethod
    def runs_daemon(self) -> bool:
        """Whether a heartbeat daemon runs here (its addresses are then no surprise)."""
