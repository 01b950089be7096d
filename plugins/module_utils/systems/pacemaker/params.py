# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of one host: what can be found wrong with them without knowing any other host."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from ..common.cluster import membership
from ..common.refusal import Refused, flag, unknown
from .compose import KEYS


def request(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the request of one host: the role's variables without ``pacemaker_``. Raises Refused.

    Those for the CIB are put together as ``configuration``. ``tolerates`` has what they excuse in a health check.
    """
    wanted = {name: value for name, value in variables.items() if name not in KEYS}
    # YAML makes a number of a password without quotes, and the command line makes a text of a list
    for name in ("authkey", "hacluster_password", "cluster_name", "node_name"):
        wanted[name] = "" if wanted[name] is None else str(wanted[name])
    for name in ("addresses", "absent_members", "reset_members"):
        wanted[name] = wanted[name].split(",") if isinstance(wanted[name], str) else wanted[name]
    wanted["absent_members"] = [name for name in wanted["absent_members"] if name != wanted["removed_member"]]
    wanted["authkey"] = "".join(wanted["authkey"].split())
    refusals = membership("pacemaker", wanted)
    refusals += [
        f"pacemaker_reset_members: unknown member {unknown(name, wanted['members'])}"
        for name in wanted["reset_members"]
        if name not in wanted["members"]
    ]
    if wanted["authkey"] and not _is_key(wanted["authkey"]):
        refusals.append("pacemaker_authkey: must be 128 to 4096 bytes in base64, as from 'openssl rand -base64 256'")
    if "\n" in wanted["hacluster_password"]:
        refusals.append("pacemaker_hacluster_password: must be one line")
    refusals += [
        f"pacemaker_{name} is set, so the role cannot renew it. "
        f"Change it in the inventory, and run steadfast.ha.pacemaker"
        for name in ("authkey", "hacluster_password")
        if wanted[name] and wanted["authkey_is_renewed"] and wanted["hacluster_is_renewed"]
    ]
    if refusals:
        raise Refused(*refusals)
    # without probes, a held cluster takes its resources to be stopped, and only starts them when it is let go
    held = {"maintenance-mode": True, "enable-startup-probes": False} if wanted["is_held"] else {}
    properties = {**variables["properties"], **held}
    tolerates = ["probes"] if "enable-startup-probes" in properties else []
    if flag("pacemaker_properties.maintenance-mode", properties.get("maintenance-mode")):
        tolerates += ["maintenance", "probes"]
    configuration = {**{name: variables[name] for name in KEYS}, "properties": properties}
    return {**wanted, "configuration": configuration, "tolerates": tolerates}


def _is_key(text: str) -> bool:
    try:
        return 128 <= len(base64.b64decode(text, validate=True)) <= 4096
    except ValueError:
        return False
