# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variants of a configuration, to simulate nodes whose files differ."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from module_utils.daemon.config.identity import identify_group
from module_utils.daemon.config.model import Address, Configuration, Group

#: The number of variants that :func:`build_variant` can produce.
VARIANT_COUNT = 6


class GroupKeys:
    """Identifies groups by their addresses, so that each has one key in the whole simulation."""

    def __init__(self, groups: Iterable[Group]) -> None:
        self._keys = {token: group.key for group in groups for token in identify_group(group)}

    def find_world_key(self, group: Group) -> str:
        """Return the simulation-wide key of a group from one machine's file."""
        return next((self._keys[token] for token in sorted(identify_group(group)) if token in self._keys), group.key)


def build_variant(configuration: Configuration, variant: int) -> Configuration:
    """Return the same groups with another mask, key, preferred node or order."""
    nodes = configuration.settings.nodes

    def rewrite_group(group: Group) -> Group:
        resources = tuple(
            replace(item, prefix=25, text=f"IPaddr::{item.ip}/25/eth0") if isinstance(item, Address) else item
            for item in group.resources
        )
        preferred = nodes[(nodes.index(group.preferred) + variant // 2) % len(nodes)]
        return Group(resources[0].text or group.key if variant % 2 else group.key, preferred, resources)

    groups = tuple(rewrite_group(group) for group in configuration.groups)
    return replace(configuration, groups=groups[::-1] if variant > VARIANT_COUNT // 2 else groups)


def remove_node(configuration: Configuration, node: str) -> Configuration:
    """Return the configuration without ``node``. Its groups prefer the first remaining node."""
    nodes = tuple(name for name in configuration.settings.nodes if name != node)
    groups = tuple(
        replace(group, preferred=nodes[0]) if group.preferred == node else group for group in configuration.groups
    )
    return replace(configuration, settings=replace(configuration.settings, nodes=nodes), groups=groups)
