# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds corosync and Pacemaker on a node, for a check-up."""

from __future__ import annotations

import json
import os
import re

from ....catalogue.facts import NODE_PARTS
from ....catalogue.reader import Reader
from ....host.exported_files import COMMENT_ON_OWN_LINE, export_text
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.packages import detect_os_family, find_missing
from ....host.process import HostError
from ....host.secret_lines import mask_after_keywords
from ....pipeline.errors import ValidationError
from ..config.cib.export import Export
from ..config.layout import DEFAULT_LAYOUT, complete_layout, get_config_path
from ..config.nodes import build_expectation
from ..types import NodeExport, PacemakerMember, State
from .inspection import build_cli, hide_secrets
from .members import list_members
from .state import Query, read_state

PACKAGES = ("corosync", "pacemaker", "pacemaker-cli-utils", "corosync-qdevice")

AGENT_PACKAGES = (
    "resource-agents",
    "resource-agents-base",
    "resource-agents-extra",
    "fence-agents",
    "fence-agents-all",
)


def find_states(node: Inspector) -> list[State]:
    """Return this node, if corosync runs or is configured. Raises HostError and OSError."""
    corosync = node.find_root_processes("corosync")
    pacemaker = node.find_root_processes("pacemakerd")
    option = re.search(r" -\w*c ?(/\S+)", " ".join(corosync[0].arguments)) if corosync else None
    path = option[1] if option else get_config_path(DEFAULT_LAYOUT)
    # Proxmox has corosync without Pacemaker.
    if not pacemaker and not (os.path.exists(path) and os.path.isdir(DEFAULT_LAYOUT["cib_dir"])):
        return []
    by_service = {"corosync": corosync, "pacemaker": pacemaker}
    units = {name: processes[0].unit for name, processes in by_service.items() if processes and processes[0].unit}
    layout = complete_layout({"config_dir": os.path.dirname(path), "services": units})
    try:
        state = read_state(node, build_cli(node), Query(layout, build_expectation(), NODE_PARTS))
    except ValidationError as error:
        raise HostError(str(error)) from None
    peers = list_members(state)[0].peers
    if peers and all(peer.startswith("127.") for peer in peers) and not state["cib"]["resources"]:
        return []  # the example of Debian's package
    hide_secrets(node, state)
    return [state]


def read_export(node: Inspector, member: PacemakerMember) -> NodeExport:
    """Return corosync.conf, the packages, and the CIB without its secrets. Raises HostError and OSError."""
    export = Export(build_cli(node).query_cib(), is_exact=True)
    names = [*PACKAGES, *AGENT_PACKAGES]
    missing = find_missing(node.run, names, detect_os_family())
    path = get_config_path(member.runtime["layout"] if member.runtime else DEFAULT_LAYOUT)
    return NodeExport(
        corosync_conf=export_text(path, read_text(path), COMMENT_ON_OWN_LINE),
        packages=[name for name in names if name not in missing],
        variables=json.loads(json.dumps(export.to_variables())),
        notes=list_export_notes(export),
        refusal=export.refusal,
    )


def list_export_notes(export: Export) -> list[str]:
    """Return what the variables leave out, and what the first run adds."""
    notes = [
        f"The first run {entry}" if entry in export.additions else f"Not declared, and left alone in the CIB: {entry}"
        for entry in export.not_expressible
    ]
    secret_notes = [
        f"{', '.join(names)} of {owner} stays in the CIB. A new cluster needs it in pacemaker_secrets"
        for owner, names in export.secrets.items()
    ]
    return [*map(mask_after_keywords, notes), *secret_notes]


READER = Reader(find_states, list_members, read_export)
