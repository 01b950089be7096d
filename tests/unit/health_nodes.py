# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the judge of steadfast-health on each node of a scene."""

from __future__ import annotations

from typing import Any

from module_utils.catalogue.facts import Clients
from module_utils.health.judge import Judgement, Reading, judge_node
from module_utils.health.reading import load_monitor
from module_utils.health.settings import Settings
from rule_examples import Scene


def judge_nodes(name: str, scene: Scene, *, is_changing: bool = False, **fields: Any) -> dict[str, Judgement]:
    monitor = load_monitor(name)
    clients = scene.clients or Clients()
    judgements = {}
    for host, state in scene.cluster.states.items():
        settings = Settings(
            system=name,
            cluster=name,
            node=host,
            members=list(scene.cluster.members),
            accepted=[],
            client_ports=None,
            arguments={},
            metrics_directory="",
        )
        members = monitor.list_members(state)
        reading = Reading(members, monitor.list_services(state), state["machine"], clients, is_changing)
        judgements[host] = judge_node(monitor, {**settings, **fields}, reading)
    return judgements


def list_rules(judgements: dict[str, Judgement]) -> set[str]:
    return {finding["rule"] for judgement in judgements.values() for finding in judgement.verdict["findings"]}
