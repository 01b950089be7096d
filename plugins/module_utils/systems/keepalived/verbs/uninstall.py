# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role keepalived brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....host.directories import DirectoryNeed, require_trusted
from ....uninstall.types import Footprint
from ..programs.records import RESULTS_DIR
from ..types import Config, Params

_RUNTIME_ENTRIES = ("*.tried", "*.restart")


class _Variables(TypedDict):
    instances: list[dict[str, list[dict[str, str]]]]
    maintenance_file: str


def describe_footprint(variables: _Variables, params: Params, _config: Optional[Config]) -> Footprint:
    """Return the footprint."""
    unit = f"{params['service_name']}.service"
    account = params["script_user"].split()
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
            RESULTS_DIR,
            params["sysctl_path"],
            params["tmpfiles_path"],
            *(f"{params['runtime_dir']}/{name}" for name in _RUNTIME_ENTRIES),
            *filter(None, [variables["maintenance_file"]]),
        ],
        secrets=[f"{params['config_dir']}/keepalived.conf"],
        kernel_settings=[
            *(f"/proc/sys/{name.replace('.', '/')}" for name in params["sysctl"]),
            # The daemon sets it, and takes it back only at a clean stop.
            "/proc/sys/net/ipv4/conf/*/promote_secondaries",
        ],
        needs=[
            *require_trusted(
                keepalived_config_dir=params["config_dir"],
                keepalived_script_dir=params["script_dir"],
                keepalived_unit_dir=params["unit_dir"],
            ),
            DirectoryNeed(
                variable="keepalived_script_dir",
                path=params["script_dir"],
                kind="readable",
                entries=["steadfast-*"],
                owner=account[0],
            ),
            # systemd-tmpfiles sets these at each boot.
            DirectoryNeed(
                variable="keepalived_runtime_dir",
                path=params["runtime_dir"],
                kind="exact",
                entries=_RUNTIME_ENTRIES,
                owner=account[0],
                group=account[-1],
                mode="0755",
            ),
        ],
        users=account[:1],
        groups=account[-1:],
        packages=params["packages"],
    )
