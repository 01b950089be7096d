# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Watches one instance. A master hands over if it cannot save, or if a machine has too many masters."""

from __future__ import annotations

import json
import math
import shutil
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from .....host.deletion import remove_file
from .....pipeline.operations.lock import is_held
from ...config.entries import MOVE_MARK
from ...config.hold import MARK, PRIORITY, build_release
from ...config.replies import NodeLine, parse_fields
from ...read.resp import Client
from .by_hand import FailoverDetector
from .choice import Status, choose_failback, is_reachable
from .master import LOG, Instance, Master, read_lines, refuses_writes, taking_turns
from .peers import Peers, catches_up

FULL_DISK_BYTES = 2**20
#: how long the cluster has to be healthy before each failback
QUIET_S = 60
#: The server repeats a failed write each second. A fault that ends within this time moves nothing.
_REFUSING_S = 2
_RETRY_S = 3
#: the first and the longest pause between two attempts to save
_SAVE_PAUSE_S = 5
_LONGEST_SAVE_PAUSE_S = 60
#: After a longer time between two checks, it is not known what has happened.
_GAP_S = 10


class Watcher:
    """Call ``check`` each second. It raises one of ``master.ERRORS``; then go on with a new connection."""

    def __init__(self, instance: Instance, lock_path: str) -> None:
        self._instance = instance
        self._lock_path = lock_path
        self._data_dir = Path(instance.read_started().get("dir"))
        self._lines: Sequence[NodeLine] = ()
        self._checked_at = -math.inf
        #: when ``_lines`` were read, by the real clock
        self._read_at = time.monotonic()
        self._quiet_since = 0.0
        self._failback_at = math.inf
        self._disk_handover_at = math.inf
        self._has_warned = False
        self._save_at = -math.inf
        self._save_pause_s = _SAVE_PAUSE_S
        self._detector = FailoverDetector()
        #: the ids of all masters after an operator's failover, until they change
        self._chosen_masters: set[str] = set()

    def check(self, client: Client, now: float) -> None:
        """Tell the other watchers the status, and hand over if that is due. ``now`` is monotonic, in seconds."""
        has_gap = now - self._checked_at > _GAP_S
        self._checked_at = -math.inf
        read_at = time.monotonic()
        lines = read_lines(client)
        info = parse_fields(client.call("CLUSTER", "INFO") + client.call("INFO", "replication"))
        is_locked = is_held(self._lock_path)
        is_refusing = refuses_writes(client)
        has_room = shutil.disk_usage(self._data_dir).free >= FULL_DISK_BYTES
        is_by_hand = self._detector.detect(lines, info, now, is_locked=is_locked)
        if is_by_hand and lines[0].slots:
            is_by_hand = not self._has_master_crashed(client)
        self._follow_operator(lines, is_by_hand=is_by_hand, is_locked=is_locked)
        self._end_hold(client, lines[0], info)
        if is_refusing and has_room:
            self._repeat_save(client, now)
        elif not is_refusing:
            self._save_at = -math.inf
            self._save_pause_s = _SAVE_PAUSE_S
        is_healthy = has_room and not is_refusing and _is_healthy(lines, info)
        if (
            has_gap
            or is_locked
            or not is_healthy
            or self._chosen_masters
            or _list_roles(lines) != _list_roles(self._lines)
        ):
            self._quiet_since = now
            self._failback_at = now + QUIET_S
        self._lines = lines
        self._read_at = read_at
        self._publish_status(client, has_room=has_room, is_quiet=now - self._quiet_since >= QUIET_S)
        if lines[0].slots and is_refusing:
            self._leave_full_disk(client, now)
        else:
            self._disk_handover_at = math.inf
            self._has_warned = False
        if lines[0].slots and now >= self._failback_at:
            self._fail_back(client, now)
        self._checked_at = now

    def _has_master_crashed(self, client: Client) -> bool:
        """Return whether the former master has ended. Its start promotes a replica with an operator's command."""
        master = Master(self._instance, client)
        former = [line for line in master.lines if self._lines and line.id == self._lines[0].master]
        return any(master.peers.read_uptime_s(line) <= time.monotonic() - self._read_at + 1 for line in former)

    def _follow_operator(self, lines: Sequence[NodeLine], *, is_by_hand: bool, is_locked: bool) -> None:
        """Notice a CLUSTER FAILOVER by hand, and the end of a move. In a run, masters change for a while."""
        masters = {line.id for line in lines if line.slots}
        if is_by_hand:
            self._chosen_masters = masters
            LOG.info("The master was replaced by hand. There is no failback until the masters change again.")
        elif masters != self._chosen_masters and not is_locked:
            self._chosen_masters = set()
        if lines[0].is_replica and not is_locked and (self._data_dir / MOVE_MARK).exists():
            remove_file(str(self._data_dir / MOVE_MARK))

    def _end_hold(self, client: Client, myself: NodeLine, info: Mapping[str, str]) -> None:
        """A master may have held this instance back at its stop. That ends when it is in sync, or a master itself."""
        if "nofailover" not in myself.flags or info.get("master_link_status") == "down":
            return
        if client.pipeline([["CONFIG", "GET", PRIORITY]])[0] != [PRIORITY, MARK]:
            return
        config = self._instance.read_running(client)
        if "master_host" in info:
            credentials = Peers(client.credentials, config).credentials
            with Client(info["master_host"], int(info["master_port"]), credentials) as master:
                if not catches_up(master, client):
                    return
        elif not myself.slots:
            return
        client.call(*build_release(config))
        LOG.info("This instance is no longer held back from elections.")

    def _publish_status(self, client: Client, *, has_room: bool, is_quiet: bool) -> None:
        settings = json.loads(self._instance.config_file.with_suffix(".json").read_bytes())
        is_kept = not settings["may_be_master"] if self._lines[0].is_replica else (self._data_dir / MOVE_MARK).exists()
        if not settings["failback_enabled"]:
            self._failback_at = math.inf
        status = Status(settings["machine"], has_room, is_quiet, is_kept or not settings["failback_enabled"])
        if client.credentials.renamed.get("CLIENT") != "":
            client.call("CLIENT", "SETNAME", status.format())

    def _repeat_save(self, client: Client, now: float) -> None:
        """After a failed snapshot, the server refuses writes until its next save point. That may never come."""
        info = parse_fields(client.call("INFO", "persistence"))
        if info["rdb_bgsave_in_progress"] == "1":
            self._save_at = now + self._save_pause_s
        elif info["rdb_last_bgsave_status"] != "ok" and now >= self._save_at:
            self._save_at = now + self._save_pause_s
            self._save_pause_s = min(2 * self._save_pause_s, _LONGEST_SAVE_PAUSE_S)
            # An error must not keep a master from handing over.
            reply = client.pipeline([["BGSAVE", "SCHEDULE"]])[0]
            LOG.warning("The last snapshot has failed, and is tried again: %s", reply)

    def _leave_full_disk(self, client: Client, now: float) -> None:
        """This ends an outage, so it does not wait for a run."""
        if now < self._disk_handover_at:
            self._disk_handover_at = min(self._disk_handover_at, now + _REFUSING_S)
            return
        self._disk_handover_at = now + _REFUSING_S
        with taking_turns(self._instance, _GAP_S):
            master = Master(self._instance, client)
            if successors := master.list_successors():
                self._hand_over(master, successors[0].line, "this master cannot save")
            elif not self._has_warned:
                LOG.warning(
                    "This master cannot save, and no replica can take over. Check the disk of %s.", self._data_dir
                )
                self._has_warned = True

    def _fail_back(self, client: Client, now: float) -> None:
        # A list of all clients is work for a server. So the longer nothing can be done, the more rarely it is asked.
        self._failback_at = now + min(QUIET_S, _RETRY_S + (now - self._quiet_since - QUIET_S) / 4)
        master = Master(self._instance, client)
        statuses = {}
        for line in master.lines:
            status = master.read_status(line) if is_reachable(line) else None
            if not (status and status.is_quiet):
                return
            statuses[line.id] = status
        replica = choose_failback(master.lines, statuses)
        if replica is None or replica.master != master.lines[0].id:
            # until a member changes its role, or a run its settings
            self._failback_at = math.inf
            return
        successors = [successor for successor in master.list_successors() if successor.line == replica]
        is_unchanged = _list_roles(read_lines(client)) == _list_roles(self._lines) and not is_held(self._lock_path)
        if successors and not master.estimate_wait_s(successors) and is_unchanged:
            # An attempt that fails has paused the writes. So each next one waits as long as all before it.
            self._failback_at = now + (now - self._quiet_since)
            self._hand_over(master, replica, "a machine has too many masters")

    def _hand_over(self, master: Master, replica: NodeLine, reason: str) -> None:
        self._detector.ignore_next_request()
        master.hand_over(replica, reason)


def _list_roles(lines: Sequence[NodeLine]) -> list[tuple[str, str, frozenset[str], int]]:
    return [(line.id, line.master, line.flags, len(line.slots)) for line in lines]


def _is_healthy(lines: Sequence[NodeLine], info: Mapping[str, str]) -> bool:
    is_linked = info.get("master_link_status", "up") == "up" and all(map(is_reachable, lines))
    return info["cluster_state"] == "ok" and is_linked and not lines[0].open_slots
