# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Small sample configurations for the simulator."""

from __future__ import annotations

from module_utils.daemon.config.model import (
    Address,
    Bcast,
    Configuration,
    DialectChoice,
    Failback,
    FenceDevice,
    Group,
    Key,
    KeyRing,
    Method,
    PingNode,
    Service,
    Settings,
)

from .transport import LINK

#: The two groups of a sample: an address alone, preferred by the first node, and an address with a service, preferred
#: by the second.
VIP = "10.0.0.9"
WEB = "10.0.0.8"


def build_sample(
    nodes: int = 2,
    *,
    failback: Failback = Failback.ON,
    keepalive_ms: int = 200,
    deadtime_ms: int = 1000,
    initdead_ms: int = 2000,
    pings: tuple[str, ...] = (),
    dialect: DialectChoice = DialectChoice.AUTO,
    groups: tuple[Group, ...] | None = None,
    fenced: bool = False,
) -> Configuration:
    """Build a configuration with nodes n1, n2, … and two groups.

    ``pings`` enables arbitration by ping nodes. ``fenced`` adds a fence device.
    """
    settings = Settings(
        nodes=tuple(f"n{number + 1}" for number in range(nodes)),
        media=(Bcast(LINK, 694),),
        keepalive_ms=keepalive_ms,
        deadtime_ms=deadtime_ms,
        warntime_ms=deadtime_ms // 2,
        initdead_ms=initdead_ms,
        deadping_ms=deadtime_ms,
        auto_failback=failback,
        pings=tuple(PingNode(name, (name,), "ping") for name in pings),
        ipfail=bool(pings),
        dialect=dialect,
        fences=(FenceDevice("fence_simulated"),) if fenced else (),
    )
    keyring = KeyRing(1, (Key(1, Method.SHA256, b"simulated"),))
    return Configuration(settings, keyring, build_sample_groups() if groups is None else groups)


def build_sample_groups() -> tuple[Group, ...]:
    """Return one group with only an address, and one with an address and a service."""
    return (
        Group(VIP, "n1", (_build_address(VIP),)),
        Group(WEB, "n2", (_build_address(WEB), Service("httpd", text="httpd"))),
    )


def _build_address(ip: str) -> Address:
    return Address(ip, 24, "eth0", text=ip)
