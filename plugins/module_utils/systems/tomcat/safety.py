# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses changes that would interrupt the service. Each function raises ValidationError."""

from __future__ import annotations

from collections.abc import Sequence

from ...pipeline.errors import ValidationError, raise_errors
from ...pipeline.templates import format_location
from . import ajp
from .attributes import list_refused_attributes
from .catalina.types import InstanceState
from .mod_jk.parser import parse_rendered
from .mod_jk.rules import check_balancer
from .mod_jk.types import BalancerConfig
from .mod_jk.workers_parser import Worker
from .ports import is_loopback, is_wildcard
from .rollout import ANY_PATH, Batch, Rollout
from .types import TomcatCluster

_ACCEPT = "or accept it with tomcat_allow_unsafe_change=true"


def check_removals(rollout: Rollout, leaving: Sequence[str]) -> None:
    """Refuse to remove instances unless others can take their users."""
    has_users = any(worker["answers"] and worker["instance"] in leaving for worker in rollout.live_workers)
    is_serving = has_users or rollout.list_served_paths(leaving)
    if (is_serving and not rollout.list_spare_instances([], ANY_PATH)) or rollout.list_unserved_paths(leaving):
        raise ValidationError(
            f"{', '.join(leaving)} would be stopped, but no Tomcat that stays can take the sessions. "
            f"Add or repair the other Tomcats in one run and remove these in the next, {_ACCEPT}"
        )


def check_active_workers(cluster: TomcatCluster, rollout: Rollout) -> None:
    """Refuse a change that leaves a running balancer without an active worker."""
    for host, workers in rollout.workers.items():
        state = cluster.states[host]["balancer"]
        changes = cluster.validations[host]["apache_action"] != "none"
        if state and state["workers"] and changes and all(use["activation"] != "active" for use in workers.values()):
            raise ValidationError(
                f"{host} would have no active worker, and users would get 503. Remove an activation from "
                f"mod_jk_worker_overrides, activate a worker that was drained by hand, {_ACCEPT}"
            )


def check_firewall(cluster: TomcatCluster, rollout: Rollout) -> None:
    """Refuse a change in which the role node would close a port that a Tomcat uses until its restart."""
    for name in rollout.targets:
        state = rollout.find_serving_state(name)
        tomcat = cluster.params[name.rpartition("/")[0]]["tomcat"]
        if state is None or tomcat is None or tomcat["open_ports"] is None or is_loopback(state["address"]):
            continue
        target = rollout.targets[name]
        before, after = ({str(own["port"]), own["receiver"].rpartition(":")[2]} - {""} for own in (state, target))
        if closing := sorted(before - after - set(tomcat["open_ports"])):
            raise ValidationError(
                f"the firewall would close port {', '.join(closing)} while {name} still uses it. For this run, name "
                f"the old and the new port in tomcat_firewall_openings, {_ACCEPT}"
            )


def check_routes_are_free(rollout: Rollout) -> None:
    """Refuse to give an instance a route that another one still has.

    A balancer cannot have two members with one route, not even for a moment.
    """
    owners = {state["route"]: name for name in rollout.targets if (state := rollout.find_serving_state(name))}
    for name, target in rollout.targets.items():
        owner = owners.get(target["route"], name)
        if owner != name:
            raise ValidationError(
                f"{name} is to get the route {target['route']}, which {owner} has now. All would have to restart at "
                f"once. Give {owner} an unused route in a run of its own first, {_ACCEPT}"
            )


def check_takeover(rollout: Rollout, batch: Batch, reason: str) -> None:
    """Refuse to restart instances unless others can take their users."""
    if unserved := rollout.list_unserved_paths(batch.ids):
        what = ", ".join(f"{path}/" for path in unserved if path != ANY_PATH) or "its users"
        inactive = "".join(
            f"On {host}, worker {name} is {use['activation']}. "
            for host, workers in rollout.workers.items()
            for name, use in workers.items()
            if use["activation"] != "active"
        )
        inactive += "If that node is drained, run steadfast.ha.tomcat_undrain for it. " if inactive else ""
        raise ValidationError(
            f"{', '.join(batch.ids)} has to restart ({reason}), but no other Tomcat can take {what}: the inventory has "
            "none that is healthy, active and reached by the balancers. The service and its sessions would end. "
            f"{inactive}Add one or bring one back first, {_ACCEPT}"
        )


def check_intermediate_files(host: str, config: BalancerConfig, step: int, rollout: Rollout) -> None:
    """Refuse the files that a balancer loads between two restarts unless they fit each Tomcat at that moment.

    They do not if a template has fixed values in place of the computed ones.
    """
    files = config["steps"][step]
    parsed = parse_rendered(files)
    errors = check_balancer(parsed, format_location(files["conf"]), files["workers"]["path"]).errors
    raise_errors(f"{host}: between two restarts of this change: {error}. Correct it, {_ACCEPT}" for error in errors)
    for name, use in rollout.workers[host].items():
        worker = parsed.workers.workers.get(name)
        state = rollout.find_serving_state(use["instance"])
        if worker is None or state is None or worker.activation == "stopped" or use["instance"] not in rollout.targets:
            continue
        raise_errors(
            f"{host}: {parsed.request_attributes[attribute]}: JkEnvVar {attribute} would be sent before "
            f"{use['instance']} allows it, so users would get 403. Change tomcat_ajp_options in a run of its own "
            f"first, {_ACCEPT}"
            for attribute in list_refused_attributes(state["attribute_pattern"], parsed.request_attributes)
        )
        fits = {
            "secret": state["secret_mark"] in ("", ajp.hash_secret(parsed.workers.get_secret(name))),
            "route": use["is_direct"] or state["route"] in ("", worker.route),
            "max_packet_size": worker.packet_size == ajp.round_packet_size(state["packet_size"]),
            "port": name in config["forwarded"] or worker.endpoint[1] == state["port"],
            "host": not _has_only_new_address(worker, state, rollout.targets[use["instance"]]),
        }
        raise_errors(
            f"{host}: {worker.locate(directive)}: worker {name} would get its new {directive} before {use['instance']} "
            f"has restarted with it. Take the value from computed.tomcat_workers in the template, {_ACCEPT}"
            for directive, is_right in fits.items()
            if not is_right
        )


def _has_only_new_address(worker: Worker, state: InstanceState, target: InstanceState) -> bool:
    return worker.endpoint[0] == target["address"] != state["address"] and not is_wildcard(state["address"])
