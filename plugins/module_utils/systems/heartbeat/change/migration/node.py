# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One node during a migration, whichever of the two daemons it runs: what it holds, and the steps of its turn."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Callable, Optional

from .....daemon.config.model import Configuration, Failback
from .....host.process import Run
from ...config.status import Ask, list_active_peers, read_status
from ...read import linux_ha
from ...read.state import find_linux_ha_pid

OURS = "steadfast"
LINUX_HA = "Linux-HA"
_INTERVAL_S = 0.25
#: Linux-HA sometimes loses a request, and ignores one while its peer is busy. So it is repeated after this time.
_RETRY_S = 5.0
_STANDBY_ATTEMPTS = 3
#: a failback that has not begun after this time does not come
_FAILBACK_S = 10.0


@dataclass(frozen=True)
class View:
    """What the daemon of a node reports. ``daemon`` is empty when none runs.

    ``groups``: key -> whether it is held here, None while it starts or stops.
    """

    daemon: str = ""
    sees_peer: bool = False
    groups: Mapping[str, Optional[bool]] = field(default_factory=dict)

    def list_held(self) -> list[str]:
        """Return the keys of the groups that are held here."""
        return [key for key, is_held in self.groups.items() if is_held]

    def find_problems(self, holds: Sequence[str] = (), lacks: Sequence[str] = ()) -> list[str]:
        """Return why this is not a settled member that ``holds`` some groups and ``lacks`` others."""
        if not self.daemon:
            return ["heartbeat does not run"]
        problems = [
            f"group {key} is starting or stopping, or has failed half-way"
            for key, is_held in self.groups.items()
            if is_held is None
        ]
        problems += [f"group {key} is not held here" for key in holds if self.groups[key] is False]
        return problems + [f"group {key} is still held here" for key in lacks if self.groups[key]]


@dataclass
class MigratingNode:
    """This node. Each step raises TimeoutError when a wait takes more than ``timeout_s``."""

    run: Run
    ask: Ask
    configuration: Configuration
    node: str
    timeout_s: float = 0.0
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def read_view(self) -> View:
        """Ask the daemon that runs."""
        if find_linux_ha_pid():
            peers = [name for name in self.configuration.settings.nodes if name != self.node]
            sees_peer = all(linux_ha.run_cl_status(self.run, "nodestatus", name) == "active" for name in peers)
            return View(LINUX_HA, sees_peer, linux_ha.read_holdings(self.run, self.configuration, self.node))
        try:
            status = read_status(self.ask)
        except (OSError, ValueError):
            return View()
        settled = {"held": True, "idle": False, "failed": False}
        groups = {group["key"]: settled.get(group["state"]) for group in status["groups"]}
        return View(OURS, status["state"] == "active" and bool(list_active_peers(status)), groups)

    def wait(self, holds: Sequence[str] = (), lacks: Sequence[str] = ()) -> View:
        """Wait until nothing moves here, and these groups are here and those are not."""
        return self._wait_until(lambda view: view.find_problems(holds, lacks))

    def wait_alone(self) -> View:
        """Wait until this node has settled after the stop of its peer.

        Linux-HA can lose the report of its own takeover script. It then stays in transition, and would never stop.
        A second report does no harm: the daemon still waits for scripts that run.
        """
        deadline = self.clock() + _RETRY_S
        view = self._wait_until(lambda view: view.find_problems() if self.clock() < deadline else [])
        if view.daemon == LINUX_HA and view.find_problems() and not self._is_legacy():
            linux_ha.report_takeover()
        return self.wait()

    def wait_joined(self) -> View:
        """Wait until a daemon that has just started sees its peer, and has what comes back to it by failback."""
        self._wait_until(
            lambda view: view.find_problems() or ([] if view.sees_peer else ["the peer is not seen as active"])
        )
        if self.configuration.settings.auto_failback is Failback.OFF:
            return self.wait()
        deadline = self.clock() + _FAILBACK_S
        return self._wait_until(
            lambda view: view.find_problems(self._list_preferred() if self.clock() < deadline else ())
        )

    def hand_over(self) -> list[str]:
        """Give all groups to the peer, and return their keys.

        The daemon goes on running where it can: it takes back what the peer fails to start.
        """
        if not self.read_view().daemon:
            return []
        before = self.wait()
        if not before.list_held():
            return []
        if self._is_legacy() or not before.sees_peer:
            self.stop()  # no request can reach the peer
            return before.list_held()
        # Not "all": each address would be down until Linux-HA has stopped the groups of both classes.
        for scope in ("foreign", "local"):
            keys = [key for key in before.list_held() if (key in self._list_preferred()) == (scope == "local")]
            if keys and not any(
                self._request_standby(before.daemon, scope, keys) for _attempt in range(_STANDBY_ATTEMPTS)
            ):
                raise TimeoutError(f"the peer did not take {', '.join(keys)}, or gave it back. This node still serves")
        return before.list_held()

    def _is_legacy(self) -> bool:
        return self.configuration.settings.auto_failback is Failback.LEGACY

    def _list_preferred(self) -> list[str]:
        return [group.key for group in self.configuration.groups if group.preferred == self.node]

    def _request_standby(self, daemon: str, scope: str, keys: list[str]) -> bool:
        """Send one standby request. Return whether the groups have left."""
        if daemon == LINUX_HA:
            self.run(["timeout", "10", "/usr/share/heartbeat/hb_standby", scope])
        else:
            self.ask({"command": "standby", "scope": scope})
        deadline = self.clock() + _RETRY_S
        after = self._wait_until(lambda view: view.find_problems(lacks=keys if self.clock() < deadline else ()))
        return not after.find_problems(lacks=keys)

    def stop(self) -> None:
        """Stop the daemon, also a Linux-HA that was started without systemd."""
        self.run(["systemctl", "stop", "heartbeat.service"])
        pid = find_linux_ha_pid()
        if pid:
            os.kill(pid, signal.SIGTERM)
        self._wait_until(lambda view: [f"{view.daemon} heartbeat does not stop"] if view.daemon else [])

    def _wait_until(self, check: Callable[[View], list[str]]) -> View:
        deadline = self.clock() + self.timeout_s
        while True:
            view = self.read_view()
            problems = check(view)
            if not problems:
                return view
            if self.clock() >= deadline:
                raise TimeoutError(f"{'; '.join(problems)} (waited {self.timeout_s:g} s)")
            self.sleep(_INTERVAL_S)
