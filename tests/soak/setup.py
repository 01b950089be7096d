# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small random cluster for the soak, and its files. They may differ from node to node."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Callable

if TYPE_CHECKING:
    from random import Random

HA_CF = """keepalive 100ms
deadtime 1
warntime 500ms
initdead 2
udpport 6694
{media}
auto_failback {failback}
realtime on
node {nodes}
"""
MONITORING = "monitor_interval 500ms\nresource_timeout 3\nservice_restarts {restarts}\n"
#: In the network of the nodes, with a mask of its own, of IPv6, and two that have a network to themselves.
POOL = ("10.77.0.100/24", "10.77.0.101/24", "10.77.0.102/32", "fd77::100/64", "192.168.50.100/24", "192.168.50.101/24")
EXTRA_VIP = "10.77.0.150/24"
SPARE_VIP = "10.77.0.110/24"
CABLE_VIP = "10.78.0.100"
ON_CABLE = f"IPaddr::{CABLE_VIP}/24/eth1"
SERVICE = "app"
NETWORKS = {"eth0": "10.77.0", "eth1": "10.78.0"}
#: The heartbeat shares the interface of the VIPs, has a second one, or has a cable of its own.
LINKS = (("eth0",), ("eth0", "eth1"), ("eth1",))


@dataclass(frozen=True)
class Group:
    """A line of haresources: the preferred node, VIPs as ``ADDRESS/PREFIX``, and what follows them."""

    preferred: str
    vips: tuple[str, ...]
    prefix: str = "IPaddr::"
    resources: tuple[str, ...] = ()

    def __str__(self) -> str:
        return " ".join([self.preferred, *(f"{self.prefix}{vip}/eth0" for vip in self.vips), *self.resources])


Groups = tuple[Group, ...]


@dataclass(frozen=True)
class Setup:
    """A cluster. ``links``: the interfaces of the heartbeat; VIPs are on eth0.

    ``restarts``: ``service_restarts`` of ha.cf; None for a cluster without a service. ``direct_cable``: eth1 is one.
    """

    nodes: tuple[str, ...]
    groups: Groups
    failback: str
    links: tuple[str, ...]
    unicast: bool
    restarts: int | None = None
    direct_cable: bool = False

    @property
    def has_service(self) -> bool:
        """Whether one of the groups has a service."""
        return self.restarts is not None

    @property
    def cable_vips(self) -> frozenset[str]:
        """The VIPs on the direct cable. Clients cannot reach them."""
        return frozenset(CABLE_VIP for group in self.groups if ON_CABLE in group.resources)

    def place_service(self, index: int) -> Groups:
        """Return the groups, with the service in this one."""
        return tuple(
            replace(group, resources=(*group.resources, SERVICE)) if self.has_service and number == index else group
            for number, group in enumerate(self.groups)
        )

    def render_ha_cf(self, members: tuple[str, ...]) -> str:
        """Return ha.cf for these members."""
        media = [f"bcast {device}" for device in self.links]
        if self.unicast:
            media = [f"ucast {device} {NETWORKS[device]}.{name[1:]}" for device in self.links for name in members]
        text = HA_CF.format(media="\n".join(media), failback=self.failback, nodes=" ".join(members))
        return text + MONITORING.format(restarts=self.restarts) * self.has_service

    def __str__(self) -> str:
        kind = "ucast" if self.unicast else "bcast"
        lines = "; ".join(str(group) for group in self.place_service(0))
        links = " ".join(self.links) + " (a direct cable)" * self.direct_cable
        restarts = f", service_restarts {self.restarts}" if self.has_service else ""
        return f"{len(self.nodes)} nodes, {kind} {links}, auto_failback {self.failback}{restarts}: {lines}"


def draw_setup(rng: Random) -> Setup:
    """Choose two or three nodes and one to three groups.

    Two of three clusters have a service, and a second group for it.
    """
    nodes = ("n1", "n2", "n3")[: rng.choice([2, 2, 3])]
    vips = rng.sample(POOL, rng.randint(1, 5))
    cuts = sorted(rng.sample(range(1, len(vips)), min(len(vips) - 1, rng.randint(0, 2))))
    parts = [vips[start:end] for start, end in zip([0, *cuts], [*cuts, len(vips)])]
    groups = tuple(Group(rng.choice(nodes[:2]), tuple(part)) for part in parts)
    failback = rng.choice(["on", "off"])
    links = rng.choice(LINKS)
    unicast = rng.random() < 0.5
    restarts = rng.choice([None, None, 0, 1, 1, 2])
    if restarts is not None and len(groups) == 1:
        groups += (Group("n2", (SPARE_VIP,)),)
    direct_cable = len(nodes) == 2 and "eth1" in links and rng.random() < 0.5
    if direct_cable and rng.random() < 0.5:
        groups = (replace(groups[0], resources=(ON_CABLE,)), *groups[1:])
    return Setup(nodes, groups, failback, links, unicast, restarts, direct_cable)


def _widen_mask(vip: str) -> str:
    address, _slash, prefix = vip.partition("/")
    return f"{address}/{int(prefix) - 1}"


#: How the haresources of one node may differ from the others': by what people mistype, or do on one node first.
FILES: dict[str, Callable[[Groups], Groups]] = {
    "same": lambda groups: groups,
    "preferred": lambda groups: tuple(replace(g, preferred="n2" if g.preferred == "n1" else "n1") for g in groups),
    "order": lambda groups: tuple(replace(group, vips=group.vips[::-1]) for group in groups[::-1]),
    "mask": lambda groups: tuple(
        replace(group, vips=tuple(_widen_mask(vip) for vip in group.vips)) for group in groups
    ),
    "plain": lambda groups: tuple(replace(group, prefix="") for group in groups),
    "more": lambda groups: (replace(groups[0], vips=(EXTRA_VIP, *groups[0].vips)), *groups[1:]),
    "group": lambda groups: (*groups, Group("n2", (EXTRA_VIP,))),
}


def render_haresources(groups: Groups) -> str:
    """Return haresources for these groups."""
    return "".join(f"{group}\n" for group in groups)


def list_vips(groups: Groups) -> frozenset[str]:
    """Return all VIPs, without their masks."""
    return frozenset(vip.partition("/")[0] for group in groups for vip in group.vips)
