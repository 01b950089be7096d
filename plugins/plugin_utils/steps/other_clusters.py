# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the inventory whether former members are in another cluster."""

from __future__ import annotations

from collections.abc import Sequence

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.inventory.clusters import ROLES
from ...module_utils.pipeline.inventory.other_clusters import find_other_clusters
from ...module_utils.pipeline.types import OtherCluster
from ..runtime.ansible_internals import hide_extra_variables
from ..runtime.inventory import open_inventory
from .cluster import collect_hosts
from .step import StepAction


def read_other_clusters(action: StepAction, members: Sequence[str], former: Sequence[str]) -> dict[str, OtherCluster]:
    """See ``Cluster.find_other_clusters``. Raises ValidationError."""
    if not former:
        return {}
    system = action.system.name
    _check_not_left_out(action, former)
    variables = [result["variables"] for result in collect_hosts(action).values()]
    own_groups = [str(entry[f"{role}_group"]) for role in ROLES[system] for entry in variables]
    # With -e, all hosts of the inventory would seem to name this cluster.
    with hide_extra_variables(action, [f"{role}_{name}" for role in ROLES[system] for name in ("group", "members")]):
        return find_other_clusters(open_inventory(action.task_vars), system, own_groups, members, former)


def _check_not_left_out(action: StepAction, former: Sequence[str]) -> None:
    """A group from group_by, or a list from the hosts of the play, lacks each member that does not run."""
    variables = action.task_vars
    expected = variables["groups"]["all"] if variables.get("ansible_limit") else variables["ansible_play_hosts_all"]
    left_out = [host for host in former if host in expected and host not in variables["ansible_play_batch"]]
    if left_out:
        raise ValidationError(
            f"{', '.join(left_out)} would be removed from the cluster, but --limit, serial or a failure leaves it out. "
            "If it is to stay, name the members in the inventory, and not by group_by or by the hosts of the play. "
            f"If it is to leave, run steadfast.ha.{action.system.name} without --limit"
        )
