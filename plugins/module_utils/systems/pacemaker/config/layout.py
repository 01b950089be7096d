# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where corosync and Pacemaker have their files, and the names of their units and their user."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any, TypedDict

from ....pipeline.types import select_keys


class Layout(TypedDict):
    """The option ``layout`` of the modules. Each key is also a variable of the role."""

    config_dir: str
    cib_dir: str
    pcsd_dir: str
    user: str
    user_group: str
    #: corosync, qdevice, pacemaker, pcsd -> the name of its unit
    services: dict[str, str]


#: for modules that are called without the role
DEFAULT_LAYOUT = Layout(
    config_dir="/etc/corosync",
    cib_dir="/var/lib/pacemaker/cib",
    pcsd_dir="/var/lib/pcsd",
    user="hacluster",
    user_group="haclient",
    services={
        "corosync": "corosync.service",
        "qdevice": "corosync-qdevice.service",
        "pacemaker": "pacemaker.service",
        "pcsd": "pcsd.service",
    },
)
#: unless PCMK_logfile names another one
DEFAULT_LOG_PATH = "/var/log/pacemaker/pacemaker.log"
#: fixed by the OCF standard
AGENT_DIR = "/usr/lib/ocf/resource.d"
#: what our agents and the start guard read
LIBRARY_DIR = "/usr/lib/ocf/lib/steadfast"
COMMON_PATH = f"{LIBRARY_DIR}/common.sh"
TRUST_PATH = f"{LIBRARY_DIR}/trust.pyz"
BUSY_PATH = f"{LIBRARY_DIR}/busy.pyz"
CIB_DIR_PATH = f"{LIBRARY_DIR}/cib-dir"
LINK_AGENT_PATH = f"{AGENT_DIR}/steadfast/link"
#: Pacemaker looks for fence agents only in this directory.
FENCE_AGENT_DIR = "/usr/sbin"
#: class -> its directories. A service may be an init script, and a fence agent a plugin such as external/ssh.
AGENT_DIRS = {
    "ocf": [AGENT_DIR],
    "lsb": ["/etc/init.d"],
    "service": ["/etc/init.d"],
    "nagios": ["/usr/lib/nagios/plugins", "/usr/lib64/nagios/plugins"],
    "stonith": [FENCE_AGENT_DIR, "/usr/lib64/stonith/plugins", "/usr/lib/stonith/plugins"],
}
CHECK_AGENT_PATH = f"{AGENT_DIR}/steadfast/check"
CLOUD_AGENT_PATH = f"{AGENT_DIR}/steadfast/cloud-address"
LINK_FENCE_AGENT_PATH = f"{FENCE_AGENT_DIR}/fence_steadfast_link"
START_GUARD_PATH = f"{FENCE_AGENT_DIR}/steadfast-pacemaker-guard"
REMOTE_KEY_PATH = "/etc/pacemaker/authkey"
FENCE_XVM_KEY_PATH = "/etc/cluster/fence_xvm.key"
#: Where else Pacemaker writes the passwords of a CIB: cibsecret, its log, which has each change, and its black box.
CIB_TRACES = ("/var/lib/pacemaker/lrm/secrets", f"{DEFAULT_LOG_PATH}*", "/var/lib/pacemaker/blackbox/*")
#: see ``template_record``
TEMPLATE_RECORD_PATH = "/var/lib/steadfast-pacemaker/template.json"
#: see start_guard.py of the role
START_PERMIT_PATH = "/run/steadfast-pacemaker-may-start"
LAYOUT_OPTION = {
    "type": "dict",
    "apply_defaults": True,
    "options": {
        name: {"type": "dict" if name == "services" else "str", "default": default}
        for name, default in DEFAULT_LAYOUT.items()
    },
}


def get_config_path(layout: Layout) -> str:
    """Return the path of corosync.conf."""
    return f"{layout['config_dir']}/corosync.conf"


def get_boot_delay_path(layout: Layout) -> str:
    """Return the path of the role's drop-in for Pacemaker's unit."""
    unit = layout["services"]["pacemaker"].removesuffix(".service")
    return f"/etc/systemd/system/{unit}.service.d/steadfast-boot-delay.conf"


def list_guard_drop_ins(layout: Layout) -> list[str]:
    """Return the paths of the drop-ins that call the start guard."""
    units = [layout["services"][name].removesuffix(".service") for name in ("corosync", "pacemaker")]
    return [f"/etc/systemd/system/{unit}.service.d/steadfast-start-guard.conf" for unit in units]


def get_key_path(layout: Layout) -> str:
    """Return the path of corosync's key."""
    return f"{layout['config_dir']}/authkey"


def get_cib_path(layout: Layout) -> str:
    """Return the file in which Pacemaker keeps the CIB."""
    return f"{layout['cib_dir']}/cib.xml"


def get_pcs_tokens_path(layout: Layout) -> str:
    """Return the file in which pcs keeps its tokens for the other nodes."""
    return f"{layout['pcsd_dir']}/known-hosts"


def list_cluster_secrets(layout: Layout) -> list[str]:
    """Return patterns for the files with secrets that each member has."""
    return [
        get_key_path(layout),
        get_pcs_tokens_path(layout),
        f"{layout['pcsd_dir']}/pcs_users.conf",
        f"{layout['config_dir']}/qdevice/net/nssdb*",
        # The CIB has the passwords of fence devices. The scheduler and crm_shadow keep copies of it.
        f"{layout['cib_dir']}/cib*",
        f"{layout['cib_dir']}/shadow.*",
        f"{layout['cib_dir']}.2*",
        "/var/lib/pacemaker/pengine/pe-*",
    ]


def complete_layout(values: Mapping[str, Any]) -> Layout:
    """Return a layout with the default for each key, and for each unit, that is missing or None."""
    chosen = {name: default if values.get(name) is None else values[name] for name, default in DEFAULT_LAYOUT.items()}
    chosen["services"] = {**DEFAULT_LAYOUT["services"], **(values.get("services") or {})}
    return select_keys(Layout, chosen)


def list_agent_paths(agent: str) -> list[str]:
    """Return where the program of an agent such as ``ocf:heartbeat:IPaddr2`` is looked for; none for a systemd unit."""
    standard, *names = agent.split(":")
    return [os.path.join(directory, *names) for directory in AGENT_DIRS.get(standard, ())]
