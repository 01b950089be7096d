# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tomcat hosts and the balancer lb, taken through the controller's steps with the real defaults and templates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Optional

from checkup_world import list_findings
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.output import format_findings, format_not_checked
from module_utils.catalogue.rule import Results, apply_rules
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.assessment import collect_planned_facts
from module_utils.pipeline.planning.policy import judge_plan
from module_utils.pipeline.refusal import RefusalError, Verdict
from module_utils.systems.tomcat.config.catalina.encryption import format_key_file
from module_utils.systems.tomcat.config.mod_jk.parser import ParsedBalancer, parse_rendered
from module_utils.systems.tomcat.system import TOMCAT
from pipeline_run import AnyCluster, PipelineRun, collect_configs

Hosts = Mapping[str, Mapping[str, Any]]
TWO: Hosts = {"app1": {"address": "192.0.2.1"}, "app2": {"address": "192.0.2.2"}}
SECRET_FILE = "/etc/steadfast-tomcat/ajp-secret"
KEY_PATH = "/etc/steadfast-tomcat/replication-key.json"
#: for ``node_files``: hosts that have the same key for their sessions
SAME_KEY = {host: {KEY_PATH: format_key_file("5" * 64).encode()} for host in ("app1", "app2", "n1", "n2")}
NEW_NODE = {
    "running": False,
    "problems": [],
    "host": "",
    "daemons": [],
    "faults": [],
    "not_checked": [],
    "unverified": [],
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
    "missing_peers": {},
    "writable_dirs": {},
    "processes": {},
    "balancer": None,
    "is_discovered": False,
}

#: of a node that has its files
UNCHANGED = {
    "errors": [],
    "findings": [],
    "instances": {},
    "missing": [],
    "packages": [],
    "needs_second_test": False,
    "not_replicated": [],
    "needs": {},
    "is_recorded": True,
    "apache_action": "none",
    "apache_reasons": [],
    "stopped_instances": [],
    "ending_sites": [],
    "tomcat_changes": [],
    "apache_changes": [],
    "message_formats": {},
    "digests": {},
    "units": [],
}
#: Nearly all of these small clusters have them.
DECLARED_LIMITS = ("one-tomcat", "one-balancer")


def make_application(name: str, **options: Any) -> dict[str, Any]:
    return {"name": name, "url": "http://192.0.2.9/a.war", "checksum": "sha256:" + "0" * 64, **options}


def make_run(
    hosts: Hosts = TWO,
    states: Optional[Hosts] = None,
    node_files: Optional[Mapping[str, Mapping[str, bytes]]] = None,
    balancer_hosts: Optional[Hosts] = None,
    **variables: Any,
) -> PipelineRun:
    """Return a run. Variables of the role tomcat are without their prefix. Each node has the AJP secret "stored"."""
    shared = {"applications": [make_application("shop")], **variables}
    balancers = balancer_hosts or {"lb": {}}
    present = [host for host in (*hosts, *balancers) if host not in shared.get("absent_members", ())]

    def add_prefix(entries: Mapping[str, Any]) -> dict[str, Any]:
        return {
            name if name.startswith(("mod_jk_", "node_")) else f"tomcat_{name}": value
            for name, value in entries.items()
        }

    return PipelineRun(
        TOMCAT,
        hosts={host: add_prefix({**shared, **hosts.get(host, {}), **balancers.get(host, {})}) for host in present},
        states={host: {**NEW_NODE, **(states or {}).get(host, {})} for host in present},
        groups={"tomcat": list(hosts), "mod_jk": list(balancers)},
        node_files={host: {SECRET_FILE: b"stored\n", **(node_files or {}).get(host, {})} for host in present},
        inventory={host: entries for host, entries in hosts.items() if host not in present},
    )


def judge_files(run: PipelineRun, accept: Sequence[str] = ()) -> tuple[AnyCluster, Verdict, list[str]]:
    """Return a new cluster, what the rules say of its files, and the other warnings. Raises ValidationError."""
    cluster = run.render()
    cluster = cluster.add_results(validation=dict.fromkeys(collect_configs(cluster), UNCHANGED))
    facts = collect_planned_facts(TOMCAT, cluster)
    list_findings(TOMCAT.rules, facts)
    verdict = judge_plan(apply_rules(TOMCAT.rules, facts), Results(), [], Acceptance(accept))
    errors = []
    try:
        warnings = [*run.warnings, *TOMCAT.check_configs(cluster)]
    except ValidationError as error:
        errors = error.messages
    if errors or verdict.errors:
        raise RefusalError(verdict.errors, Acceptance(accept), errors)
    return cluster, verdict, warnings


def render_cluster(hosts: Hosts = TWO, accept: Sequence[str] = (), **arguments: Any) -> AnyCluster:
    """Return the cluster after the rules have passed its files. Raises ValidationError."""
    return judge_files(make_run(hosts, **arguments), accept)[0]


def list_warnings(hosts: Hosts = TWO, **arguments: Any) -> list[str]:
    """Return the warnings of the first run, without ``DECLARED_LIMITS``."""
    _cluster, verdict, warnings = judge_files(make_run(hosts, **arguments))
    findings = [finding for finding in verdict.warnings if finding.rule not in DECLARED_LIMITS]
    gaps = [gap for gap in verdict.not_checked if not gap.is_usual]
    return [*warnings, *format_findings(findings), *format_not_checked(gaps)]


def get_instance(cluster: AnyCluster, host: str = "app1", name: str = "main") -> dict[str, Any]:
    return dict(cluster.nodes[host].config["tomcat"]["instances"][name])


def parse_balancer(cluster: AnyCluster, step: int = 0) -> ParsedBalancer:
    return parse_rendered(cluster.nodes["lb"].config["balancer"]["steps"][step])


def get_workers(cluster: AnyCluster) -> dict[str, dict[str, str]]:
    """Return the directives of each worker, as mod_jk reads them from the rendered file."""
    return {name: worker.directives for name, worker in parse_balancer(cluster).workers.workers.items()}
