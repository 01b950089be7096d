# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action keepalived_member: read which cluster a host is in."""

from __future__ import annotations

from ..module_utils.systems.keepalived.system import KEEPALIVED
from ..plugin_utils.steps.member import MemberAction


class ActionModule(MemberAction):
    system = KEEPALIVED
