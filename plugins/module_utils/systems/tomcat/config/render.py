# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the files of one host."""

from __future__ import annotations

from collections.abc import Mapping

from ....pipeline.render.templates import Render
from ....pipeline.types import Host
from ....programs.stored import format_stored
from ..types import RECORD_FORMAT, Config, Expected, Params, State, Values
from .attributes import build_attribute_pattern
from .catalina import render as catalina
from .catalina.types import TomcatConfig, TomcatParams
from .mod_jk import render as mod_jk
from .mod_jk.types import ManualActivation, WorkerUse

TEMPLATES = (*catalina.TEMPLATES, *mod_jk.TEMPLATES)


def render_config(host: Host[Params, State, Values], render: Render) -> Config:
    """Return the files of a host, and what it has to serve with them. Raises ValidationError."""
    params = host.params
    values = host.values
    tomcat = _render_tomcat(host, params["tomcat"], render) if params["tomcat"] else None
    balancer = None
    expected_balancer = None
    if params["balancer"]:
        balancer, expected_balancer = mod_jk.render_balancer(params["balancer"], values["steps"], render)
        if state := host.state["balancer"]:
            balancer["is_stopped_by_hand"] = state["is_stopped_by_hand"]
            workers = expected_balancer["workers"]
            kept = {name: use for name, use in workers.items() if use["instance"] not in values["switched_instances"]}
            balancer["switched"] = _select_lasting_activations(state["switched"], kept)
    checks_firewall = params["tomcat"] and params["tomcat"]["firewall_check_enabled"] and not balancer
    others = [instance["id"] for instance in values["instances"] if instance["host"] != params["host"]]
    expected = Expected(
        host=params["host"],
        members=sorted(params["members"]),
        balancers=sorted(params["balancers"]),
        tomcats=values["known_tomcats"],
        instances={name: instance["pages"] for name, instance in tomcat["instances"].items()} if tomcat else {},
        peers=values["peers"],
        fixed_variables=params["tomcat"]["fixed_variables"] if params["tomcat"] else {},
        closed=others if checks_firewall else [],
        balancer=expected_balancer,
    )
    return Config(
        tomcat=tomcat,
        balancer=balancer,
        expected=expected,
        record_text=format_stored(expected, RECORD_FORMAT, indent=4, sort_keys=True),
        record_file=params["record_file"],
    )


def _select_lasting_activations(
    switched: Mapping[str, ManualActivation], workers: Mapping[str, WorkerUse]
) -> dict[str, str]:
    """Return worker -> activation for the manual activations that outlast this run.

    What an operator has switched stays so, unless the inventory now has another activation for that worker.
    """
    return {
        name: switch["activation"]
        for name, switch in switched.items()
        if name in workers and workers[name]["activation"] == switch["configured"]
    }


def _render_tomcat(host: Host[Params, State, Values], tomcat: TomcatParams, render: Render) -> TomcatConfig:
    params = host.params
    values = host.values
    unit_path = f"{params['unit_dir']}/{params['service_name']}@.service"
    unit = render(catalina.UNIT, catalina.UnitValues(home=tomcat["home"]), unit_path)
    drained_file = f"{params['record_file']}.drained"
    key = values["replication_key"]
    instances = {}
    for instance in values["instances"]:
        if instance["host"] == params["host"]:
            server_values = catalina.ServerValues(
                instance=instance,
                ajp_secret=values["secret"],
                replication_key=key,
                packet_size=values["packet_size"],
                attribute_pattern=build_attribute_pattern(values["request_attributes"]),
                members=catalina.list_members(instance, values["instances"]),
            )
            instances[instance["name"]] = catalina.render_instance(
                tomcat, server_values, unit["text"], drained_file, render
            )
    bases = [instance["base"] for instance in instances.values()]
    is_key_used = any(key in instance["server_xml"]["text"] for instance in instances.values())
    return TomcatConfig(
        user=tomcat["user"],
        service_name=params["service_name"],
        former_units=params["former_units"],
        unit=unit,
        secret=values["secret"],
        secret_file=tomcat["secret_file"],
        replication_key=key if is_key_used else "",
        key_file=tomcat["key_file"],
        installation=catalina.describe_installation(tomcat, bases),
        writable_dirs=tomcat["writable_dirs"],
        instances=instances,
        stopped_by_hand=[name for name, state in host.state["instances"].items() if state["is_stopped_by_hand"]],
    )


def list_secrets(host: Host[Params, State, Values]) -> list[str]:
    """Return the present and the new AJP secrets and keys, and the secrets of workers outside of the inventory."""
    params = host.params
    balancer = host.params["balancer"]
    secrets = [host.values["secret"], *params["declared_secrets"].values(), *params["stored_secrets"].values()]
    secrets.append(host.values["replication_key"])
    if params["tomcat"]:
        secrets.append(params["tomcat"]["stored_key"])
    if balancer:
        secrets += [entry["secret"] for entry in balancer["live_secrets"]]
        workers = [*balancer["added_workers"].values(), *balancer["worker_overrides"].values()]
        secrets += [directives.get("secret", "") for directives in workers]
    return sorted(set(filter(None, secrets)))
