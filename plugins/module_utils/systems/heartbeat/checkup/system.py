# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check-up of heartbeat."""

from __future__ import annotations

from ....catalogue.rule import Checkup
from ....catalogue.rules.exposures import build_rules
from ..exposure import DANGERS
from .adopt import adopt_cluster, read_export
from .read import list_variables, read_members
from .rules import RULES

CHECKUP = Checkup(read_members, [*RULES, *build_rules(DANGERS)], read_export, adopt_cluster, list_variables)
