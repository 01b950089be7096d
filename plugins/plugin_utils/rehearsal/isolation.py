# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks, before the first task, that the user's playbook can reach only the twin and the package cache.

It sends no packet to a real address. It reads what the namespaces are connected to.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

from ..lab import Lab
from ..lab.errors import LabError
from ..lab.nodes import PACKAGE_PORT
from ..lab.run import run
from .sandbox import TOOLS, Sandbox


def check_isolation(sandbox: Sandbox, copy: Path, lab: Lab, controller: str, log: Path) -> str:
    """Return a sentence that says what was checked. Raises LabError if there is a way out."""
    plan = lab.state.plan
    command = ["python3", "-I", str(TOOLS / "look_around.py"), f"{plan.networks[0].router}:{PACKAGE_PORT}"]
    if sandbox.start(copy, command, log).wait():
        raise LabError(f"the sandbox does not work on this machine: {log.read_text(encoding='utf-8')}")
    view = json.loads(log.read_text(encoding="utf-8"))
    ports = [cable.port for node in plan.nodes for cable in node.cables]
    links = json.loads(run(["ip", "-netns", lab.identity.netns, "-json", "link", "show"]).stdout)
    leaks = [
        *view["leaks"],
        *_list_strange_links("the sandbox", view["links"], [cable.interface for cable in plan.node(controller).cables]),
        *_list_strange_links("the twin's router", links, [*ports, *(network.name for network in plan.networks)]),
    ]
    if leaks:
        raise LabError(f"the playbook could reach more than the twin, so nothing has run: {'; '.join(leaks)}")
    return (
        f"The playbook reaches only the twin, and by the package cache {', '.join(plan.package_sources)}. "
        "It has no privileges, and sees no socket of this machine."
    )


def _list_strange_links(place: str, links: Sequence[Any], expected: Collection[str]) -> list[str]:
    """Some kernels put unused tunnel devices into each namespace. They are down."""
    names = [link["ifname"] for link in links if "UP" in link["flags"]]
    return [f"{place} has the interface {name}" for name in names if name not in ("lo", *expected)]
