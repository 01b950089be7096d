# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of all systems. To add one, write its System object and its role, and list it here."""

from __future__ import annotations

import gc
from typing import Any

from ..module_utils.pipeline.system import System
from ..module_utils.systems.elasticsearch.system import ELASTICSEARCH
from ..module_utils.systems.heartbeat.system import HEARTBEAT
from ..module_utils.systems.keepalived.system import KEEPALIVED
from ..module_utils.systems.node.system import NODE
from ..module_utils.systems.pacemaker.system import PACEMAKER
from ..module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from ..module_utils.systems.tomcat.system import TOMCAT

#: A system of any type. The actions pass the data between its steps without looking at the system's own keys.
AnySystem = System[Any, Any, Any, Any, Any]

_ALL: list[AnySystem] = [
    ELASTICSEARCH,
    HEARTBEAT,
    KEEPALIVED,
    NODE,
    PACEMAKER,
    REDIS_CLUSTER,
    TOMCAT,
]

SYSTEMS = {system.name: system for system in _ALL}

# Ansible imports this once, and then forks for each task and host. Without this call, the garbage collector of each
# fork would visit all objects that exist now, and so copy their memory.
gc.freeze()
