# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the inventory whether former members are in another cluster."""

from __future__ import annotations

from collections.abc import Sequence

from ..module_utils.pipeline.inventory import ROLES
from ..module_utils.pipeline.other_clusters import OtherCluster, find_other_clusters
from .ansible_internals import hide_extra_variables
from .inventory import open_inventory
from .results import read_results
from .step import StepAction


def read_other_clusters(action: StepAction, members: Sequence[str], former: Sequence[str]) -> dict[str, OtherCluster]:
    """See ``Cluster.find_other_clusters``."""
    if not former:
        return {}
    system = action.system.name
    variables = [result["variables"] for result in read_results(action, f"__{system}_params").values()]
    own_groups = [entry[f"{role}_group"] for role in ROLES[system] for entry in variables]
    # With -e, all hosts of the inventory would seem to name this cluster.
    with hide_extra_variables(action, [f"{role}_{name}" for role in ROLES[system] for name in ("group", "members")]):
        return find_other_clusters(open_inventory(action.task_vars), system, own_groups, members, former)
