# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the modules would return on many hosts. As in a real cluster, each node reports all members."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator
from typing import Any

import elasticsearch_world
import redis_world
from checkup_world import build_machine
from module_utils.catalogue.facts import Member
from module_utils.host.inspection import Node
from module_utils.systems.keepalived.config.parser import parse_config
from module_utils.systems.keepalived.read.reader import describe_member
from module_utils.systems.redis_cluster.change.topology.reconcile import create_empty_preview
from module_utils.systems.redis_cluster.config.directives import DEFAULTS
from module_utils.systems.redis_cluster.read.instance import create_stopped_instance

#: name -> address
Hosts = dict[str, str]
#: for each host in turn: its variables, and module -> result
StandIns = Iterator[tuple[dict[str, Any], dict[str, Any]]]
_VALIDATION = {"errors": [], "warnings": [], "diffs": [], "unmet": [], "is_pending": True, "is_installed": True}


def list_hosts(count: int) -> Hosts:
    """Return up to 244 hosts."""
    return {f"n{number}": f"192.0.2.{10 + number}" for number in range(1, count + 1)}


def build_redis(hosts: Hosts) -> StandIns:
    """One cluster with a master and a replica on each host. All have to restart."""
    nodes = {
        f"{host}:{port}": {
            "id": f"{host}{port}".zfill(40), "host": address, "port": int(port), "machine": host, "reachable": True,
            "role": "master", "master": "", "slots": 1, "link": "up", "lag_bytes": 0, "flags": ["master"],
            "software": "redis", "version": "7.0.15", "used_memory": 10**6, "maxmemory": 10**9,
        }
        for host, address in hosts.items()
        for port in redis_world.PORTS
    }  # fmt: skip
    report = {
        "problems": [], "warnings": [], "nodes": nodes, "reachable_count": len(nodes), "restart_order": list(nodes),
        "shards": [{"master": f"{host}:7000", "replicas": [f"{host}:7001"], "slots": 1} for host in hosts],
        "masters_by_machine": dict.fromkeys(hosts, 1), "created": True,
    }  # fmt: skip
    change = {**redis_world.UNCHANGED, "action": "restart", "reasons": ["a change"]}
    for host, address in hosts.items():
        instances = {
            port: {
                **create_stopped_instance(nodes[f"{host}:{port}"]["id"]), "running": True, "stopped": False,
                "server": "redis 7.0.15", "replicas": 1, "is_master": port == "7000", "slots": 1, "is_linked": True,
                "peers": [node["id"] for node in nodes.values()], "has_slot_0": (host, port) == ("n1", "7000"),
            }
            for port in redis_world.PORTS
        }  # fmt: skip
        validation = {
            **_VALIDATION, "instances": {port: {**change, "id": entry["id"]} for port, entry in instances.items()},
            "server": "redis 7.0.15", "support_files": [], "disables_package_unit": False, "writes_password": False,
            "preview": create_empty_preview(),
        }  # fmt: skip
        variables = {"address": address, "bind": [address], "password": redis_world.PASSWORD}
        variables["instances"] = [{"port": int(port)} for port in instances]
        state = redis_world.make_state(running=True, instances=instances, cluster=report)
        yield variables, {"redis_cluster_info": state, "redis_cluster_step": {"validation": validation}}


def _build_elasticsearch_state(host: str, hosts: Hosts) -> dict[str, Any]:
    transports = {name: f"{address}:9300" for name, address in hosts.items()}
    return elasticsearch_world.make_state(
        host, list(hosts), master=next(iter(hosts)), transports=transports,
        settings={"transport.port": "9300", "discovery.seed_hosts": sorted(transports.values())},
        interfaces={"eth0": [{"address": hosts[host], "label": ""}]},
        endpoints=[{"address": hosts[host], "port": 9200}],
    )  # fmt: skip


def build_elasticsearch(hosts: Hosts) -> StandIns:
    """One cluster whose nodes are all master-eligible. All have to restart."""
    validations = elasticsearch_world.FakeCluster(list(hosts)).validations
    ring = sorted(hosts)
    for host, address in hosts.items():
        answer = {"address": hosts[ring[ring.index(host) - 1]], "port": 9200, "error": "", "is_local": False}
        results = {
            "elasticsearch_info": _build_elasticsearch_state(host, hosts),
            "elasticsearch_step": {"validation": {**_VALIDATION, **validations[host]}},
            "cluster_client": {"answers": [answer]},
        }
        yield {"version": "7.17.28", "address": address}, results


def _list_redis_members(host: str, hosts: Hosts) -> Iterator[Member[Any]]:
    lines = {}
    names = list(hosts)
    for number, (name, address) in enumerate(hosts.items()):
        slots = f"{16384 * number // len(hosts)}-{16384 * (number + 1) // len(hosts) - 1}"
        lines[f"{name}m"] = f"{address}:7000@17000 master - 0 {host[1:]} {number + 1} connected {slots}"
        lines[f"{name}r"] = f"{address}:7001@17001 slave {names[number - 1]}m 0 {host[1:]} 1 connected"
    nodes = "\n".join(map(" ".join, lines.items()))
    for port in redis_world.PORTS:
        address = f"{hosts[host]}:{port}@1{port} "
        details = {
            "nodes": nodes.replace(address, f"{address}myself,"),
            "info": {"cluster_state": "ok", "master_link_status": "up"}, "settings": DEFAULTS, "locations": {},
            "unsaved": {}, "login_error": "", "early_start": "", "is_in_memory": False, "start_errors": [],
            "start_doubts": [], "shared_file": "", "node_memory": 4 << 30, "backup_jobs": [],
        }  # fmt: skip
        yield Member(details, list(lines), instance=port, peers=dict.fromkeys(hosts.values(), "nodes.conf"))


def _list_elasticsearch_members(host: str, hosts: Hosts) -> Iterator[Member[Any]]:
    view = _build_elasticsearch_state(host, hosts)
    details = {
        "file": "/es.yml", "settings": {}, "lines": {}, "can_swap": False, "in_memory": [], "unread": {}, "view": view,
        "transports": [view["transports"][host]], "seeds": list(view["transports"].values()),
        "nodes": {name: ["master", "data"] for name in hosts}, "backups": [], "expiring": [], "deprecations": [],
        "shards": [{"index": "shop", "shard": str(number // 2), "node": name} for number, name in enumerate(hosts)],
        "disks": [{"node": name, "disk.total": "100", "disk.avail": "50", "disk.indices": "50"} for name in hosts],
    }  # fmt: skip
    yield Member(details, ["u1"], peers=dict.fromkeys(hosts.values(), "GET _cat/nodes"))


def _list_keepalived_members(host: str, hosts: Hosts) -> Iterator[Member[Any]]:
    pair = list(hosts).index(host) // 2 + 1
    text = (
        f"vrrp_instance a {{\ninterface eth0\nvirtual_router_id {pair}\nvirtual_ipaddress {{\n10.0.0.{pair}\n}}\n}}\n"
    )
    yield describe_member(Node(lambda _command: (1, "", "")), parse_config(text, "/k", host), "/k")


def build_estate(hosts: Hosts) -> StandIns:
    """Two fifths are one Redis Cluster, two fifths one Elasticsearch cluster, and the rest keepalived pairs."""
    entries = list(hosts.items())
    share = 2 * len(hosts) // 5
    for system, group, list_members in (
        ("redis_cluster", dict(entries[:share]), _list_redis_members),
        ("elasticsearch", dict(entries[share : 2 * share]), _list_elasticsearch_members),
        ("keepalived", dict(entries[2 * share :]), _list_keepalived_members),
    ):
        for host in group:
            members = [dataclasses.replace(member, pid=1, version="7.0.15") for member in list_members(host, group)]
            machine = build_machine(host, int(host[1:]))
            machine["addresses"] = {peer: [peer] for peer in members[0].peers}
            survey = {
                "machine": machine,
                "members": {system: list(map(vars, members))},
                "errors": {},
                "skipped": [],
                "not_checked": [],
            }
            yield {}, {"checkup_info": {"survey": survey}}
