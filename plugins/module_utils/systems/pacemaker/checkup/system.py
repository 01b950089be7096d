# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pacemaker, for the table of check-ups."""

from __future__ import annotations

from ....catalogue.rule import Checkup
from ....catalogue.rules.exposures import build_rules
from ..exposure import DANGERS
from .adopt import adopt_cluster, read_export
from .qnetd import QNETD_RULE
from .read import read_members
from .rules import RULES

CHECKUP = Checkup(
    read_members=read_members,
    rules=[*RULES, *build_rules(DANGERS), QNETD_RULE],
    read_export=read_export,
    adopt=adopt_cluster,
)
