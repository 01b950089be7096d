# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules for heartbeat: ours, and the C daemon. To add one, put it into ``RULES`` of the file with its topic."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ....catalogue.rules import machines, members, other_owners, vips
from ....catalogue.rules.clients import CLIENTS_NOT_SERVED
from ....catalogue.rules.exposures import build_rules
from ....catalogue.rules.root_commands import ROOT_COMMAND_UNSAFE
from ....catalogue.rules.standbys import SERVICE_CONFIG, SERVICE_PORT
from ..types import HeartbeatRule
from . import files, runtime
from .exposure import DANGERS

RULES: Sequence[HeartbeatRule] = (
    CLIENTS_NOT_SERVED,
    *vips.RULES,
    *runtime.RULES,
    *files.RULES,
    SERVICE_CONFIG,
    ROOT_COMMAND_UNSAFE,
    SERVICE_PORT,
    *build_rules(DANGERS),
    *(rule for rule in members.RULES if rule is not members.START_PROGRAM_DAMAGED),
    replace(
        members.START_PROGRAM_DAMAGED,
        level="high",
        stake="failover",
        consequence="The daemon cannot start again. hbctl is the same file, so that node cannot be drained",
        remedy="Run steadfast.ha.heartbeat",
    ),
    members.DECLARED_NOT_IN_USE,
    *machines.RULES,
    *other_owners.RULES,
)
