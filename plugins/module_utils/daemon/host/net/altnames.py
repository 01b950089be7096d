# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An interface may have several names (``ip link property add dev eth0 altname enp0s3``). The kernel accepts each of
them and tells only the first, so that one is used for everything on this machine."""

from __future__ import annotations

from dataclasses import replace
from typing import Callable

from ...config.model import Address, Configuration


def with_first_names(configuration: Configuration, first_name: Callable[[str], str]) -> Configuration:
    """The configuration as this machine uses it. ``first_name`` returns an empty string for an unknown interface."""

    def named(device: str) -> str:
        return first_name(device) or device

    media = tuple(replace(medium, device=named(medium.device)) for medium in configuration.settings.media)
    groups = tuple(
        replace(
            group,
            resources=tuple(
                replace(item, device=named(item.device)) if isinstance(item, Address) and item.device else item
                for item in group.resources
            ),
        )
        for group in configuration.groups
    )
    return replace(configuration, settings=replace(configuration.settings, media=media), groups=groups)
