# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads one instance, for the module redis_cluster_info and for the check-up. Changes nothing."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.facts import Part
from ....catalogue.finding import Finding
from ....host import systemd
from ....host.accounts import acting_as
from ....host.inspection import Inspector
from ....host.start_programs import read_start_programs
from ..config.directives import NO_FAILOVER
from ..config.entries import HANDOVER_PROGRAM, MOVE_MARK
from ..config.facts import Gossip, KnownMember, Place
from ..config.hold import has_hold
from ..config.hosts import describe_stopped_by_hand
from ..config.parser import parse_config
from ..config.replies import NodeLine, parse_fields, parse_nodes
from ..config.slots import format_ranges
from ..programs import guard
from ..types import InstanceState
from .local import LocalInstance, read_unless_link
from .resp import Client, CommandError, Credentials, Unreachable
from .settings import RunningSettings, add_files, ask_settings, find_backup_jobs

_GOSSIP_FIELDS = ("master_link_status", "master_replid", "master_replid2")


def create_stopped_instance(node_id: str = "") -> InstanceState:
    """Return the state of an instance that does not run."""
    return InstanceState(
        running=False,
        stopped=True,
        is_stopped_by_hand=False,
        is_foreign=False,
        server="",
        run_id="",
        tls_port=0,
        id=node_id,
        peers=[],
        is_master=False,
        shard_id="",
        is_drained=False,
        starts_drained=False,
        is_moved=False,
        hands_over=False,
        is_linked=False,
        replicas=0,
        slots=0,
        ranges="",
        has_slot_0=False,
        unit="",
        node_timeout_ms=0,
        client_files={},
        process=None,
        shares_files=False,
        user="",
        is_stranger=False,
        key_count=0,
        pid=0,
        stop_reason="",
        addresses=[],
        place=Place(machine="", may_be_master=True),
        shard=[],
        failed=[],
        masters=0,
        is_cluster_ok=False,
        findings=[],
        not_checked=[],
        files=None,
        start_programs=[],
        backup_jobs=[],
        keys=[],
        gossip=None,
    )


def read_instance(
    node: Inspector,
    local: LocalInstance,
    parts: Collection[Part],
    *,
    write_test: bool = False,
    keeps_gossip: bool = False,
) -> InstanceState:
    """Return the state of an instance. ``keeps_gossip``: with all that it knows of the other members."""
    saved = local.read_nodes()
    state = create_stopped_instance()
    _add_lines(state, saved)
    state["is_foreign"] = local.is_foreign
    state["unit"] = local.unit
    state["pid"] = local.pid
    state["starts_drained"] = _starts_drained(local)
    state["is_drained"] = state["starts_drained"]
    state["is_moved"] = os.path.lexists(f"{local.config.get('dir')}/{MOVE_MARK}")
    state["hands_over"] = f"/{HANDOVER_PROGRAM} stop " in local.written.unit_text
    settings: Optional[RunningSettings] = None
    try:
        with local.connect() as client:
            info = _ask_runtime(client, local, state, keeps_gossip=keeps_gossip)
            if "files" in parts:
                settings = ask_settings(client, local, info)
            if write_test and info["cluster_enabled"] != "1" and state["is_master"]:
                _test_write(local, client.credentials, state)
    except (CommandError, OSError) as error:
        if isinstance(error, Unreachable) and error.is_refused and not (state["running"] or local.pid):
            state["is_stopped_by_hand"] = local.is_stopped_by_hand(node.run)
            state["stop_reason"] = _explain_stop(local, is_by_hand=state["is_stopped_by_hand"])
        elif isinstance(error, PermissionError) and not local.pid:
            raise
        else:
            _add_silence(node, local, state, node.mask(str(error)), is_login=isinstance(error, CommandError))
    except (LookupError, TypeError, AttributeError):
        _add_silence(node, local, state, "its replies are not those of Redis", is_login=False)
    if "files" in parts and (local.config.directives or settings):
        add_files(node, local, state, settings)
        if local.unit and state["pid"]:
            state["start_programs"] = [read_start_programs(node.run, local.unit)]
            _check_watcher(node, local, state)
    if "slow" in parts and local.config.get("dir"):
        state["backup_jobs"] = find_backup_jobs(local.config.get("dir"))
    return state


def _check_watcher(node: Inspector, local: LocalInstance, state: InstanceState) -> None:
    """Add a finding if the instance was started with a watcher, and that does not run."""
    if "-watch@" not in local.started.unit_text:
        return
    unit = local.watch_unit
    if systemd.read_unit(node.run, unit, "ActiveState").get("ActiveState", "active") != "active":
        finding = Finding(
            "",
            f"{unit} does not run",
            subject=str(local.port),
            command=f"systemctl start {unit}",
            rule="watcher-stopped",
        )
        state["findings"].append(finding.to_data())


def _add_silence(node: Inspector, local: LocalInstance, state: InstanceState, reason: str, *, is_login: bool) -> None:
    """Record that an instance is there, and cannot be asked. The files of a foreign one may not have its password."""
    state["stopped"] = False
    if not state["pid"]:
        # It has a socket, so it has a process, whatever systemd says.
        state["pid"] = systemd.get_main_pid(systemd.read_unit(node.run, local.unit, "MainPID")) or -1
    if is_login and local.is_foreign:
        state["not_checked"].append(f"the instance cannot be asked: {reason}")
    else:
        finding = Finding("", reason, subject=str(local.port), critical_hosts=(), rule="member-unreachable")
        state["findings"].append(finding.to_data())


def _ask_runtime(client: Client, local: LocalInstance, state: InstanceState, *, keeps_gossip: bool) -> dict[str, str]:
    """Add the part runtime to a state, and return the reply to INFO. Raises CommandError, Unreachable."""
    info = parse_fields(client.call("INFO"))
    if info["cluster_enabled"] == "1":
        cluster_state = parse_fields(client.call("CLUSTER", "INFO"))["cluster_state"]
        nodes = client.call("CLUSTER", "NODES")
        lines = parse_nodes(nodes)
        _add_lines(state, lines)
        _add_role(state, lines)
        state["is_drained"] = state["is_drained"] and not _declares_no_failover(local) and not has_hold(info)
        state["is_cluster_ok"] = cluster_state == "ok"
        if keeps_gossip:
            fields = {name: info[name] for name in _GOSSIP_FIELDS if name in info}
            state["gossip"] = Gossip(nodes=nodes, info={"cluster_state": cluster_state, **fields})
    _add_info(state, info)
    state["pid"] = local.pid or int(info["process_id"])
    timeout_ms = local.started.config.get("cluster-node-timeout", "15000")
    state["tls_port"] = int(local.started.config.get("tls-port", "0"))
    if client.credentials.renamed.get("CONFIG") != "":
        with contextlib.suppress(CommandError):  # Its user may lack that right.
            timeout_ms = client.call("CONFIG", "GET", "cluster-node-timeout")[-1]
            # A server that was built without TLS returns nothing.
            state["tls_port"] = int([0, *client.call("CONFIG", "GET", "tls-port")][-1])
    state["node_timeout_ms"] = int(timeout_ms)
    state["client_files"] = local.client_files
    state["process"] = local.process
    state["shares_files"] = local.shares_files
    state["user"] = local.account.name
    return info


def _add_lines(state: InstanceState, lines: Sequence[NodeLine]) -> None:
    """Add what is also known of a stopped instance, from its nodes.conf."""
    myself = next((line for line in lines if line.is_myself), None)
    if myself is None:
        return
    shard_id = myself.master or myself.id
    state["id"] = myself.id
    state["masters"] = sum(bool(line.slots) for line in lines)
    # On a Unix socket, CLUSTER NODES has the ports without TLS. nodes.conf has the TLS ports.
    state["addresses"] = list(dict.fromkeys([*state["addresses"], myself.address]))
    state["shard"] = [_describe_line(line) for line in lines if shard_id in (line.id, line.master)]


def _add_role(state: InstanceState, lines: Sequence[NodeLine]) -> None:
    state["peers"] = [line.id for line in lines if not line.is_myself]
    state["failed"] = [_describe_line(line) for line in lines if line.is_failing]
    for myself in lines:
        if myself.is_myself:
            state["shard_id"] = myself.master or myself.id
            state["is_drained"] = "nofailover" in myself.flags
            state["slots"] = len(myself.slots)
            state["ranges"] = format_ranges(myself.slots)
            state["has_slot_0"] = 0 in myself.slots


def _add_info(state: InstanceState, info: Mapping[str, str]) -> None:
    state["server"] = f"{info.get('server_name', 'redis')} {info.get('valkey_version') or info['redis_version']}"
    state["run_id"] = info.get("run_id", "")
    state["is_master"] = info["role"] == "master"
    state["is_linked"] = info.get("master_link_status") != "down"
    state["replicas"] = int(info["connected_slaves"])
    state["key_count"] = sum(
        int(count) for text in info.values() for count in re.findall(r"^keys=(\d+),expires=", text)
    )
    state["running"] = True
    state["stopped"] = False
    for name in ("rdb_last_bgsave_status", "aof_last_write_status"):
        if info.get(name) == "err":
            state["findings"].append(
                Finding("", f"{name} is err", "INFO persistence", name, rule="saves-fail").to_data()
            )


def _describe_line(line: NodeLine) -> KnownMember:
    return KnownMember(
        id=line.id,
        host=line.host,
        port=line.port,
        is_master=not line.is_replica,
        slots=len(line.slots),
        is_failing=line.is_failing,
        refuses_failover="nofailover" in line.flags,
    )


def _declares_no_failover(local: LocalInstance) -> bool:
    """Return whether its configuration has that directive. A drain writes it into the server's own redis.conf."""
    lines = local.config.find_all(NO_FAILOVER)
    return any(local.is_foreign or os.path.basename(line.path) != "redis.conf" for line in lines)


def _starts_drained(local: LocalInstance) -> bool:
    """Return whether the server's own file switches it on. The file of the role would override that."""
    data_dir = local.config.get("dir")
    if local.is_foreign or not data_dir or _declares_no_failover(local):
        return False
    with contextlib.suppress(OSError), acting_as(local.account):
        return parse_config(read_unless_link(f"{data_dir}/redis.conf")).get(NO_FAILOVER) == "yes"
    return False


def _test_write(local: LocalInstance, credentials: Credentials, state: InstanceState) -> None:
    try:
        _write_as_client(local, credentials, state["tls_port"])
    except (CommandError, Unreachable) as error:
        state["findings"].append(Finding("", str(error), subject=str(local.port), rule="write-fails").to_data())


def _write_as_client(local: LocalInstance, credentials: Credentials, tls_port: int) -> None:
    """Write to a standalone instance by the network. Raises CommandError, Unreachable."""
    config = local.started.config
    host = next((address for address in config.bind_addresses if address not in ("0.0.0.0", "::")), "127.0.0.1")  # noqa: S104 - compared, not bound
    if tls_port:
        credentials = replace(local.read_peer_credentials(), uses_tls=True)
    with Client(host, tls_port or int(config.get("port")), credentials) as client:
        client.call("SET", f"steadfast:verify:{os.getpid()}", "", "PX", 1)


def _explain_stop(local: LocalInstance, *, is_by_hand: bool) -> str:
    """Return ``InstanceState.stop_reason``. A standalone instance has no replica, so a stop by hand is a fault, too."""
    config = local.config
    if local.is_foreign:
        return f"{local.unit} does not run. See 'journalctl -u {local.unit}'"
    if is_by_hand:
        is_standalone = bool(local.written.config_text) and config.get("cluster-enabled") != "yes"
        return describe_stopped_by_hand(local.unit, is_member=False) if is_standalone else ""
    if refusal := config.get("dir") and guard.find_refusal(config.get("dir")):
        return f"{local.unit} refuses to start: {refusal}. {guard.ADVICE}"
    return f"{local.unit} does not run. The playbook redis_cluster starts it"
