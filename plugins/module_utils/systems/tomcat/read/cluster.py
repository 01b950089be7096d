# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the controller concludes from the states of the nodes, their variables and their rendered files."""

from __future__ import annotations

import contextlib
import hashlib
import ipaddress
from collections.abc import Mapping
from functools import partial

from ....parsing.text import encode_text
from ....pipeline.rendered_files import format_location
from ..config.catalina import parser
from ..config.catalina.types import InstanceConfig, TomcatParams
from ..config.catalina.war import add_context_needs, to_context_path
from ..config.facts import BalancerFacts, Files, TomcatFiles
from ..config.mod_jk.parser import parse_rendered
from ..config.mod_jk.types import BalancerFiles
from ..config.states import collect_instances
from ..rules.cluster import TomcatMember
from ..types import Config, Params, State, Validation
from . import files
from .members import describe_files


def list_planned_members(params: Params, config: Config, validation: Validation) -> list[TomcatMember]:
    """Return the daemons of a host with their rendered files."""
    members = []
    if config["tomcat"] and params["tomcat"]:
        for name, instance in config["tomcat"]["instances"].items():
            address = config["expected"]["tomcats"][f"{params['host']}/{name}"]["address"]
            # The check of the rendered files reports a ParseError with file and line.
            with contextlib.suppress(parser.ParseError):
                tomcat = _describe_rendered_tomcat(params["tomcat"], instance, address, validation)
                tomcat["name"] = name
                tomcat["has_all_applications"] = not params["former_units"]
                members.append(describe_files(Files(tomcat=tomcat, balancer=None), name))
    if config["balancer"]:
        balancer = describe_rendered_balancer(config["balancer"]["steps"][0], config["balancer"]["instances"])
        members.append(describe_files(Files(tomcat=None, balancer=balancer), "mod_jk" if members else ""))
    return members


def _describe_rendered_tomcat(
    params: TomcatParams, instance: InstanceConfig, address: str, validation: Validation
) -> TomcatFiles:
    environment = instance["environment"]["text"]
    server = parser.parse_server(instance["server_xml"]["text"], environment)
    lacking = [entry["name"] for entry in params["settings"]["applications"] if entry["is_distributable"] is False]
    applications = {
        to_context_path(name): f"{name}.war" if name in (*lacking, *validation["not_replicated"]) else ""
        for name in instance["contexts"]
    }
    tomcat = files.describe_tomcat(
        server,
        partial(format_location, instance["server_xml"]),
        parser.get_java_options(parser.parse_environment(environment)),
        applications,
        files.Surroundings([address], [], _resolve_without_node, _digest),
    )
    for entry in params["settings"]["applications"]:
        name = entry["name"]
        if name in instance["contexts"] and (needs := entry["needs"] or validation["needs"].get(name)):
            context = parser.parse_xml(instance["contexts"][name]["text"]).root
            tomcat["needs"][to_context_path(name)] = add_context_needs(needs, context)
    return {**tomcat, "archives": {name: params["archives"][name]["sha256"] for name in instance["contexts"]}}


def describe_rendered_balancer(rendered: BalancerFiles, instances: Mapping[str, str]) -> BalancerFacts:
    """Return the facts of a balancer in one step of a change. ``instances``: worker -> the Tomcat behind it."""
    surroundings = files.Surroundings([], [], _resolve_without_node, _digest)
    return files.describe_balancer(
        parse_rendered(rendered), format_location(rendered["workers"]), instances, surroundings
    )


def _resolve_without_node(name: str) -> list[str]:
    try:
        return [str(ipaddress.ip_address("127.0.0.1" if name == "localhost" else name))]
    except ValueError:
        return []


def _digest(secret: str) -> str:
    return secret and hashlib.sha256(encode_text(secret)).hexdigest()


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return which applications are served, and by whom."""
    instances = collect_instances(states)
    paths = sorted({f"{path}/" for instance in instances.values() for path in instance["serves"]})
    parts = {
        "Applications": paths or ["none checked"],
        "Tomcats": list(instances),
        "Balancers": [host for host, state in states.items() if state["balancer"] and state["balancer"]["running"]],
    }
    return " ".join(f"{title}: {', '.join(names) or 'none'}." for title, names in parts.items())
