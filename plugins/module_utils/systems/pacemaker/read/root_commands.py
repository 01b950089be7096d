# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the agents and commands of a CIB that root must not run."""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ....catalogue.finding import Finding
from ....catalogue.rules.root_commands import check_root_command
from ....trust.commands import is_root
from ....trust.shell_text import split_words
from ..config.cib.elements import Primitive, list_primitives
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.layout import COMMON_PATH, TRUST_PATH, get_agent_path


def check_commands(primitive: Primitive) -> Iterator[Finding]:
    """Yield a finding for each such command of a health check or a cloud address."""
    if primitive.agent not in (CHECK_AGENT, CLOUD_AGENT) or not is_root(primitive.parameters.get("user", "root")):
        return
    has_user = primitive.agent == CHECK_AGENT
    for key, value in primitive.parameters.items():
        if key.endswith("command"):
            name = f"the {key} of {primitive.name}"
            yield from check_root_command(name, split_words(value), has_user=has_user, stake="failover")


def check_root_commands(cib: Element) -> Iterator[Finding]:
    """Yield the same for all resources, and for their agents."""
    for primitive in list_primitives(cib.findall("configuration/resources/*")):
        yield from check_commands(primitive)
        libraries = [COMMON_PATH, TRUST_PATH] if primitive.agent in (CHECK_AGENT, CLOUD_AGENT) else []
        for path in filter(None, [get_agent_path(primitive.agent), *libraries]):
            yield from check_root_command(f"the agent {primitive.agent}", [path])
