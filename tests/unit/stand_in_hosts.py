# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the modules would return on many hosts. As in a real cluster, each node reports all members."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any
from unittest import mock

import elasticsearch_world
import redis_world
from checkup_world import build_machine
from keepalived_group import Group
from module_utils.catalogue.facts import NODE_PARTS
from module_utils.systems.elasticsearch.config.files import describe_files
from module_utils.systems.elasticsearch.rules.shards import select_placements
from module_utils.systems.redis_cluster.read import state as redis_state
from module_utils.systems.redis_cluster.read.report import shorten_report
from redis_servers import Servers

#: name -> address
Hosts = dict[str, str]
#: for each host in turn: its variables, and module -> result
StandIns = Iterator[tuple[dict[str, Any], dict[str, Any]]]
VALIDATION = {
    "errors": [], "findings": [], "warnings": [], "diffs": [], "unmet": [], "is_pending": True, "is_installed": True,
}  # fmt: skip


def list_hosts(count: int) -> Hosts:
    """Return up to 254 hosts."""
    return {f"n{number}": f"192.0.2.{number}" for number in range(1, count + 1)}


def build_check(machine: Any) -> dict[str, Any]:
    """Return the result of cluster_check if all tests pass."""
    return {"report": {"findings": [], "tool_errors": [], "units": {}, "machine": machine, "directory_errors": []}}


def _build_machine(host: str) -> Any:
    return build_machine(host, int(host[1:]) - 10)


def _start_redis(hosts: Hosts) -> Servers:
    """Return one cluster with a master and a replica on each host."""
    lines = []
    names = list(hosts)
    for number, (name, address) in enumerate(hosts.items()):
        slots = f"{16384 * number // len(hosts)}-{16384 * (number + 1) // len(hosts) - 1}"
        lines.append(f"{name}:7000 {address}:7000@17000 master - 0 0 {number + 1} connected {slots}")
        lines.append(f"{name}:7001 {address}:7001@17001 slave {names[number - 1]}:7000 0 0 1 connected")
    return Servers("\n".join(lines), names=names)


def _read_redis_states(servers: Servers) -> Any:
    """All hosts see the same cluster, so only the first asks. Otherwise the time grows with the cube of the hosts."""
    read_cluster = redis_state._read_cluster
    seen: Any = {}

    def read_once(state: Any, *arguments: Any) -> None:
        if not seen:
            read_cluster(seen, *arguments)
        state.update(seen, cluster=shorten_report(seen["cluster"]))

    with mock.patch.object(redis_state, "_read_cluster", read_once):
        return servers.read().states


def build_redis(hosts: Hosts, write_error: str = "") -> StandIns:
    """All instances have to restart."""
    change = {**redis_world.UNCHANGED, "action": "restart", "reasons": ["a change"]}
    servers = _start_redis(hosts)
    for server in servers.by_name.values():
        server.write_error = write_error
    for host, state in _read_redis_states(servers).items():
        instances = {port: {**change, "id": entry["id"]} for port, entry in state["instances"].items()}
        variables = {"address": hosts[host], "bind": [hosts[host]], "password": redis_world.PASSWORD}
        variables["instances"] = [{"port": int(port)} for port in instances]
        results = {
            "redis_cluster_info": state,
            "redis_cluster_step": {"validation": redis_world.make_validation(instances=instances, is_pending=True)},
            "cluster_check": build_check(state["machine"]),
        }
        yield variables, results


def _build_elasticsearch_state(host: str, hosts: Hosts) -> dict[str, Any]:
    transports = {name: f"{address}:9300" for name, address in hosts.items()}
    settings = {"transport.port": "9300", "discovery.seed_hosts": sorted(transports.values())}
    names = list(hosts)
    placements = [{"holders": pair, "has_replicas": True, "indices": ["shop"]} for pair in zip(names, names[1:])]
    return elasticsearch_world.make_state(
        host, names, master=names[0], transports=transports, settings=settings, parts=NODE_PARTS,
        files={**describe_files(settings, {"": "/es.yml"}, "7.17.28", {}), "address": hosts[host]},
        placements=select_placements(placements, host, transports),
        interfaces={"eth0": [{"address": hosts[host], "label": ""}]},
        endpoints=[{"address": hosts[host], "port": 9200}], machine=_build_machine(host),
    )  # fmt: skip


def build_elasticsearch(hosts: Hosts) -> StandIns:
    """One cluster whose nodes are all master-eligible. All have to restart."""
    validations = elasticsearch_world.FakeCluster(list(hosts)).validations
    for host, address in hosts.items():
        results = {
            "elasticsearch_info": _build_elasticsearch_state(host, hosts),
            "elasticsearch_step": {"validation": {**VALIDATION, **validations[host]}},
            "cluster_check": build_check(_build_machine(host)),
        }
        yield {"version": "7.17.28", "address": address}, results


def _list_keepalived_states(hosts: Hosts) -> dict[str, Any]:
    states = []
    for pair in range(1, (len(hosts) + 3) // 2):
        instance = {"name": "web", "virtual_router_id": pair, "addresses": [{"ip": f"10.0.0.{pair}", "prefix": 24}]}
        states += Group(2, instances=[instance]).start().read_states().values()
    return dict(zip(hosts, states))


def build_estate(hosts: Hosts) -> StandIns:
    """Two fifths are one Redis Cluster, two fifths one Elasticsearch cluster, and the rest keepalived pairs."""
    entries = list(hosts.items())
    share = 2 * len(hosts) // 5
    search = dict(entries[share : 2 * share])
    for system, states in (
        ("redis_cluster", _start_redis(dict(entries[:share])).survey()),
        ("elasticsearch", {host: _build_elasticsearch_state(host, search) for host in search}),
        ("keepalived", _list_keepalived_states(dict(entries[2 * share :]))),
    ):
        for host, state in states.items():
            survey = {
                "machine": _build_machine(host),
                "states": {system: [{key: value for key, value in state.items() if key != "machine"}]},
                "exports": {},
                "errors": {},
                "skipped": [],
                "unsupported": [],
                "started_by": {},
                "not_checked": [],
            }
            yield {}, {"checkup_info": {"survey": survey}}
