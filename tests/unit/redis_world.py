# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three hosts with two Redis instances each, for tests that run the controller's steps of the pipeline."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from module_utils.pipeline.plan import Plan
from module_utils.pipeline.planning.assessment import Decision
from module_utils.pipeline.types import Request
from module_utils.systems.redis_cluster.change.topology.reconcile import create_empty_preview
from module_utils.systems.redis_cluster.config.parser import Config, parse_config
from module_utils.systems.redis_cluster.read.instance import create_stopped_instance
from module_utils.systems.redis_cluster.system import REDIS_CLUSTER
from pipeline_run import PipelineRun, consent, decide

HOSTS = ["n1", "n2", "n3"]
PORTS = ["7000", "7001"]
PASSWORD = "correct horse battery"
TLS = {"tls_enabled": True, "tls_cert_file": "/c", "tls_key_file": "/k", "tls_ca_file": "/a"}
#: the validation of an instance that has nothing to do
UNCHANGED = {
    "action": "none", "reasons": [], "changes": [], "unsafe": [], "files": None, "is_volatile": False, "id": "",
    "known_address": "", "data_format": 0, "has_aof": False, "tls_switch": None, "data": None,
    "settings": [], "revokes": False,
}  # fmt: skip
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
        "findings": [],
        "findings_of_reachable": [],
        "checks_majority": True,
        "not_checked": [],
        "instance_warnings": [],
        "memory": {"bytes": 2**31, "source": "test"},
        "free_space": None,
        "os_family": "Debian",
        "has_selinux": False,
        **changes,
    }


def make_run(
    *,
    n2: Mapping[str, Any] | None = None,
    absent_n3: Mapping[str, Any] | None = None,
    stored: Mapping[str, str] | None = None,
    accept: Sequence[str] = (),
    names: Sequence[str] = tuple(HOSTS),
    **variables: Any,
) -> PipelineRun:
    """Return a run. Variables are given without ``redis_cluster_``.

    ``n2``: variables of that host only. ``absent_n3``: the inventory of that host, which is then down.
    ``stored``: host -> the content of its password file.
    """
    hosts = {}
    for host in names if absent_n3 is None else names[:2]:
        address = f"192.0.2.{host[1:]}"
        defaults = {"address": address, "bind": [address], "instances": [{"port": int(port)} for port in PORTS]}
        host_variables = {**defaults, **variables, **(n2 if host == "n2" and n2 else {})}
        hosts[host] = {f"redis_cluster_{name}": value for name, value in host_variables.items()}
    return PipelineRun(
        REDIS_CLUSTER,
        hosts,
        {host: make_state() for host in hosts},
        groups={"redis_cluster": list(names)},
        node_files={host: {"/etc/steadfast-redis/password": text.encode()} for host, text in (stored or {}).items()},
        inventory={"n3": absent_n3 or {}},
        request=Request(consent(*accept)),
    )


def make_validation(**changes: Any) -> dict[str, Any]:
    """Return the validation of a node that has nothing to do."""
    return {
        "errors": [], "findings": [], "unmet": [], "warnings": [], "is_pending": False, "diffs": [],
        "is_installed": True, "server": "redis 7.0.15", "support_files": [], "disables_package_unit": False,
        "writes_password": False, "instances": {}, "preview": create_empty_preview(), **changes,
    }  # fmt: skip


def decide_files(run: PipelineRun) -> Decision:
    """Return what the plan says about the rendered files. Raises ValidationError."""
    return run.plan({host: make_validation() for host in run.hosts})


def check_run(run: PipelineRun) -> Any:
    """Return the rendered cluster. Raises ValidationError for what ``ha_accept`` cannot pass."""
    cluster = run.render()
    validations = {host: make_validation() for host in run.hosts}
    system = dataclasses.replace(REDIS_CLUSTER, plan_change=lambda _cluster: Plan())
    request = Request(consent(*(rule.name for rule in system.rules)))
    decide(system, dataclasses.replace(cluster.add_results(validation=validations), request=request))
    return cluster


def render_node(**variables: Any) -> Any:
    """Return the config of n1, after the rules have passed it."""
    return check_run(make_run(**variables)).nodes["n1"].config


def render_config(**variables: Any) -> Config:
    """Return the parsed redis.conf of the first instance of n1."""
    return parse_config(render_node(**variables)["instances"][0]["config"]["content"])
