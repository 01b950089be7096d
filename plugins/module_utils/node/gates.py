# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The refusals of the role node that ``ha_accept`` can lift."""

from __future__ import annotations

from ..catalogue.rule import Gate
from ..pipeline.endings import SHUTS_OUT_CLIENTS

REMOVES_DISK = Gate("removes-disk", "A disk name or an iSCSI session would go", "What uses the disk loses it")
REMOVES_NETWORK = Gate("removes-network", "A network would be removed", "What uses its addresses loses them")
PAUSES_NETWORK = Gate(
    "pauses-network",
    "A network would change beside a running cluster",
    "The members may not hear each other for some seconds",
)
REMOVES_NAMES = Gate(
    "removes-host-names",
    "The members would leave /etc/hosts beside a running cluster",
    "Unless DNS knows them, they no longer find each other",
)
REMOVES_OPENINGS = Gate(
    "removes-openings",
    "The openings of the firewall would go beside a running cluster",
    "Unless your own rules admit them, the members no longer hear each other",
)
ENABLES_SERVICE = Gate(
    "enables-cluster-service",
    "A service would start at boot again, beside the cluster",
    "After a reboot it may run on two nodes",
)
NETWORKS_OVERLAP = Gate(
    "networks-overlap",
    "A new network overlaps that of another interface",
    "Packets may leave by the wrong interface",
    "new",
)
TRAFFIC_BLOCKED = Gate(
    "traffic-blocked",
    "A test says that a firewall blocks members or clients",
    "Unless the test is wrong, the cluster splits, or serves no client",
    "new",
)
NO_CLIENT_SOURCES = Gate("no-client-sources", "The firewall lets no client in", "Clients are not served", "never")

GATES = (
    REMOVES_DISK,
    REMOVES_NETWORK,
    PAUSES_NETWORK,
    REMOVES_NAMES,
    REMOVES_OPENINGS,
    ENABLES_SERVICE,
    NETWORKS_OVERLAP,
    TRAFFIC_BLOCKED,
    SHUTS_OUT_CLIENTS,
    NO_CLIENT_SOURCES,
)
