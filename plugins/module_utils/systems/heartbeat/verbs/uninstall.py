# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role heartbeat brings to a node, for the verb uninstall."""

from __future__ import annotations

import os
from typing import Optional, TypedDict, Union

from ....host.directories import require_trusted
from ....uninstall.types import Footprint, describe_stopped_services
from ..types import Config, Params


class _Group(TypedDict, total=False):
    addresses: list[dict[str, str]]
    services: list[Union[str, dict[str, str]]]


class _Variables(TypedDict):
    vip_groups: list[_Group]


def describe_footprint(variables: _Variables, params: Params, _config: Optional[Config]) -> Footprint:
    """Return the footprint. The module cluster_uninstall itself puts the tools of Linux-HA back."""
    config_dir = params["config_dir"]
    metrics_dir = params["metrics_textfile_directory"]
    units = [f"{params['service_name']}{suffix}.service" for suffix in ("-metrics", "")]
    services = [service for group in variables["vip_groups"] for service in group.get("services", ())]
    writes_config = not params["keep_config"]
    return Footprint(
        units=units,
        addresses=[entry["ip"] for group in variables["vip_groups"] for entry in group.get("addresses", ())],
        paths=[
            *(f"{params['unit_dir']}/{unit}" for unit in units),
            *(f"{config_dir}/{name}" for name in ("haresources", "nodeinfo") if writes_config),
            *(path for hook in params["hooks"] for path in hook["path"]),
            *([f"{metrics_dir}/heartbeat.prom"] if metrics_dir else []),
            params["zipapp_path"],
            params["hbctl_path"],
            "/var/lib/heartbeat",
            "/var/lib/heartbeat/*.json",
            "/var/lib/heartbeat/bytecode",
        ],
        directories=[f"{config_dir}/{name}" for name in ("resource.d", "notify.d", "notify")],
        secrets=[
            # ha.cf has the passwords of fence devices.
            *(f"{config_dir}/{name}" for name in ("authkeys", "ha.cf") if writes_config),
            *(path for file in params["hook_files"] for path in file["path"]),
        ],
        foreign_secrets=[f"{config_dir}/authkeys"],
        needs=require_trusted(
            heartbeat_config_dir=config_dir,
            heartbeat_unit_dir=params["unit_dir"],
            heartbeat_zipapp_path=os.path.dirname(params["zipapp_path"]),
            heartbeat_hbctl_path=os.path.dirname(params["hbctl_path"]),
        ),
        users=[params["user"]],
        groups=[params["client_group"]],
        notes=[describe_stopped_services([item if isinstance(item, str) else item["name"] for item in services])],
    )
