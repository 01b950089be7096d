# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the drains of a rolling change from those of an operator. Only the former are taken back by the next run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ....host.files import read_text
from ....programs.stored import format_stored, parse_stored
from ..config.file_set import write_path
from ..config.mod_jk.types import ManualActivation
from ..config.mod_jk.workers_parser import Worker
from .status import BalancerMember

#: worker -> its activation before the role drained it. Like a drain, the file does not outlast a reboot.
TEMPORARY_FILE = "/run/steadfast-mod-jk-drains.json"
_FORMAT = 1


def read_temporary_drains() -> dict[str, str]:
    """Return worker -> former activation for the drains of the role that are still in force. Raises OSError."""
    try:
        content = parse_stored(read_text(TEMPORARY_FILE), TEMPORARY_FILE, _FORMAT)
    except ValueError:
        return {}
    # Without a format number, the workers are at the top.
    drains: dict[str, str] = content["workers"] if isinstance(content.get("workers"), dict) else content
    return drains


def record_activation_change(members: Sequence[BalancerMember], is_temporary: bool) -> None:
    """Record who is about to change these members: the role, or an operator. Raises OSError."""
    drains = read_temporary_drains()
    activations = {member.name: member.activation for member in members}
    if is_temporary:
        write_drains({**activations, **drains})
    elif drains:
        write_drains({name: drains[name] for name in drains.keys() - activations.keys()})


def write_drains(drains: Mapping[str, str]) -> None:
    """Record the drains of the role: worker -> the activation that it gets afterwards. Raises OSError."""
    write_path(TEMPORARY_FILE, format_stored({"workers": drains}, _FORMAT) if drains else None)


def clear_temporary_drains() -> None:
    """Record that the role has taken back all its drains. Raises OSError."""
    if read_temporary_drains():
        write_path(TEMPORARY_FILE, None)


def find_manual_activations(
    members: Sequence[BalancerMember], workers: Mapping[str, Worker]
) -> dict[str, ManualActivation]:
    """Return the workers to which an operator has given another activation than the one in ``workers``."""
    drains = read_temporary_drains()
    return {
        member.name: ManualActivation(activation=activation, configured=workers[member.name].activation)
        for member in members
        if member.name in workers
        if (activation := drains.get(member.name, member.activation)) != workers[member.name].activation
    }
