# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis Cluster in the table of the check-up."""

from __future__ import annotations

from ....catalogue.rule import Checkup
from ....catalogue.rules.exposures import build_rules
from ..exposure import DANGERS
from .adopt import adopt_cluster
from .read import read_export, read_members
from .rules import RULES

CHECKUP = Checkup(read_members, [*RULES, *build_rules(DANGERS)], read_export, adopt_cluster)
