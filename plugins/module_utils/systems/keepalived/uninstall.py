# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role keepalived brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ...uninstall.types import Footprint
from .types import Config, Params


class _Variables(TypedDict):
    instances: list[dict[str, list[dict[str, str]]]]
    maintenance_file: str


def describe_footprint(variables: _Variables, params: Params, _config: Optional[Config]) -> Footprint:
    """Return the footprint."""
    unit, account = f"{params['service_name']}.service", params["script_user"].split()
    return Footprint(
        units=[unit],
        last_units=["steadfast-keepalived-restart@*.path"],
        addresses=[
            entry["ip"]
            for instance in variables["instances"]
            for entry in (*instance.get("addresses", ()), *instance.get("excluded_addresses", ()))
        ],
        paths=[
            f"{params['unit_dir']}/{unit}.d/steadfast.conf",
            f"{params['unit_dir']}/steadfast-keepalived-restart@.*",
            f"{params['script_dir']}/steadfast-*",
            params["sysctl_path"],
            params["tmpfiles_path"],
            params["runtime_dir"],
            *filter(None, [variables["maintenance_file"]]),
        ],
        secrets=[f"{params['config_dir']}/keepalived.conf"],
        kernel_settings=[
            *(f"/proc/sys/{name.replace('.', '/')}" for name in params["sysctl"]),
            # The daemon sets it, and takes it back only at a clean stop.
            "/proc/sys/net/ipv4/conf/*/promote_secondaries",
        ],
        users=account[:1],
        groups=account[-1:],
        packages=params["packages"],
    )
