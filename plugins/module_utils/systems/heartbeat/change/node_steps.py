# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of one node that an ordinary run and the migration have in common."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ....pipeline.errors import shorten_reasons
from ....pipeline.plan import Step, Turn
from ....pipeline.planning.vip_steps import plan_load
from ..types import HeartbeatNode
from .phases import Metrics, Phase, StartMetrics, SupportFiles, Write


def plan_support_files(node: HeartbeatNode, migration_turn: Optional[Turn] = None) -> Iterator[Step]:
    """Yield the steps that install what a running daemon does not notice. A migration has them in a turn."""
    missing = node.validation["missing"]
    if not missing:
        return
    units = node.validation["boot_units"]
    clients = f"{', '.join(units)} is disabled, and will run only on the holder" if units else "nothing"
    phase = Phase.MIGRATE_SUPPORT_FILES if migration_turn else Phase.SUPPORT_FILES
    step = Step(phase, node.host, "install support files", shorten_reasons(missing), clients, turn=migration_turn)
    # An existing user belongs to a package, and may have running processes.
    if f"user {node.config['user']}" in missing:
        yield replace(step, phase=Phase.MIGRATE_USER if migration_turn else Phase.USER)
    yield replace(step, arguments=SupportFiles(boot_units=units))


def plan_files(node: HeartbeatNode, write: Step) -> Iterator[Step]:
    """Yield the steps that write and load the daemon and its files. All have the words and the turn of ``write``."""
    action = node.validation["action"]
    # Another version of the program needs a restart, so a reload has the right one already.
    if action != "reload":
        yield replace(write, phase=Phase.PROGRAM)
    yield replace(write, arguments=Write(foreign_files=node.validation["foreign_files"]))
    yield plan_load(write, action, node.params["service_name"], enabled=node.config["enabled"])


def plan_metrics(node: HeartbeatNode) -> Iterator[Step]:
    """Yield the steps that set up, restart or remove the service that writes metrics."""
    if not node.validation["metrics_reasons"]:
        return
    arguments = Metrics(
        unit=f"{node.params['service_name']}-metrics.service", stale_files=node.validation["stale_metrics"]
    )
    reason = shorten_reasons(node.validation["metrics_reasons"])
    step = Step(Phase.METRICS, node.host, "change metrics", reason, arguments=arguments)
    if directory := node.params["metrics_textfile_directory"]:
        yield step
        yield replace(step, phase=Phase.START_METRICS, arguments=StartMetrics(directory=directory))
    else:
        yield replace(step, phase=Phase.STOP_METRICS, arguments={})
        yield step
