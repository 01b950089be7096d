# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for promotable clones, such as a replicated database."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.cib.setup import Setup
from ..config.databases import describe_replica, judge_replicas, list_replicated, list_unguarded
from ..types import PacemakerFacts, PacemakerRule, State
from .files import MANUAL, InCib
from .node import OnEachNode

_DISABLE_BOOT = ValueAdvice(
    "Set pacemaker_enabled: false", "pacemaker_enabled", value=False, instead="Run the role, which applies it"
)
_PAF_MANUAL = "clusterlabs.github.io/PAF/administration.html"


def find_unpromotable(state: State) -> Iterator[Finding]:
    """Yield each running instance that its agent would not let take over. It is high if no other one could."""
    for name, resource in state["resources"].items():
        primaries = [node for node, role in resource["roles"].items() if role == "Promoted"]
        # Without monitors, the scores are out of date.
        if not primaries or state["maintenance_mode"] or not resource["managed"]:
            continue
        reasons = judge_replicas(state, state["cib"]["promotion_scores"], name, primaries[0])
        is_alone = all(reasons.values())
        for node, reason in reasons.items():
            if reason and node in resource["nodes"]:
                yield Finding(
                    "",
                    describe_replica(name, node, reason),
                    subject=f"{name}/{node}",
                    level=None if is_alone else "medium",
                    critical_hosts=primaries if is_alone else (),
                )


_REPLICA_NOT_PROMOTABLE: PacemakerRule = Rule(
    "replica-not-promotable",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("takeover", find_unpromotable, is_for_cluster=True),
    title="An instance of a promotable clone cannot be promoted",
    consequence="It does not take over from the primary",
    remedy="See in the log of the service there why it does not replicate",
    source=MANUAL,
    is_transient=True,
)


def _check_lag(facts: PacemakerFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        for reason in state["lagging_replicas"]:
            yield Finding("", reason, critical_hosts=[host])


_REPLICA_BEHIND: PacemakerRule = Rule(
    "replica-behind",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_lag,
    title="No standby of PostgreSQL gets the latest changes",
    consequence="A failover loses them",
    remedy="Repair the replication, or wait for it",
    source="PostgreSQL, pg_stat_replication",
    is_transient=True,
)


def _check_rebuilds(facts: PacemakerFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        if state["needs_rebuild"]:
            yield Finding(host, "it went down as a primary, so Pacemaker stays stopped there", subject=host)


_DATABASE_NEEDS_REBUILD: PacemakerRule = Rule(
    "database-needs-rebuild",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_rebuilds,
    title="A former primary of PostgreSQL has not been rebuilt",
    consequence="That node cannot take over",
    remedy="Rebuild it as docs/examples/postgresql.md shows",
    source=_PAF_MANUAL,
)


def _check_boot(facts: PacemakerFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        if state["units"]["pacemaker"]["is_enabled"]:
            for name in list_replicated(state):
                text = f"Pacemaker starts at boot, but after a crash {name} may need a repair first"
                yield Finding(host, text, subject=name)


_DATABASE_REJOINS_AT_BOOT: PacemakerRule = Rule(
    "database-rejoins-at-boot",
    "medium",
    "data",
    needs=["runtime"],
    check=_check_boot,
    title="A cluster with a replicated database starts at boot",
    consequence="A crashed node may rejoin with other data than the primary has, or be fenced after each boot",
    remedy=f"{_DISABLE_BOOT.text}. See docs/examples/postgresql.md",
    advises=[_DISABLE_BOOT],
    source=_PAF_MANUAL,
)


def _check_agents(setup: Setup) -> Iterator[Finding]:
    for name in list_unguarded(setup.cib):
        yield Finding("", f"the agent mysql may promote {name} on a node with old data", subject=name)


_PROMOTION_IGNORES_DATA: PacemakerRule = Rule(
    "promotion-ignores-data",
    "high",
    "data",
    needs=["files"],
    check=InCib([_check_agents]),
    title="An agent promotes a database without comparing its copies",
    consequence="After all nodes were down, an old replica may become the primary. Later changes are then lost",
    remedy="Use the agent mariadb or galera. To accept this instead, the cluster must not start at boot. "
    f"{_DISABLE_BOOT.text}",
    advises=[_DISABLE_BOOT],
    source="ocf_heartbeat_mysql(7)",
)


RULES: Sequence[PacemakerRule] = (
    _REPLICA_NOT_PROMOTABLE,
    _REPLICA_BEHIND,
    _DATABASE_NEEDS_REBUILD,
    _PROMOTION_IGNORES_DATA,
    _DATABASE_REJOINS_AT_BOOT,
)
