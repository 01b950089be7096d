# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reader of each system. It is apart from ``System``, so that a node gets nothing that only the controller runs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..catalogue.reader import Reader
from ..systems.elasticsearch.read.reader import READER as ELASTICSEARCH
from ..systems.heartbeat.read.reader import READER as HEARTBEAT
from ..systems.keepalived.read.reader import READER as KEEPALIVED
from ..systems.pacemaker.read.reader import READER as PACEMAKER
from ..systems.redis_cluster.read.reader import READER as REDIS_CLUSTER
from ..systems.tomcat.read.reader import READER as TOMCAT

READERS: Mapping[str, Reader[Any, Any]] = {
    "keepalived": KEEPALIVED,
    "heartbeat": HEARTBEAT,
    "redis_cluster": REDIS_CLUSTER,
    "elasticsearch": ELASTICSEARCH,
    "pacemaker": PACEMAKER,
    "tomcat": TOMCAT,
}
