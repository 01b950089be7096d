# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tomcat with mod_jk, for the table of check-ups."""

from __future__ import annotations

from ....catalogue.rule import Checkup
from ....catalogue.rules.exposures import build_rules
from ..exposure import DANGERS
from .adopt import adopt_cluster
from .export import read_export
from .read import read_members
from .rules import RULES

CHECKUP = Checkup(
    read_members=read_members, rules=[*RULES, *build_rules(DANGERS)], read_export=read_export, adopt=adopt_cluster
)
