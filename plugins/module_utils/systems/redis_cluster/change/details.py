# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the checkpoint of a node says about its instances, for the way back."""

from __future__ import annotations

from typing import TypedDict


class InstanceDetails(TypedDict):
    """One instance before the change, and what the plan does to it."""

    unit: str
    #: the files that the server and its unit read, and those of its watcher
    paths: list[str]
    support_paths: list[str]
    is_new: bool
    #: see ``InstanceState``. Empty if it did not answer.
    run_id: str
    was_master: bool
    #: whether its new files have something that only a start brings into force
    restarts: bool
    replaces_server: bool
    switches_tls: bool
    changes_password: bool
    #: see ``InstanceValidation``
    revokes: bool


class Details(TypedDict):
    """``Scope.details``."""

    #: by port
    instances: dict[str, InstanceDetails]
    tmpfiles_path: str


def merge_details(earlier: Details, later: Details) -> Details:
    """Return the state before the first plan, with what both plans do."""
    instances = {**later["instances"], **earlier["instances"]}
    for port in earlier["instances"].keys() & later["instances"].keys():
        first = earlier["instances"][port]
        second = later["instances"][port]
        instances[port] = {
            **first,
            "restarts": first["restarts"] or second["restarts"],
            "replaces_server": first["replaces_server"] or second["replaces_server"],
            "switches_tls": first["switches_tls"] or second["switches_tls"],
            "changes_password": first["changes_password"] or second["changes_password"],
            "revokes": first["revokes"] or second["revokes"],
        }
    return {**earlier, "instances": instances}
