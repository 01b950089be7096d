# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of the first example of redis_cluster. ``../model.py`` explains them."""

from __future__ import annotations

from tests.harm.model import Change, HarmfulChange, WrongValues

HARMFUL = [
    HarmfulChange("min_replicas", {"redis_cluster_config/min-replicas-to-write": 2}, word="NOREPLICAS"),
]
RIGHT = [
    Change("slow_log", {"redis_cluster_config/slowlog-max-len": 256}),
]
WRONG_VALUES: WrongValues = {
    "redis_cluster_replicas": [2],
}
