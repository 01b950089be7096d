# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check-up of each system. It is apart from ``System``, so that other runs do not have to compile it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..systems.elasticsearch.checkup.system import CHECKUP as ELASTICSEARCH
from ..systems.heartbeat.checkup.system import CHECKUP as HEARTBEAT
from ..systems.keepalived.checkup.system import CHECKUP as KEEPALIVED
from ..systems.pacemaker.checkup.system import CHECKUP as PACEMAKER
from ..systems.redis_cluster.checkup.system import CHECKUP as REDIS_CLUSTER
from ..systems.tomcat.checkup.system import CHECKUP as TOMCAT
from .rule import Checkup

CHECKUPS: Mapping[str, Checkup[Any, Any]] = {
    "keepalived": KEEPALIVED,
    "heartbeat": HEARTBEAT,
    "redis_cluster": REDIS_CLUSTER,
    "elasticsearch": ELASTICSEARCH,
    "pacemaker": PACEMAKER,
    "tomcat": TOMCAT,
}
