# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action redis_cluster_member: read which cluster a host is in."""

from __future__ import annotations

from ..module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from ..plugin_utils.steps.member import MemberAction


class ActionModule(MemberAction):
    system = REDIS_CLUSTER
