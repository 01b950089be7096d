# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a master hand over to one of its replicas. Functions raise one of ``ERRORS``.

Only the plain CLUSTER FAILOVER is sent. With it the master pauses writes until the replica has them all.
"""

from __future__ import annotations

import contextlib
import fcntl
import logging
import re
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Optional

from .....host.files import read_text
from .....host.process import poll
from ...config.parser import Config, parse_config
from ...config.replies import NodeLine, parse_fields, parse_nodes
from ...read.resp import Client, CommandError, Credentials
from .choice import Status, list_electable, parse_status

LOG = logging.getLogger(__name__)
ERRORS = (CommandError, OSError, ValueError, LookupError)
#: the longest time for which a stop waits until a replica can take over
STOP_WAIT_S = 30
_REPLY_S = 2
#: The server gives a manual failover up after this time.
_FAILOVER_S = 5
#: The former master redirects its clients for this long. Otherwise they would meet a closed port.
_REDIRECT_S = 0.5
_ELECTIONS = "cluster_stats_messages_auth-req_sent"


@dataclass(frozen=True)
class Instance:
    """An instance of this node, by those of its files that the user of the server can read."""

    config_file: Path
    runtime_dir: Path

    @property
    def started_file(self) -> Path:
        """The copy of its redis.conf that the unit has made at its start."""
        return self.runtime_dir / "known.conf"

    def read_started(self) -> Config:
        """Return its configuration as of its start."""
        return parse_config(read_text(str(self.started_file)))

    def connect(self) -> Client:
        """Log in on its Unix socket. The password may have changed since its start, or may not be needed."""
        started = self.read_started()
        path = str(self.runtime_dir / "socket")
        credentials = Credentials(timeout=_REPLY_S, renamed=started.renamed_commands)
        for config in (parse_config(read_text(str(self.config_file))), started):
            with contextlib.suppress(CommandError):
                return Client(path=path, credentials=replace(credentials, password=config.get("masterauth")))
        return Client(path=path, credentials=credentials)


@dataclass(frozen=True)
class Successor:
    """A replica that is in sync, and can write."""

    line: NodeLine
    is_fixed: bool
    has_held_election: bool


def read_lines(client: Client) -> tuple[NodeLine, ...]:
    """Return the members, the asked one first, and the others by their ids."""
    lines = parse_nodes(client.call("CLUSTER", "NODES"))
    return tuple(sorted(lines, key=lambda line: (not line.is_myself, line.id)))


def refuses_writes(client: Client) -> bool:
    """Return whether an instance refuses writes because it cannot save. Exactly then it refuses PING, too."""
    reply = client.pipeline([["PING"]])[0]
    return isinstance(reply, CommandError) and reply.code == "MISCONF"


def _list_clients(client: Client, kind: str) -> str:
    """The command may be disabled."""
    reply = client.pipeline([["CLIENT", "LIST", "TYPE", kind]])[0]
    return reply if isinstance(reply, str) else ""


class Master:
    """A local master, with the members as it sees them now."""

    def __init__(self, instance: Instance, client: Client) -> None:
        self._client = client
        config = instance.read_started()
        with contextlib.suppress(CommandError):  # Without CONFIG, nothing has changed since the start.
            words = client.call("CONFIG", "GET", "tls-*", "cluster-node-timeout")
            config = config.extend(dict(zip(words[::2], words[1::2])))
        self._node_timeout_s = int(config.get("cluster-node-timeout", "15000")) / 1000
        self._credentials = replace(
            client.credentials,
            uses_tls=config.get("tls-cluster") == "yes",
            ca_file=config.resolve(config.get("tls-ca-cert-file")),
            cert_file=config.resolve(config.get("tls-cert-file")),
            key_file=config.resolve(config.get("tls-key-file")),
        )
        self.lines = read_lines(client)
        if self._credentials.uses_tls:
            # On a Unix socket, CLUSTER NODES has the ports without TLS.
            with Client(self.lines[0].host, int(config.get("tls-port")), self._credentials) as tls_client:
                self.lines = read_lines(tls_client)

    def read_status(self, line: NodeLine) -> Optional[Status]:
        """Ask a member for the status of its watcher."""
        with Client(line.host, line.port, self._credentials) as peer:
            return parse_status(_list_clients(peer, "normal"))

    def list_successors(self) -> list[Successor]:
        """Return the replicas that can take over, the best first. This host may be about to stop as a whole."""
        myself = self.lines[0]
        counts = Counter(line.host for line in self.lines if line.slots)
        successors = []
        for line in list_electable(self.lines, myself):
            try:
                if successor := self._ask_replica(line):
                    successors.append(successor)
            except ERRORS as error:
                LOG.warning("The replica %s cannot be asked: %s", line.address, error)
        return sorted(
            successors, key=lambda entry: (entry.line.host == myself.host, entry.is_fixed, counts[entry.line.host])
        )

    def _ask_replica(self, line: NodeLine) -> Optional[Successor]:
        history = parse_fields(self._client.call("INFO", "replication"))["master_replid"]
        with Client(line.host, line.port, self._credentials) as peer:
            info = parse_fields(peer.call("INFO", "replication"))
            status = parse_status(_list_clients(peer, "normal"))
            is_in_sync = info.get("master_link_status") == "up" and info["master_replid"] == history
            # Gossip brings a new drain only after some seconds.
            is_drained = "nofailover" in read_lines(peer)[0].flags
            if not is_in_sync or is_drained or refuses_writes(peer) or (status and not status.has_room):
                return None
            return Successor(line, bool(status and status.is_fixed), _ELECTIONS in peer.call("CLUSTER", "INFO"))

    def estimate_wait_s(self, successors: Sequence[Successor]) -> float:
        """Return how long it may still take until a replica can win an election; 0 if waiting is of no use.

        A replica holds one election in four node timeouts, and a master votes once for a shard in two. Source: the
        Redis Cluster specification. The link to the replica is younger than the last election.
        """
        ages = [int(age) for age in re.findall(r" age=(\d+)", _list_clients(self._client, "replica"))]
        if not ages:
            return 0
        if not successors:
            # Gossip has to tell of a new replica, and that has to copy the keys.
            patience_s = STOP_WAIT_S if list_electable(self.lines, self.lines[0]) else self._node_timeout_s
            return 1 if min(ages) < patience_s else 0
        if successors[0].has_held_election:
            return max(0, 4 * max(1, self._node_timeout_s) + 1 - min(ages))
        was_elected = _ELECTIONS in self._client.call("CLUSTER", "INFO")
        return max(0, 2 * self._node_timeout_s + 1 - min(ages)) if was_elected else 0

    def hand_over(self, replica: NodeLine, reason: str) -> None:
        """Let a replica take over, and wait for it. It is the one to ask: on a full disk this master may end."""
        with Client(replica.host, replica.port, self._credentials) as peer:
            peer.call("CLUSTER", "FAILOVER")
            if poll(lambda: "role:master" in peer.call("INFO", "replication"), bool, _FAILOVER_S, 0.05):
                LOG.info("%s has taken over, because %s.", replica.address, reason)
                time.sleep(_REDIRECT_S)
            else:
                LOG.warning(
                    "%s should take over, because %s. It was not elected: see its log.", replica.address, reason
                )


@contextlib.contextmanager
def taking_turns(instance: Instance, seconds: float) -> Iterator[None]:
    """Wait for the other masters of this node, for a limited time. Of two elections at once, one would be lost."""

    def try_lock(descriptor: int) -> bool:
        with contextlib.suppress(BlockingIOError):
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return True
        return False

    with contextlib.ExitStack() as stack:
        with contextlib.suppress(PermissionError):  # while the service user changes
            # No other user can open this file, and so none can hold the lock.
            file = stack.enter_context(min(instance.config_file.parent.glob("[0-9]*.conf")).open("rb"))
            poll(lambda: try_lock(file.fileno()), bool, seconds, 0.05)
        yield


def hand_over_before_stop(instance: Instance) -> None:
    """Hand over, if the instance is a master and a replica can take over soon. It serves its clients meanwhile."""
    deadline = time.monotonic() + STOP_WAIT_S
    with instance.connect() as client:
        while read_lines(client)[0].slots:
            with taking_turns(instance, deadline - time.monotonic()):
                master = Master(instance, client)
                successors = master.list_successors()
                if not 0 < master.estimate_wait_s(successors) < deadline - time.monotonic():
                    if successors:
                        master.hand_over(successors[0].line, "this master stops")
                    else:
                        LOG.warning("This master stops without a hand-over: no replica can take over now.")
                    return
            time.sleep(0.5)
