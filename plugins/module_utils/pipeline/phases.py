# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases whose tasks are in ``roles/cluster``, and the arguments of their steps."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal, Optional, TypedDict

from .plan import BasePhase


class SharedPhase(BasePhase):
    """The phases that several systems have."""

    #: remove_members.yml
    REMOVE_MEMBERS = "remove_members"
    #: load.yml, for a daemon that stays stopped
    READ_UNIT = "read_unit"
    #: load.yml
    LOAD = "load"
    #: wait_healthy.yml. Its step has no row.
    WAIT = "wait"
    #: observe.yml. It judges the steps before it: see ``plan_watch``.
    WATCH = "watch"
    #: restore.yml, on a way back
    RESTORE = "restore"
    #: go_back.yml: the watch after a way back
    RECHECK = "recheck"
    #: It has no task: its row says what stays as it is.
    UNCHANGED = "unchanged"
    #: remove_secrets.yml
    REMOVE_SECRETS = "remove_secrets"
    #: carry_out.yml or transaction.yml, after the last check
    HEALTH_COMMAND = "health_command"
    #: next_round.yml: the nodes are read again, and a further plan has the steps
    NEXT_ROUND = "next_round"
    #: uninstall.yml
    UNINSTALL = "uninstall"


class FormerMember(TypedDict):
    """A node that the daemons know, and that the new configuration does not have."""

    name: str
    #: where Ansible reaches it
    host: str
    #: 'active' if it is known to run
    state: str


class RemoveMembers(TypedDict):
    """The arguments of a step that stops the daemon on former members."""

    members: list[FormerMember]
    service_name: str


class Load(TypedDict):
    """The arguments of a step that starts, restarts or reloads a daemon."""

    service_name: str
    enabled: bool
    state: Literal["reloaded", "restarted"]
    daemon_reload: bool
    #: how many hosts may do it at the same time; 0 is no limit
    throttle: int


class Wait(TypedDict):
    """The arguments of a step that waits until its node is healthy."""

    #: more arguments for SYSTEM_info
    expected: object


class Watch(TypedDict):
    """The arguments of a step that judges another one. All hosts watch, also those without such a step."""

    #: for messages
    step: str
    #: how long the changed checks and timers need to fail
    seconds: int
    #: how long clients may go without an answer, as in a planned hand-over
    patience_s: int
    #: Whether the step may start a service again that it does not change. While the address answers, that service
    #: may then need ``SYSTEM_settle_timeout``: to go back would only start it once more.
    restarts_service: bool
    #: how long the node may need to become healthy. 0 means ``SYSTEM_settle_timeout``.
    settle_s: int
    #: More arguments for SYSTEM_info. None if this node need not be healthy yet.
    expected: Optional[Mapping[str, object]]


class RemoveSecrets(TypedDict, total=False):
    """The arguments of a step that removes the secrets from hosts that have left the cluster, and are stopped."""

    hosts: list[str]
    #: files that go beside those of the footprint
    more_files: list[str]
    #: what to replace if a host keeps them, without a full stop
    advice: str
