# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passes Pacemaker's variables through the role's argument specs and templates, as a run does."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Optional

from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.cib.compose import DesiredCib, compose_cib
from module_utils.systems.pacemaker.cib.summary import summarize_cib
from module_utils.systems.pacemaker.layout import DEFAULT_LAYOUT
from module_utils.systems.pacemaker.state import summarize_file
from module_utils.systems.pacemaker.status import make_stopped_status
from module_utils.systems.pacemaker.system import PACEMAKER
from pipeline_run import PipelineRun, collection_errors

# isort: split
# pipeline_run has made the collection importable
from ansible_collections.steadfast.ha.plugins.plugin_utils.pacemaker import convert_configuration


def compose_variables(configuration: Mapping[str, Any], secrets: Any, agents: Any, existing: Any) -> DesiredCib:
    """Check CIB variables against the argument specs, and compose them."""
    try:
        converted = convert_configuration(configuration)
    except collection_errors.ValidationError as error:
        raise ValidationError(*error.args) from None
    return compose_cib(converted, secrets, agents, existing)


def make_bare_state() -> dict[str, Any]:
    """Return the state of a machine without cluster software."""
    corosync = {"loaded": {}, "id": 0, "quorate": False, "links_down": [], "device": "", "is_key_loaded": True}
    corosync["waits_for_all"] = False
    return {
        **make_stopped_status(),
        "cib": summarize_cib(None),
        "corosync": {**corosync, "file": summarize_file("", "")},
        "units": {service: {"pid": 0, "is_enabled": False} for service in DEFAULT_LAYOUT["services"]},
        "stopped_helpers": {},
        "fence_failures": {},
        "interfaces": {},
        "local": {},
        "offers": [],
        "lost_redundancy": [],
        "start_warnings": [],
        "host_name": "machine",
        "manual_stop": "",
    }


def make_run(
    count: int = 2,
    by_host: Optional[Mapping[str, Any]] = None,
    playbook_dir: Path = Path("/nonexistent"),
    **shared: Any,
) -> PipelineRun:
    """Return a first run on node1, node2 and so on. Variables are given without the prefix."""
    hosts = {}
    for number in range(1, count + 1):
        variables = {
            "cluster_name": "lab",
            "addresses": [f"10.0.1.1{number}", f"10.0.0.1{number}"],
            **shared,
            **(by_host or {}).get(f"node{number}", {}),
        }
        hosts[f"node{number}"] = {f"pacemaker_{name}": value for name, value in variables.items()}
    return PipelineRun(PACEMAKER, hosts, {host: make_bare_state() for host in hosts}, playbook_dir=playbook_dir)


def render_text(count: int = 2, **variables: Any) -> str:
    """Return the corosync.conf of node1, after the rules have passed it."""
    return str(make_run(count, **variables).check().configs["node1"]["corosync_conf"]["text"])
