# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The arguments that the turns of a plan give to the task files."""

from __future__ import annotations

from typing import Optional, TypedDict

from ..config.catalina.types import CopyCheck, Peer, Restart


class LoadTurn(TypedDict):
    """The arguments of ``load_apache.yml``."""

    step: int


class DrainTurn(TypedDict):
    """The arguments of ``drain.yml``: those of the module mod_jk_worker."""

    names: list[str]
    url: str
    activation: str
    drain_seconds: int
    quiet_seconds: int
    spare_seconds: int


class RestartTurn(TypedDict, total=False):
    """The arguments of ``restart.yml``. A Tomcat host has ``restart``, and a balancer has the steps.

    All hosts take part, so that all of them fail after a rollback. A rescue then goes on with all of them.
    """

    #: the hosts that restart instances in this turn
    tomcat_hosts: list[str]
    restart: Restart
    step_on_success: int
    step_on_failure: int


class MembersTurn(TypedDict):
    """The arguments of ``wait_members.yml``."""

    #: name of an instance of this host -> the peers that it has to list
    peers: dict[str, list[Peer]]
    #: None if no instance stops whose sessions can have a copy
    copy_check: Optional[CopyCheck]


class RemoveTurn(TypedDict):
    """The arguments of ``remove_instances.yml``."""

    host: str
    #: where to connect if the inventory no longer has the host
    address: str
    names: list[str]
    #: For a host that has left: it is stopped only if it was last set up with one of these members.
    members: list[str]
    drain_seconds: int
