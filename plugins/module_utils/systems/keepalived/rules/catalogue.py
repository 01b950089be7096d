# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules for keepalived. To add one, put it into ``RULES`` of the file with its topic."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.rules import machines, members, other_owners, vips
from ....catalogue.rules.clients import CLIENTS_NOT_SERVED
from ....catalogue.rules.exposures import build_rules
from ....catalogue.rules.root_commands import ROOT_COMMAND_UNSAFE
from ....catalogue.rules.standbys import SERVICE_CONFIG
from ..types import KeepalivedRule
from . import checks, instances, lvs, results, runtime
from .exposure import DANGERS
from .strict_mode import STRICT_MODE

RULES: Sequence[KeepalivedRule] = (
    CLIENTS_NOT_SERVED,
    *vips.RULES,
    *runtime.RULES,
    *instances.RULES,
    STRICT_MODE,
    *checks.RULES,
    *results.RULES,
    *lvs.RULES,
    SERVICE_CONFIG,
    ROOT_COMMAND_UNSAFE,
    *build_rules(DANGERS),
    *members.RULES,
    members.DECLARED_NOT_IN_USE,
    *machines.RULES,
    *other_owners.RULES,
)
