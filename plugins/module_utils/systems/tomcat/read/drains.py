# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the drains of a rolling change from those of an operator. Only the former are taken back by the next run."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from ....host.files import read_text
from ..config.file_set import write_path
from ..config.mod_jk.types import ManualActivation
from ..config.mod_jk.workers_parser import Worker
from .status import Member

#: worker -> its activation before the role drained it. Like a drain, the file does not outlast a reboot.
TEMPORARY_FILE = "/run/steadfast-mod-jk-drains.json"


def read_temporary_drains() -> dict[str, str]:
    """Return worker -> former activation for the drains of the role that have not been taken back."""
    try:
        drains: dict[str, str] = json.loads(read_text(TEMPORARY_FILE))
    except ValueError:
        return {}
    return drains


def record_activation_change(members: Sequence[Member], is_temporary: bool) -> None:
    """Record who is about to change these members: the role, or an operator. Raises OSError."""
    drains = read_temporary_drains()
    activations = {member.name: member.activation for member in members}
    if is_temporary:
        write_path(TEMPORARY_FILE, json.dumps({**activations, **drains}))
    elif drains:
        write_path(TEMPORARY_FILE, json.dumps({name: drains[name] for name in drains.keys() - activations.keys()}))


def clear_temporary_drains() -> None:
    """Record that the role has taken back all its drains. Raises OSError."""
    if read_temporary_drains():
        write_path(TEMPORARY_FILE, None)


def find_manual_activations(members: Sequence[Member], workers: Mapping[str, Worker]) -> dict[str, ManualActivation]:
    """Return the workers to which an operator has given another activation than the one in ``workers``."""
    drains = read_temporary_drains()
    return {
        member.name: ManualActivation(activation=activation, configured=workers[member.name].activation)
        for member in members
        if member.name in workers
        if (activation := drains.get(member.name, member.activation)) != workers[member.name].activation
    }
