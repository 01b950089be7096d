# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the cluster on which cells are played, and keeps it for the next cell while it is healthy."""

from __future__ import annotations

from steadfast_examples import HERE, Example
from steadfast_lab import LabError

from .cells import Cell
from .limits import find_drilled_system, find_limit
from .records import compute_checksum


def make_example(cell: Cell) -> Example:
    """Return the example for a cell. Each remedy has a lab of its own."""
    limit = find_limit(cell) if cell.remedy else None
    return Example(cell.system.name, f"mx{'-' if limit else ''}{cell.remedy}", limit.variables if limit else {})


def is_usable(example: Example) -> bool:
    """Return whether the cluster is up, has the present code, and was healthy after its last cell."""
    try:
        example.lab.status()
    except LabError:
        return False
    marker = example.directory / "healthy"
    return marker.exists() and marker.read_text(encoding="utf-8") == compute_checksum(example.name)


def mark_healthy(example: Example, is_healthy: bool) -> None:
    """Take note for ``is_usable``, which may be asked by a later run."""
    marker = example.directory / "healthy"
    if is_healthy:
        marker.write_text(compute_checksum(example.name), encoding="utf-8")
    else:
        marker.unlink(missing_ok=True)


def build_cluster(example: Example, cell: Cell) -> None:
    """Build the example on new machines with small disks. Raises RuntimeError."""
    example.boot()
    example.check_playbook(str(HERE / "steadfast_matrix" / "disks.yml"), by_lab=True)
    for node in example.nodes:
        example.lab.power_off(node)
        example.lab.power_on(node)
        if example.lab.execute(node, "mountpoint", "-q", "/var/lib")[0]:
            raise RuntimeError(f"{node} has not mounted its small disk. The host needs loop devices.")
    limit = find_limit(cell) if cell.remedy else None
    if limit and limit.preparation:
        example.check_playbook(str(HERE / limit.preparation), by_lab=True)
    example.check_playbook(f"steadfast.ha.{example.system}")
    system, arguments = find_drilled_system(cell)
    if system != example.system:
        example.check_playbook(f"steadfast.ha.{system}", *arguments)
