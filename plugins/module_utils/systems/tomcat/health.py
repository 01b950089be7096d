# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules that span hosts. Each node finds its own problems in ``state.py``."""

from __future__ import annotations

from collections.abc import Mapping

from ...pipeline.types import Health
from .ajp import round_packet_size
from .catalina.types import InstanceState
from .mod_jk.types import WorkerState
from .types import State


def collect_instances(states: Mapping[str, State]) -> dict[str, InstanceState]:
    """Return the instances of all hosts by ``HOST/NAME``."""
    return {
        f"{host}/{name}": instance for host, state in states.items() for name, instance in state["instances"].items()
    }


def list_served(state: State) -> list[str]:
    """Return the addresses of a balancer. Another system moves the VIP among the balancers."""
    return [entry["address"] for entries in state["interfaces"].values() for entry in entries if state["balancer"]]


def check_health(states: Mapping[str, State]) -> Health:
    """Return the problems of each node, and where a worker and its Tomcat disagree."""
    instances = collect_instances(states)
    problems = [f"{host}: {problem}" for host, state in states.items() for problem in state["problems"]]
    balancers = {host: state["balancer"] for host, state in states.items() if state["balancer"]}
    for host, balancer in balancers.items():
        for name, worker in balancer["workers"].items():
            if instance := instances.get(worker["instance"]):
                differences = _list_differences(worker, instance)
                problems += [
                    f"{host}: worker {name} has another {what} than {worker['instance']}" for what in differences
                ]
    parts = {
        "Applications": sorted({f"{path}/" for instance in instances.values() for path in instance["serves"]}),
        "Tomcats": list(instances),
        "Balancers": [host for host, balancer in balancers.items() if balancer["running"]],
    }
    return Health(
        problems=problems,
        summary=" ".join(f"{title}: {', '.join(names) or 'none'}." for title, names in parts.items()),
        not_checked=[f"{host}: {message}" for host, state in states.items() for message in state["not_checked"]],
    )


def _list_differences(worker: WorkerState, instance: InstanceState) -> list[str]:
    """An instance has an empty value if it needs no secret, or if its server.xml cannot be read."""
    packet_size = instance["packet_size"] and round_packet_size(instance["packet_size"])
    values = {
        "route": (instance["route"] if worker["is_member"] else "", worker["route"]),
        "AJP packet size": (packet_size, worker["packet_size"]),
        "AJP secret": (instance["secret_mark"], worker["secret_mark"]),
    }
    return [what for what, (of_instance, of_worker) in values.items() if of_instance and of_instance != of_worker]
