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
import stat
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Optional

from .....host.files import read_text
from .....host.process import poll
from ...config.parser import Config, parse_config
from ...config.replies import NodeLine, parse_nodes
from ...read.resp import Client, CommandError, Credentials
from .choice import Status, list_electable, parse_status
from .peers import ELECTIONS, Peers
from .progress import Replica, Sync

LOG = logging.getLogger(__name__)
ERRORS = (CommandError, OSError, ValueError, LookupError)
REPLY_S = 5
#: The server gives a manual failover up after this time.
FAILOVER_S = 5
#: The former master redirects its clients for this long. Otherwise they would meet a closed port.
_REDIRECT_S = 0.5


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

    def read_running(self, client: Client) -> Config:
        """Return its configuration, with the present values of the directives that this program uses."""
        config = self.read_started()
        names = ("tls-*", "cluster-node-timeout", "appendonly", "save", "shutdown-on-sigterm")
        with contextlib.suppress(CommandError):  # Without CONFIG, nothing has changed since the start.
            words = client.call("CONFIG", "GET", *names)
            config = config.extend(dict(zip(words[::2], words[1::2])))
        return config

    def connect(self, timeout_s: float = REPLY_S) -> Client:
        """Log in on its Unix socket. The password may have changed since its start, or may not be needed."""
        started = self.read_started()
        path = str(self.runtime_dir / "socket")
        credentials = Credentials(timeout=timeout_s, renamed=started.renamed_commands)
        for config in (parse_config(read_text(str(self.config_file))), started):
            with contextlib.suppress(CommandError):
                return Client(path=path, credentials=replace(credentials, password=config.get("masterauth")))
        return Client(path=path, credentials=credentials)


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
        self.config = instance.read_running(client)
        self.node_timeout_s = int(self.config.get("cluster-node-timeout", "15000")) / 1000
        #: A replica holds one election in four node timeouts. Source: the Redis Cluster specification.
        self.election_pause_s = 4 * max(1, self.node_timeout_s) + 1
        self.peers = Peers(client.credentials, self.config)
        self.lines = read_lines(client)
        if self.peers.credentials.uses_tls:
            # On a Unix socket, CLUSTER NODES has the ports without TLS.
            with self.peers.connect(replace(self.lines[0], port=int(self.config.get("tls-port")))) as tls_client:
                self.lines = read_lines(tls_client)

    def read_status(self, line: NodeLine) -> Optional[Status]:
        """Ask a member for the status of its watcher."""
        with self.peers.connect(line) as peer:
            return parse_status(_list_clients(peer, "normal"))

    def ask_replicas(self) -> list[Replica]:
        """Return the states of all its replicas."""
        return [self.peers.ask_replica(line, self._client) for line in self.lines if line.master == self.lines[0].id]

    def list_successors(self) -> list[Replica]:
        """Return the replicas that can take over now, the best first."""
        lines = list_electable(self.lines, self.lines[0])
        return self.choose_successors([self.peers.ask_replica(line, self._client) for line in lines])

    def choose_successors(self, replicas: Sequence[Replica]) -> list[Replica]:
        """Return those that can take over now, the best first. This host may be about to stop as a whole."""
        myself = self.lines[0]
        counts = Counter(line.host for line in self.lines if line.slots)
        electable = {line.id for line in list_electable(self.lines, myself)}
        successors = [
            replica
            for replica in replicas
            if replica.line.id in electable and replica.sync is Sync.IN_SYNC and replica.is_candidate
        ]
        return sorted(
            successors, key=lambda entry: (entry.line.host == myself.host, entry.is_fixed, counts[entry.line.host])
        )

    def estimate_wait_s(self, successors: Sequence[Replica]) -> float:
        """Return how long it may still take until the first successor can win an election.

        A master votes once for a shard in two node timeouts. The link to the replica is younger than the last election.
        """
        ages = [int(age) for age in re.findall(r" age=(\d+)", _list_clients(self._client, "replica"))]
        if not ages:
            return 0
        if successors[0].has_held_election:
            return max(0, self.election_pause_s - min(ages))
        was_elected = ELECTIONS in self._client.call("CLUSTER", "INFO")
        return max(0, 2 * self.node_timeout_s + 1 - min(ages)) if was_elected else 0

    def hand_over(self, replica: NodeLine, reason: str) -> bool:
        """Return whether a replica has taken over. It is the one to ask: on a full disk this master may end."""
        failure = "It was not elected: see its log."
        try:
            # With a login first. A frozen replica must not find the command later.
            with Client(replica.host, replica.port, self.peers.credentials) as peer:
                peer.call("CLUSTER", "FAILOVER")
                if poll(lambda: "role:master" in peer.call("INFO", "replication"), bool, FAILOVER_S, 0.05):
                    LOG.info("%s has taken over, because %s.", replica.address, reason)
                    time.sleep(_REDIRECT_S)
                    return True
        except (CommandError, OSError) as error:
            failure = f"That has failed: {error}"
        LOG.warning("%s should take over, because %s. %s", replica.address, reason, failure)
        return False


@contextlib.contextmanager
def taking_turns(instance: Instance, seconds: float) -> Iterator[None]:
    """Wait for the other masters of this node, for a limited time. Of two elections at once, one would be lost."""

    def try_lock(descriptor: int) -> bool:
        with contextlib.suppress(BlockingIOError):
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return True
        return False

    def is_private(path: Path) -> bool:
        status = path.lstat()
        expected = instance.config_file.stat()
        has_same_owner = (status.st_uid, status.st_gid) == (expected.st_uid, expected.st_gid)
        return has_same_owner and not status.st_mode & stat.S_IRWXO

    with contextlib.ExitStack() as stack:
        with contextlib.suppress(PermissionError):  # while the service user changes
            # Whoever can open the file can hold the lock. The directory may have files that the role did not write.
            if paths := list(filter(is_private, instance.config_file.parent.glob("[0-9]*.conf"))):
                file = stack.enter_context(min(paths).open("rb"))
                poll(lambda: try_lock(file.fileno()), bool, seconds, 0.05)
        yield
