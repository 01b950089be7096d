# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that shift the clock of a machine, or that of one service.

A container shares the clock of its host, so only one service can get a shifted clock there, through libfaketime. A
running program cannot load that library. So ``clock_prepare`` first restarts the service with it, at the true time.
Then ``clock`` shifts the time of that unit. The monotonic clock does not change, as in a step of NTP.
"""

from __future__ import annotations

from collections.abc import Mapping

from .model import (
    FactQuery,
    FaultPlan,
    FaultRefusedError,
    FaultStep,
    Kind,
    build_clock_restore_step,
    build_clock_shift_step,
    build_content_check,
    build_remove_step,
    build_run_step,
    build_write_step,
    normalize_unit_name,
)
from .service import JOB_SECONDS, require_running
from .types import Arguments, Facts

SYNC_UNITS = (
    "chrony.service",
    "chronyd.service",
    "systemd-timesyncd.service",
    "ntp.service",
    "ntpd.service",
    "ntpsec.service",
    "openntpd.service",
)
YEAR_2000_NS = 946684800 * 10**9
# Not in the state directory: only root may enter that, and the service reads this file as its own user.
OFFSETS = "/run/steadfast-clock"


def get_offset_path(unit: str) -> str:
    """Return the file from which libfaketime reads the clock offset of a unit."""
    return f"{OFFSETS}/{unit}"


def _get_drop_in_path(unit: str) -> str:
    return f"/run/systemd/system/{unit}.d/90-steadfast-clock.conf"


def _list_shift_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    if arguments.get("unit"):
        unit = normalize_unit_name(arguments["unit"])
        return {"unit": ("unit", unit), "environment": ("unit_environment", unit)}
    return {"clock": ("clock",), "running": ("running_units", *SYNC_UNITS)}


def plan_clock_shift(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Shift the clock by ``shift_ms``. Healing restores the true time."""
    shift_ms = int(arguments["shift_ms"])
    if shift_ms == 0:
        raise FaultRefusedError("shift_ms is 0: nothing would be broken.")
    if arguments.get("unit"):
        return _plan_service_shift(normalize_unit_name(arguments["unit"]), shift_ms, facts)
    clock = facts["clock"]
    if clock["container"]:
        raise FaultRefusedError(
            "This node is a container and shares its clock with its host. Name a unit whose clock to shift, "
            "after a fault of kind clock_prepare."
        )
    if not clock["may_set"]:
        raise FaultRefusedError(
            "Cannot set the clock without CAP_SYS_TIME. Start clock_prepare, then set the option unit."
        )
    if clock["wall_ns"] + shift_ms * 10**6 < YEAR_2000_NS:
        raise FaultRefusedError("shift_ms would set the clock to before the year 2000. Use a smaller shift.")
    sync_units = list(facts["running"])
    start: list[FaultStep] = [build_run_step(["systemctl", "stop", *sync_units])] if sync_units else []
    heal: list[FaultStep] = [build_clock_restore_step(clock["wall_ns"], clock["boot_ns"])]
    heal += [build_run_step(["systemctl", "start", *sync_units])] if sync_units else []
    notes = (
        (f"{', '.join(sync_units)} stopped during the fault, because it would correct the clock.",)
        if sync_units
        else ()
    )
    return FaultPlan(
        description=f"sets the clock {_describe_shift(shift_ms)}",
        start=(*start, build_clock_shift_step(shift_ms)),
        heal=tuple(heal),
        notes=notes,
        is_instant=not sync_units,
    )


def _plan_service_shift(unit: str, shift_ms: int, facts: Facts) -> FaultPlan:
    require_running(unit, facts)
    path = get_offset_path(unit)
    if facts["environment"].get("FAKETIME_TIMESTAMP_FILE") != path:
        raise FaultRefusedError(
            f"{unit} does not run with a clock that can be shifted: start a fault of kind clock_prepare first."
        )
    text = f"{shift_ms / 1000:+.3f}\n"
    return FaultPlan(
        description=f"sets the clock of {unit} {_describe_shift(shift_ms)}",
        start=(build_write_step(path, text),),
        heal=(build_write_step(path, "+0\n", may_be_gone=True),),
        check=(build_content_check(path, text.strip()),),
    )


def _describe_shift(shift_ms: int) -> str:
    return f"{abs(shift_ms) / 1000:g} s {'ahead' if shift_ms > 0 else 'back'}"


def _list_prepare_queries(arguments: Arguments) -> Mapping[str, FactQuery]:
    return {"unit": ("unit", normalize_unit_name(arguments["unit"])), "library": ("faketime",)}


def plan_clock_prepare(arguments: Arguments, facts: Facts) -> FaultPlan:
    """Restart the service with libfaketime at the true time; heal by restarting it without."""
    unit = normalize_unit_name(arguments["unit"])
    require_running(unit, facts)
    if not facts["library"]:
        raise FaultRefusedError("There is no libfaketime on this node: install the package libfaketime.")
    path = get_offset_path(unit)
    drop_in = _get_drop_in_path(unit)
    environment = {
        "LD_PRELOAD": facts["library"],
        "FAKETIME_TIMESTAMP_FILE": path,
        "FAKETIME_NO_CACHE": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        "DONT_FAKE_MONOTONIC": "1",  # its name before 0.9.8
    }
    text = "[Service]\n" + "".join(f"Environment={name}={value}\n" for name, value in environment.items())
    reload_and_restart = (
        build_run_step(["systemctl", "daemon-reload"]),
        build_run_step(["systemctl", "restart", unit], seconds=JOB_SECONDS),
    )
    still_runs = build_run_step(["systemctl", "is-active", unit])
    return FaultPlan(
        description=f"restarts {unit} with a clock that can be shifted",
        # libfaketime 0.9.10 breaks sleeps until a point of the monotonic clock; such a service ends at once.
        start=(
            build_write_step(path, "+0\n"),
            build_write_step(drop_in, text),
            *reload_and_restart,
            build_run_step(["sleep", "1"]),
            still_runs,
        ),
        heal=(build_remove_step(drop_in), *reload_and_restart, build_remove_step(path)),
        check=(build_run_step(["test", "-e", drop_in]),),
        diff_text=text,
        is_instant=False,
    )


CLOCK = Kind("clock", ("shift_ms", "unit"), plan_clock_shift, _list_shift_queries, required_options=("shift_ms",))
CLOCK_PREPARE = Kind("clock_prepare", ("unit",), plan_clock_prepare, _list_prepare_queries, required_options=("unit",))
