# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the trial of live settings: on the replicas of one shard, on its master, and then on the other shards. Pure.

A trial writes no file, and leaves passwords and users alone. So it can be taken back at once, and as a whole.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Step
from ....pipeline.transaction.interface import plan_watch
from .effects import describe_change, describe_effects
from .gates import PlannedInstance
from .instance.compare import can_be_tried
from .phases import Instances, Phase

#: The other members notice a wrong value of these only after the node timeout.
_OF_BUS = ("cluster-announce-", "cluster-node-timeout")
#: for a link that a setting has closed to come back, in seconds
SETTLE_S = 10
_ACTIONS = {
    Phase.TRY_REPLICAS: "try on a replica",
    Phase.TRY_MASTER: "try on one master",
    Phase.TRY_OTHERS: "try on the other shards",
}


def list_tried(instance: PlannedInstance) -> list[str]:
    """Return the directives that the trial sets in an instance."""
    return [name for name in instance.validation["settings"] if can_be_tried(name)]


def plan_trial(instances: Sequence[PlannedInstance]) -> Iterator[Step]:
    """Yield the steps, and a watch after each of the three parts."""
    changing = [instance for instance in instances if instance.action != "start" and list_tried(instance)]
    if not changing:
        return
    # Only a master shows whether writes are still taken.
    first = next((instance for instance in changing if instance.state["is_master"]), changing[0])
    shard = [instance for instance in changing if _get_shard(instance) == _get_shard(first)]
    replicas = [instance for instance in shard if not instance.state["is_master"]]
    yield from _plan_part(replicas, Phase.TRY_REPLICAS, Phase.WATCH_REPLICAS)
    yield from _plan_part([first] if first.state["is_master"] else [], Phase.TRY_MASTER, Phase.WATCH_MASTER)
    others = [instance for instance in changing if instance not in shard]
    yield from _plan_part(others, Phase.TRY_OTHERS, Phase.WATCH_OTHERS)


def _get_shard(instance: PlannedInstance) -> str:
    return instance.state["shard_id"] or instance.name


def _plan_part(instances: Sequence[PlannedInstance], phase: Phase, watch_phase: Phase) -> Iterator[Step]:
    if not instances:
        return
    for instance in instances:
        names = list_tried(instance)
        clients = "; ".join(describe_effects(names)) or "nothing"
        yield _make_step(phase, instance, instance.name, names, clients)
    names = list(dict.fromkeys(name for instance in instances for name in list_tried(instance)))
    subject = shorten_reasons([instance.name for instance in instances])
    node_timeout_s = max(instance.state["node_timeout_ms"] for instance in instances) / 1000
    seconds = node_timeout_s + 1 if any(name.startswith(_OF_BUS) for name in names) else 0
    step = _make_step(phase, instances[0], subject, names, "")
    yield plan_watch(step, seconds, settle_s=seconds + SETTLE_S, phase=watch_phase)


def _make_step(phase: Phase, instance: PlannedInstance, subject: str, names: Sequence[str], clients: str) -> Step:
    reason = shorten_reasons(list(map(describe_change, names)))
    return Step(phase, instance.host, _ACTIONS[phase], reason, clients, subject, Instances(ports=[instance.port]))
