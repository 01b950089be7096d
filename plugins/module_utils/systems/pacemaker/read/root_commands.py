# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the agents and commands of a CIB that root must not run."""

from __future__ import annotations

import contextlib
import functools
import grp
import pwd
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ....catalogue.finding import Finding
from ....catalogue.rules.root_commands import check_root_command
from ....trust.shell_text import split_words
from ..config.cib.elements import Primitive, get_id, list_primitives
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.layout import BUSY_PATH, COMMON_PATH, TRUST_PATH, Layout, list_agent_paths


def list_admins(layout: Layout) -> list[int]:
    """Return the uids of those who may change the CIB, and so run any command as root."""
    names = ["root", layout["user"]]
    gid = None
    with contextlib.suppress(KeyError):
        group = grp.getgrnam(layout["user_group"])
        names += group.gr_mem
        gid = group.gr_gid
    return [account.pw_uid for account in pwd.getpwall() if account.pw_name in names or account.pw_gid == gid]


def check_commands(primitive: Primitive, layout: Layout) -> Iterator[Finding]:
    """Yield a finding for each such command of a health check or a cloud address."""
    if primitive.agent not in (CHECK_AGENT, CLOUD_AGENT):
        return
    user = primitive.parameters.get("user", "")
    for key, value in primitive.parameters.items():
        if key.endswith("command"):
            name = f"the {key} of {primitive.name}"
            check = functools.partial(check_root_command, name, split_words(value), user=user, stake="failover")
            yield from check() or check(admins=list_admins(layout))


def check_alert(alert: Element, layout: Layout) -> list[Finding]:
    """Return the same for the agent of an alert. Pacemaker's own account runs it."""
    return check_root_command(f"the alert {get_id(alert)}", [alert.get("path", "")], admins=list_admins(layout))


def check_root_commands(cib: Element, layout: Layout) -> Iterator[Finding]:
    """Yield the same for all resources, their agents, and all alerts."""
    for primitive in list_primitives(cib.findall("configuration/resources/*")):
        yield from check_commands(primitive, layout)
        libraries = [COMMON_PATH, TRUST_PATH, BUSY_PATH] if primitive.agent in (CHECK_AGENT, CLOUD_AGENT) else []
        for path in (*list_agent_paths(primitive.agent), *libraries):
            yield from check_root_command(f"the agent {primitive.agent}", [path])
    for alert in cib.findall("configuration/alerts/alert"):
        yield from check_alert(alert, layout)
