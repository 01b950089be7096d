# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies a new configuration to the state of a running node."""

from __future__ import annotations

from dataclasses import dataclass

from ..config.identity import find_renamed_groups
from ..config.model import Configuration
from ..protocol.effects import Level
from .context import Context
from .ownership import ensure


@dataclass(frozen=True)
class Reloaded:
    """A new, valid configuration applies. Groups that are still configured do not move.

    This event is defined here because :mod:`..protocol` does not import the configuration.
    """

    configuration: Configuration


def apply_configuration(context: Context, configuration: Configuration) -> None:
    """Take the held groups again that have changed, and release those that are no longer configured."""
    before = context.configuration
    ensure(context.name in configuration.settings.nodes, "a reload must keep this node")
    context.configuration = configuration
    context.services.configure(configuration.groups)
    context.membership.reconfigure(configuration.settings, context.now)
    names = find_renamed_groups(before.groups, configuration.groups)
    renamed = context.table.rename(names)
    added = [group.key for group in configuration.groups if group.key not in context.table]
    removed = context.table.reconfigure(configuration.groups, context.now)
    context.log(Level.NOTICE, "reloaded", added=str(len(added)), removed=str(len(removed)))
    for key in renamed:
        context.take(key, "changed", origin=context.name)
    for key in removed:
        context.release(key, "vanished")
