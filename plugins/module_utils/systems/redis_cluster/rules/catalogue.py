# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules of a Redis Cluster."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.rule import Rule
from ....catalogue.rules import exposures, machines, members, other_owners
from ..config.facts import Files
from . import instances, spread, views
from .exposure import DANGERS
from .shards import Runtime

RULES: Sequence[Rule[Files, Runtime]] = (
    *(views.STOPPED if rule is members.MEMBER_STOPPED else rule for rule in members.RULES),
    *views.RULES,
    *spread.RULES,
    *instances.RULES,
    *exposures.build_rules(DANGERS),
    *machines.RULES,
    *other_owners.RULES,
)
