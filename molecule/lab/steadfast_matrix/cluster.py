# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the cluster on which cells are played, and keeps it for the next cell while it is healthy."""

from __future__ import annotations

from steadfast_examples import HERE, Example

from .cells import Cell
from .limits import find_limit

#: The lab's own limits are too small for these loads. So are its small disks, which these clusters do without.
_UNDER_LOAD = {"redis_cluster": {"redis_cluster_maxmemory": "512mb"}}


def make_example(cell: Cell) -> Example:
    """Return the example for a cell. Each remedy has a lab of its own."""
    if cell.is_loaded and cell.system.name in _UNDER_LOAD:
        return Example(cell.system.name, "mx-load", _UNDER_LOAD[cell.system.name])
    limit = find_limit(cell) if cell.remedy else None
    return Example(cell.system.name, f"mx{'-' if limit else ''}{cell.remedy}", limit.variables if limit else {})


class SharedCluster:
    """The cluster of the last cell."""

    def __init__(self) -> None:
        self._example: Example | None = None
        #: set by whoever has taken it
        self.is_healthy = False

    def take(self, cell: Cell) -> Example:
        """Return the last cluster if it fits the cell and is healthy, else a new one. Raises RuntimeError."""
        example = make_example(cell)
        is_usable = self.is_healthy and example == self._example
        self.is_healthy = False
        if not is_usable:
            self.remove()
            self._example = example
            build_cluster(example)
        return example

    def remove(self) -> None:
        """Remove the lab, if there is one."""
        if self._example:
            self._example.remove()


def build_cluster(example: Example) -> None:
    """Build the example on new machines with small disks. Raises RuntimeError."""
    if example.purpose == "mx-load":
        example.build()
        return
    example.boot()
    add_small_disks(example)
    example.provision()


def add_small_disks(example: Example) -> None:
    """Put /var/lib and /var/log of each node on a disk that a test can fill. Raises RuntimeError."""
    example.check_playbook(str(HERE / "steadfast_matrix" / "disks.yml"), by_lab=True)
    for node in example.nodes:
        example.lab.power_off(node)
        example.lab.power_on(node)
        if example.lab.execute(node, "mountpoint", "-q", "/var/lib")[0]:
            raise RuntimeError(f"{node} has not mounted its small disk. The host needs loop devices.")
