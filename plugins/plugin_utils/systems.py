# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All systems, for what serves a whole inventory: check-up, drills and maintain. A role loads only its own."""

from __future__ import annotations

from collections.abc import Mapping

from ..module_utils.pipeline.system import AnySystem
from ..module_utils.systems.elasticsearch.system import ELASTICSEARCH
from ..module_utils.systems.heartbeat.system import HEARTBEAT
from ..module_utils.systems.keepalived.system import KEEPALIVED
from ..module_utils.systems.pacemaker.system import PACEMAKER
from ..module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from ..module_utils.systems.tomcat.system import TOMCAT

SYSTEMS: Mapping[str, AnySystem] = {
    "elasticsearch": ELASTICSEARCH,
    "heartbeat": HEARTBEAT,
    "keepalived": KEEPALIVED,
    "pacemaker": PACEMAKER,
    "redis_cluster": REDIS_CLUSTER,
    "tomcat": TOMCAT,
}
