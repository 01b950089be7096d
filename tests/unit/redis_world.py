# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three hosts with two Redis instances each, for tests that run the controller's steps of the pipeline."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from module_utils.systems.redis_cluster.config.parser import Config, parse_config
from module_utils.systems.redis_cluster.read.state import create_stopped_instance
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from pipeline_run import PipelineRun

HOSTS = ["n1", "n2", "n3"]
PORTS = ["7000", "7001"]
PASSWORD = "correct horse battery"
TLS = {"tls_enabled": True, "tls_cert_file": "/c", "tls_key_file": "/k", "tls_ca_file": "/a"}
TEMPLATES = Path(__file__).resolve().parents[2] / "roles" / "redis_cluster" / "templates"


def make_state(**changes: Any) -> dict[str, Any]:
    """Return the state of a node on which nothing runs."""
    return {
        "running": False,
        "problems": [],
        "instances": {port: create_stopped_instance() for port in PORTS},
        "other_instances": {},
        "cluster": None,
        "problems_of_reachable": [],
        "instance_warnings": [],
        "memory": {"bytes": 2**31, "source": "test"},
        "os_family": "Debian",
        "has_selinux": False,
        **changes,
    }


def make_run(
    *,
    n2: Mapping[str, Any] | None = None,
    absent_n3: Mapping[str, Any] | None = None,
    stored: Mapping[str, str] | None = None,
    **variables: Any,
) -> PipelineRun:
    """Return a run. Variables are given without ``redis_cluster_``.

    ``n2``: variables of that host only. ``absent_n3``: the inventory of that host, which is then down.
    ``stored``: host -> the content of its password file.
    """
    hosts = {}
    for host in HOSTS if absent_n3 is None else HOSTS[:2]:
        address = f"192.0.2.{host[1]}"
        defaults = {"address": address, "bind": [address], "instances": [{"port": int(port)} for port in PORTS]}
        host_variables = {**defaults, **variables, **(n2 if host == "n2" and n2 else {})}
        hosts[host] = {f"redis_cluster_{name}": value for name, value in host_variables.items()}
    return PipelineRun(
        REDIS_CLUSTER,
        hosts,
        {host: make_state() for host in hosts},
        groups={"redis_cluster": HOSTS},
        node_files={host: {"/etc/steadfast-redis/password": text.encode()} for host, text in (stored or {}).items()},
        inventory={"n3": absent_n3 or {}},
    )


def render_node(**variables: Any) -> Any:
    """Return the config of n1, after the rules have passed it."""
    return make_run(**variables).check().configs["n1"]


def render_config(**variables: Any) -> Config:
    """Return the parsed redis.conf of the first instance of n1."""
    return parse_config(render_node(**variables)["instances"][0]["config"]["content"])
