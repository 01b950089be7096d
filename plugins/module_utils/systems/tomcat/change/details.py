# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node stores about itself before a change, for the way back. See ``Scope.details``."""

from __future__ import annotations

from typing import Optional, TypedDict

from ..config.catalina.types import InstanceState, Peer
from ..config.mod_jk.types import BalancerState, Layout


class FormerInstance(TypedDict):
    """An instance that the run starts, restarts or stops, or whose files it writes."""

    #: CATALINA_BASE; '' for one that the role has not made
    base: str
    #: None for a new one
    state: Optional[InstanceState]
    #: whether a package has replaced its program
    is_upgrade: bool


class FormerApache(TypedDict):
    """The Apache of a balancer."""

    layout: Layout
    #: None if it was no balancer
    state: Optional[BalancerState]
    #: whether a reload does not load the change, and so not its way back either
    needs_restart: bool
    #: ``mod_jk_settle_timeout``
    timeout: int


class Details(TypedDict):
    """One node."""

    service_name: str
    #: by their names
    instances: dict[str, FormerInstance]
    #: the files that all instances of the host have
    shared_paths: list[str]
    apache: Optional[FormerApache]
    #: the files that Apache loads
    apache_paths: list[str]
    peers: list[Peer]


def merge_details(earlier: Details, later: Details) -> Details:
    """Return what takes both plans back."""
    apache = earlier["apache"] or later["apache"]
    if apache and later["apache"] and later["apache"]["needs_restart"]:
        apache = {**apache, "needs_restart": True}
    instances = {**later["instances"], **earlier["instances"]}
    for name, instance in later["instances"].items():
        instances[name] = {**instances[name], "is_upgrade": instances[name]["is_upgrade"] or instance["is_upgrade"]}
    return {
        **earlier,
        "instances": instances,
        "shared_paths": sorted({*earlier["shared_paths"], *later["shared_paths"]}),
        "apache": apache,
        "apache_paths": sorted({*earlier["apache_paths"], *later["apache_paths"]}),
    }
