# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of the matrix that leave a node running, without a drill: that would hold the lock, and heal them."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

from steadfast_matrix.cells import SERVING, Cell

from tests.monitoring.cluster import MonitoredExample

#: A full disk needs the disks of the matrix. The other kinds end the node, or end by themselves.
KINDS = ("service_stop", "process_kill", "freeze", "unplug", "cut")
_UNITS = {"redis_cluster": "steadfast-redis@7000", "tomcat": "steadfast-tomcat@main"}
_DROP_ALL = "add table inet fault; add chain inet fault input { type filter hook input priority -10; policy drop; }"


def choose_node(example: MonitoredExample, cell: Cell) -> str:
    """Without a VIP, all nodes serve."""
    nodes = list(example.groups["mod_jk" if cell.fault.drilled_system else example.system])
    return example.sort_by_vip(nodes)[-1 if cell.node == SERVING else 0]


@contextlib.contextmanager
def hold_fault(example: MonitoredExample, cell: Cell, node: str) -> Iterator[None]:
    """Keep the fault in force during the block."""
    fault = cell.fault
    lab = example.lab
    unit = fault.options.get("unit") or _UNITS.get(example.system, example.system)
    repair = "true"
    if fault.kind == "unplug":
        lab.unplug(node, fault.cable)
    elif fault.kind == "cut" and "peers" not in fault.options:
        lab.partition([node], [other for other in example.nodes if other != node])
    elif fault.kind == "cut":
        example.run(node, f"nft '{_DROP_ALL}; add rule inet fault input iif lo accept'")
        repair = "nft delete table inet fault"
    elif fault.kind == "freeze":
        example.run(node, f"systemctl kill --signal=STOP {unit}")
        repair = f"systemctl kill --signal=CONT {unit}"
    else:
        example.run(node, f"systemctl {'stop' if fault.kind == 'service_stop' else 'kill --signal=KILL'} {unit}")
        # A cluster starts its own service. Pacemaker's unit starts corosync.
        if unit != "nginx.service" or not cell.system.single_unit:
            repair = f"systemctl start {'pacemaker' if unit == 'corosync.service' else unit}"
    try:
        yield
    finally:
        lab.heal()
        for other in example.nodes:
            if lab.power_state(other) != "on":
                lab.power_on(other)
        lab.execute(node, "sh", "-c", repair, timeout=180)
