# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All rules for Elasticsearch and OpenSearch. To add one, put it into ``RULES`` of the file with its topic."""

from __future__ import annotations

from collections.abc import Sequence

from ....catalogue.rules import machines, members, other_owners
from ....catalogue.rules.clients import CLIENTS_NOT_SERVED
from ....catalogue.rules.exposures import build_rules
from ..types import ElasticsearchRule
from . import election, indices, settings, upkeep
from .exposure import DANGERS

RULES: Sequence[ElasticsearchRule] = (
    CLIENTS_NOT_SERVED,
    *election.RULES,
    *indices.RULES,
    *settings.RULES,
    *build_rules(DANGERS),
    *upkeep.RULES,
    *members.RULES,
    *machines.RULES,
    *other_owners.RULES,
)
