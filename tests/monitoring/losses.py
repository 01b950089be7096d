# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each system, three ways to lose the standby while clients are still served."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from steadfast_examples import format_elasticsearch_request

from tests.monitoring.cluster import MonitoredExample

POWER = "power"
REDIS = "REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli"


def format_port_search(role: str) -> str:
    """Return a shell command that sets $port to that of a local Redis with this role."""
    return f"port=$(for p in 7000 7001; do {REDIS} -p $p role | grep -q '^{role}' && echo $p; done | head -n 1)"


_REPLICA = format_port_search("slave")


class Loss(NamedTuple):
    """``start`` and ``repair`` are shell scripts for each of the nodes, or ``POWER``."""

    name: str
    choose_nodes: Callable[[MonitoredExample], Sequence[str]]
    start: str
    repair: str


def _list_standbys(example: MonitoredExample) -> list[str]:
    return example.sort_by_vip(list(example.groups.get("mod_jk", example.nodes)))[:-1]


def _list_last(example: MonitoredExample) -> list[str]:
    return example.nodes[-1:]


def _list_two_tomcats(example: MonitoredExample) -> list[str]:
    return list(example.groups["tomcat"][1:])


def _list_replica_host(example: MonitoredExample) -> list[str]:
    return [next(node for node in example.nodes if re.search(r"\d", example.run(node, f"{_REPLICA}; echo $port")))]


def _stop(name: str, choose_nodes: Callable[[MonitoredExample], Sequence[str]], unit: str) -> Loss:
    return Loss(name, choose_nodes, f"systemctl stop {unit}", f"systemctl start {unit}")


def _set_replicas(count: int) -> str:
    create = format_elasticsearch_request("orders/_doc", '{"item": 1}')
    change = format_elasticsearch_request("orders/_settings", f'{{"number_of_replicas": {count}}}', "PUT")
    return f"{create} && {change}"


_POWER_LOSS = Loss("power-loss", _list_standbys, POWER, POWER)
_MASKED = Loss("service-masked", _list_standbys, "systemctl mask nginx", "systemctl unmask nginx")

LOSSES: Mapping[str, Sequence[Loss]] = {
    "keepalived": (
        _stop("daemon-stopped", _list_standbys, "keepalived"),
        _stop("service-stopped", _list_standbys, "nginx"),
        _POWER_LOSS,
    ),
    "heartbeat": (_stop("daemon-stopped", _list_standbys, "heartbeat"), _MASKED, _POWER_LOSS),
    "redis_cluster": (
        Loss(
            "replica-stopped",
            _list_replica_host,
            f"{_REPLICA}; systemctl stop steadfast-redis@$port",
            "systemctl start steadfast-redis@7000 steadfast-redis@7001",
        ),
        Loss(
            "replica-frozen",
            _list_replica_host,
            f"{_REPLICA}; systemctl kill --signal=STOP steadfast-redis@$port",
            "systemctl kill --signal=CONT steadfast-redis@7000 steadfast-redis@7001",
        ),
        Loss(
            "replica-locked-out",
            _list_replica_host,
            f"{_REPLICA}; {REDIS} -p $port config set masterauth wrong; {REDIS} -p $port client kill type master",
            f"{_REPLICA}; tr -d '\\n' < /etc/steadfast-redis/password | {REDIS} -p $port -x config set masterauth",
        ),
    ),
    "pacemaker": (
        _stop("daemon-stopped", _list_standbys, "pacemaker"),
        Loss(
            "ban-left-over",
            _list_standbys,
            "crm_resource --ban --resource web --node $(crm_node --name)",
            "crm_resource --clear --resource web",
        ),
        _MASKED,
    ),
    "tomcat": (
        _stop("two-tomcats-stopped", _list_two_tomcats, "steadfast-tomcat@main"),
        _stop("apache-stopped", _list_standbys, "apache2"),
        _POWER_LOSS,
    ),
    "elasticsearch": (
        Loss("index-without-replica", _list_last, _set_replicas(0), _set_replicas(1)),
        _stop("daemon-stopped", _list_last, "elasticsearch"),
        Loss("power-loss", _list_last, POWER, POWER),
    ),
}
