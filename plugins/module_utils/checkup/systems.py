# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check-up of each system. It is apart from ``System``, so that other runs do not have to compile it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..systems.heartbeat.checkup.system import CHECKUP as HEARTBEAT
from ..systems.keepalived.checkup.system import CHECKUP as KEEPALIVED
from ..systems.pacemaker.checkup.system import CHECKUP as PACEMAKER
from ..systems.tomcat.checkup.system import CHECKUP as TOMCAT
from .rule import Checkup

CHECKUPS: Mapping[str, Checkup[Any, Any]] = {
    "keepalived": KEEPALIVED,
    "heartbeat": HEARTBEAT,
    "pacemaker": PACEMAKER,
    "tomcat": TOMCAT,
}
