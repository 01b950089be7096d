# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_watch: one round of a watch, on one host. It asks as a client, and reads its node."""

from __future__ import annotations

import time
from typing import Any, Optional

from ..module_utils.pipeline.transaction.harm import Sight
from ..plugin_utils.runtime.ansible_internals import get_task_id
from ..plugin_utils.runtime.connection import watch_connection
from ..plugin_utils.runtime.rounds import SharedRound
from ..plugin_utils.steps.clients import ask_endpoints
from ..plugin_utils.steps.results import HOST, WATCH, WatchResult
from ..plugin_utils.steps.state import USUAL_PARTS, read_state
from ..plugin_utils.steps.step import explain_failure
from ..plugin_utils.steps.watch import WatchAction
from ..plugin_utils.variables.resolve import to_builtin

#: between two looks, in seconds
_PAUSE_S = 0.7
#: A changed node usually settles within this time. It saves a second round.
_FIRST_WAIT_S = 2


class ActionModule(WatchAction):
    def run_step(self) -> WatchResult:
        watch_connection(self)
        shared = SharedRound(get_task_id(self))
        until = self.progress["until"] if self.progress else shared.began + self.limits.seconds
        round_ends = self.progress["round_ends"] if self.progress else until
        last: WatchResult = to_builtin(WATCH.get(self.task_vars) if self.progress else {})
        failing_since: Optional[float] = last["sight"]["failing_since"] if last else None
        served = self._list_served(self._get_last_state())
        endpoints = [request["endpoint"] for request in self.before["requests"] if request["client"] == self.host]
        is_awaited = bool(self.progress and self.host in self.progress["waiting"])
        wait = _FIRST_WAIT_S if not (self.progress or self.limits.seconds) and self.limits.settle_s else 0
        while True:
            result = self._read_node(wait if self._has_to_be_healthy else 0)
            asked_at = time.time()
            answers = ask_endpoints(self, endpoints)
            failing_since = (failing_since or asked_at) if any(answer["error"] for answer in answers) else None
            released = [name for name in served if name not in self._list_served(result.get("state"))]
            acquired = [name for name in self._list_served(result.get("state")) if name not in served]
            now = time.time()
            is_out = failing_since is not None and now - failing_since >= self.limits.patience_s
            if (
                is_out
                or released
                or acquired
                or (is_awaited and now >= until and "state" in result and not result["state"]["problems"])
            ):
                shared.end()
            if failing_since is None and now >= round_ends:
                break
            if shared.wait(_PAUSE_S if failing_since else min(_PAUSE_S, round_ends - now)):
                break
            wait = 0
        sight = Sight(answers=answers, failing_since=failing_since, released=released, acquired=acquired)
        return {**result, "sight": sight, "began": shared.began, "_ansible_no_log": self.is_hidden}

    @property
    def _has_to_be_healthy(self) -> bool:
        return self.host in self.watches and self.watches[self.host]["expected"] is not None

    def _get_last_state(self) -> Any:
        """Return the node as this run has seen it last. A service may move before the first look of a watch."""
        states = [
            result["state"] for result in (HOST.get(self.task_vars), WATCH.get(self.task_vars)) if "state" in result
        ]
        return to_builtin(max(states, key=lambda state: state["read_between"][0]))

    def _read_node(self, wait: float) -> WatchResult:
        """A node that cannot be read is no reason to stop watching the clients."""
        params = to_builtin(HOST.get(self.task_vars)["params"])
        expected = {
            **self.system.transaction.watch_arguments,
            **(self.watches[self.host]["expected"] or {} if self.host in self.watches else {}),
        }
        state = read_state(self, params, USUAL_PARTS if self.is_recheck else ["runtime"], expected, wait)
        return {"unreadable": explain_failure(state)} if state.get("failed") else {"state": state}

    def _list_served(self, state: Any) -> list[str]:
        return list(self.system.list_served(state)) if state and state["running"] else []
