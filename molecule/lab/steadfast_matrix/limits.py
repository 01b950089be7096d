# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cells that cannot hold in principle, why, and the remedy with which they have to hold."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from .cells import Cell, System, list_cells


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
    #: the system whose playbook brings the remedy, and which is drilled then; empty for the same one
    other_system: str = ""
    #: the group of that system's nodes
    other_group: str = ""
    #: a playbook in ``molecule/lab`` that brings what the operator would have to bring
    preparation: str = ""


_ROUTER = "{{ lab_networks.service.router }}"
#: The example of keepalived with all three remedies.
_KEEPALIVED_CHECKS: Mapping[str, object] = {
    "keepalived_instances": [
        {
            "name": "web",
            "virtual_router_id": 51,
            "addresses": [
                {"ip": "{{ lab_networks.service.vips[0] }}", "prefix": 24},
                {"ip": "{{ lab_networks.service.vips6[0] }}", "prefix": 64},
            ],
            "track_scripts": ["chk_nginx", "chk_router"],
            "arp_check": True,
        }
    ],
    "keepalived_scripts": [
        {"name": "chk_nginx", "service": "nginx.service", "check": ["/usr/bin/curl", "-fm1", "http://127.0.0.1"]},
        {
            "name": "chk_router",
            "command": f"/usr/bin/ping -c1 -W1 {_ROUTER}",
            "interval": 1,
            "timeout": 2,
            "user": "root",
        },
    ],
}
_KEEPALIVED = Limit("keepalived", (), "", "checks", "", _KEEPALIVED_CHECKS, preparation="examples/curl.yml")
_BALANCER_VIP: Mapping[str, object] = {
    "keepalived_group": "mod_jk",
    "keepalived_instances": [
        {
            "name": "web",
            "virtual_router_id": 51,
            "addresses": [{"ip": "{{ lab_networks.service.vips[0] }}", "prefix": 24}],
            "track_scripts": ["chk_apache"],
        }
    ],
    "keepalived_scripts": [
        {"name": "chk_apache", "service": "apache2.service", "check": ["/usr/bin/curl", "-m1", "http://127.0.0.1"]}
    ],
}

LIMITS: Sequence[Limit] = (
    Limit(
        "tomcat",
        ("apache-stop/serving", "apache-freeze/serving"),
        "The example's balancers share no address, so a user stays with the one that has failed.",
        "vip",
        "Give them a VIP with [keepalived](../systems/keepalived.md), and let its check ask Apache for a page.",
        _BALANCER_VIP,
        other_system="keepalived",
        other_group="mod_jk",
        preparation="examples/curl.yml",
    ),
    Limit(
        "elasticsearch",
        ("disk/serving", "disk/idle"),
        "If the disk of a primary shard fills up during a write, Elasticsearch can take the healthy replica for stale "
        "([elasticsearch#101180](https://github.com/elastic/elasticsearch/issues/101180)). That happens in some runs, "
        "and no setting prevents it.",
        "disk",
        "Put `elasticsearch_data_dir` on a file system of its own, which logs and other programs cannot fill. "
        "In the second run, /var/lib and /var/log are full, and that file system is not.",
        {"elasticsearch_data_dir": "/srv/elasticsearch"},
    ),
    replace(
        _KEEPALIVED,
        cells=("daemon-freeze/serving", "partition/serving", "partition/idle", "firewall/idle"),
        why="VRRP cannot tell a master that is dead from one whose adverts do not arrive, "
        "so the backup becomes a second master.",
        advice="Set `arp_check: true` in the instance: "
        "the backup then waits while another machine answers for the VIP.",
    ),
    replace(
        _KEEPALIVED,
        cells=("service-freeze/serving",),
        why="systemd calls a unit active while its processes hang.",
        advice="Let the check ask for a page: `check: [/usr/bin/curl, -fm1, http://127.0.0.1]`.",
    ),
    replace(
        _KEEPALIVED,
        cells=("firewall/serving",),
        why="A master that receives nothing still sends its adverts.",
        advice="Track a check that pings the router: "
        "`{name: chk_router, command: /usr/bin/ping -c1 -W1 192.0.2.1, interval: 1, timeout: 2, user: root}`.",
    ),
)


def find_limit(cell: Cell) -> Limit | None:
    """Return the limit that a cell falls under, with or without its remedy."""
    name = replace(cell, remedy="").name
    return next((limit for limit in LIMITS if limit.system == cell.system.name and name in limit.cells), None)


def find_drilled_system(cell: Cell) -> tuple[str, list[str]]:
    """Return the system that is drilled and verified, and the arguments that its playbooks need."""
    limit = find_limit(cell) if cell.remedy else None
    if limit and limit.other_system:
        return limit.other_system, ["-e", f"target={limit.other_group}"]
    return cell.system.name, []


def list_all_cells(system: System) -> list[Cell]:
    """Return the cells with default variables, and then those with each remedy."""
    cells = list(list_cells(system))
    remedied = [replace(cell, remedy=limit.remedy) for cell in cells if (limit := find_limit(cell))]
    return cells + sorted(remedied, key=lambda cell: cell.remedy)
