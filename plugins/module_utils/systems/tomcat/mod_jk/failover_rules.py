# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for how a balancer notices a failed Tomcat, and moves its users. Each reads a parsed workers.properties."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ....pipeline.types import Findings
from .workers_parser import Worker, WorkersFile

#: A Tomcat waits 5 s for a peer that hangs, and a page may have to wait twice.
SHORTEST_REPLY_TIMEOUT_MS = 10_000
#: Bits of recovery_options.
_KEEP_AFTER_REQUEST = 1
_REPEAT_GET = 16


def get_number(worker: Worker, directive: str) -> int:
    """Return a directive as a number; 0 if it is not set, or comes from Apache's environment."""
    value = worker.directives.get(directive, "")
    return int(value) if value.isdigit() else 0


def _list_members(file: WorkersFile) -> list[tuple[Worker, Worker]]:
    """Return (balancer, member) for all members of the balancers that have more than one."""
    balancers = [worker for worker in file.workers.values() if worker.type == "lb" and len(worker.members) > 1]
    return [(balancer, file.workers[name]) for balancer in balancers for name in file.list_members(balancer.name)]


def check_probing(file: WorkersFile) -> Findings:
    """Warn of workers without a ping or a connect timeout. A dead Tomcat would hold their requests for minutes."""
    warnings = []
    for _balancer, worker in _list_members(file):
        has_ping = set(worker.directives.get("ping_mode", "").upper()) & set("AP") or get_number(
            worker, "prepost_timeout"
        )
        if not has_ping or not (get_number(worker, "socket_connect_timeout") or get_number(worker, "socket_timeout")):
            warnings.append(
                f"{worker.locate('ping_mode')}: if the Tomcat of worker {worker.name} hangs or its host fails, "
                "requests wait for minutes. Set ping_mode=A and socket_connect_timeout=1000"
            )
    return Findings(warnings=warnings)


def check_slow_pages(file: WorkersFile) -> Findings:
    """Warn if a page that exceeds reply_timeout would run again, or would put its worker into the error state."""
    warnings = []
    for balancer, worker in _list_members(file):
        timeout = get_number(worker, "reply_timeout")
        options = get_number(worker, "recovery_options")
        if timeout and (options & _REPEAT_GET or not options & _KEEP_AFTER_REQUEST):
            warnings.append(
                f"{worker.locate('reply_timeout')}: a page that takes more than {timeout} ms runs again at the other "
                "Tomcats. Set recovery_options=3, or remove reply_timeout"
            )
        if timeout and not get_number(balancer, "max_reply_timeouts"):
            warnings.append(
                f"{balancer.locate('max_reply_timeouts')}: one slow page puts a healthy Tomcat out of {balancer.name}. "
                "Set max_reply_timeouts=100, or remove reply_timeout"
            )
    return Findings(warnings=warnings)


def check_forced_stickiness(file: WorkersFile) -> Findings:
    """Warn of sticky_session_force, with which a session has no failover."""
    return Findings(
        warnings=[
            f"{balancer.locate('sticky_session_force')}: with sticky_session_force, the users of a Tomcat that is down "
            "or drained get 503. Remove it, unless the application needs it"
            for balancer, _worker in _list_members(file)
            if balancer.directives.get("sticky_session_force") == "true"
        ]
    )


RULES: Sequence[Callable[[WorkersFile], Findings]] = (check_probing, check_slow_pages, check_forced_stickiness)
