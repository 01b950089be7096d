# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passes Pacemaker's variables through the role's argument specs and templates, as a run does."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Optional

from module_utils.catalogue.output import format_findings
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.errors import ValidationError, raise_errors
from module_utils.pipeline.planning.assessment import collect_planned_facts
from module_utils.systems.pacemaker.change.sbd_validate import make_no_change
from module_utils.systems.pacemaker.config.cib.compose import DesiredCib, compose_cib
from module_utils.systems.pacemaker.config.corosync.file import summarize_file
from module_utils.systems.pacemaker.config.layout import DEFAULT_LAYOUT, complete_layout
from module_utils.systems.pacemaker.config.nodes import build_expectation
from module_utils.systems.pacemaker.read.status import make_stopped_status
from module_utils.systems.pacemaker.read.summary import summarize_cib
from module_utils.systems.pacemaker.system import PACEMAKER
from pipeline_run import PipelineRun, collect_configs, collection_errors

# isort: split
# pipeline_run has made the collection importable
from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.pacemaker import convert_configuration

NOTHING_PENDING = {
    "restarts_service": False,
    **dict.fromkeys(("missing_packages", "upgrades", "restart_reasons", "cib_changes", "cib_moves", "undeclared"), ()),
    **dict.fromkeys(("certificate_reason", "pcs_reason", "cib")),
    **dict.fromkeys(("findings", "trial", "ending"), ()),
    "watch_s": 0,
    "outdated_keys": {},
    "new_password": "",
    "sbd": make_no_change(),
    **dict.fromkeys(("enabled_units", "active_resources", "join_moves", "new_addresses", "diffs"), ()),
    **dict.fromkeys(("environment_differs", "agents_differ", "drop_ins_differ"), False),
}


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
    corosync.update(waits_for_all=False, expected_votes=0)
    return {
        **make_stopped_status(),
        "cib": summarize_cib(None),
        "corosync": {**corosync, "file": summarize_file("", "")},
        "units": {service: {"pid": 0, "is_enabled": False} for service in DEFAULT_LAYOUT["services"]},
        "stopped_helpers": {},
        "template_record": None,
        "sbd": {
            **dict.fromkeys(("is_running", "is_enabled", "is_managed", "has_fence_device"), False),
            "disks": [],
            "lost_disks": [],
        },
        "fence_failures": {},
        "interfaces": {},
        "local": {},
        "offers": [],
        "lost_redundancy": [],
        "start_programs": [],
        "layout": complete_layout({}),
        "expectation": build_expectation(),
        "pid": 0,
        "version": "",
        "files": None,
        "slow": None,
        "change": None,
        "problems": [],
        "host_name": "machine",
        "manual_stop": "",
        "lagging_replicas": [],
        "needs_rebuild": False,
    }


def check_files(cluster: Any) -> list[str]:
    """Return the warnings of a plan about corosync.conf, or raise its errors. The steps are not planned."""
    results = apply_rules(PACEMAKER.rules, collect_planned_facts(PACEMAKER, cluster))
    errors = format_findings(finding for finding in results.findings if finding.refusal == "always")
    try:
        warnings = PACEMAKER.check_configs(cluster)
    except ValidationError as error:
        errors += error.messages
    raise_errors(errors)
    return [*warnings, *format_findings(results.findings)]


class PacemakerRun(PipelineRun):
    """A run of the role pacemaker."""

    def check(self) -> Any:
        """Return the rendered cluster after ``check_files``, whose warnings go into ``warnings``."""
        cluster = self.render()
        self.warnings += check_files(
            cluster.add_results(validation=dict.fromkeys(collect_configs(cluster), NOTHING_PENDING))
        )
        return cluster


def make_run(
    count: int = 2,
    by_host: Optional[Mapping[str, Any]] = None,
    playbook_dir: Path = Path("/nonexistent"),
    **shared: Any,
) -> PacemakerRun:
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
    return PacemakerRun(PACEMAKER, hosts, {host: make_bare_state() for host in hosts}, playbook_dir=playbook_dir)


def render_text(count: int = 2, **variables: Any) -> str:
    """Return the corosync.conf of node1, after the rules have passed it."""
    return str(make_run(count, **variables).check().nodes["node1"].config["corosync_conf"]["text"])
