# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the agents and commands of a CIB that root must not run."""

from __future__ import annotations

import contextlib
import grp
import pwd
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ....catalogue.finding import Finding
from ....catalogue.rules.root_commands import check_root_command
from ....trust.shell_text import split_words
from ..config.cib.elements import Primitive, get_id, list_primitives
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.layout import COMMON_PATH, TRUST_PATH, Layout, list_agent_paths


def _find_admins(layout: Layout) -> dict[str, int]:
    """Return name -> uid of those who may change the CIB, and so run any command as root. Before its package, 0."""
    admins = {"root": 0, layout["user"]: 0}
    names = [layout["user"]]
    with contextlib.suppress(KeyError):
        group = grp.getgrnam(layout["user_group"])
        names += [*group.gr_mem, *(account.pw_name for account in pwd.getpwall() if account.pw_gid == group.gr_gid)]
    for name in names:
        with contextlib.suppress(KeyError):
            admins[name] = pwd.getpwnam(name).pw_uid
    return admins


def check_commands(primitive: Primitive, layout: Layout) -> Iterator[Finding]:
    """Yield a finding for each such command of a health check or a cloud address."""
    if primitive.agent not in (CHECK_AGENT, CLOUD_AGENT):
        return
    user = primitive.parameters.get("user", "")
    admins = _find_admins(layout)
    uids = list(admins.values()) if user != "root" and user in admins else []
    for key, value in primitive.parameters.items():
        if key.endswith("command"):
            name = f"the {key} of {primitive.name}"
            yield from check_root_command(name, split_words(value), user=user, stake="failover", admins=uids)


def check_alert(alert: Element, layout: Layout) -> list[Finding]:
    """Return the same for the agent of an alert. Pacemaker's own account runs it."""
    uids = list(_find_admins(layout).values())
    return check_root_command(f"the alert {get_id(alert)}", [alert.get("path", "")], user=layout["user"], admins=uids)


def check_root_commands(cib: Element, layout: Layout) -> Iterator[Finding]:
    """Yield the same for all resources, their agents, and all alerts."""
    for primitive in list_primitives(cib.findall("configuration/resources/*")):
        yield from check_commands(primitive, layout)
        libraries = [COMMON_PATH, TRUST_PATH] if primitive.agent in (CHECK_AGENT, CLOUD_AGENT) else []
        for path in (*list_agent_paths(primitive.agent), *libraries):
            yield from check_root_command(f"the agent {primitive.agent}", [path])
    for alert in cib.findall("configuration/alerts/alert"):
        yield from check_alert(alert, layout)
