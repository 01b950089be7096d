# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that stop and start a systemd service."""

from __future__ import annotations

from collections.abc import Mapping

from .model import (
    FactQuery,
    FaultPlan,
    FaultRefusedError,
    FaultStep,
    Kind,
    build_remove_step,
    build_run_step,
    build_write_step,
    normalize_unit_name,
)
from .types import Arguments, Facts

# Longer than systemd's own default for a stop that hangs (TimeoutStopSec=90).
JOB_SECONDS = 120.0
_START_WITH_VIP = '[ -z "$(ip -oneline address show to "$1")" ] || systemctl start "$0"'


def _list_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return {"unit": ("unit", normalize_unit_name(arguments["unit"]))}


def require_running(unit: str, facts: Facts) -> None:
    """Raise ValidationError unless the unit exists and runs. A fault on a stopped unit would prove nothing."""
    state = facts["unit"]
    if state["load"] != "loaded":
        raise FaultRefusedError(f"There is no unit {unit} on this node ({state['load'] or 'systemd does not answer'}).")
    if state["active"] != "active":
        raise FaultRefusedError(f"{unit} is not running on this node ({state['active']}): nothing would be broken.")


def _build_start_step(unit: str, arguments: Arguments) -> FaultStep:
    if not arguments.get("managed"):
        return build_run_step(["systemctl", "start", unit], seconds=JOB_SECONDS)
    # A cluster that does not monitor the unit has not moved it, and will not start it either.
    vip = arguments.get("vip")
    return build_run_step(["sh", "-c", _START_WITH_VIP, unit, vip] if vip else ["true"], seconds=JOB_SECONDS)


def plan_stop(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Stop the unit. With ``broken``, also make each start fail. Healing starts the unit."""
    unit = normalize_unit_name(arguments["unit"])
    require_running(unit, facts)
    block_start: tuple[FaultStep, ...] = ()
    allow_start: tuple[FaultStep, ...] = ()
    if arguments.get("broken"):
        # A runtime mask cannot hide a unit in /etc, so use a drop-in. A reboot removes it.
        drop_in = f"/run/systemd/system/{unit}.d/steadfast-fault-{arguments['id']}.conf"
        block_start = (
            build_write_step(drop_in, "[Service]\nExecStartPre=/bin/false\n"),
            build_run_step(["systemctl", "daemon-reload"]),
        )
        allow_start = (build_remove_step(drop_in), build_run_step(["systemctl", "daemon-reload"]))
    return FaultPlan(
        description=f"stops {unit}" + (", which cannot be started again" if block_start else ""),
        # Irreversible: a cluster may start the unit again at once, and systemd would then cancel the stop.
        start=(
            *block_start,
            build_run_step(["systemctl", "stop", "--job-mode=replace-irreversibly", unit], seconds=JOB_SECONDS),
        ),
        # A unit that failed too often lately would refuse to start.
        heal=(
            *allow_start,
            build_run_step(["systemctl", "reset-failed", unit], ok=()),
            _build_start_step(unit, arguments),
        ),
        check=(build_run_step(["systemctl", "is-active", "--quiet", unit], ok=(3,)),),
        is_instant=False,
    )


def plan_start(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Start the unit, so that a drill can measure the return of a stopped service."""
    unit = normalize_unit_name(arguments["unit"])
    if facts["unit"]["load"] != "loaded":
        raise FaultRefusedError(
            f"There is no unit {unit} on this node ({facts['unit']['load'] or 'systemd does not answer'})."
        )
    return FaultPlan(
        description=f"starts {unit}, unless the cluster may have moved it"
        if arguments.get("managed")
        else f"starts {unit}",
        start=(_build_start_step(unit, arguments),),
        is_instant=False,
        ends=(("service_stop", {"unit": arguments["unit"]}),),
    )


def plan_restart(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Restart the unit, as an operator or the upgrade of a package does."""
    unit = normalize_unit_name(arguments["unit"])
    require_running(unit, facts)
    return FaultPlan(
        description=f"restarts {unit}",
        start=(build_run_step(["systemctl", "try-restart", unit], seconds=JOB_SECONDS),),
        is_instant=False,
    )


SERVICE_RESTART = Kind("service_restart", ("unit",), plan_restart, _list_queries, required_options=("unit",))
SERVICE_STOP = Kind(
    "service_stop", ("unit", "broken", "managed", "vip"), plan_stop, _list_queries, required_options=("unit",)
)
SERVICE_START = Kind(
    "service_start",
    ("unit", "managed", "vip"),
    plan_start,
    _list_queries,
    required_options=("unit",),
    disables_node=False,
)
