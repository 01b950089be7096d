# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's service at a VIP: which unit it is, whether a drill can break it, and why it has not come back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..probe.spec import ADDRESS_KINDS, ProbeOptions, can_see_freeze, get_port
from ..profile import Profile
from .types import Drill, NodeFacts, Settings, Step

#: the names of two commands in the outputs of a node
ACTIVE_UNITS = "units"
UNIT_STATE = "state"
LIST_ACTIVE_UNITS = "systemctl list-units --type=service --state=active --plain --no-legend --full | cut -d ' ' -f 1"
#: fault -> how it leaves a unit
FAULTS = {"service_stop": "stopped", "freeze": "frozen"}
#: These start the programs of others. To stop one of them would break more than the service.
_LAUNCHERS = ("atd", "containerd", "cron", "crond", "docker", "rc-local", "ssh", "sshd", "supervisor", "supervisord")
NO_REQUEST = (
    "a frozen service still takes connections, and no probe sends it a request. Name a URL in ha_client_ports, or set "
    "drill_probes"
)


@dataclass(frozen=True)
class Service:
    """What serves the clients of one VIP."""

    vip: str
    unit: str = ""
    #: the port of the clients, if the unit has it; or 0
    port: int = 0
    #: what the resources and checks name, if that is not the unit
    watched_instead: Sequence[str] = ()
    #: why a drill cannot break it, and what to do; or ''
    obstacle: str = ""
    can_see_freeze: bool = False

    def find_obstacle(self, fault: str) -> str:
        """Return why one of ``FAULTS`` would prove nothing, or ''."""
        return self.obstacle or (NO_REQUEST if fault == "freeze" and not self.can_see_freeze else "")


def find_service(profile: Profile, facts: NodeFacts, probes: Sequence[ProbeOptions], named_unit: str) -> Service:
    """Return the service of ``profile.vip``. ``facts`` are those of its holder, ``named_unit`` is the user's choice.

    The port goes before the checks, because a check may watch the wrong unit.
    """
    vip = profile.vip
    requests = [probe for probe in probes if probe["kind"] not in ADDRESS_KINDS]
    output = facts.get("outputs", {}).get(ACTIVE_UNITS)
    own_units = map(_to_unit, (*profile.units.values(), *profile.other_units))
    active = set(output["text"].split() if output else ()).difference(own_units)
    watched = [unit for unit in map(_to_unit, profile.watched or ()) if unit in active]
    # A command does not say which port it asks.
    port = next(filter(None, map(get_port, (*requests, *profile.probes))), 0)
    at_port = [unit for unit in _list_units_at(facts, vip, port) if unit in active]
    # Of a group, the last service is the one that clients ask.
    candidates = [unit for unit in (*at_port, *reversed(watched)) if unit not in map(_to_unit, _LAUNCHERS)]
    unit = _to_unit(named_unit) if named_unit else next(iter(candidates), "")
    if profile.watched is None and not named_unit:
        advice = f". If {unit} ends, its clients are not served: add a health check" if unit else ""
        return Service(vip, obstacle=f"the cluster has no check that moves this address{advice}")
    if not unit:
        reason = "no unit of its own was found for the service. If it has one, name it"
        return Service(vip, obstacle=f"{reason}: -e drill_vip={vip} -e drill_vip_unit=UNIT")
    if not requests:
        return Service(vip, obstacle=f"no probe asks {unit}. Name its TCP port in ha_client_ports, or set drill_probes")
    others = [] if unit in watched else list(dict.fromkeys(watched))
    return Service(vip, unit, port if unit in at_port else 0, others, can_see_freeze=any(map(can_see_freeze, requests)))


def _to_unit(name: str) -> str:
    """A resource may be called ``nginx``, ``systemd:nginx.service`` or ``/etc/init.d/nginx``."""
    return f"{name.rpartition(':')[2].rpartition('/')[2].removesuffix('.service')}.service"


def _list_units_at(facts: NodeFacts, vip: str, port: int) -> list[str]:
    """A socket that is bound to the address itself gets its connections, and not one for all addresses."""
    sockets = [entry for entry in facts.get("sockets", ()) if entry["port"] == port]
    wildcards = ("*", "::" if ":" in vip else "0.0.0.0")  # noqa: S104 - compared, not bound
    bound = [entry for entry in sockets if entry["address"] == vip]
    reached = bound or [entry for entry in sockets if entry["address"] in wildcards]
    return [f"{unit}.service" for entry in reached for unit in entry["units"]]


def build_service_drills(settings: Settings, services: Sequence[Service]) -> list[Drill]:
    """Return a drill for each of ``FAULTS`` that can prove something."""
    drills: list[Drill] = []
    for service in services:
        place = f"the holder of {service.vip}" if len(services) > 1 else "the serving node"
        for fault, state in FAULTS.items():
            if service.find_obstacle(fault):
                continue
            step: Step = {
                "title": f"{service.unit} is {state} on {place}",
                "fault": fault,
                "target": "balancer" if settings.is_stack else "holder",
                "options": {"unit": service.unit},
            }
            drills.append({"name": f"{state}-{service.vip.replace(':', '-')}", "vip": service.vip, "steps": [step]})
    return drills


def explain_failed_start(service: Service, target: str, facts: Mapping[str, NodeFacts]) -> str:
    """Return on which other node than the broken one the service has failed, or ''."""
    for node, state in _read_states(facts).items():
        if node != target and state == "failed":
            return f"{service.unit} does not start on {node}. See why there: journalctl -u {service.unit}"
    return ""


def _read_states(facts: Mapping[str, NodeFacts]) -> dict[str, str]:
    return {node: entry["outputs"][UNIT_STATE]["text"].strip() for node, entry in facts.items()}


def explain_failure(service: Service, fault: str, target: str, facts: Mapping[str, NodeFacts]) -> str:
    """Return why clients are still not served, or ''.

    ``facts`` are those of the nodes while the fault is in force. ``fault`` is empty unless it concerns the service.
    """
    unit = service.unit
    holders = [node for node, entry in facts.items() if service.vip in entry.get("addresses", ())]
    states = _read_states(facts)
    if failed_start := explain_failed_start(service, target, facts):
        return failed_start
    if fault and holders == [target] and states[target] not in ("activating", "deactivating"):
        kept = f"{target} has kept {service.vip} while {unit} was {FAULTS[fault]}, so no check has had an effect"
        return f"{kept}. {_advise_on_check(service, fault)}"
    if holders and target not in holders:
        return (
            f"{service.vip} has moved to {holders[0]}, but {unit} does not serve it there: it is {states[holders[0]]}"
        )
    return ""


def _advise_on_check(service: Service, fault: str) -> str:
    if service.watched_instead:
        port = f" at port {service.port}" if service.port else ""
        watched = ", ".join(service.watched_instead)
        return f"The cluster watches {watched}, but clients use {service.unit}{port}. Let a check ask that service"
    if fault == "freeze":
        return "A frozen service still has its process and its port. Add a health check that waits for an answer"
    return f"Repair the check: it has to ask {service.unit}, and to end with an error if it gets no answer"
