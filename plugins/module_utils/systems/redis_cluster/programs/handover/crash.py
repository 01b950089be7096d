# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a master does before it starts after an unclean end: it lets the replica with most writes take over."""

from __future__ import annotations

import contextlib
import math
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from ...change.topology.takeover import take_over
from ...config.parser import Config
from ...config.replies import NodeLine, choose_tls_ports, parse_fields, parse_nodes
from ...read.resp import Client, Credentials
from .master import ERRORS, FAILOVER_S, LOG
from .peers import Peers
from .successor import Move, Standing, Survivor, choose_successor, decide_move, judge_replica

_REPLY_S = 2
_POLL_S = 0.2


def wait_for_successor(config: Config, data_dir: Path) -> None:
    """Return when the instance may start. That can take any time, because the start would delete confirmed writes."""
    members = _read_saved_members(config, data_dir)
    master = next((line for line in members if line.is_myself and line.slots), None)
    if master is None:
        return
    replicas = [line for line in members if line.master == master.id and line.host]
    peers = Peers(
        Credentials(password=config.get("masterauth"), timeout=_REPLY_S, renamed=config.renamed_commands), config
    )
    overdue_at = time.monotonic() + 2 * int(config.get("cluster-node-timeout", "15000")) / 1000 + 2
    next_request_at = 0.0
    last_states = ""
    while True:
        is_overdue = time.monotonic() >= overdue_at
        survivors = [_ask_replica(peers, master, line, _read_data_age_s(config, data_dir)) for line in replicas]
        states = "".join(f" The replica {entry.line.address} {entry.standing.value}." for entry in survivors)
        move = decide_move(survivors, is_overdue=is_overdue)
        if move is Move.START:
            LOG.info("This instance starts after an unclean end.%s", states)
            return
        if states != last_states:
            LOG.warning("The start waits until a replica has taken over, because this master has crashed.%s", states)
        last_states = states
        successor = choose_successor(survivors)
        if successor and move is not Move.WAIT and time.monotonic() >= next_request_at:
            next_request_at = time.monotonic() + FAILOVER_S
            _promote(peers, successor.line, move)
        time.sleep(_POLL_S)


def _read_saved_members(config: Config, data_dir: Path) -> Sequence[NodeLine]:
    """Return the members in nodes.conf. Without a readable file, the server does not start as a master of slots."""
    try:
        lines = parse_nodes((data_dir / "nodes.conf").read_text("utf-8").partition("\nvars ")[0])
    except (FileNotFoundError, ValueError):
        return ()
    return choose_tls_ports(lines) if config.get("tls-cluster") == "yes" else lines


def _read_data_age_s(config: Config, data_dir: Path) -> float:
    """Return the time since the last write to the files that the server will load; infinite if it is not known."""
    pattern = "*/*.incr.aof" if config.get("appendonly") == "yes" else config.get("dbfilename", "dump.rdb")
    age_s = min((time.time() - path.stat().st_mtime for path in data_dir.glob(pattern)), default=math.inf)
    # The clock may be wrong at boot.
    return age_s if age_s >= 0 else math.inf


def _ask_replica(peers: Peers, master: NodeLine, line: NodeLine, data_age_s: float) -> Survivor:
    try:
        peers.check_bus(line)
    except ConnectionRefusedError:
        return Survivor(line, Standing.DOWN)
    except OSError:
        return Survivor(line, Standing.CUT_OFF)
    with contextlib.suppress(*ERRORS), peers.connect(line) as peer:
        info = parse_fields(peer.call("INFO", "replication"))
        survivor = judge_replica(master, parse_nodes(peer.call("CLUSTER", "NODES")), info, data_age_s)
        # It may not know its own address.
        return replace(survivor, line=replace(line, flags=survivor.line.flags))
    return Survivor(line, Standing.SILENT)


def _promote(peers: Peers, replica: NodeLine, move: Move) -> None:
    try:
        # With a login first. A frozen replica must not find the command later.
        with Client(replica.host, replica.port, peers.credentials) as peer:
            if move is Move.TAKE_OVER:
                LOG.warning("%s has most writes, and takes over without a vote.", replica.address)
                take_over(peer)
            else:
                peer.call("CLUSTER", "FAILOVER", "FORCE")
    except ERRORS as error:
        LOG.warning("%s should take over. That has failed, and is tried again: %s", replica.address, error)
