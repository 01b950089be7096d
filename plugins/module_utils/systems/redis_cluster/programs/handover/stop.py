# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a master does before systemd sends it SIGTERM.

It serves its clients, and waits while a replica comes nearer to taking over. A replica that lacks writes is held back
from the start, so that it is not elected however this program ends.
"""

from __future__ import annotations

import contextlib
import os
import signal
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from .....host.process import poll
from ...config.hold import HOLD, build_release
from ...config.replies import parse_fields, parse_nodes
from ...read.resp import Client, CommandError, Unreachable
from .master import ERRORS, LOG, REPLY_S, Instance, Master, read_lines, refuses_writes, taking_turns
from .peers import Peers
from .progress import STALL_S, Progress, Replica, Sync, find_obstacle

#: The end of the unit's limit is kept for giving up: time for so many slow replies, and at most half of the limit.
_RESERVED_REPLIES = 8
#: Each hand-over that fails has paused the writes.
_MAX_ATTEMPTS = 3
#: for a script to end by itself, after the server has begun to answer BUSY
_SCRIPT_S = 10
#: SIGTERM comes long before. The pause ends by itself in case that the server refuses to end.
_PAUSE_MS = 60_000


class Stop:
    """One stop of an instance. ``limit_s`` is the time after which systemd ends this program."""

    def __init__(self, instance: Instance, limit_s: float) -> None:
        now = time.monotonic()
        self._instance = instance
        self._config = instance.read_started()
        self._reply_s = min(REPLY_S, limit_s / 2 / _RESERVED_REPLIES)
        self._started_at = now
        self._deadline = now + limit_s - _RESERVED_REPLIES * self._reply_s
        self._progress = Progress(now)
        self._attempts = 0
        self._next_attempt_at = now
        #: id -> whether the replica has confirmed its hold
        self._holds: dict[str, bool] = {}
        self._last_message = ""

    def run(self) -> None:
        """Return when the server may be stopped. Raises one of ``ERRORS``."""
        while True:
            try:
                with self._instance.connect(self._reply_s) as client:
                    if self._step(client):
                        return
            except Unreachable as error:
                # A slow command or a fork is no reason to give up.
                if error.is_refused:
                    raise
                if self._find_timeout():
                    LOG.warning(
                        "The server does not answer. If a replica is elected, the writes that it lacks are lost. "
                        "Copy %s before this instance starts again.",
                        self._config.get("dir"),
                    )
                    raise
            time.sleep(0.5)

    def _step(self, client: Client) -> bool:
        """Return whether all is done."""
        try:
            return not read_lines(client)[0].slots or self._step_as_master(client)
        except CommandError as error:
            if error.code != "BUSY":
                raise
            return self._end_script(client)

    def _find_timeout(self) -> str:
        now = time.monotonic()
        if now >= self._deadline:
            return "TimeoutStopSec of the unit is nearly over"
        return f"there was no progress for {STALL_S} s" if self._progress.is_stalled(now) else ""

    def _step_as_master(self, client: Client) -> bool:
        master = Master(self._instance, client)
        info = parse_fields(client.call("INFO", "replication", "stats"))
        replicas = self._ask_and_hold(master, client)
        now = time.monotonic()
        self._progress.observe(info, replicas, now)
        if successors := master.choose_successors(replicas):
            self._progress.advance(now)
            if self._is_due(master, successors) and self._hand_over(client, successors):
                return True
        # Gossip has to tell of a new replica.
        expects_replica = (
            int(info["connected_slaves"]) > len(replicas) and now < self._started_at + master.node_timeout_s
        )
        if not (expects_replica or any(replica.is_candidate for replica in replicas)):
            reason = "no replica can take over"
        elif self._attempts >= _MAX_ATTEMPTS:
            reason = "no replica was elected"
        else:
            reason = find_obstacle(master.lines) or self._find_timeout()
        if reason:
            self._give_up(master, client, reason)
        else:
            states = "".join(f" {replica.line.address} {replica.sync.value}." for replica in replicas)
            self._log_once(f"The stop waits until a replica can be elected. Clients are served.{states}")
        return bool(reason)

    def _is_due(self, master: Master, successors: Sequence[Replica]) -> bool:
        """The wait for an election is an estimate. If there is no time for it, an attempt is better than none."""
        now = time.monotonic()
        due_at = min(now + master.estimate_wait_s(successors), self._started_at + master.election_pause_s)
        return now >= self._next_attempt_at and not now < due_at < self._deadline

    def _hand_over(self, client: Client, successors: Sequence[Replica]) -> bool:
        with taking_turns(self._instance, min(STALL_S, self._deadline - time.monotonic())):
            # Another master of this node may have moved meanwhile.
            master = Master(self._instance, client)
            successors = master.choose_successors(successors)
            if not successors:
                return False
            self._attempts += 1
            self._next_attempt_at = time.monotonic() + master.election_pause_s
            return master.hand_over(successors[0].line, "this master stops")

    def _ask_and_hold(self, master: Master, client: Client) -> list[Replica]:
        # A master that returns without its keys would pass that on to a replica that has waited for it.
        keeps_keys = not master.config.is_volatile and not refuses_writes(client)
        return [self._update_hold(master.peers, replica, keeps_keys=keeps_keys) for replica in master.ask_replicas()]

    def _update_hold(self, peers: Peers, replica: Replica, *, keeps_keys: bool) -> Replica:
        """Hold a replica back, or release it. Return its state afterwards."""
        line = replica.line
        if replica.sync in (Sync.DOWN, Sync.CUT_OFF, Sync.SILENT) and line.id in self._holds:
            # Gossip shows the hold as a drain.
            replica = replace(replica, is_drained=False, is_held=self._holds[line.id] and replica.sync is not Sync.DOWN)
        if replica.is_drained or replica.sync in (Sync.DOWN, Sync.CUT_OFF):
            return replica
        needs_hold = keeps_keys and replica.sync is not Sync.IN_SYNC
        # A silent one may have lost its hold in a restart.
        if needs_hold != replica.is_held or (needs_hold and replica.sync is Sync.SILENT):
            # A frozen server finds the command when it goes on, before it can begin an election.
            with contextlib.suppress(*ERRORS), peers.connect(line) as peer:
                peer.call(*(HOLD if needs_hold else build_release(self._config)))
                replica = replace(replica, is_held=needs_hold)
        self._holds[line.id] = replica.is_held
        return replica

    def _give_up(self, master: Master, client: Client, reason: str) -> None:
        """End the writes first. Then a replica that is in sync stays so, and one that is behind can catch up."""
        LOG.warning("This master stops without a hand-over: %s.", reason)
        client.pipeline([["CLIENT", "PAUSE", _PAUSE_MS, "WRITE"]])
        replicas = poll(
            lambda: self._ask_and_hold(master, client),
            lambda replicas: all(replica.sync is not Sync.BEHIND for replica in replicas),
            2 * self._reply_s,
            0.1,
        )
        self._report(replicas, keeps_keys=not master.config.is_volatile)

    def _report(self, replicas: Sequence[Replica], *, keeps_keys: bool) -> None:
        # With this factor, a replica stands for election although it has had no link since its start.
        elects_any = self._config.get("cluster-replica-validity-factor") == "0"
        for replica in replicas:
            if replica.is_drained or replica.sync is Sync.IN_SYNC:
                continue
            if replica.is_held:
                result = "It is held back from elections until it is in sync. Start this instance again."
            elif replica.sync is Sync.DOWN and not elects_any:
                result = "After its start it waits for a master. Start this instance again."
            else:
                result = "If it is elected, the acknowledged writes since it was last in sync are lost. "
                if keeps_keys:
                    result += f"They are in {self._config.get('dir')}. Copy that before this instance starts again."
                else:
                    result += "This master does not save them."
            LOG.warning("The replica %s %s. %s", replica.line.address, replica.sync.value, result)

    def _end_script(self, client: Client) -> bool:
        """Return whether all is done. While a script runs, the server serves nobody, and ignores SIGTERM."""
        is_early = time.monotonic() < self._deadline
        if is_early and "OK" in client.pipeline([["SCRIPT", "KILL"], ["FUNCTION", "KILL"]]):
            self._log_once("A script has blocked the server, and was ended. It had written nothing.")
            return False
        self._log_once("A script blocks the server, and cannot be ended. The stop waits for it.")
        if poll(lambda: not _is_busy(client), bool, min(_SCRIPT_S, self._deadline - time.monotonic()), 0.2):
            # The next script may follow at once.
            return time.monotonic() >= self._deadline
        peers = Peers(client.credentials, self._config)
        replicas = self._ask_saved_replicas(peers)
        has_aof = self._config.get("appendonly") == "yes"
        has_copy = any(replica.sync is Sync.IN_SYNC and not replica.is_drained for replica in replicas)
        if not (has_aof or has_copy or self._config.is_volatile or time.monotonic() >= self._deadline):
            # Only the end of the script can save the writes since the last snapshot.
            self._progress.advance(time.monotonic())
            return False
        LOG.warning("The server is ended without a hand-over. The writes of the script were not acknowledged.")
        if not has_aof:
            LOG.warning(
                "Unless a replica is elected, the writes since the last snapshot in %s are lost.",
                self._config.get("dir"),
            )
        self._report([self._update_hold(peers, entry, keeps_keys=has_aof) for entry in replicas], keeps_keys=has_aof)
        _shut_down(client)
        return True

    def _ask_saved_replicas(self, peers: Peers) -> list[Replica]:
        """A busy server does not tell its members."""
        saved = Path(self._config.get("dir"), "nodes.conf").read_text("utf-8")
        lines = parse_nodes(saved.partition("\nvars ")[0])
        local_ids = [line.id for line in lines if line.is_myself]
        return [peers.ask_replica(line, None) for line in lines if line.master in local_ids]

    def _log_once(self, message: str) -> None:
        if message != self._last_message:
            LOG.info("%s", message)
        self._last_message = message


def _is_busy(client: Client) -> bool:
    return str(client.pipeline([["PING"]])[0]).startswith("BUSY")


def _shut_down(client: Client) -> None:
    """The server closes the connection. It replies only if the command is disabled."""
    with contextlib.suppress(Unreachable):
        client.pipeline([["SHUTDOWN", "NOSAVE", "NOW"]])
        os.kill(int(os.environ["MAINPID"]), signal.SIGKILL)
