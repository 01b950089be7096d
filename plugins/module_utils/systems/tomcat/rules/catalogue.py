# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules for Tomcat and mod_jk. To add one, put it into ``RULES`` of the file with its topic."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.rules import machines, members, other_owners
from ....catalogue.rules.clients import CLIENTS_NOT_SERVED
from ....catalogue.rules.exposures import build_rules
from . import applications, connections, copies, replication, reserve, runtime, workers
from .cluster import TomcatRule
from .exposure import DANGERS

RULES: Sequence[TomcatRule] = (
    CLIENTS_NOT_SERVED,
    *reserve.RULES,
    *runtime.RULES,
    *connections.RULES,
    *workers.RULES,
    *replication.RULES,
    *copies.RULES,
    *applications.RULES,
    *build_rules(DANGERS),
    *members.RULES,
    *machines.RULES,
    *other_owners.RULES,
)
