# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports of keepalived that ask for no login."""

from __future__ import annotations

from collections.abc import Iterable

from ....catalogue.exposure import CLOSE_PORT, Danger, Exposure
from ..config.routers import Router

VRRP = Danger(
    "vrrp-open",
    "Any host of the network can send VRRP",
    "A stranger who announces a higher priority makes all nodes give up the VIP",
    CLOSE_PORT.text,
    "RFC 5798, 9",
)
DANGERS = (VRRP,)


def list_exposures(routers: Iterable[Router]) -> list[Exposure]:
    """Return the exposure of the instances of one node."""
    versions = sorted({router["family"] for router in routers if not router["checks_sender"]})
    return [Exposure(rule=VRRP.name, port="vrrp", versions=versions)] if versions else []
