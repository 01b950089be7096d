# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role pacemaker brings to a node, for the verb uninstall."""

from __future__ import annotations

from typing import Optional

from ....host.directories import require_trusted
from ....uninstall.types import Footprint, describe_stopped_services
from ..config import layout as paths
from ..config.sbd import files as sbd_files
from ..config.sbd.types import UNIT as SBD_UNIT
from ..config.units import list_declared_units
from ..types import Config, Params

_QNETD_NOTE = "qnetd is removed, too, if the role has installed it and it serves no other cluster"
_SBD_NOTE = "the disks of SBD keep their header"


def describe_footprint(_variables: object, params: Params, config: Optional[Config]) -> Footprint:
    """Return the footprint."""
    layout = params["layout"]
    services = layout["services"]
    cib_dir = layout["cib_dir"]
    files = [
        paths.get_config_path(layout),
        paths.get_boot_delay_path(layout),
        *paths.list_guard_drop_ins(layout),
        paths.CIB_DIR_PATH,
        paths.COMMON_PATH,
        paths.TRUST_PATH,
        paths.BUSY_PATH,
        paths.CHECK_AGENT_PATH,
        paths.CLOUD_AGENT_PATH,
        paths.LINK_AGENT_PATH,
        paths.LINK_FENCE_AGENT_PATH,
        paths.START_GUARD_PATH,
        paths.START_PERMIT_PATH,
        paths.TEMPLATE_RECORD_PATH,
        params["environment_file"],
    ]
    keys = [key["path"] for key in config["keys"]] if config else []
    if params["adopted"]:
        return Footprint(
            paths=files,
            # only the dated copies that the role makes
            secrets=[f"{path}.2???????T??????" for path in (paths.get_key_path(layout), cib_dir, *keys)],
            foreign_secrets=["/var/lib/pacemaker/pengine"],
            notes=["the cluster was adopted. It gets its former files, and goes on with its present CIB, key and SBD"],
        )
    return Footprint(
        units=[services["pacemaker"]],
        # No Pacemaker may see that a node is lost.
        last_units=[*(services[name] for name in ("qdevice", "corosync", "pcsd")), "pcsd-ruby.service"],
        watchdog_units=[SBD_UNIT],
        # logd is of cluster-glue. sbd stops with corosync, and must never be killed: that resets the node.
        package_units=["logd.service", *([SBD_UNIT, "sbd_remote.service"] if params["sbd_enabled"] else [])],
        # of the fence agent for multipath
        idle_units=["multipathd*"],
        addresses=[address for address in params["expected_resources"].values() if address],
        paths=[
            *files,
            *(sbd_files.list_paths(params) if params["sbd_enabled"] else []),
            f"{layout['config_dir']}/qdevice/net/qnetd.crt",
        ],
        secrets=[*paths.list_cluster_secrets(layout), *keys, *(f"{path}.2???????T??????" for path in keys)],
        package_paths=[
            "/var/lib/heartbeat/log_daemon",
            # the copy of the package's own settings
            *([f"{sbd_files.get_config_path(params)}.*~"] if params["sbd_enabled"] else []),
            f"{layout['config_dir']}/*.2???????T??????",
            *(f"/var/{kind}/{name}" for kind in ("lib", "log") for name in ("corosync", "pacemaker", "pcsd")),
        ],
        needs=require_trusted(pacemaker_config_dir=layout["config_dir"]),
        users=[layout["user"]],
        groups=[layout["user_group"]],
        passwords=[layout["user"]] if params["manage_pcs"] else [],
        cluster_paths=[paths.get_key_path(layout)],
        notes=[
            describe_stopped_services(list_declared_units(params["configuration"])),
            *([_SBD_NOTE] if params["sbd_enabled"] else []),
            *([_QNETD_NOTE] if params["qdevice"] else []),
        ],
    )
