# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a series leaves out. A pass says nothing about that."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional

from ..profile import Effect
from ..report.types import NotTried
from .services import FAULTS, Service
from .state import Machine
from .steps import PlannedStep, is_unit_among

#: the usual faults of a node -> the kinds that play them
_USUAL_FAULTS: Mapping[str, Sequence[str]] = {
    "a clean stop": ("service_stop", "service_restart"),
    "a crash of the daemon": ("process_kill",),
    "a frozen daemon": ("freeze",),
    "a power loss": ("power_off",),
    "a reboot": ("reboot",),
    "a lost network": ("isolate", "nic_down", "unplug"),
    "a split between the nodes": ("cut",),
    "a full disk": ("disk_full",),
    "the return of a lost node": ("power_on", "heal", "reboot"),
}


def list_not_tried(machine: Machine, played: Sequence[tuple[str, PlannedStep]]) -> NotTried:
    """Return what these steps do not try. Each comes with the VIP at which the client asks."""
    settings = machine.settings
    kinds = {planned.fault for _vip, planned in played if planned.effect is not Effect.SERVICE}
    checks = {}
    for service in machine.services.values():
        for fault in FAULTS:
            if not any(vip == service.vip and find_service_fault(service, step) == fault for vip, step in played):
                checks[f"{service.vip} {fault}"] = _describe_check(service, fault)
    return {
        "cluster": f"{' behind '.join(settings.systems)} on {', '.join(settings.nodes)}".removeprefix(" on "),
        "checks": checks,
        "faults": [name for name, faults in _USUAL_FAULTS.items() if kinds.isdisjoint(faults)],
    }


def find_service_fault(service: Optional[Service], planned: PlannedStep) -> str:
    """Return which of ``services.FAULTS`` a step plays on the holder of this service, or ''."""
    if not (service and planned.hits_vip_holder and planned.fault in FAULTS) or service.find_obstacle(planned.fault):
        return ""
    return planned.fault if is_unit_among(planned.options.get("unit", ""), [service.unit]) else ""


def _describe_check(service: Service, fault: str) -> str:
    if service.obstacle:
        return f"At {service.vip}, the health check was not tried: {service.obstacle}."
    reason = service.find_obstacle(fault) or "no drill has played that"
    return f"At {service.vip}, the health check was not tried with {service.unit} {FAULTS[fault]}: {reason}."
