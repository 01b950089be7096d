# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the files of one host, and collects what the node needs to validate and apply them."""

from __future__ import annotations

import json
from pathlib import Path
from typing import TypedDict

from ....host.files import FileEntry
from ....host.packages import OsFamily, pin_version
from ....host.systemd import add_revision
from ....pipeline.render.program_files import describe_zipapp
from ....pipeline.render.templates import NoValues, Render, Template
from ....pipeline.types import Host
from ..programs import guard
from ..types import InstanceConfig, NodeConfig, Params, Server, State, Values
from . import memory
from .desired import BUS_OFFSET
from .entries import CONFIG_DIR_ENTRIES, DATA_DIR_ENTRIES, HANDOVER_MODULE, HANDOVER_PROGRAM
from .params import get_client_port
from .parser import parse_config
from .unit import BOOT_MARKS


class InstanceValues(TypedDict):
    """``computed`` in the templates of an instance."""

    #: the port of the instance, as in `redis_cluster_instances`
    port: int
    #: `redis_cluster_password`; without it, the password that the members have, or a new one
    password: str
    #: the other valid passwords: `redis_cluster_former_passwords`, and those of a rotation until `ha_revoke`
    other_passwords: list[str]
    #: the instance's share of the memory of the node in bytes, by `redis_cluster_memory_percent`
    maxmemory: int
    #: whether SELinux is enforcing or permissive
    has_selinux: bool


ROLE = "redis_cluster"
CONFIG = Template(ROLE, "redis.conf.j2", InstanceValues, "redis_cluster_config_template")
ACL = Template(ROLE, "users.acl.j2", InstanceValues, "redis_cluster_acl_template", comment_style="none")
UNIT = Template(ROLE, "steadfast-redis@.service.j2", InstanceValues, "redis_cluster_unit_template", is_parsed=False)
WATCH_UNIT = Template(ROLE, "steadfast-redis-watch@.service.j2", NoValues, is_parsed=False)
TMPFILES = Template(ROLE, "tmpfiles.conf.j2", NoValues, "redis_cluster_tmpfiles_template", is_parsed=False)

RedisHost = Host[Params, State, Values]


def render_config(host: RedisHost, render: Render) -> NodeConfig:
    """Return the files of all instances of a host. Raises ValidationError if a template fails."""
    params = host.params
    values = host.values
    instances = [_render_instance(host, render, instance["port"]) for instance in params["instances"]]
    tmpfiles = render(TMPFILES, NoValues(), params["tmpfiles_path"])
    renamed = parse_config(instances[0]["config"]["text"]).renamed_commands if instances else {}
    return NodeConfig(
        instances=instances,
        server=_describe_server(params, host.state["os_family"]),
        layout=params["layout"],
        support_files=[
            FileEntry(path=[params["config_dir"]], state="directory", mode="0755", entries=CONFIG_DIR_ENTRIES),
            FileEntry(path=[params["data_dir"]], state="directory", mode="0755", entries=DATA_DIR_ENTRIES),
            FileEntry(path=[tmpfiles["path"]], content=tmpfiles["content"]),
            FileEntry(path=[f"{params['config_dir']}/guard.py"], content=Path(guard.__file__).read_text("utf-8")),
            *_render_handover_files(host, render),
        ],
        password_file=f"{params['config_dir']}/password",
        passwords=[values["password"], *_list_other_passwords(host)],
        address=params["address"],
        enabled=params["enabled"],
        manages_instances=values["manages_instances"],
        foreign_ports=[int(port) for port, state in host.state["instances"].items() if state["is_foreign"]],
        is_coordinator=params["host"] == values["coordinator"],
        coordinator=values["coordinator"],
        connection={**values["connection"], "renamed": renamed},
        goal=values["goal"],
        stopped=values["stopped"],
        left_stopped=values["left_stopped"],
        counts_keys=values["counts_keys"],
    )


def list_secrets(host: RedisHost) -> list[str]:
    """Return all passwords that a host knows."""
    params = host.params
    stored = [params["stored_password"], *params["stored_rotation"]]
    return [host.values["password"], *stored, *_list_other_passwords(host), *params["user_passwords"]]


def _list_other_passwords(host: RedisHost) -> list[str]:
    passwords = [*host.params["former_passwords"], *host.values["rotation"]]
    return [password for password in passwords if password != host.values["password"]]


def _render_handover_files(host: RedisHost, render: Render) -> list[FileEntry]:
    """Return the program, settings and unit of the watchers. The unit of each instance starts its own."""
    params = host.params
    layout = params["layout"]
    if params["mode"] != "cluster":
        return []
    files = [describe_zipapp(f"{params['config_dir']}/{HANDOVER_PROGRAM}", HANDOVER_MODULE)]
    # For each port, because the node may have instances of another cluster, too.
    for instance in params["instances"]:
        port = instance["port"]
        settings = {
            "failback_enabled": params["failback_enabled"],
            "machine": str(instance.get("machine") or params["machine"] or params["host"]),
            "may_be_master": instance.get("role") != "replica",
        }
        unit = render(WATCH_UNIT, NoValues(), f"{layout['unit_dir']}/{layout['service_name']}-watch@{port}.service")
        files.append(FileEntry(path=[f"{params['config_dir']}/{port}.json"], content=f"{json.dumps(settings)}\n"))
        files.append(FileEntry(path=[unit["path"]], content=unit["content"]))
    return files


def _render_instance(host: RedisHost, render: Render, port: int) -> InstanceConfig:
    """Render redis.conf, the ACL file and the systemd unit of one instance."""
    params = host.params
    layout = host.params["layout"]
    computed = InstanceValues(
        port=port,
        password=host.values["password"],
        other_passwords=_list_other_passwords(host),
        maxmemory=_compute_maxmemory(host),
        has_selinux=host.state["has_selinux"],
    )
    # Each instance has its own unit file, so that it can change in its own turn.
    unit = render(UNIT, computed, f"{layout['unit_dir']}/{layout['service_name']}@{port}.service")
    unit["content"] = add_revision(unit["content"]) + BOOT_MARKS[params["enabled"]]
    return InstanceConfig(
        port=port,
        config=render(CONFIG, computed, f"{params['config_dir']}/{port}.conf"),
        acl=render(ACL, computed, f"{params['config_dir']}/{port}.acl"),
        unit=unit,
        required=_list_required_directives(params, port, host.values["password"]),
    )


def _compute_maxmemory(host: RedisHost) -> int:
    """Return the default maxmemory in bytes: an instance's share of the node's memory, limited by MemoryMax."""
    total = host.state["memory"]["bytes"]
    percent = host.params["memory_percent"]
    share = memory.compute_share(total, percent, len(host.params["instances"]))
    limit = memory.parse_unit_limit(host.params["memory_max"], total)
    return min(share, memory.compute_share(limit, percent, 1)) if limit else share


def _list_required_directives(params: Params, port: int, password: str) -> dict[str, str]:
    """Return the directives by which the role and the other members find an instance, and log in."""
    required = {
        "port": str(port if params["keep_clear_port"] or not params["tls_enabled"] else 0),
        "dir": f"{params['data_dir']}/{port}",
        "aclfile": f"{params['config_dir']}/{port}.acl",
        "unixsocket": f"{params['layout']['runtime_dir']}/{port}/socket",
        "masterauth": password,
    }
    if params["tls_enabled"]:
        required.update({"tls-port": str(get_client_port(params, port)), "tls-replication": "yes"})
    if params["mode"] == "cluster":
        required.update({"cluster-enabled": "yes", "cluster-port": str(port + BUS_OFFSET)})
        required["cluster-announce-ip"] = params["address"]
        if params["tls_enabled"]:
            required["tls-cluster"] = "yes"
    return required


def _describe_server(params: Params, os_family: OsFamily) -> Server:
    """Return the program, user, version and packages of the server on this OS family."""
    flavour = params["flavour"]
    source = params["source"]
    packages = params["build_packages"] if source else params["packages"]
    return Server(
        flavour=flavour,
        binary=params["binary"],
        user=params["service_user"],
        version=source.get("version") or params["version"],
        package="" if source else packages[0],
        packages=[pin_version(name, "" if source else params["version"], os_family) for name in packages],
        package_unit=params["distribution"]["units"][flavour],
    )
