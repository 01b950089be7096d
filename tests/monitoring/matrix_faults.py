# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of the matrix that leave a node running, without a drill: that would hold the lock, and heal them."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

from steadfast_examples import format_elasticsearch_request
from steadfast_matrix.cells import SERVING, SYSTEMS, Cell, list_cells

from tests.monitoring.cluster import MonitoredExample
from tests.monitoring.losses import format_port_search

#: The other kinds end the node, or end by themselves.
_KINDS = ("service_stop", "process_kill", "freeze", "unplug", "cut", "disk_full")
_DROP_ALL = "add table inet fault; add chain inet fault input { type filter hook input priority -10; policy drop; }"
_FILLER = "/var/lib/filler"


def list_lasting_cells(system: str) -> list[Cell]:
    """Return the cells whose fault stays until it is healed, without those that only repeat another one."""
    return [cell for cell in list_cells(SYSTEMS[system]) if cell.fault.kind in _KINDS and not _is_repetition(cell)]


def _is_repetition(cell: Cell) -> bool:
    """All Tomcats serve, and each machine of Redis has a master and a replica."""
    if cell.node == SERVING:
        return False
    if cell.system.name == "tomcat":
        return not cell.fault.drilled_system
    return cell.system.name == "redis_cluster" and not cell.fault.name.startswith("daemon")


def choose_node(example: MonitoredExample, cell: Cell) -> str:
    """The serving node has the VIP, or is the elected master."""
    nodes = list(example.groups["mod_jk" if cell.fault.drilled_system else example.system])
    if example.system == "elasticsearch":
        master = example.run(nodes[0], format_elasticsearch_request("_cat/master?h=node"))
        nodes.sort(key=lambda node: node in master)
    return example.sort_by_vip(nodes)[-1 if cell.node == SERVING else 0]


def _choose_unit(example: MonitoredExample, cell: Cell, node: str) -> str:
    if example.system == "redis_cluster":
        port = example.run(node, format_port_search("master" if cell.node == SERVING else "slave") + "; echo $port")
        return f"steadfast-redis@{int(port)}"
    return str(cell.fault.options.get("unit") or example.system.replace("tomcat", "steadfast-tomcat@main"))


@contextlib.contextmanager
def hold_fault(example: MonitoredExample, cell: Cell, node: str) -> Iterator[None]:
    """Keep the fault in force during the block."""
    fault = cell.fault
    lab = example.lab
    unit = _choose_unit(example, cell, node)
    repair = "true"
    if fault.kind == "unplug":
        lab.unplug(node, fault.cable)
    elif fault.kind == "cut" and "peers" not in fault.options:
        lab.partition([node], [other for other in example.nodes if other != node])
    elif fault.kind == "cut":
        example.run(node, f"nft '{_DROP_ALL}; add rule inet fault input iif lo accept'")
        repair = "nft delete table inet fault"
    elif fault.kind == "disk_full":
        assert "No space left" in lab.execute(node, "sh", "-c", f"cat /dev/zero 2>&1 > {_FILLER}")[1]
        repair = f"rm {_FILLER}"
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
