# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules about settings that work now, but lose keys or service after a failure. Pure.

Each takes parsed files or variables, so that it can also judge a cluster that the role has not built.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator, Mapping

from ..config import memory
from ..config.parser import Config, FileError
from ..config.unit import Service
from ..types import Params


def check_boot_delay(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if a master without an AOF would be back from a reboot before its replica has taken over.

    It would start with old data, and its replica would copy that. The service has to start at boot.
    """
    node_timeout = config.get("cluster-node-timeout", "15000")
    if config.get("cluster-enabled") != "yes" or config.get("appendonly") == "yes" or not node_timeout.isdigit():
        return
    needed = 2 * int(node_timeout) // 1000 + 2
    commands = " ".join(setting.value for setting in service.find_all("ExecStartPre"))
    if not any(int(seconds) >= needed for seconds in re.findall(r"\bsleep (\d+)", commands)):
        yield FileError(
            service.path,
            0,
            f"without appendonly, a master must wait {needed} s at boot, until its replica has taken over. Copy the "
            "ExecStartPre with sleep from the role's template, or let redis_cluster_appendonly match redis.conf",
        )


def check_start_guard(config: Config, service: Service) -> Iterator[FileError]:
    """Yield an error if systemd would start a member whose data is gone. Its replica would copy that."""
    for name, event in (("ExecStartPre", "start"), ("ExecStopPost", "stop")):
        is_guarded = any(f"/guard.py {event} " in setting.value for setting in service.find_all(name))
        if config.get("cluster-enabled") == "yes" and not is_guarded:
            message = f"no {name} runs guard.py, so a start at boot can lose keys. Copy it from the role's template"
            yield FileError(service.path, 0, message)


def find_missing_persistence(config: Config) -> Iterator[FileError]:
    """Yield a warning if an instance keeps no data over a restart."""
    if config.get("appendonly") != "yes" and not config.has_save_points:
        message = "neither an AOF nor snapshots are written: a power failure loses all keys. Switch one of them on"
        yield config.make_error("appendonly", message)


def find_missing_memory_limit(config: Config) -> Iterator[FileError]:
    """Yield a warning if an instance may grow until the kernel kills it."""
    try:
        size = memory.parse_size(config.get("maxmemory", "0"))
    except ValueError:  # check_memory_limit reports it
        return
    if not size:
        yield config.make_error("maxmemory", "without maxmemory, the instance can grow until it is killed. Set it")


def find_disabled_failover(config: Config) -> Iterator[FileError]:
    """Yield a warning if an instance would not replace a dead master."""
    for name in ("cluster-replica-no-failover", "cluster-slave-no-failover"):
        if config.get("cluster-enabled") == "yes" and config.get(name) == "yes":
            yield config.make_error(name, f"with {name}, this instance does not replace a dead master. Remove it")


def find_blocked_writes(config: Config, replicas: int) -> Iterator[FileError]:
    """Yield a warning if a master stops taking writes when one instance of its shard is down."""
    for name in ("min-replicas-to-write", "min-slaves-to-write"):
        value = config.get(name, "0")
        if config.get("cluster-enabled") == "yes" and value.isdigit() and int(value) >= max(1, replicas):
            yield config.make_error(
                name,
                f"with {name} {value} and {replicas} replica(s), writes fail after a failover and during each "
                "restart. Lower it, or raise redis_cluster_replicas",
            )


def check_loopback_addresses(addresses: Mapping[str, str]) -> list[str]:
    """Return an error if some members announce a loopback address and others do not. ``addresses``: host -> address."""
    hosts = [host for host, address in addresses.items() if ipaddress.ip_address(address).is_loopback]
    return [
        f"{host}: the other members cannot reach the loopback address {addresses[host]}. Set redis_cluster_address"
        for host in hosts
        if len(hosts) < len(addresses)
    ]


def find_unneeded_consent(params: Params) -> list[str]:
    """Return a warning for each allow variable that is set. Call it only for a run that needs none of them."""
    consents = {
        "allowed_repairs": bool(params["allowed_repairs"]),
        "allow_data_move": params["allow_data_move"],
        "allow_unsafe_change": params["allow_unsafe_change"],
    }
    return [
        f"redis_cluster_{name} is set, but this run does not need it. If it is in the inventory, remove it: "
        "consent is meant for one run"
        for name, is_set in consents.items()
        if is_set
    ]
