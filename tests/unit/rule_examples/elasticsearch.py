# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules of Elasticsearch: three nodes, which the role builds with the user's template."""

from __future__ import annotations

import dataclasses
from pathlib import Path
from typing import Any

from elasticsearch_world import HOSTS, STOPPED, FakeCluster
from module_utils.systems.elasticsearch.config.files import describe_files
from module_utils.systems.elasticsearch.read.view import NO_VIEW

from rule_examples import Example, Scene

TRANSPORTS = {host: f"10.0.0.{host[-1]}:9300" for host in HOSTS}
BACKUP = {"name": "nfs", "age_days": 1, "beside_data": "", "error": ""}
SLOW = {
    "roles": {host: ["master", "data"] for host in HOSTS}, "backups": [BACKUP], "expiring": [], "deprecations": [],
    "disks": [{"node": host, "disk.total": "100", "disk.avail": "50", "disk.indices": "50"} for host in HOSTS],
    "can_swap": False, "failed_repositories": {}, "unread": {},
}  # fmt: skip
TEXT = """cluster.name: steadfast
node.name: {{ inventory_hostname }}
path.data: /srv/data
path.logs: /srv/logs
network.host: 10.0.0.{{ inventory_hostname[2] }}
discovery.seed_hosts: [10.0.0.1, 10.0.0.2, 10.0.0.3]
"""
ON_ES2 = "{{% if inventory_hostname == 'es2' %}}\n{}\n{{% endif %}}\n"
CLOSED = {"transport-open tcp/9300": "closed", "no-login tcp/9200": "closed"}


def build_sound(directory: Path, text: str = TEXT, on: str = "", **changes: Any) -> Scene:
    """Return a cluster that runs this template. ``changes`` are for the state of all nodes, or of the node ``on``."""
    (directory / "user.j2").write_text(text)
    world = FakeCluster(directory=directory, config_template="user.j2").update_validations(action="none", reasons=[])
    world.update_states(transports=TRANSPORTS, slow=SLOW).update_states(*on.split(), **changes)
    cluster = world.build_cluster()
    for host, state in cluster.states.items():
        config = cluster.nodes[host].config
        places = {"": "/es.yml", **{name: f"/es.yml:{line}" for name, line in config["lines"].items()}}
        files = describe_files(config["settings"], places, state["version"], state["cluster_settings"])
        state["files"] = {**files, "address": config["planned"]["address"]}
        state["machine"] = cluster.machines[host]
        state["machine"]["exposures"] = dict(CLOSED)
        state["machine"]["addresses"] = {f"10.0.0.{number}": [f"10.0.0.{number}"] for number in range(1, 10)}
    return Scene(cluster)


def in_file(old: str, new: str) -> Example:
    """The template has another text."""
    assert old in TEXT
    return lambda directory: build_sound(directory, TEXT.replace(old, new, 1))


def with_line(line: str) -> Example:
    return lambda directory: build_sound(directory, f"{TEXT}{line}\n")


def in_state(on: str = "", **changes: Any) -> Example:
    return lambda directory: build_sound(directory, on=on, **changes)


def with_open_port(name: str) -> Example:
    def build(directory: Path) -> Scene:
        scene = build_sound(directory)
        scene.cluster.machines["es2"]["exposures"][name] = "open"
        return scene

    return build


def placed(*holders: str) -> list[Any]:
    return [{"holders": list(holders), "has_replicas": len(holders) > 1, "indices": ["shop"]}]


def build_shared_machine(directory: Path) -> Scene:
    scene = build_sound(directory, on="es2", placements=placed("es2", "es3"))
    scene.cluster.machines["es2"]["physical_id"] = "es3"
    return scene


def build_old_version(directory: Path) -> Scene:
    scene = build_sound(directory, version="6.8.0")
    return dataclasses.replace(scene, blind={"plan": "the role installs no version before 7"})


def build_in_memory(directory: Path) -> Scene:
    scene = build_sound(directory)
    scene.cluster.states["es2"]["files"]["in_memory"] = ["/srv/data"]
    scene.cluster.nodes["es2"].validation["in_memory"] = ["/srv/data"]
    return scene


def build_expired(directory: Path) -> Scene:
    scene = build_sound(directory)
    scene.cluster.states["es2"]["files"]["certificates"] = ["/es.crt"]
    scene.cluster.nodes["es2"].config["planned"]["certificates"] = ["/es.crt"]
    scene.cluster.machines["es2"]["certificates"] = {"/es.crt": "expired"}
    return scene


def build_overridden(directory: Path) -> Scene:
    return build_sound(directory, f"{TEXT}search.max_buckets: 1\n", cluster_settings={"search.max_buckets": "2"})


ONE_ADDRESS = "network.host: 10.0.0.1\ntransport.port: 930{{ inventory_hostname[2] }}"
FULL_DISKS = [{"node": host, "disk.total": "100", "disk.avail": "20", "disk.indices": "80"} for host in HOSTS]

EXAMPLES: dict[str, Example] = {
    "two-clusters": in_state("es2", cluster_uuid="u2"),
    "no-master": in_state("es2", **{**NO_VIEW, "name": "es2"}),
    "member-not-ready": in_state("es2", **{**NO_VIEW, "error": "it does not listen"}, is_listening=False),
    "certificate-untrusted": in_state("es2", certificate_error="expired"),
    "member-unreachable": in_state("es2", unreachable_members={"es1": "10.0.0.1:9300: refused"}),
    "votes-missing": in_state(voting=["es1", "es2", "AbC"]),
    "no-spare-vote": in_state(voting=["es1"]),
    "voting-exclusions": in_state(excluded_voters=["es4"]),
    "recovery-waits": in_state(is_waiting_for_nodes=True),
    "writes-blocked": in_state(flooded_indices=["shop"]),
    "write-fails": in_state(write_error="403 cluster_block_exception"),
    "shards-unassigned": in_state(unassigned=[{"shard": "a[0]", "holders": [], "kind": "stuck", "why": "a disk"}]),
    "no-replica": in_state(placements=placed("es1")),
    "copies-on-one-machine": build_shared_machine,
    "index-unreadable": in_state(closed_indices=["shop"]),
    "members-collide": in_file("{{ inventory_hostname }}", "es"),
    "seed-hosts-incomplete": in_file(", 10.0.0.3", ""),
    "master-count": with_line(ON_ES2.format("node.roles: [data]")),
    "nodes-share-machine": in_file("network.host: 10.0.0.{{ inventory_hostname[2] }}", ONE_ADDRESS),
    "zone-missing": with_line(ON_ES2.format("node.attr.zone: a")),
    "minimum-masters-low": build_old_version,
    "allocation-off": with_line("cluster.routing.allocation.enable: none"),
    "recovery-needs-all": with_line("gateway.recover_after_data_nodes: 3"),
    "data-in-memory": build_in_memory,
    "demo-certificates": with_line("plugins.security.allow_unsafe_democertificates: true"),
    "repository-path-missing": with_line(ON_ES2.format("path.repo: [/srv/backup]")),
    "initial-masters-set": with_line("cluster.initial_master_nodes: [es1]"),
    "allocation-filter": in_state(cluster_settings={"cluster.routing.allocation.exclude._ip": "10.0.0.1"}),
    "setting-overridden": build_overridden,
    "transport-open": with_open_port("transport-open tcp/9300"),
    "no-login": with_open_port("no-login tcp/9200"),
    "no-room-for-lost-node": in_state(slow={**SLOW, "disks": FULL_DISKS}),
    "repository-unwritable": in_state("es2", unwritable_repositories={"nfs": "its account cannot write"}),
    "keystore-expires": in_state("es2", slow={**SLOW, "expiring": ["CN=es2 ends"]}),
    "heap-can-swap": in_state("es2", slow={**SLOW, "can_swap": True}),
    "deprecated": in_state(slow={**SLOW, "deprecations": ["an old index"]}),
    "no-backup": in_state(slow={**SLOW, "backups": []}),
    # the shared rules
    "member-stopped": in_state("es2", **STOPPED),
    "member-drained": in_state(cluster_settings={"cluster.routing.allocation.exclude._name": "es2"}),
    "config-invalid": with_line("index.number_of_replicas: 1"),
    "certificate-expires": build_expired,
}
