# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that heartbeat and keepalived have in common. Their tasks are in ``roles/cluster``."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ..phases import FormerMember, Load, RemoveMembers, RemoveSecrets, SharedPhase
from ..plan import Step
from ..types import Action, AnyCluster

_FORMER_MEMBER = "it is no longer a member; its secrets are removed, and its software stays"


def plan_removal(cluster: AnyCluster, system: str, member: FormerMember, clients: str) -> Iterator[Step]:
    """Yield the steps that stop a former member, and remove its secrets. Each host tries the stop."""
    words = (f"stop {system}", _FORMER_MEMBER, clients, member["name"])
    for host, node in cluster.nodes.items():
        arguments = RemoveMembers(members=[member], service_name=node.params["service_name"])
        yield Step(SharedPhase.REMOVE_MEMBERS, host, *words, arguments=arguments, is_final=True)
    first_host = next(iter(cluster.nodes))
    yield Step(
        SharedPhase.REMOVE_SECRETS, first_host, *words, arguments=RemoveSecrets(hosts=[member["host"]]), is_final=True
    )


def plan_load(
    write: Step,
    action: Action,
    service_name: str,
    *,
    enabled: bool,
    is_unit_current: bool = False,
    starts_in_order: bool = False,
) -> Step:
    """Return the step that applies the files of the step ``write``, with the same words and in the same turn."""
    if action == "write":
        return replace(write, phase=SharedPhase.READ_UNIT, arguments={})
    arguments = Load(
        service_name=service_name,
        enabled=enabled,
        # Not "started": systemd may be about to restart a crashed daemon with its old unit.
        state="reloaded" if action == "reload" else "restarted",
        # Also if this run does not change the unit: an interrupted one may have.
        daemon_reload=action != "reload" or not is_unit_current,
        throttle=1 if action == "start" and starts_in_order else 0,
    )
    return replace(write, phase=SharedPhase.LOAD, arguments=arguments)
