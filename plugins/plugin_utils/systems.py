# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of all systems. To add one, write its System object and its role, and list it here.

Ansible keeps no bytecode of a collection, and compiling all systems takes most of a second. So each one is imported
when it is used.
"""
# ruff: noqa: PLC0415

from __future__ import annotations

from collections.abc import Callable, Mapping

from ..module_utils.pipeline.system import AnySystem


def _load_elasticsearch() -> AnySystem:
    from ..module_utils.systems.elasticsearch.system import ELASTICSEARCH

    return ELASTICSEARCH


def _load_heartbeat() -> AnySystem:
    from ..module_utils.systems.heartbeat.system import HEARTBEAT

    return HEARTBEAT


def _load_keepalived() -> AnySystem:
    from ..module_utils.systems.keepalived.system import KEEPALIVED

    return KEEPALIVED


def _load_node() -> AnySystem:
    from ..module_utils.systems.node.system import NODE

    return NODE


def _load_pacemaker() -> AnySystem:
    from ..module_utils.systems.pacemaker.system import PACEMAKER

    return PACEMAKER


def _load_redis_cluster() -> AnySystem:
    from ..module_utils.systems.redis_cluster.system import REDIS_CLUSTER

    return REDIS_CLUSTER


def _load_tomcat() -> AnySystem:
    from ..module_utils.systems.tomcat.system import TOMCAT

    return TOMCAT


#: the name of each system -> the function that returns it
SYSTEMS: Mapping[str, Callable[[], AnySystem]] = {
    "elasticsearch": _load_elasticsearch,
    "heartbeat": _load_heartbeat,
    "keepalived": _load_keepalived,
    "node": _load_node,
    "pacemaker": _load_pacemaker,
    "redis_cluster": _load_redis_cluster,
    "tomcat": _load_tomcat,
}
