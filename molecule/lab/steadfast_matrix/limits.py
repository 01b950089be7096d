# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cells that cannot hold in principle, why, and the remedy with which they have to hold."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from .cells import Cell, System, list_cells, list_loaded_cells


@dataclass(frozen=True)
class Limit:
    """Something that a system cannot do with default variables."""

    system: str
    #: names of cells
    cells: Sequence[str]
    why: str
    #: the name of the remedy; limits with the same one share a cluster
    remedy: str
    advice: str
    variables: Mapping[str, object] = field(default_factory=dict)
    #: the command that the operator has to run on the broken node afterwards, if there is no remedy
    repair: Sequence[str] = ()


#: The instance of keepalived's example.
_INSTANCE: Mapping[str, object] = {
    "name": "web",
    "virtual_router_id": 51,
    "addresses": [
        {"ip": "{{ lab_networks.service.vips[0] }}", "prefix": 24},
        {"ip": "{{ lab_networks.service.vips6[0] }}", "prefix": 64},
    ],
    "health_checks": [{"url": "http://127.0.0.1/"}],
    "firewall_check": True,
}

LIMITS: Sequence[Limit] = (
    Limit(
        "elasticsearch",
        ("disk/serving", "disk/idle"),
        "If the disk of a primary shard fills up during a write, Elasticsearch can mark the healthy replica as stale "
        "([elasticsearch#101180](https://github.com/elastic/elasticsearch/issues/101180)). That happens in some runs, "
        "and no setting prevents it.",
        "disk",
        "Put `elasticsearch_data_dir` on a file system of its own, which logs and other programs cannot fill. "
        "In the second run, /var/lib and /var/log are full, and that file system is not.",
        {"elasticsearch_data_dir": "/srv/elasticsearch"},
    ),
    Limit(
        "keepalived",
        ("service-kill/serving", "service-kill/idle"),
        "A health check only moves the VIP. A killed nginx stays down until you start it. "
        "So no node can take over, and the drill fails.",
        "restart",
        "Let keepalived [restart the service](../systems/keepalived-options.md#restart-a-service-that-has-ended).",
        {
            "keepalived_instances": [{**_INSTANCE, "track_scripts": ["chk_nginx"]}],
            "keepalived_scripts": [{"name": "chk_nginx", "service": "nginx.service"}],
        },
        repair=("systemctl", "start", "nginx.service"),
    ),
)


def find_limit(cell: Cell) -> Limit | None:
    """Return the limit that a cell falls under, with or without its remedy."""
    name = replace(cell, remedy="").name
    return next((limit for limit in LIMITS if limit.system == cell.system.name and name in limit.cells), None)


def list_all_cells(system: System) -> list[Cell]:
    """Return the cells with default variables, then those under load, and those with each remedy."""
    cells = list(list_cells(system))
    remedied = [replace(cell, remedy=limit.remedy) for cell in cells if (limit := find_limit(cell))]
    runs = [run for cell in (*cells, *list_loaded_cells(system)) for run in cell.list_runs()]
    return runs + sorted(remedied, key=lambda cell: cell.remedy)
