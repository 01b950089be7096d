# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role redis_cluster brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....host.directories import DirectoryNeed, require_trusted
from ....uninstall.types import RETURN_NOTE, Footprint
from ..config.entries import (
    CONFIG_DIR_ENTRIES,
    COPY_SUFFIX,
    DATA_DIR_ENTRIES,
    DISCARDED_DIR,
    DISCARDED_FILES,
    HANDOVER_PROGRAM,
    ROLLBACK_DIRS,
    list_instance_entries,
)
from ..types import NodeConfig, Params

_HUGE_PAGES = "/sys/kernel/mm/transparent_hugepage/enabled"


class _Variables(TypedDict):
    instances: list[dict[str, int]]
    source_prefix: str
    transparent_hugepages: str


def describe_footprint(variables: _Variables, params: Params, config: Optional[NodeConfig]) -> Footprint:
    """Return the footprint."""
    layout = params["layout"]
    config_dir = params["config_dir"]
    data_dir = params["data_dir"]
    ports = [instance["port"] for instance in variables["instances"]]
    units = [f"{layout['service_name']}{kind}@{port}.service" for kind in ("-watch", "") for port in ports]
    build = f"{params['flavour']}-{params['source'].get('version')}"
    build_dir = f"/usr/local/src/steadfast-{build}"
    program_dir = f"{variables['source_prefix']}/{build}"
    texts = {instance["port"]: instance["config"]["text"] for instance in config["instances"]} if config else {}
    entries = {f"{data_dir}/{port}": list_instance_entries(texts.get(port, "")) for port in ports}
    needs = _list_needs(params, entries)
    data = {
        **entries,
        **{path + COPY_SUFFIX: names for path, names in entries.items()},
        **{f"{data_dir}/{name}": [str(port) for port in ports] for name in ROLLBACK_DIRS},
        f"{data_dir}/{DISCARDED_DIR}": [DISCARDED_FILES],
    }
    source_dirs = []
    if params["source"]:
        source_dirs = [build_dir, program_dir]
        needs += require_trusted(redis_cluster_source=build_dir, redis_cluster_source_prefix=program_dir)
    return Footprint(
        units=units,
        paths=[
            *(f"{layout['unit_dir']}/{unit}" for unit in units),
            *source_dirs,
            *(f"{config_dir}/{port}.json" for port in ports),
            *(f"{config_dir}/{name}" for name in ("guard.py", HANDOVER_PROGRAM)),
            params["tmpfiles_path"],
        ],
        directories=[layout["runtime_dir"]],
        secrets=[
            f"{config_dir}/password",
            f"{config_dir}/rotation",
            *(f"{config_dir}/{port}.{end}" for port in ports for end in ("conf", "acl")),
            # CONFIG REWRITE puts the password there.
            *(f"{data_dir}/{port}/redis.conf" for port in ports),
        ],
        package_data=[f"{parent}/{params['flavour']}" for parent in ("/var/lib", "/etc", "/var/log")],
        data=list(data),
        data_entries=[f"{path}/{name}" for path, names in data.items() for name in names],
        needs=needs,
        kernel_settings=[] if variables["transparent_hugepages"] == "unmanaged" else [_HUGE_PAGES],
        notes=[RETURN_NOTE] if params["replace_config"] else [],
        users=[params["service_user"], params["flavour"]],
        groups=[params["service_user"], params["flavour"]],
    )


def _list_needs(params: Params, entries: dict[str, list[str]]) -> list[DirectoryNeed]:
    user = params["service_user"]
    needs = require_trusted(
        redis_cluster_config_dir=params["config_dir"], redis_cluster_unit_dir=params["layout"]["unit_dir"]
    )
    for variable, path, names in (
        ("redis_cluster_config_dir", params["config_dir"], CONFIG_DIR_ENTRIES),
        ("redis_cluster_data_dir", params["data_dir"], DATA_DIR_ENTRIES),
    ):
        needs.append(DirectoryNeed(variable=variable, path=path, kind="readable", entries=names, owner=user))
    for path, names in entries.items():
        needs.append(
            DirectoryNeed(variable="redis_cluster_data_dir", path=path, kind="writable", entries=names, owner=user)
        )
    return needs
