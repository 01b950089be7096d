# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that differ: the same groups written in another way, and nodes that are not known yet or no more."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ..config.identity import identity
from ..config.model import Address, Configuration, Group

#: In how many ways :func:`rewritten` can write a file.
WAYS = 6


class Names:
    """The groups of a world by their addresses: whatever a machine's file calls them, they are the same."""

    def __init__(self, groups: Iterable[Group]) -> None:
        self._keys = {token: group.key for group in groups for token in identity(group)}

    def common(self, group: Group) -> str:
        """What the world calls a group of one machine's file."""
        return next((self._keys[token] for token in sorted(identity(group)) if token in self._keys), group.key)


def rewritten(configuration: Configuration, way: int) -> Configuration:
    """The same addresses with another mask, another first word, another preferred node, or in another order."""
    nodes = configuration.settings.nodes

    def write(group: Group) -> Group:
        resources = tuple(
            replace(item, prefix=25, text=f"IPaddr::{item.ip}/25/eth0") if isinstance(item, Address) else item
            for item in group.resources
        )
        preferred = nodes[(nodes.index(group.preferred) + way // 2) % len(nodes)]
        return Group(resources[0].text or group.key if way % 2 else group.key, preferred, resources)

    groups = tuple(write(group) for group in configuration.groups)
    return replace(configuration, groups=groups[::-1] if way > WAYS // 2 else groups)


def without(configuration: Configuration, node: str) -> Configuration:
    """The same for a cluster that a node has not joined yet, or has left."""
    nodes = tuple(name for name in configuration.settings.nodes if name != node)
    groups = tuple(
        replace(group, preferred=nodes[0]) if group.preferred == node else group for group in configuration.groups
    )
    return replace(configuration, settings=replace(configuration.settings, nodes=nodes), groups=groups)
