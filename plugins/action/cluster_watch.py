# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_watch: one round of a watch, on one host. It asks as a client, and reads its node."""

from __future__ import annotations

import time
from typing import Any, Optional

from ..module_utils.host.client import TIMEOUT_S, Answer, may_be_starting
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
#: To read a node costs several times as much as a request. While no address moves, this is often enough.
_READ_PAUSE_S = 3
#: A changed node usually settles within this time. It saves a second round.
_FIRST_WAIT_S = 2


class ActionModule(WatchAction):
    def run_step(self) -> WatchResult:
        watch_connection(self)
        shared = SharedRound(get_task_id(self))
        until = self.progress["until"] if self.progress else shared.began + self.limits.seconds
        round_ends = self.progress["round_ends"] if self.progress else until
        last: WatchResult = to_builtin(WATCH.get(self.task_vars) if self.progress else {})
        self._failing_since: Optional[float] = last["sight"]["failing_since"] if last else None
        served = self._list_served(self._get_last_state())
        is_awaited = bool(self.progress and self.host in self.progress["waiting"])
        may_wait = not (self.progress or self.limits.seconds) and self.limits.settle_s and self._has_to_be_healthy
        read_at = 0.0
        local_addresses: list[bool] = []
        while True:
            answers = self._ask_until_served(shared)
            has_moved = local_addresses != [answer["is_local"] for answer in answers]
            local_addresses = [answer["is_local"] for answer in answers]
            is_due = time.time() >= min(read_at + _READ_PAUSE_S, round_ends) or shared.wait(0)
            if is_read := is_due or is_awaited or has_moved:
                result = self._read_node(_FIRST_WAIT_S if may_wait and self._failing_since is None else 0)
                serving = self._list_served(result.get("state"))
                read_at = time.time()
                has_settled = is_awaited and read_at >= until and "state" in result and not result["state"]["problems"]
                if set(serving) != set(served) or has_settled:
                    shared.end()
            # The judge and the way back need the node as it is at the end.
            has_ended = read_at >= round_ends or shared.wait(min(_PAUSE_S, round_ends - time.time()))
            if has_ended and is_read:
                break
        sight = Sight(
            answers=answers,
            failing_since=self._failing_since,
            released=[name for name in served if name not in serving],
            acquired=[name for name in serving if name not in served],
        )
        return {**result, "sight": sight, "began": shared.began, "_ansible_no_log": self.is_hidden}

    def _ask_until_served(self, shared: SharedRound) -> list[Answer]:
        """Return the last answers. When the patience is used up, end the round for all hosts."""
        endpoints = [request["endpoint"] for request in self.before["requests"] if request["client"] == self.host]
        while True:
            asked_at = time.time()
            left_s = (self._failing_since or asked_at) + self.limits.patience_s - asked_at
            timeout_s = min(max(round(left_s), 1), TIMEOUT_S) if self._failing_since else TIMEOUT_S
            answers = ask_endpoints(self, endpoints, timeout_s, as_new_client=True)
            if not any(answer["error"] for answer in answers):
                self._failing_since = None
                return answers
            self._failing_since = self._failing_since or asked_at
            # A service that is starting has more than one round.
            is_starting = self.limits.start_s and all(map(may_be_starting, answers))
            since = max(self._failing_since, shared.began) if is_starting else self._failing_since
            if time.time() - since >= self.limits.patience_s:
                shared.end()
            if shared.wait(asked_at + _PAUSE_S - time.time()):
                return answers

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
            **(self.system.transaction.outage_arguments if self._failing_since else {}),
            **(self.watches[self.host]["expected"] or {} if self.host in self.watches else {}),
        }
        state = read_state(self, params, USUAL_PARTS if self.is_recheck else ["runtime"], expected, wait)
        return {"unreadable": explain_failure(state)} if state.get("failed") else {"state": state}

    def _list_served(self, state: Any) -> list[str]:
        return list(self.system.list_served(state)) if state and state["running"] else []
