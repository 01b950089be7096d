# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that list kept twins, enter them, and remove them."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from pathlib import Path

from ...module_utils.drill.report.formatting import format_time
from ...module_utils.drill.report.text import format_table
from ..lab import Lab, lifecycle
from ..lab.errors import LabError
from ..lab.identity import Identity, find_checkout_root
from . import kept
from .again import is_running


def print_twins() -> None:
    """Print one row for each twin."""
    rows = [[identity.lab, *_describe_twin(identity)] for identity in kept.list_twins()]
    print(format_table(["TWIN", "STATE", "HOSTS", "BUILT", "INVENTORY"], rows) if rows else "No twin is kept.")


def _describe_twin(identity: Identity) -> list[str]:
    is_in_use = kept.is_in_use(identity)
    try:
        record = kept.load_twin(identity)
        if record is None:
            return ["in use" if is_in_use else "left over", "", "", ""]
        state = "ready" if is_running(Lab.open(identity.lab, identity.root), record) else "stopped"
    except (LabError, OSError):
        return ["unreadable", "", "", ""]
    facts = [str(len(record.nodes)), format_time(record.created_ns), str(record.repository.inventory)]
    return ["in use" if is_in_use else state, *facts]


def remove_twins(names: Sequence[str], *, takes_all: bool) -> None:
    """Remove these twins. Without names: all, or else the one that ``run`` would take. Raises LabError."""
    known = {identity.lab: identity for identity in kept.list_twins()}
    if unknown := [name for name in names if name not in known]:
        raise LabError(f"no twin has the name {unknown[0]}. See: {kept.format_command('list')}")
    if takes_all and not known:
        print("No twin is kept.")
    for name in known if takes_all else names or [kept.choose_twin(None, Path.cwd())[0].lab]:
        with kept.use_twin(known[name]):
            kept.remove_twin(known[name])
        print(f"The twin {name} is removed.")


def enter_machine(name: str | None, host: str, command: Sequence[str]) -> None:
    """Become a shell of root on a machine of a twin, or this command. Raises LabError."""
    identity, record = kept.choose_twin(name, Path.cwd())
    if host not in record.nodes:
        raise LabError(f"the twin {identity.lab} has no host {host}. It has {', '.join(record.nodes)}")
    lab = Lab.open(identity.lab, identity.root)
    if lab.power_state(record.nodes[host]) != "on":
        raise LabError(
            f"{host} is off. The next run switches it on: {kept.format_command('run', 'steadfast.ha.verify')}"
        )
    has_terminal = sys.stdin.isatty() and sys.stdout.isatty()
    container = lab.container(record.nodes[host])
    words = lab.engine.build_exec_command(container, command or ["/bin/bash", "--login"], tty=has_terminal)
    os.execvp(words[0], words)  # noqa: S606 - the command runs in the container


def clean_machine() -> None:
    """Remove all twins, the images and the package cache, and put the limits of this machine back."""
    remove_twins([], takes_all=True)
    for message in lifecycle.clean(find_checkout_root()):
        print(message)
