# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of elasticsearch. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues

_DISK = "cluster.routing.allocation.disk.watermark"
#: Every disk counts as full.
_FULL = {f"{_DISK}.low": "1%", f"{_DISK}.high": "2%", f"{_DISK}.flood_stage": "3%"}
_ORDERS = {"index_patterns": ["orders-*"], "template": {"settings": {"number_of_replicas": 1}}}
_POLICY = {"schedule": "0 30 1 * * ?", "name": "<nightly-{now/d}>", "repository": "backup"}
_READER = {"indices": [{"names": ["orders-*"], "privileges": ["read"]}]}


def _for_all_indices(settings: dict[str, object]) -> dict[str, object]:
    return {"all": {"index_patterns": ["steadfast-*"], "priority": 7, "template": {"settings": settings}}}


HARMFUL: list[HarmfulChange] = [
    # The empty test node starts without the role. A node that has shards does not.
    HarmfulChange("node_does_not_start", {"elasticsearch_node_roles": ["master"]}, word="has shard data"),
    HarmfulChange("node_refuses_writes", {"elasticsearch_config": {"http.max_content_length": "10b"}}, word="413"),
    HarmfulChange(
        "template_blocks_writes",
        {"elasticsearch_index_templates": _for_all_indices({"blocks.write": True})},
        word="index write",
        shows_on_standby=True,
    ),
    # Only the master's value counts, so two nodes have the change by then.
    HarmfulChange("master_blocks_writes", {"elasticsearch_config": _FULL}, word="become the master"),
    HarmfulChange(
        "unit_hides_the_node",
        {"elasticsearch_unit_extra": "IPAddressDeny=any\nIPAddressAllow=localhost", "elasticsearch_settle_timeout": 60},
        word="did not come up",
    ),
    HarmfulChange(
        "unknown_setting",
        {"elasticsearch_config": {"indices.no_such": 1}},
        word="unknown setting",
        shows_on_standby=True,
    ),
]

RIGHT: list[Change] = [
    Change("more_heap", {"elasticsearch_heap": "416m"}),
    Change("recovery_rate", {"elasticsearch_config": {"indices.recovery.max_bytes_per_sec": "60mb"}}),
    Change("watermark", {"elasticsearch_config": {f"{_DISK}.low": "88%"}}),
    Change("fault_timers", {"elasticsearch_fault_timeout_ms": 4000}),
    Change("keystore", {"es2:elasticsearch_keystore": {"keystore.seed": "a seed of the test"}}),
    Change("data_directory", {"es3:elasticsearch_data_dir": "/srv/elasticsearch"}),
    Change("template", {"elasticsearch_index_templates": {"orders": _ORDERS}}),
    Change("component", {"elasticsearch_component_templates": {"small": {"template": _ORDERS["template"]}}}),
    Change(
        "user",
        {
            "elasticsearch_security_roles": {"reader": _READER},
            "elasticsearch_users": {"shop": {"password": "a password of the test", "roles": ["reader"]}},
        },
    ),
    Change("no_start_at_boot", {"es1:elasticsearch_enabled": False}),
]

WRONG_VALUES: WrongValues = {
    "elasticsearch_cluster_name": ["log"],
    "elasticsearch_version": ["9.5.2", "8.19.0"],
    "elasticsearch_heap": ["384", "16m", "384g"],
    "elasticsearch_jvm_options": [["-XX:+UseConcMarkSweepGC"]],
    "elasticsearch_node_roles": [["data"], ["master"]],
    "elasticsearch_node_name": ["node"],
    "elasticsearch_address": ["127.0.0.1"],
    "elasticsearch_bind": [["_local_"]],
    "elasticsearch_http_port": [9300, 80],
    "elasticsearch_transport_port": [9301],
    "elasticsearch_security_enabled": [False],
    "elasticsearch_password": ["not the password"],
    "elasticsearch_data_dir": ["/dev/shm/elasticsearch"],
    "elasticsearch_java_home": ["/usr/lib/jvm/java-8-openjdk"],
    "elasticsearch_limit_nofile": [64],
    "elasticsearch_service_user": ["elastic"],
    "elasticsearch_unit_extra": ["MemoryMax=64M"],
    "elasticsearch_config": [
        {"index.number_of_replicas": 1},
        {"http.max_content_length": "10b"},
        {"cluster.routing.allocation.enable": "none"},
        {"gateway.recover_after_data_nodes": 5},
        {"thread_pool.write.size": 500},
    ],
    "elasticsearch_index_templates": [
        _for_all_indices({"blocks.write": True}),
        _for_all_indices({"routing.allocation.require.zone": "nowhere"}),
        {"orders": {**_ORDERS, "composed_of": ["missing"]}},
    ],
    "elasticsearch_snapshot_repositories": [{"backup": {"type": "fs", "settings": {"location": "/srv/nowhere"}}}],
    "elasticsearch_snapshot_policies": [{"nightly": _POLICY}],
    "elasticsearch_security_roles": [{"reader": {"cluster": ["monitoring"]}}],
}
