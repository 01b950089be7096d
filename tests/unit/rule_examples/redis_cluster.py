# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three machines with a master and a replica each, and one fault for each rule."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from pathlib import Path
from typing import Any

from module_utils.host.inspection import Inspector
from module_utils.systems.redis_cluster.config.parser import FileError
from module_utils.systems.redis_cluster.read.resp import Unreachable
from redis_servers import NODES, Servers
from redis_world import PASSWORD, TEMPLATES, TLS

from . import Example, Scene

THREE_PORTS = [{"port": 7000}, {"port": 7001}, {"port": 7002}]
#: n1 has two of four masters, and no better place for one
FOUR_MASTERS = (
    NODES.replace("0-5460", "0-99")
    + "n1:7002 192.0.2.1:7002@17002 master - 0 0 4 connected 100-5460\n"
    + "n2:7002 192.0.2.2:7002@17002 slave n1:7002 0 0 4 connected\n"
    + "n3:7002 192.0.2.3:7002@17002 slave n1:7002 0 0 4 connected\n"
)
_SHOP = [{"name": "shop", "passwords": [PASSWORD], "rules": "+get"}]


def build_sound(_directory: Path) -> Scene:
    return Scene(Servers().read())


def build_four_masters() -> Servers:
    return Servers(FOUR_MASTERS, instances=THREE_PORTS)


def _stop_watchers(servers: Servers) -> None:
    servers.node = Inspector(
        lambda command: (0, "Id=a\nActiveState=inactive\n" * ("-watch@" in str(command)), ""), "salt"
    )


def _declare(nodes: str = NODES, **variables: Any) -> Example:
    return lambda _directory: Scene(Servers(nodes, **variables).read())


def _break(change: Callable[[Servers], object], **variables: Any) -> Example:
    def build(_directory: Path) -> Scene:
        servers = Servers(**variables)
        change(servers)
        return Scene(servers.read())

    return build


def _set(name: str, **attributes: Any) -> Example:
    return _break(lambda servers: vars(servers[name]).update(attributes))


def _change_machines(key: str, value: Any, **variables: Any) -> Example:
    def build(_directory: Path) -> Scene:
        cluster = Servers(**variables).read()
        for state in cluster.states.values():
            state["machine"][key].update(value)
        return Scene(cluster)

    return build


def _add_lines(lines: str, **variables: Any) -> Example:
    def build(directory: Path) -> Scene:
        path = directory / "my.j2"
        path.write_text((TEMPLATES / "redis.conf.j2").read_text() + lines)
        return Scene(Servers(config_template=str(path), **variables).read())

    return build


def _drain(_directory: Path) -> Scene:
    servers = Servers()
    servers.set_nodes("slave n1:7000", "slave,nofailover n1:7000")
    return Scene(servers.read())


def _copy_node_id(servers: Servers) -> None:
    servers["n1:7001"].node_id = "n2:7001"


def _leave_cluster(servers: Servers) -> None:
    servers.set_nodes(NODES.splitlines(keepends=True)[-1], "")
    servers["n1:7001"].nodes = "n1:7001 192.0.2.1:7001@17001 master - 0 0 0 connected"


def _lose_file(servers: Servers) -> None:
    """The unit of the role has commands that might repair it, so this one has none."""
    servers.disk["find_bad_paths"] = [FileError("7000.conf", 3, "logfile: /log does not exist", "/log")]
    servers["n1:7000"].written = dataclasses.replace(servers["n1:7000"].written, unit_text="")


def _remove_password(servers: Servers) -> None:
    servers["n1:7000"].users[1] = "user shop on #other +get"


def _open_without_password(directory: Path) -> Scene:
    build = _change_machines(
        "exposures", {"no-login tcp/7000": "open"}, password="", password_enabled=False, protected_mode=False
    )
    return build(directory)


def _put_replicas_beside(_directory: Path) -> Scene:
    """n1 and n3 are in one rack. n2 has too few instances for a copy of each shard."""
    instances = [{"port": 7000, "machine": "rack"}, {"port": 7001, "machine": "rack"}]
    servers = Servers(
        instances=instances, anti_affinity="preferred", n2={"instances": [{"port": 7000}, {"port": 7001}]}
    )
    return Scene(servers.read())


_FAILED = f"{NODES}gone 192.0.2.9:7001@17001 slave,fail n1:7000 0 0 1 disconnected\n"
_WITHOUT_REPLICAS = "".join(NODES.splitlines(keepends=True)[:3])
EXAMPLES: dict[str, Example] = {
    "member-stopped": _break(lambda servers: servers["n1:7001"].stop()),
    "member-drained": _drain,
    "config-invalid": _declare(config={"replicaof": "192.0.2.9 1"}),
    "member-unknown": _declare(_FAILED),
    "members-differ": _declare(n2={"node_timeout": 15000}),
    "versions-differ": _set("n1:7000", info={"redis_version": "7.2.0"}),
    "no-start-at-boot": _change_machines("starts_at_boot", {"steadfast-redis@7000.service": False}),
    "certificate-expires": _change_machines("certificates", {"/c": "expired"}, **TLS),
    "firewall-closed": _change_machines("closed_ports", {"tcp/17000": {"source": "nft", "is_at_boot": False}}),
    "bus-open": _change_machines("exposures", {"bus-open tcp/17000": "open"}),
    "no-login": _open_without_password,
    "cluster-down": _set("n1:7000", info={"cluster_state": "fail"}),
    "write-fails": _set("n1:7000", write_error="MISCONF"),
    "address-shared": _declare(NODES.replace("1:7001@17001", "1:7000@17001")),
    "member-unreachable": _set("n1:7001", error=Unreachable("timed out")),
    "bus-unreachable": _set("n1:7000", nodes=NODES.replace("slave n2:7000", "slave,fail? n2:7000")),
    "cluster-inconsistent": _declare(NODES.replace("0-5460", "0-5460 [7->-b]")),
    "node-id-copied": _break(_copy_node_id),
    "member-not-joined": _break(_leave_cluster),
    "replica-link-down": _set("n1:7001", info={"master_link_status": "down"}),
    "replicas-missing": _declare(NODES.replace("slave n2:7000", "slave n1:7000")),
    "topology-not-as-declared": _declare(_FAILED),
    "functions-missing": _set("n1:7000", libraries={"shop": "code"}),
    "failed-member": _declare(_FAILED),
    "masters-on-one-machine": lambda _directory: Scene(build_four_masters().read()),
    "masters-even": lambda _directory: Scene(build_four_masters().read()),
    "replica-beside-master": _put_replicas_beside,
    "no-replica": _declare(_WITHOUT_REPLICAS, instances=[{"port": 7000}], replicas=0),
    "failover-off": _declare(config={"cluster-slave-no-failover": True}),
    "writes-need-all-replicas": _declare(config={"min-replicas-to-write": 1}),
    "replica-smaller": _declare(n2={"maxmemory": "8mb"}),
    "master-declared-as-replica": _declare(n2={"instances": [{"port": 7000, "role": "replica"}, {"port": 7001}]}),
    "announcement-wrong": _declare(config={"cluster-announce-port": 7000}),
    "user-locked-out": _break(_remove_password, users=_SHOP),
    "masterauth-wrong": _set("n1:7000", values={"masterauth": ""}),
    "no-persistence": _declare(appendonly=False, save_points=[]),
    "data-files-shared": _set("n1:7000", shares_files=True),
    "restarts-without-data": _add_lines("appendonly no\n"),
    "saves-fail": _set("n1:7000", info={"rdb_last_bgsave_status": "err"}),
    "watcher-stopped": _break(_stop_watchers),
    "aof-damaged": _break(lambda servers: servers.disk.update(has_damaged_aof=True)),
    "next-start-fails": _break(_lose_file),
    "settings-not-saved": _set("n1:7000", values={"appendfsync": "no"}),
    "save-points-ignored": _add_lines("include /dev/null\nsave 1 1\nsave 2 2\n"),
    "memory-unlimited": _declare(maxmemory="0"),
    "overcommit-off": _change_machines("sysctl", {"vm.overcommit_memory": "0"}, sysctl={}),
    "replica-migration-on": _declare(config={"cluster-allow-replica-migration": True}),
    "writes-without-replica": build_sound,
    "no-backup": _break(lambda servers: servers.backup_jobs.clear()),
}
