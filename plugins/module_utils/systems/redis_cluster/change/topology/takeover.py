# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Promotes a replica without a vote, so that its former master cannot win the slots back.

Source: clusterBumpConfigEpochWithoutConsensus and clusterHandleSlaveFailover in src/cluster.c.
"""

from __future__ import annotations

from .....host.process import poll
from ...config.replies import parse_fields, parse_nodes
from ...read.resp import Client, CommandError

ELECTION_SECONDS = 30.0


def take_over(client: Client) -> None:
    """Make a replica a master with a higher epoch than its master's. Raises CommandError, Unreachable.

    A replica at the former address of another member pings itself, and so adopts the epoch of its master. If that is
    the highest, TAKEOVER keeps it. The two then have equal claims, and the node id decides who deletes its keys.
    An election raises the epoch, even if it is not won.
    """

    def try_takeover() -> bool:
        lines = parse_nodes(client.call("CLUSTER", "NODES"))
        myself = next(line for line in lines if line.is_myself)
        if not myself.is_replica:
            return True
        epoch = int(parse_fields(client.call("CLUSTER", "INFO"))["cluster_current_epoch"])
        is_tied = any(line.id == myself.master and line.slots and line.epoch >= epoch for line in lines)
        try:
            client.call("CLUSTER", "FAILOVER", "FORCE" if is_tied else "TAKEOVER")
        except CommandError as error:
            # It has won the election meanwhile.
            if "You should send" not in error.text:
                raise
        return not is_tied

    if not poll(try_takeover, bool, ELECTION_SECONDS, 0.2):
        raise CommandError(f"the replica has not started an election within {ELECTION_SECONDS:g} s. Read its log")
