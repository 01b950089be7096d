# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tomcat hosts and the balancer lb, taken through the controller's steps with the real defaults and templates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from module_utils.systems.tomcat.mod_jk.parser import ParsedBalancer, parse_rendered
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import AnyCluster, PipelineRun

Hosts = Mapping[str, Mapping[str, Any]]
TWO: Hosts = {"app1": {"address": "192.0.2.1"}, "app2": {"address": "192.0.2.2"}}
SECRET_FILE = "/etc/steadfast-tomcat/ajp-secret"
NEW_NODE = {
    "running": False,
    "problems": [],
    "not_checked": [],
    "interfaces": {},
    "address": "",
    "names": [],
    "tomcats": {},
    "balancers": [],
    "fixed_variables": {},
    "drained": [],
    "instances": {},
    "returned_peers": [],
    "dropped_peers": {},
    "balancer": None,
    "is_discovered": False,
}


def make_application(name: str, **options: Any) -> dict[str, Any]:
    return {"name": name, "url": "http://192.0.2.9/a.war", "checksum": "sha256:" + "0" * 64, **options}


def make_run(
    hosts: Hosts = TWO,
    states: Optional[Hosts] = None,
    node_files: Optional[Mapping[str, Mapping[str, bytes]]] = None,
    **variables: Any,
) -> PipelineRun:
    """Return a run. Variables of the role tomcat are without their prefix. Each node has the AJP secret "stored"."""
    shared = {"applications": [make_application("shop")], **variables}
    present = [host for host in (*hosts, "lb") if host not in shared.get("absent_members", ())]

    def add_prefix(own: Mapping[str, Any]) -> dict[str, Any]:
        return {
            name if name.startswith(("mod_jk_", "node_")) else f"tomcat_{name}": value for name, value in own.items()
        }

    return PipelineRun(
        TOMCAT,
        hosts={host: add_prefix({**shared, **hosts.get(host, {})}) for host in present},
        states={host: {**NEW_NODE, **(states or {}).get(host, {})} for host in present},
        groups={"tomcat": list(hosts), "mod_jk": ["lb"]},
        node_files={host: {SECRET_FILE: b"stored\n", **(node_files or {}).get(host, {})} for host in present},
        inventory={host: own for host, own in hosts.items() if host not in present},
    )


def render_cluster(hosts: Hosts = TWO, **arguments: Any) -> AnyCluster:
    """Return the cluster after the rules have passed its files. Raises ValidationError."""
    return make_run(hosts, **arguments).check()


def list_warnings(hosts: Hosts = TWO, **arguments: Any) -> list[str]:
    run = make_run(hosts, **arguments)
    run.check()
    return run.warnings


def get_instance(cluster: AnyCluster, host: str = "app1", name: str = "main") -> dict[str, Any]:
    return dict(cluster.configs[host]["tomcat"]["instances"][name])


def parse_balancer(cluster: AnyCluster, step: int = 0) -> ParsedBalancer:
    return parse_rendered(cluster.configs["lb"]["balancer"]["steps"][step])


def get_workers(cluster: AnyCluster) -> dict[str, dict[str, str]]:
    """Return the directives of each worker, as mod_jk reads them from the rendered file."""
    return {name: worker.directives for name, worker in parse_balancer(cluster).workers.workers.items()}
