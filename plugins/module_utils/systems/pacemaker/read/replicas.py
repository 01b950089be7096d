# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waits until a promoted instance has a successor, and asks the start guard about a former primary."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Sequence

from ....catalogue.finding import Finding
from ....catalogue.rule import Gate
from ....host.accounts import find_account, run_as
from ....host.process import Run, poll
from ....trust.commands import describe_unsafe_command
from ..config.cib.elements import Primitive, list_primitives
from ..config.databases import PAF, describe_replica, get_type, judge_replicas, list_promoted
from ..config.layout import START_GUARD_PATH
from .cli import Cli
from .summary import read_promotion_scores

_BEHIND = "it does not get the latest changes"
_NO_ANSWER = "the primary does not answer psql, so it is not known whether that node has the latest changes"
_POSITION = "SELECT pg_current_wal_flush_lsn()"
_RECEIVERS = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn >= '{}'"
NO_REPLICA_READY = Gate(
    "no-replica-ready",
    "A promoted instance would stop, and no other is ready",
    "Clients are not served, or the latest writes are lost",
)


def wait_for_replicas(cli: Cli, primary: str, names: Collection[str], timeout_s: float, target: str = "") -> list[str]:
    """Wait until ``target``, or any node, can take over these primitives. Return why not. Raises HostError.

    A score is as old as the last monitor. So on the primary, PostgreSQL is asked, too: a standby must have all that was
    written before this call.
    """
    positions: dict[str, str] = {}

    def list_obstacles() -> list[str]:
        status = cli.read_status()
        cib = cli.query_cib()
        obstacles = []
        for primitive in list_primitives(cib.findall("configuration/resources/*")):
            name = primitive.name
            if name not in names or name not in list_promoted(status, primary):
                continue
            # A clone with one instance promises no copy.
            if status["clones"][primitive.containers[-1]]["instances"] < 2:
                continue
            reasons = judge_replicas(status, read_promotion_scores(cib), name, primary)
            reasons = {node: reason for node, reason in reasons.items() if target in ("", node)}
            if get_type(primitive.agent) == PAF:
                positions[name] = positions.get(name) or _ask_postgresql(cli.run, primitive, _POSITION)
                if not positions[name] and cli.run(["crm_node", "--name"])[1].strip() == primary:
                    reasons = {node: reason or _NO_ANSWER for node, reason in reasons.items()}
            # A standby has no such position.
            if re.fullmatch(r"\w+/\w+", positions.get(name, "")):
                receivers = _ask_postgresql(cli.run, primitive, _RECEIVERS.format(positions[name])).split()
                for node in reasons.keys() - receivers:
                    reasons[node] = reasons[node] or f"{_BEHIND} (see pg_stat_replication on {primary})"
            if all(reasons.values()):
                obstacles += [describe_replica(name, node, reason) for node, reason in reasons.items()]
        return obstacles

    return poll(list_obstacles, lambda obstacles: not obstacles, timeout_s, 2) if names else []


def list_lagging(cli: Cli, primary: str, names: Collection[str], timeout_s: float) -> list[str]:
    """Return those reasons of ``wait_for_replicas`` that no score shows. Raises HostError."""
    reasons = wait_for_replicas(cli, primary, names, timeout_s)
    return [reason for reason in reasons if _BEHIND in reason or _NO_ANSWER in reason]


def _ask_postgresql(run: Run, primitive: Primitive, query: str) -> str:
    """Ask the instance on this node as its agent does, and with its defaults. Return '' after an error."""
    options = primitive.parameters
    try:
        account = find_account(options.get("system_user", "postgres"))
    except KeyError:
        return ""
    program = os.path.join(options.get("bindir", "/usr/bin"), "psql")
    server = ["--host", options.get("pghost", "/tmp"), "--port", options.get("pgport", "5432")]  # noqa: S108 - its socket
    return run_as(run, account)(["timeout", "10", program, "-XAtw", *server, "--command", query, "postgres"])[1].strip()


def ask_start_guard(run: Run) -> str:
    """Return why the guard would not let Pacemaker start on this node, or ''. Raises OSError."""
    if not os.path.exists(START_GUARD_PATH) or describe_unsafe_command([START_GUARD_PATH]):
        return ""
    return run([START_GUARD_PATH])[1].strip()


def refuse_demotion(reasons: Sequence[str]) -> list[Finding]:
    """Return one finding for all reasons of ``wait_for_replicas``, or none."""
    text = f"the primary would stop, but {'; '.join(dict.fromkeys(reasons))}"
    return [NO_REPLICA_READY.refuse("", text, "Repair the replication, or wait for it")] if reasons else []
