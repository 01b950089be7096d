# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role redis_cluster brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ...uninstall.types import RETURN_NOTE, Footprint
from .types import NodeConfig, Params

_HUGE_PAGES = "/sys/kernel/mm/transparent_hugepage/enabled"


class _Variables(TypedDict):
    instances: list[dict[str, int]]
    source_prefix: str
    transparent_hugepages: str


def describe_footprint(variables: _Variables, params: Params, _config: Optional[NodeConfig]) -> Footprint:
    """Return the footprint."""
    layout, config_dir, data_dir = params["layout"], params["config_dir"], params["data_dir"]
    ports = [instance["port"] for instance in variables["instances"]]
    units = [f"{layout['service_name']}@{port}.service" for port in ports]
    build = f"{params['flavour']}-{params['source'].get('version')}"
    return Footprint(
        units=units,
        paths=[
            *(f"{layout['unit_dir']}/{unit}" for unit in units),
            *(f"{parent}/{build}" for parent in ("/usr/local/src", variables["source_prefix"]) if params["source"]),
            f"{config_dir}/guard.py",
            params["tmpfiles_path"],
        ],
        directories=[layout["runtime_dir"]],
        secrets=[
            f"{config_dir}/password",
            f"{config_dir}/rotation",
            *(f"{config_dir}/{port}.*" for port in ports),
            # CONFIG REWRITE puts the password there.
            *(f"{data_dir}/{port}/redis.conf" for port in ports),
        ],
        data=[*(f"{data_dir}/{port}" for port in ports), f"{data_dir}/before-2*"],
        kernel_settings=[] if variables["transparent_hugepages"] == "unmanaged" else [_HUGE_PAGES],
        notes=[RETURN_NOTE] if params["replace_config"] else [],
        users=[params["service_user"], params["flavour"]],
        groups=[params["service_user"], params["flavour"]],
    )
