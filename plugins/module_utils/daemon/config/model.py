# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration as data: what ha.cf, authkeys and haresources say once they are understood.

Everything is frozen and compared by value, so that a reload can ask "what changed?" with ``==``.
Times are integer milliseconds, as in the specification (fractions are rounded half up when parsed).
"""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from functools import cached_property
from typing import Optional, Union


class Failback(enum.Enum):
    """``auto_failback``: does a group return to its preferred node when that node comes back?"""

    ON = "on"
    OFF = "off"
    LEGACY = "legacy"


class MessageFormat(enum.Enum):
    """``msgfmt``: only decides whether datagrams carry the inner ``auth`` field."""

    CLASSIC = "classic"
    NETSTRING = "netstring"


class DialectChoice(enum.Enum):
    """``dialect`` (our own directive): follow each peer, or treat every peer as Linux-HA 3.0.6."""

    AUTO = "auto"
    CLASSIC = "classic"


@dataclass(frozen=True)
class Ucast:
    """``ucast`` or ``ucast6 DEVICE ADDRESS``: unicast to one peer address (or our own, which is customary)."""

    device: str
    address: str
    port: int


@dataclass(frozen=True)
class Bcast:
    """``bcast DEVICE``: the device's broadcast address."""

    device: str
    port: int


@dataclass(frozen=True)
class Mcast:
    """``mcast`` or ``mcast6 DEVICE GROUP PORT TTL LOOP``."""

    device: str
    group: str
    port: int
    ttl: int
    loop: bool


Medium = Union[Ucast, Bcast, Mcast]


@dataclass(frozen=True)
class Serial:
    """``serial DEVICE``: a null modem cable to the other node."""

    device: str
    baud: int


@dataclass(frozen=True)
class PingNode:
    """A pseudo node that answers ICMP echo. ``ping`` and ``ping6`` have one member, their own name; ``ping_group``
    several."""

    name: str
    members: tuple[str, ...]
    kind: str  # the directive's name


@dataclass(frozen=True)
class Respawn:
    """``respawn USER COMMAND``: a client kept running while the node is active. ``vital`` (``failfast``): the machine
    reboots when it dies."""

    user: str
    command: str
    vital: bool = False


@dataclass(frozen=True)
class FenceDevice:
    """``stonith TYPE FILE`` or ``stonith_host NODE TYPE PARAMETERS``. ``node``: who can use it; ``*``: every node.
    ``lines``: its parameters, as its program reads them; they never appear in a repr."""

    type: str
    node: str = "*"
    file: str = ""
    lines: tuple[str, ...] = field(repr=False, default=())

    def is_agent(self) -> bool:
        """Return True for a fence agent (``fence_…``), and False for a plugin of cluster-glue."""
        return self.type.rpartition("/")[2].startswith("fence_")

    def program(self) -> str:
        """Return the path of the program that operates this device."""
        if not self.is_agent():
            return "/usr/sbin/stonith"
        return self.type if self.type.startswith("/") else f"/usr/sbin/{self.type}"

    def can_fence(self, node: str) -> bool:
        """Return whether this device can fence the node, by its ``hostlist=``. Plugins of cluster-glue decide later."""
        if not self.is_agent():
            return True
        lists = [line.partition("=")[2] for line in self.lines if line.startswith("hostlist=")]
        return not lists or node in lists[-1].lower().replace(",", " ").split()


@dataclass(frozen=True)
class HealthCheck:
    """``health_check GROUP OPTIONS KIND TARGET``. ``group``: see :meth:`Group.has_name`."""

    group: str
    kind: str  # url, tcp or command
    #: the URL; address and port; or program and arguments
    target: tuple[str, ...]
    interval_ms: int = 2000
    timeout_ms: int = 1500
    fall: int = 3
    rise: int = 2
    start_period_ms: int = 30000
    primary_only: bool = False
    user: str = "nobody"

    def describe(self) -> str:
        """Return its name for messages. Arguments and the query of a URL are left out: they may be secret."""
        if self.kind == "command":
            return f"{self.target[0]} (user {self.user})"
        return " port ".join(self.target).partition("?")[0]


@dataclass(frozen=True)
class CloudCommand:
    """``cloud_address GROUP OPTIONS KIND COMMAND``: a call of the provider that routes an address to this node."""

    group: str
    kind: str  # assign or status
    target: tuple[str, ...]
    timeout_ms: int = 30000
    interval_ms: int = 90000  # of the status command; without one, of the assign command


@dataclass(frozen=True)
class Logging:
    """Where the daemon logs besides the journal."""

    logfile: Optional[str] = None
    debugfile: Optional[str] = None
    facility: Optional[str] = None
    debug: int = 0


@dataclass(frozen=True)
class Settings:
    """ha.cf, complete with defaults. Field names are the directives' names."""

    nodes: tuple[str, ...]
    media: tuple[Medium, ...]
    keepalive_ms: int = 1000
    deadtime_ms: int = 30000
    warntime_ms: int = 15000
    initdead_ms: int = 30000
    deadping_ms: int = 30000
    udpport: int = 694
    auto_failback: Failback = Failback.LEGACY
    hopfudge: int = 1
    pings: tuple[PingNode, ...] = ()
    ipfail: bool = False
    respawns: tuple[Respawn, ...] = ()
    msgfmt: MessageFormat = MessageFormat.CLASSIC
    compression: str = "zlib"
    compression_threshold_kib: int = 2
    traditional_compression: bool = False
    max_rexmit_delay_ms: int = 250
    hbgenmethod: str = "file"
    uuidfrom: str = "file"
    dialect: DialectChoice = DialectChoice.AUTO
    take_used_addresses: bool = False
    #: 0: the default of each resource
    resource_timeout_ms: int = 0
    #: how often each service is asked for its status, on the holder and on standbys
    monitor_interval_ms: int = 10000
    #: restarts of a dead service before its group moves; None: dead and stray services are only reported
    service_restarts: Optional[int] = None
    #: reboot this machine when a service does not stop, instead of keeping the group
    reset_on_stop_failure: bool = False
    #: an answer to ARP or to a neighbour solicitation says nothing about a machine
    network_answers_arp: bool = False
    health_checks: tuple[HealthCheck, ...] = ()
    cloud_commands: tuple[CloudCommand, ...] = ()
    log_badpack: bool = True
    realtime: bool = True
    rtprio: int = 1
    logging: Logging = field(default_factory=Logging)
    env: tuple[tuple[str, str], ...] = ()
    watchdog: str = ""
    fences: tuple[FenceDevice, ...] = ()
    serials: tuple[Serial, ...] = ()
    #: directive -> value text as written (for ``hbparameter`` and the scripts' ``HA_*`` environment)
    parameters: dict[str, str] = field(default_factory=dict)

    def ttl(self) -> int:
        """Return the ``ttl`` field of every message: hopfudge plus all configured nodes, ping nodes included."""
        return self.hopfudge + len(self.nodes) + len(self.pings)

    def list_usable_fences(self, node: str) -> tuple[FenceDevice, ...]:
        """Return the fence devices that a node can use, in the order in which it tries them."""
        return tuple(device for device in self.fences if device.node in ("*", node))


class Method(enum.Enum):
    """Digest methods of authkeys; ``sha256`` is our own addition, unknown to the C daemon."""

    CRC = "crc"
    MD5 = "md5"
    SHA1 = "sha1"
    SHA256 = "sha256"


@dataclass(frozen=True)
class Key:
    """One key line. ``secret`` is the ASCII word of the file (empty for crc) and never appears in a repr."""

    id: int
    method: Method
    secret: bytes = field(repr=False, default=b"")


@dataclass(frozen=True)
class KeyRing:
    """authkeys: all keys by id, and the one that signs."""

    active: int
    keys: tuple[Key, ...]

    def key(self, key_id: int) -> Optional[Key]:
        """Return the key with this id (the last definition wins), or None."""
        last_match = None
        for key in self.keys:
            if key.id == key_id:
                last_match = key
        return last_match

    def signing_key(self) -> Key:
        """Return the key of the ``auth`` line."""
        key = self.key(self.active)
        if key is None:
            raise KeyError(f"auth key [{self.active}] not found")
        return key


@dataclass(frozen=True)
class Address:
    """A VIP of a group. Without prefix or device they are worked out from the routes at start."""

    #: Unique in haresources: a link-local address that an earlier word has on another interface is ``fe80::1%eth1``.
    ip: str
    prefix: Optional[int] = None
    device: Optional[str] = None
    broadcast: Optional[str] = None
    agent: str = "IPaddr"
    #: the word as written in haresources, e.g. ``IPaddr::10.0.0.9/24/eth0``
    text: str = ""

    def bare_ip(self) -> str:
        """Return the address without ``%interface``."""
        return self.ip.partition("%")[0]


@dataclass(frozen=True)
class Service:
    """A script-like resource: resource.d, init.d, OCF agent (``ocf:provider:type``) or systemd unit, with arguments."""

    name: str
    arguments: tuple[str, ...] = ()
    text: str = ""

    def label(self) -> str:
        """Return the service as haresources spells it, with its arguments."""
        return self.text or self.name


Resource = Union[Address, Service]


@dataclass(frozen=True)
class Group:
    """One haresources line. ``key`` is its first resource as written, unique in the file."""

    key: str
    preferred: str
    resources: tuple[Resource, ...]

    def addresses(self) -> tuple[Address, ...]:
        """Return the VIPs, in start order."""
        return self._addresses

    def services(self) -> tuple[Service, ...]:
        """Return everything that is not an address, in start order."""
        return self._services

    def has_name(self, name: str) -> bool:
        """Return whether a line of ha.cf means this group: by its key, or by one of its addresses."""
        return name == self.key or any(address.ip == name for address in self._addresses)

    @cached_property
    def _addresses(self) -> tuple[Address, ...]:
        return tuple(resource for resource in self.resources if isinstance(resource, Address))

    @cached_property
    def _services(self) -> tuple[Service, ...]:
        return tuple(resource for resource in self.resources if isinstance(resource, Service))


@dataclass(frozen=True)
class Configuration:
    """The three files together, as the daemon runs them."""

    settings: Settings
    keyring: KeyRing
    groups: tuple[Group, ...]
