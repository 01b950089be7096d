# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares this node with its rendered files, and lets the real server test them. Changes nothing."""

from __future__ import annotations

import os
import pwd
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from ....host.accounts import find_account, run_as
from ....host.files import diff_entries, diff_texts, find_differing, read_text
from ....host.inspection import Inspector
from ....host.packages import read_versions
from ....host.process import Run
from ....pipeline.errors import ValidationError
from ....pipeline.types import Unmet
from ....uninstall.record import read_record
from ..config.desired import parse_desired_topology
from ..read.arguments import build_credentials
from ..read.discovery import read_views
from ..read.found import FoundInstance, find_foreign
from ..read.local import is_unit_enabled, list_ports
from ..read.report import build_report
from ..read.resp import CommandError
from ..rules.checks import describe_majority
from ..types import InstanceConfig, NodeConfig, Preview, Server, Validation
from .instance.adoption import validate_adoption
from .instance.sandbox import ConfigRejected
from .instance.snapshot import check_program
from .instance.validate import InstanceResult, describe_start, validate_instance
from .topology.planner import plan_goal
from .topology.reconcile import GOSSIP_SECONDS, add_steps, create_empty_preview, find_connection_errors, preview_changes

#: A diff hides what follows these words in redis.conf. Only the start has to fit, in case of a typing error.
_SECRET_DIRECTIVES = (r"masterau\w*", r"primaryau\w*", r"requirep\w*", "rename-command", r"[\w-]*-pass\w*", "user")
#: passwords and their hashes in an ACL file
_ACL_SECRET = re.compile(r"(?<=[ \t][><#!])\S+")


def validate_node(run: Run, config: NodeConfig) -> Validation:
    """Test the rendered files on this node. Return errors, diffs and the action for each instance. Raises OSError."""
    validation = Validation(
        errors=[],
        findings=[],
        unmet=[],
        warnings=[],
        is_pending=False,
        diffs=[],
        is_installed=True,
        server="",
        support_files=[],
        is_package_unit_enabled=False,
        disables_package_unit=False,
        writes_password=False,
        instances={},
        preview=create_empty_preview(),
    )
    if config["manages_instances"]:
        _validate_node_files(run, config, validation)
        _validate_instances(run, config, validation)
    if config["is_coordinator"] and config["connection"]["nodes"] and not validation["errors"]:
        validation["preview"] = preview_topology(config)
    validation["is_pending"] = bool(
        any(instance["action"] != "none" for instance in validation["instances"].values())
        or validation["support_files"]
        or validation["disables_package_unit"]
        or validation["writes_password"]
        or validation["preview"]["steps"]
    )
    return validation


def is_server_installed(run: Run, server: Server) -> bool:
    """Return whether program and user exist, and the package has the wanted version."""
    if not os.access(server["binary"], os.X_OK):
        return False
    try:
        pwd.getpwnam(server["user"])
    except KeyError:
        return False
    return not (server["package"] and server["version"]) or server["version"] in read_versions(run, server["package"])


def _read_version(run: Run, server: Server) -> str:
    """The program of an adopted cluster may belong to its user. Raises OSError."""
    account = find_account(server["user"])
    check_program(account, server["binary"])
    return run_as(run, account)(["timeout", "--signal=KILL", "30", server["binary"], "--version"])[1]


def check_version(server: str) -> list[str]:
    """Return an error for a server such as 'redis 6.2.7'. It lacks cluster-port, and the directory of the AOF."""
    major = server.partition(" ")[2].partition(".")[0]
    if not major.isdigit() or int(major) >= 7:
        return []
    return [
        f"{server} is too old: the role needs 7.0 or newer. "
        "Install a newer package, or set redis_cluster_flavour: valkey or redis_cluster_source"
    ]


def preview_topology(config: NodeConfig) -> Preview:
    """Return what is wrong with the cluster, and what the module redis_cluster would do."""
    goal = config["goal"]
    preview = create_empty_preview()
    desired = parse_desired_topology(config["connection"], goal)
    # The firewall may still drop packets for a new instance, so those that are known to be stopped are not asked.
    instances = [replace(instance, is_stopped=instance.name in config["stopped"]) for instance in desired.instances]
    desired = replace(desired, instances=tuple(instances))
    # A run that leaves the instances alone logs in as its tasks do: with the password file.
    uses_file = not config["manages_instances"] and os.path.exists(config["password_file"])
    credentials = build_credentials(config["connection"], None if uses_file else config["passwords"][0])
    # These may answer once this run has given them their password, address or certificate.
    preview["cluster_problems"] = find_connection_errors(read_views(instances, credentials), absent_is_fine=True)
    if preview["cluster_problems"]:
        return preview

    report, topology = build_report(desired, credentials, check_majority=False)
    if goal["state"] == "present":
        preview = preview_changes(desired, credentials, GOSSIP_SECONDS)
    elif goal["state"] in ("balanced", "spread", "failover"):
        try:
            plan = plan_goal(desired, topology, goal)
            add_steps(preview, plan, topology, credentials)
            preview["warnings"] += plan.risks
        except ValidationError as error:
            preview["errors"] = error.messages
    preview["cluster_problems"] = report["problems"]
    preview["lacks_successor"] = not all(
        any(replica.link_up and replica.may_be_master for replica in topology.list_replicas(master.id))
        for master in topology.list_serving_masters()
        if master.instance
    )
    if goal["state"] in ("present", "balanced"):
        preview["majority"] = describe_majority(desired, topology)
    return preview


def _validate_node_files(run: Run, config: NodeConfig, validation: Validation) -> None:
    """Record in ``validation`` whether the server is installed, which files differ, and conflicts on the node."""
    server = config["server"]
    validation["is_installed"] = is_server_installed(run, server)
    output = _read_version(run, server) if validation["is_installed"] else f"v={server['version']}"
    validation["server"] = " ".join([server["flavour"], *re.findall(r"v=(?:\d+:)?([\d.]+)", output)])
    validation["errors"] += check_version(validation["server"])
    validation["support_files"] = find_differing(config["support_files"])
    has_password = read_text(config["password_file"]) == f"{config['passwords'][0]}\n"
    # A node whose instances have left does not get it back.
    validation["writes_password"] = bool(config["instances"]) and not has_password
    text_files = [entry for entry in config["support_files"] if not entry.get("is_base64")]
    validation["diffs"] = [diff for diff in (*diff_entries(text_files), *diff_instance_files(config)) if diff]

    units = "".join(instance["unit"]["text"] for instance in config["instances"])
    validation["errors"] += [
        f"the units need {python} for their start guard. Install the package python3"
        for python in sorted(set(re.findall(r"(?m)^ExecStartPre=(/\S+) .*/guard\.py ", units)))
        if not os.access(python, os.X_OK)
    ]

    is_enabled = is_unit_enabled(config["layout"], server["package_unit"])
    is_new = not list_ports(config["layout"])
    is_active = (is_enabled or is_new) and run(["systemctl", "is-active", server["package_unit"]])[0] == 0
    validation["is_package_unit_enabled"] = is_enabled
    validation["disables_package_unit"] = is_enabled and not is_active and must_disable_package_unit(config, is_new)
    if is_new and is_active and not config["foreign_ports"]:
        validation["errors"].append(
            f"{server['package_unit']} runs here, with data that this role does not manage. "
            "Stop and disable it, or run the cluster on another machine"
        )


def must_disable_package_unit(config: NodeConfig, is_new: bool) -> bool:
    """Return whether it would take the port of an instance at boot, or has come with an interrupted first run.

    Otherwise it is the user's server, which is only stopped.
    """
    package = config["server"]["package_unit"].removesuffix(".service")
    flavour = package.removesuffix("-server")
    ports = re.findall(r"(?mi)^[ \t]*port\s+(\d+)", read_text(f"/etc/{flavour}/{flavour}.conf")) or ["6379"]
    if any(instance["port"] == int(ports[-1]) for instance in config["instances"]):
        return True
    record = read_record()
    return is_new and package in record.requested_packages and package not in record.foreign_packages


def _validate_foreign(
    run: Run, config: NodeConfig, instance: InstanceConfig, foreign: Mapping[int, FoundInstance]
) -> InstanceResult:
    port = instance["port"]
    try:
        result = validate_adoption(run, config, instance, foreign[port])
    except (ConfigRejected, CommandError, OSError) as error:
        result = InstanceResult(describe_start(foreign[port].config), [str(error)])
    result.errors = [f"instance {port} cannot be taken over: {error}" for error in result.errors]
    result.warnings = [f"instance {port}: {'; '.join(result.warnings)}"] if result.warnings else []
    return result


def _validate_instances(run: Run, config: NodeConfig, validation: Validation) -> None:
    ports = config["foreign_ports"]
    foreign = find_foreign(Inspector(run), config["layout"], ports, [config["server"]["user"]]) if ports else {}
    for instance in config["instances"]:
        if instance["port"] in foreign:
            result = _validate_foreign(run, config, instance, foreign)
        else:
            result = validate_instance(config, instance, is_installed=validation["is_installed"])
        validation["instances"][str(instance["port"])] = result.validation
        validation["errors"] += result.errors
        validation["warnings"] += result.warnings
        validation["unmet"] += [
            Unmet(
                prerequisites=["network"],
                message=f"this node has no address {address}. Correct redis_cluster_address or redis_cluster_bind",
            )
            for address in result.missing_addresses
        ]


def diff_instance_files(config: NodeConfig) -> Iterator[str]:
    """Yield a diff for each file of each instance, without secrets. It is empty for a file that stays."""
    for instance in config["instances"]:
        conf = instance["config"]
        acl = instance["acl"]
        unit = instance["unit"]
        yield diff_texts(conf["path"], read_text(conf["path"]), conf["content"], _SECRET_DIRECTIVES)
        yield _ACL_SECRET.sub("***", diff_texts(acl["path"], read_text(acl["path"]), acl["content"]))
        yield diff_texts(unit["path"], read_text(unit["path"]), unit["content"])
