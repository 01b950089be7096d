# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of redis_cluster. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues

CONFIG = "redis_cluster_config"
TWO_REPLICAS = {f"{CONFIG}/min-replicas-to-write": 2}
ACCEPT_TWO_REPLICAS = ("-e", "ha_accept=writes-need-all-replicas")
DROP_IN = "/etc/systemd/system/steadfast-redis@7002.service.d"
APP = {"name": "app", "passwords": ["a password of the application"], "rules": "~app:* +@all"}

HARMFUL = [
    HarmfulChange("min_replicas", TWO_REPLICAS, options=ACCEPT_TWO_REPLICAS, word="NOREPLICAS"),
    HarmfulChange(
        "little_memory", {"redis_cluster_maxmemory": "1mb"}, options=("-e", "ha_accept=limit-too-low"), word="OOM"
    ),
    HarmfulChange(
        "wrong_bus_port",
        {"db1:redis_cluster_instances/1/config": {"cluster-announce-bus-port": 16379}},
        word="cluster bus",
        shows_on_standby=True,
        loses_power="db2",
    ),
    HarmfulChange(
        "unit_cannot_start",
        {"redis_cluster_unit_extra": "BindReadOnlyPaths=/srv/modules"},
        word="/srv/modules",
        shows_on_standby=True,
        # It does not have the master of the replica that is down.
        loses_power="db2",
    ),
    HarmfulChange(
        "new_instance_cannot_start",
        {"db1:redis_cluster_instances/2": {"port": 7002}},
        prepare={"db1": f"mkdir -p {DROP_IN}; printf '[Service]\\nExecStartPre=/bin/false\\n' >{DROP_IN}/old.conf"},
        clean_up={"db1": f"rm -rf {DROP_IN}"},
        word="7002",
        shows_on_standby=True,
    ),
    HarmfulChange(
        "new_password_and_harm",
        {**TWO_REPLICAS, "redis_cluster_former_passwords": ["a password for the next rotation"]},
        options=ACCEPT_TWO_REPLICAS,
        word="NOREPLICAS",
    ),
    # Without CONFIG, each setting needs a restart.
    HarmfulChange(
        "harm_after_restart",
        TWO_REPLICAS,
        former={f"{CONFIG}/rename-command": ['CONFIG ""']},
        options=ACCEPT_TWO_REPLICAS,
        word="NOREPLICAS",
        # It does not have the master of the replica that restarts.
        loses_power="db2",
    ),
]
RIGHT = [
    Change("slow_log", {f"{CONFIG}/slowlog-max-len": 256}),
    Change("more_memory", {"redis_cluster_maxmemory": "96mb", "redis_cluster_maxmemory_policy": "volatile-lru"}),
    Change("node_timeout", {"redis_cluster_node_timeout": 4000}),
    Change("persistence", {"redis_cluster_append_fsync": "no", "redis_cluster_save_points": ["900 1"]}),
    Change("new_user", {"redis_cluster_users": [APP]}),
    Change("second_password", {"redis_cluster_former_passwords": ["a password for the next rotation"]}),
    Change("no_failback", {"redis_cluster_failback_enabled": False}),
    Change(
        "more_clients",
        {"redis_cluster_client_sources/1": "198.51.100.0/24"},
        options=("-e", "ha_accept=shuts-out-clients"),
    ),
    Change("restart", {f"{CONFIG}/tcp-backlog": 1024, "redis_cluster_limit_nofile": 9000, f"{CONFIG}/hz": 20}),
    Change(
        "new_replica_and_restart",
        {"db1:redis_cluster_instances/2": {"port": 7002}, f"{CONFIG}/tcp-backlog": 768},
        options=("-e", "ha_accept=member-removal"),
    ),
]
WRONG_VALUES: WrongValues = {
    "redis_cluster_replicas": [0, 2],
    "redis_cluster_masters": [2],
    "redis_cluster_instances/1/port": [7002],
    "redis_cluster_bind": [["127.0.0.1"]],
    "db2:redis_cluster_address": ["{{ lab_addresses.cluster }}"],
    "redis_cluster_client_sources": [["198.51.100.0/24"], []],
    "redis_cluster_node_timeout": [5, 500],
    "redis_cluster_maxmemory": [64, "4mb"],
    "redis_cluster_memory_max": ["8M"],
    "redis_cluster_limit_nofile": [64],
    "redis_cluster_appendonly": [False],
    "redis_cluster_password": ["not the password of the cluster"],
    "redis_cluster_data_dir": ["/srv/redis"],
    "redis_cluster_service_user": ["nobody"],
    "redis_cluster_tls_enabled": [True],
    "redis_cluster_unit_extra": ["PrivateNetwork=yes", "ReadOnlyPaths=/var/lib/steadfast-redis/%i", "LimitFSIZE=512"],
    f"{CONFIG}/min-replicas-to-write": [1, 2],
    f"{CONFIG}/maxclients": [20],
    f"{CONFIG}/timeout": [1],
    f"{CONFIG}/repl-timeout": [1],
    f"{CONFIG}/cluster-announce-port": [6379],
    f"{CONFIG}/cluster-announce-bus-port": [16379],
    f"{CONFIG}/cluster-preferred-endpoint-type": ["hostname"],
    f"{CONFIG}/cluster-replica-no-failover": ["yes"],
    f"{CONFIG}/bind-source-addr": ["127.0.0.1"],
    f"{CONFIG}/rename-command": [['WAIT ""']],
    f"{CONFIG}/requirepass": ["another password"],
}
