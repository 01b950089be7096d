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

from ..common.network import Run
from ..heartbeat.settings.model import Configuration, Failback
from . import answers, linux_ha
from .state import linux_ha_process
from .switching import Ask, NotInTime

OURS, LINUX_HA = "steadfast", "Linux-HA"
_INTERVAL_S = 0.25
#: Linux-HA loses an order now and then, and ignores one while its peer is busy. So it is repeated after this time.
_ORDER_S, _ORDERS = 5.0, 3
#: a failback that has not begun after this time does not come
_FAILBACK_S = 10.0


@dataclass(frozen=True)
class View:
    """What the daemon of a node says. ``daemon`` is empty when none runs.

    ``groups``: key -> whether it is held here, None while it starts or stops.
    """

    daemon: str = ""
    sees_peer: bool = False
    groups: Mapping[str, Optional[bool]] = field(default_factory=dict)

    def held(self) -> list[str]:
        """Return the keys of the groups that are held here."""
        return [key for key, is_held in self.groups.items() if is_held]

    def problems(self, holds: Sequence[str] = (), lacks: Sequence[str] = ()) -> list[str]:
        """Return why this is not a settled member that ``holds`` some groups and ``lacks`` others."""
        if not self.daemon:
            return ["heartbeat does not run"]
        found = [
            f"group {key} is starting or stopping, or has failed half-way"
            for key, is_held in self.groups.items()
            if is_held is None
        ]
        found += [f"group {key} is not held here" for key in holds if self.groups[key] is False]
        return found + [f"group {key} is still held here" for key in lacks if self.groups[key]]


@dataclass
class Migrant:
    """This node. Each step raises NotInTime when a wait takes more than ``timeout_s``."""

    run: Run
    ask: Ask
    configuration: Configuration
    node: str
    timeout_s: float = 0.0
    clock: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep

    def view(self) -> View:
        """Ask the daemon that runs."""
        if linux_ha_process():
            peers = [name for name in self.configuration.settings.nodes if name != self.node]
            sees = all(linux_ha.ask(self.run, "nodestatus", name) == "active" for name in peers)
            return View(LINUX_HA, sees, linux_ha.holdings(self.run, self.configuration, self.node))
        try:
            status = answers.understood(self.ask({"command": "status"}))
        except (OSError, ValueError, answers.BadAnswer):
            return View()
        settled = {"held": True, "idle": False, "failed": False}
        groups = {group["key"]: settled.get(group["state"]) for group in status["groups"]}
        return View(OURS, status["state"] == "active" and bool(answers.active_peers(status)), groups)

    def wait(self, holds: Sequence[str] = (), lacks: Sequence[str] = ()) -> View:
        """Wait until nothing moves here, and these groups are here and those are not."""
        return self._until(lambda view: view.problems(holds, lacks))

    def alone(self) -> View:
        """Wait until this node has settled after the stop of its peer.

        Linux-HA can lose the report of its own takeover script. It then stays in transition, and would never stop.
        A second report does no harm: the daemon still waits for scripts that run.
        """
        end = self.clock() + _ORDER_S
        view = self._until(lambda view: view.problems() if self.clock() < end else [])
        if view.daemon == LINUX_HA and view.problems() and not self._is_legacy():
            linux_ha.report_takeover()
        return self.wait()

    def join(self) -> View:
        """Wait until a daemon that has just started sees its peer, and has what comes back to it by failback."""
        self._until(lambda view: view.problems() or ([] if view.sees_peer else ["the peer is not seen as active"]))
        if self.configuration.settings.auto_failback is Failback.OFF:
            return self.wait()
        end = self.clock() + _FAILBACK_S
        return self._until(lambda view: view.problems(self._own() if self.clock() < end else ()))

    def hand_over(self) -> list[str]:
        """Give all groups to the peer, and return their keys.

        The daemon goes on running where it can: it takes back what the peer fails to start.
        """
        if not self.view().daemon:
            return []
        before = self.wait()
        if not before.held():
            return []
        if self._is_legacy() or not before.sees_peer:
            self.stop()  # no order can reach the peer
            return before.held()
        # Not "all": each address would be down until Linux-HA has stopped the groups of both classes.
        for scope in ("foreign", "local"):
            keys = [key for key in before.held() if (key in self._own()) == (scope == "local")]
            if keys and not any(self._standby(before.daemon, scope, keys) for _attempt in range(_ORDERS)):
                raise NotInTime(f"the peer did not take {', '.join(keys)}, or gave it back. This node still serves")
        return before.held()

    def _is_legacy(self) -> bool:
        return self.configuration.settings.auto_failback is Failback.LEGACY

    def _own(self) -> list[str]:
        return [group.key for group in self.configuration.groups if group.preferred == self.node]

    def _standby(self, daemon: str, scope: str, keys: list[str]) -> bool:
        """Give one order; tell whether the groups have left."""
        if daemon == LINUX_HA:
            self.run(["timeout", "10", "/usr/share/heartbeat/hb_standby", scope])
        else:
            self.ask({"command": "standby", "scope": scope})
        end = self.clock() + _ORDER_S
        after = self._until(lambda view: view.problems(lacks=keys if self.clock() < end else ()))
        return not after.problems(lacks=keys)

    def stop(self) -> None:
        """Stop the daemon, also a Linux-HA that was started without systemd."""
        self.run(["systemctl", "stop", "heartbeat.service"])
        pid = linux_ha_process()
        if pid:
            os.kill(pid, signal.SIGTERM)
        self._until(lambda view: [f"{view.daemon} heartbeat does not stop"] if view.daemon else [])

    def _until(self, problems: Callable[[View], list[str]]) -> View:
        end = self.clock() + self.timeout_s
        while True:
            view = self.view()
            found = problems(view)
            if not found:
                return view
            if self.clock() >= end:
                raise NotInTime(f"{'; '.join(found)} (waited {self.timeout_s:g} s)")
            self.sleep(_INTERVAL_S)
