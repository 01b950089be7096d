# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the other members. A server that loads answers rarely, so login and questions travel together."""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Sequence
from dataclasses import replace
from typing import Optional, TypeVar

from .....host.process import poll
from ...config.directives import NO_FAILOVER
from ...config.hold import MARK, PRIORITY
from ...config.parser import Config
from ...config.replies import NodeLine, parse_fields
from ...read.resp import Client, CommandError, Credentials, Unreachable
from .choice import is_reachable, parse_status
from .progress import Replica, Sync

#: in CLUSTER INFO, once an instance has asked for votes
ELECTIONS = "cluster_stats_messages_auth-req_sent"
#: A replica that is further behind is not in sync. A hand-over would pause the writes for that long.
_LAG_S = 1
_WordT = TypeVar("_WordT")
_QUESTIONS = (
    ("INFO", "replication", "persistence"),
    ("CONFIG", "GET", NO_FAILOVER, PRIORITY),
    ("PING",),
    ("CLIENT", "LIST", "TYPE", "normal"),
    ("CLUSTER", "INFO"),
)


def catches_up(master: Client, replica: Client) -> bool:
    """Return whether a replica soon has all that its master has now. Raises CommandError, Unreachable."""
    goal = parse_fields(master.call("INFO", "replication"))

    def has_all() -> bool:
        info = parse_fields(replica.call("INFO", "replication"))
        is_linked = info.get("master_link_status") == "up" and info["master_replid"] == goal["master_replid"]
        return is_linked and int(info["slave_repl_offset"]) >= int(goal["master_repl_offset"])

    return poll(has_all, bool, _LAG_S, 0.05)


class Peers:
    """Connects with the password and the TLS files of a local instance."""

    def __init__(self, credentials: Credentials, config: Config) -> None:
        self.credentials = replace(
            credentials,
            uses_tls=config.get("tls-cluster") == "yes",
            ca_file=config.resolve(config.get("tls-ca-cert-file")),
            cert_file=config.resolve(config.get("tls-cert-file")),
            key_file=config.resolve(config.get("tls-key-file")),
        )

    def connect(self, line: NodeLine) -> Client:
        """Raises Unreachable."""
        return Client(line.host, line.port, self.credentials, defers_login=True)

    def check_bus(self, line: NodeLine) -> None:
        """Raise OSError unless a member has its bus port.

        Call it before a login at a member that may be down. Any user of its node may have the client port then.
        """
        socket.create_connection((line.host, line.bus_port), self.credentials.timeout).close()

    def read_uptime_s(self, line: NodeLine) -> int:
        """Return for how long a member has run; 0 if it does not answer."""
        try:
            self.check_bus(line)
            with self.connect(line) as peer:
                return int(parse_fields(peer.call("INFO", "server"))["uptime_in_seconds"])
        except (CommandError, OSError):
            return 0

    def ask_replica(self, line: NodeLine, master: Optional[Client]) -> Replica:
        """Return the state of a replica. ``master`` is None if that is busy with a script."""
        replica = Replica(line, Sync.SILENT, is_drained="nofailover" in line.flags)
        try:
            # While it loads its own files, it has its bus port, but does not answer there.
            if master is None or not is_reachable(line):
                self.check_bus(line)
        except ConnectionRefusedError:
            return replace(replica, sync=Sync.DOWN)
        except OSError:
            return replace(replica, sync=Sync.CUT_OFF)
        with contextlib.suppress(CommandError, Unreachable), self.connect(line) as peer:
            replica = _read_replica(line, peer)
            if master is None:
                is_in_sync = _has_announced_offset(line, peer)
            else:
                is_in_sync = replica.sync is Sync.BEHIND and catches_up(master, peer)
            if is_in_sync:
                return replace(replica, sync=Sync.IN_SYNC)
        return replica


def _has_announced_offset(line: NodeLine, peer: Client) -> bool:
    """A busy master still tells its offset on the cluster bus, also after its replica has given up the link."""
    nodes = [_parse_pairs(node) for shard in peer.call("CLUSTER", "SHARDS") for node in _parse_pairs(shard)["nodes"]]
    offsets = {node["id"]: int(node["replication-offset"]) for node in nodes}
    # After a start, both are 0.
    return offsets.get(line.id, 0) >= offsets.get(line.master, 0) > 0


def _parse_pairs(words: Sequence[_WordT]) -> dict[_WordT, _WordT]:
    return dict(zip(words[::2], words[1::2]))


def _read_replica(line: NodeLine, peer: Client) -> Replica:
    """All commands but INFO may be disabled, or refused while it loads."""
    text, words, pong, clients, cluster_info = peer.pipeline(_QUESTIONS)
    if isinstance(text, CommandError):
        raise text
    info = parse_fields(text)
    settings = _parse_pairs(words) if isinstance(words, list) else {}
    # Gossip brings a new drain only after some seconds.
    refuses_failover = settings[NO_FAILOVER] == "yes" if settings else "nofailover" in line.flags
    has_mark = settings.get(PRIORITY) == MARK
    status = parse_status(str(clients))
    if info.get("master_link_status") == "up":
        sync = Sync.BEHIND
    elif "1" in (info["loading"], info.get("master_sync_in_progress")):
        sync = Sync.COPYING
    else:
        sync = Sync.UNLINKED
    return Replica(
        line,
        sync,
        is_drained=refuses_failover and not has_mark,
        is_held=refuses_failover and has_mark,
        can_write=not str(pong).startswith("MISCONF") and (status is None or status.has_room),
        is_fixed=bool(status and status.is_fixed),
        has_held_election=ELECTIONS in str(cluster_info),
        loaded_bytes=int(info.get("loading_loaded_bytes", 0)),
    )
