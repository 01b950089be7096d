# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that run the rendered files of the role. The real reader asks them; only sockets and disks are played."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping
from typing import Any
from unittest import mock

from checkup_world import build_machine
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.host.accounts import ROOT
from module_utils.host.inspection import Inspector
from module_utils.pipeline.types import StateQuery
from module_utils.systems.redis_cluster.config.instance import InstanceFiles
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.config.replies import parse_nodes
from module_utils.systems.redis_cluster.read import discovery, instance, report, settings, state
from module_utils.systems.redis_cluster.read.local import LocalInstance
from module_utils.systems.redis_cluster.read.resp import CommandError, Credentials, Unreachable
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from redis_world import PASSWORD, UNCHANGED, make_run, make_validation

#: Each id is the name of its instance. n1 has the address 192.0.2.1.
NODES = """\
n1:7000 192.0.2.1:7000@17000 master - 0 0 1 connected 0-5460
n2:7000 192.0.2.2:7000@17000 master - 0 0 2 connected 5461-10922
n3:7000 192.0.2.3:7000@17000 master - 0 0 3 connected 10923-16383
n2:7001 192.0.2.2:7001@17001 slave n1:7000 0 0 1 connected
n3:7001 192.0.2.3:7001@17001 slave n2:7000 0 0 2 connected
n1:7001 192.0.2.1:7001@17001 slave n3:7000 0 0 3 connected
"""
NODE = Inspector(lambda _command: (0, "", ""), "salt")


class Server(LocalInstance):
    """One instance with its files. It is also its own client."""

    def __init__(self, name: str, files: Mapping[str, Any], nodes: str) -> None:
        self.name = name
        self.port = files["port"]
        self.unit = f"steadfast-redis@{self.port}.service"
        self.account = ROOT
        self.config_path = files["config"]["path"]
        self.config = parse_config(files["config"]["text"], self.config_path)
        self.written = InstanceFiles(self.config, *(files[kind]["text"] for kind in ("config", "acl", "unit")))
        self.started = self.written
        self.credentials = Credentials(password=PASSWORD)
        #: CLUSTER NODES without the flag myself, and what differs from a sound server
        self.nodes = nodes
        self.info: dict[str, str] = {}
        self.values: dict[str, str] = {}
        self.users = files["acl"]["text"].splitlines()
        self.libraries: dict[str, str] = {}
        self.error: Exception | None = None
        self.write_error = ""
        self.is_by_hand = False
        self.node_id = name

    def stop(self, *, by_hand: bool = False) -> None:
        self.error = Unreachable("connection refused", is_refused=True)
        self.is_by_hand = by_hand

    def describe_nodes(self) -> str:
        lines = [line.split(" ", 2) for line in self.nodes.splitlines()]
        return "\n".join(f"{name} {at} {'myself,' if name == self.node_id else ''}{rest}" for name, at, rest in lines)

    def call(self, *words: Any) -> Any:
        is_replica = any(line.is_myself and line.is_replica for line in self.read_nodes())
        info = {
            "cluster_enabled": "1", "cluster_state": "ok", "redis_version": "7.0.15", "process_id": "9",
            "uptime_in_seconds": "9", "role": "slave" if is_replica else "master", "master_link_status": "up",
            "connected_slaves": str(self.nodes.count(f" {self.name} ")), **self.info,
        }  # fmt: skip
        values = {**{name: self.config.get(name) for name in self.config.names}, **self.values}
        if words == ("CLUSTER", "NODES"):
            return self.describe_nodes()
        if "INFO" in words:
            return "\n".join(map(":".join, info.items()))
        if words[0] == "CONFIG":
            return [word for pair in values.items() if words[2] in ("*", pair[0]) for word in pair]
        if words[0] == "SET" and self.write_error:
            raise CommandError(self.write_error)
        if words[0] == "SET":
            self.value = words[2]
        return self.value if words[0] == "GET" else {"ACL": self.users, "DBSIZE": 0}.get(words[0])

    def pipeline(self, commands: Any) -> list[Any]:
        return [self.call(*words) for words in commands]

    def connect(self) -> Any:
        if self.error:
            raise self.error
        return contextlib.nullcontext(self)

    def read_nodes(self) -> Any:
        return parse_nodes(self.describe_nodes())

    def starts_at_boot(self, _run: Any) -> bool:
        return True

    def is_stopped_by_hand(self, _run: Any) -> bool:
        return self.is_by_hand

    def can_read(self, _path: str) -> bool:
        return True

    @property
    def client_files(self) -> dict[str, str]:
        return {}


class Servers:
    """A cluster that runs its variables. ``nodes`` is what all instances answer to CLUSTER NODES."""

    def __init__(self, nodes: str = NODES, **variables: Any) -> None:
        self.cluster = make_run(**{"password": PASSWORD, **variables}).render()
        self.by_name = {
            f"{host}:{files['port']}": Server(f"{host}:{files['port']}", files, nodes)
            for host, node in self.cluster.nodes.items()
            for files in node.config["instances"]
        }
        #: function of the module ``settings`` -> its result
        self.disk: dict[str, Any] = {
            "find_bad_paths": [],
            "find_bad_state": [],
            "is_in_memory": False,
            "has_damaged_aof": False,
        }
        self.node = NODE
        self.backup_jobs = ["/etc/cron.d/redis"]

    def __getitem__(self, name: str) -> Server:
        return self.by_name[name]

    def set_nodes(self, old: str, new: str) -> None:
        for server in self.by_name.values():
            server.nodes = server.nodes.replace(old, new)

    def _connect(self, address: str, _credentials: Credentials) -> Any:
        server = self.by_name.get(address.replace("192.0.2.", "n"))
        if server is None:
            raise Unreachable("connection refused", is_refused=True)
        return server.connect()

    @contextlib.contextmanager
    def _play_machine(self, host: str) -> Iterator[None]:
        disk = {name: mock.Mock(return_value=result) for name, result in self.disk.items()}
        memory = mock.Mock(return_value=mock.Mock(bytes=2**31, source="test"))
        with (
            mock.patch.multiple(
                settings, os=mock.Mock(stat=lambda _path: mock.Mock(st_ctime=0)), read_memory_limit=memory, **disk
            ),
            mock.patch.multiple(instance, find_backup_jobs=lambda _dir: self.backup_jobs),
            mock.patch.multiple(
                discovery,
                connect=self._connect,
                read_libraries=lambda client: client.libraries,
                _diagnose_link=lambda *_: "",
            ),
            mock.patch.multiple(report, connect=self._connect, check_ports=lambda _endpoints: []),
            mock.patch.multiple(
                state,
                LocalInstance=lambda _layout, port: self.by_name[f"{host}:{port}"],
                list_ports=lambda _layout: [],
                find_foreign=lambda *_: {},
                _find_stranger=lambda *_: "",
                build_credentials=lambda _arguments: Credentials(),
                read_memory_limit=memory,
            ),
        ):
            yield

    def _finish(self, host: str, result: Any) -> Any:
        machine = build_machine(host, int(host[1:]) - 10)
        for entry in result["instances"].values():
            entry["keys"] = ["the cluster"]
            for exposure in entry["files"]["exposures"]:
                machine["exposures"][f"{exposure['rule']} {exposure['port']}"] = "closed"
        return {**result, "parts": list(NODE_PARTS), "machine": machine}

    def read(self, **changes: Any) -> Any:
        """Return the cluster with the states that verify reads, and with nothing to change."""
        states = {}
        connection = self.cluster.nodes["n1"].values["connection"]
        down = [name for name, server in self.by_name.items() if server.is_by_hand]
        nodes = [{**node, "is_down": node["name"] in down} for node in connection["nodes"]]
        for host, node in self.cluster.nodes.items():
            arguments = REDIS_CLUSTER.build_state_arguments(StateQuery(node.params, mock.Mock(), host, []))
            arguments = {
                **arguments,
                **connection,
                "nodes": nodes,
                "check_majority": True,
                "parts": NODE_PARTS,
                **changes,
            }
            with self._play_machine(host):
                states[host] = self._finish(host, state.read_state(self.node, arguments))
        validations = {host: make_validation(instances={"7000": dict(UNCHANGED)}) for host in states}
        return self.cluster.add_results(state=states, validation=validations)

    def survey(self) -> dict[str, Any]:
        """Return the states that a check-up reads, in which no node asks another."""
        states = {}
        for host in self.cluster.nodes:
            with self._play_machine(host):
                instances = {
                    str(server.port): instance.read_instance(self.node, server, NODE_PARTS, keeps_gossip=True)
                    for name, server in self.by_name.items()
                    if name.startswith(f"{host}:")
                }
                states[host] = self._finish(host, state.build_state(instances))
        return states
