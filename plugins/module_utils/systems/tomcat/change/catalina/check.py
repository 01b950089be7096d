# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the role relies on in the rendered files of instances. Each message starts with file and line."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from .....pipeline.errors import ValidationError
from .....pipeline.rendered_files import RenderedFile, format_location
from ...config.catalina import parser
from ...config.catalina.types import InstanceConfig, TomcatConfig, TomcatInstance
from ...config.ports import is_wildcard


@dataclass(frozen=True)
class ParsedInstance:
    """An instance with its parsed server.xml."""

    instance: TomcatInstance
    config: InstanceConfig
    server: parser.Server

    def locate(self, line: int) -> str:
        """Return host, instance, file and line, as the start of a message."""
        return f"{self.instance['id']}: {format_location(self.config['server_xml'], line)}"


def parse_instance(instance: TomcatInstance, config: InstanceConfig) -> ParsedInstance:
    """Parse the rendered server.xml of an instance. Raises ValidationError."""
    try:
        server = parser.parse_server(config["server_xml"]["text"], config["environment"]["text"])
    except parser.ParseError as error:
        raise ValidationError(
            f"{instance['id']}: {format_location(config['server_xml'], error.line)}: {error}"
        ) from None
    return ParsedInstance(instance, config, server)


def check_server(parsed: ParsedInstance, is_cluster_enabled: bool) -> list[str]:
    """Return what a server.xml lacks for balancers, firewall and health check."""
    server = parsed.server
    instance = parsed.instance
    connector = parsed.locate(server.connector_line)
    engine = parsed.locate(server.engine_line)
    errors = []
    if server.port != instance["ports"]["ajp"]:
        errors.append(
            f"{connector}: the AJP port is {server.port}, but balancers and firewall use {instance['ports']['ajp']}. "
            "Write computed.instance.ports.ajp, or set the same port in tomcat_ports"
        )
    if server.address != instance["address"] and not is_wildcard(server.address):
        errors.append(
            f"{connector}: the AJP address {server.address} is not where balancers connect, {instance['address']}. "
            "Write computed.instance.address, or set the same address in tomcat_address"
        )
    if is_cluster_enabled and not server.replication:
        errors.append(
            f"{engine}: there is no <Cluster>, so sessions are not replicated. Add one, or set tomcat_cluster_enabled "
            "to false"
        )
    errors += [
        f"{parsed.locate(line)}: sessions are received on port {listener.port}, but peers and firewall use "
        f"{instance['ports']['cluster']}. Write computed.instance.ports.cluster, or set the same port in tomcat_ports"
        for listener, line in server.listeners
        if listener.kind == "cluster" and listener.port != instance["ports"]["cluster"]
    ]
    return errors


def check_start_order(parsed: ParsedInstance) -> list[str]:
    """Return a warning if server.xml lacks the context that delays applications until the peers list this Tomcat."""
    document = parsed.server.document
    if document.root.find(".//Context[@path='/.steadfast']") is not None:
        return []
    return [
        f"{parsed.locate(document.lines[cluster])}: an application may start before the peers list this Tomcat, and "
        'then lacks sessions. Copy <Context path="/.steadfast"> from the server.xml.j2 of the role'
        for cluster in document.root.iter("Cluster")
    ]


def check_across_instances(instances: Mapping[str, ParsedInstance]) -> list[str]:
    """Return an error for each route and each port that is not unique."""
    errors = []
    route_owners: dict[str, str] = {}
    port_owners: dict[tuple[str, int], str] = {}
    for parsed in instances.values():
        server = parsed.server
        where = parsed.locate(parsed.server.engine_line)
        if not server.route:
            errors.append(f'{where}: <Engine> has no jvmRoute. Write jvmRoute="{parsed.instance["route"]}"')
        elif route_owners.setdefault(server.route, where) != where:
            errors.append(f"{where}: the route {server.route} is also in {route_owners[server.route]}. Change one")
        for listener, line in server.listeners:
            key = (parsed.instance["host"], listener.port)
            where = parsed.locate(line)
            if key in port_owners:
                errors.append(f"{where}: the port {listener.port} is also in {port_owners[key]}. Change one")
            port_owners[key] = where
    return errors


def check_host_files(config: TomcatConfig) -> list[str]:
    """Return the errors in the unit, the environment files and the context files of a host."""
    errors = []
    for name, instance in config["instances"].items():
        errors += _check_unit(config["unit"], name, instance["environment"]["path"])
        errors += _check_environment(instance["environment"], instance["home"], instance["base"])
        for application, file in instance["contexts"].items():
            errors += _check_context(file, config["installation"]["archives"][application]["deployed"])
    return errors


def _check_unit(file: RenderedFile, instance_name: str, environment_path: str) -> list[str]:
    paths = re.findall(r"(?m)^[ \t]*EnvironmentFile[ \t]*=[ \t]*-?(\S+)", file["text"])
    if environment_path in (path.replace("%i", instance_name) for path in paths):
        return []
    return [
        f"{format_location(file)}: it does not read {environment_path}, which has the directories and the checksum of "
        "the instance. Add EnvironmentFile={{ tomcat_base_dir }}/%i/conf/environment"
    ]


def _check_environment(file: RenderedFile, home: str, base: str) -> list[str]:
    environment = parser.parse_environment(file["text"])
    errors = []
    for name, path in (("CATALINA_HOME", home), ("CATALINA_BASE", base)):
        assignment = environment.get(name, parser.Assignment("", 0))
        if assignment.value != path:
            errors.append(f"{format_location(file, assignment.line)}: {name} must be {path}")
    options = parser.get_java_options(environment)
    line = next((environment[name].line for name in ("CATALINA_OPTS", "JAVA_OPTS") if name in environment), 0)
    for option in ("-Xms", "-Xmx"):
        if len(sizes := set(re.findall(rf"{option}\S+", options))) > 1:
            errors.append(
                f"{format_location(file, line)}: the heap is set twice: {' and '.join(sorted(sizes))}. Set it once, "
                "in tomcat_java_options"
            )
    if "-DjvmRoute=" in options:
        errors.append(
            f"{format_location(file, line)}: -DjvmRoute has no effect. Remove it, and set route in tomcat_instances"
        )
    return errors


def _check_context(file: RenderedFile, archive: str) -> list[str]:
    try:
        document = parser.parse_xml(file["text"])
    except parser.ParseError as error:
        return [f"{format_location(file, error.line)}: {error}"]
    if document.root.tag == "Context" and document.root.get("docBase") == archive:
        return []
    return [
        f"{format_location(file, document.lines[document.root])}: it does not deploy the archive {archive}. Write "
        "<Context> with computed.archive as its docBase"
    ]
