# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes the instances of a host for the rules, as their rendered files have them. Pure."""

from __future__ import annotations

import contextlib
from functools import partial
from typing import Optional

from ....pipeline.rendered_files import format_location
from ..config.acl import hash_password, parse_acl
from ..config.desired import parse_desired_topology
from ..config.facts import Design, Files, Place
from ..config.module_options import Connection
from ..config.parser import IncludeReader, parse_config
from ..config.unit import parse_service
from ..read.members import describe_member
from ..rules.exposure import list_exposures
from ..rules.files import convert_error, describe_files, describe_users, judge_files
from ..rules.shards import RedisMember
from ..types import InstanceConfig, NodeConfig, Params, Validation


def list_planned_members(params: Params, node: NodeConfig, validation: Validation) -> list[RedisMember]:
    """Return the instances of a host. Only its node can read what their files include."""
    members: list[RedisMember] = []
    for instance in node["instances"]:
        port = str(instance["port"])
        validated = validation["instances"].get(port)
        files = (validated["files"] if validated else None) or describe_rendered(node, instance)
        logins = describe_users(instance["acl"]["text"].splitlines(), hash_password)
        design = _describe_design(node["connection"]) if node["connection"]["nodes"] and not members else None
        member = describe_member(port, {**files, "logins": logins, "design": design})
        member.sysctl = params["sysctl"]
        members.append(member)
    return members


def describe_rendered(
    node: NodeConfig, instance: InstanceConfig, read_include: Optional[IncludeReader] = None
) -> Files:
    """Return what the rendered files of an instance say."""
    config = parse_config(instance["config"]["text"], instance["config"]["path"], read_include)
    acl = parse_acl(instance["acl"]["text"], instance["acl"]["path"])
    service = parse_service(instance["unit"]["text"], instance["port"], instance["unit"]["path"])
    locate = partial(locate_rendered, instance)
    files = describe_files(config, locate, {})
    findings = judge_files(config, service, locate, node["address"], starts_at_boot=node["enabled"])
    findings += [convert_error("config-invalid", error, locate) for error in acl.errors]
    files["findings"] = [finding.to_data() for finding in findings]
    with contextlib.suppress(ValueError):  # The role refuses a port that is no number.
        files["exposures"] = list_exposures(config, acl)
    return files


def locate_rendered(instance: InstanceConfig, path: str, line: int) -> str:
    """Return file and line for a message. A file that is not rendered is one that the template includes."""
    for file in (instance["config"], instance["acl"], instance["unit"]):
        if file["path"] == path:
            return format_location(file, line)
    return f"{path}:{line} (included by {instance['config']['template']})"


def _describe_design(connection: Connection) -> Design:
    desired = parse_desired_topology(connection)
    places = {
        instance.name: Place(
            machine="" if instance.machine == instance.name.rpartition(":")[0] else instance.machine,
            may_be_master=instance.may_be_master,
        )
        for instance in desired.instances
    }
    return Design(masters=desired.masters, replicas=desired.replicas, places=places)
