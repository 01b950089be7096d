# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The arguments with which a change, or its way back, drains a Tomcat at a balancer."""

from __future__ import annotations

from ..types import Params
from .phases import Drain


def build_drain(params: Params, names: list[str], url: str, *, has_cluster: bool, needs_spare: bool) -> Drain:
    """Sessions that are replicated go on elsewhere. Other users get time to finish."""
    return Drain(
        names=names,
        url=params["status_url"] or url,
        activation="stopped" if has_cluster else "disabled",
        drain_seconds=params["drain_seconds"],
        quiet_seconds=0 if has_cluster else params["quiet_seconds"],
        spare_seconds=params["settle_timeout"] if needs_spare else 0,
    )
