# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the modules that test a change on a node."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import cast

from ansible.errors import AnsibleActionFail

from ...module_utils.host.availability import Availability, PackageRequest
from ...module_utils.info.role import Results, Tests
from ...module_utils.node.validate import CheckReport, CheckRequest
from ...module_utils.pipeline.errors import group_by_message
from ...module_utils.pipeline.rendered_files import mask_secrets
from ...module_utils.pipeline.types import AnyCluster, CommonValidation, Prerequisite
from ..runtime.no_log import Result
from ..variables.resolve import to_builtin
from .results import FILES, NodeFiles
from .step import StepAction


class NodeChecker:
    """The tests of one task on one node."""

    def __init__(self, action: StepAction, secrets: Sequence[str] = ()) -> None:
        self._action = action
        self._secrets = secrets
        #: The package manager is not asked again when the files are tested a second time.
        self.granted: list[PackageRequest] = []
        if "cluster_done" in action.task_vars:
            self.granted = to_builtin(FILES.get(action.task_vars).get("available_packages", []))

    def run(self, module: str, **arguments: object) -> Result:
        """Return the result of a module of this collection. If it fails, fail the task with a masked message."""
        result = self._action.run_module(f"steadfast.ha.{module}", arguments)
        if result.get("failed"):
            message = " ".join(str(result[key]).strip() for key in ("msg", "module_stderr") if result.get(key))
            raise AnsibleActionFail(mask_secrets(message, self._secrets))
        return dict(to_builtin(result))

    def test(self, tests: Tests) -> Results:
        """Return the results of these tests, from one call of the module SYSTEM_info."""
        return cast("Results", self.run(f"{self._action.system.name}_info", tests=tests))

    def check_chores(self, node: NodeFiles) -> None:
        """For the role node: test its changes, and add the results to ``node``."""
        if request := describe_node_check(self._action.host, node):
            add_node_report(node, self.run("cluster_check", **request)["report"])

    def check_packages(self, requests: Iterable[PackageRequest], validation: CommonValidation) -> None:
        """Add the packages that cannot be installed to the validation, and the other requests to the granted ones."""
        for request in requests:
            if not request["packages"] or request in self.granted:
                continue
            availability: Availability = self.run("cluster_packages", **request)["availability"]
            errors = availability["errors"]
            refresh_error = availability["refresh_error"]
            remedies: list[Prerequisite] = ["repositories", "network"] if refresh_error else ["repositories"]
            validation["unmet"] += [{"prerequisites": remedies, "message": message} for message in errors]
            if refresh_error and not errors:
                validation["warnings"].append(f"the packages were checked with lists that may be old: {refresh_error}")
            elif not errors:
                self.granted.append(request)


def describe_node_check(host: str, node: NodeFiles) -> CheckRequest:
    """Return the tests that the settings of a node need, or {}."""
    probes = node["config"]["probes"]
    installs_tool = "firewall" in node["config"]["changes"]
    return CheckRequest(host=host, probes=probes, installs_tool=installs_tool) if probes or installs_tool else {}


def add_node_report(node: NodeFiles, report: CheckReport) -> None:
    """Add the results of those tests to the validation of the node."""
    node["validation"]["errors"] += report["tool_errors"]
    node["validation"]["findings"] += report["findings"]


def read_validations(cluster: AnyCluster) -> tuple[list[str], list[str], list[str]]:
    """Return the errors of the nodes, their warnings, and the errors that a pending prerequisite may still remove."""
    errors = {}
    postponed: dict[str, list[str]] = {}
    for host, node in cluster.validated.items():
        errors[host] = list(node.validation["errors"])
        postponed[host] = []
        for unmet in node.validation["unmet"]:
            is_final = set(unmet["prerequisites"]).isdisjoint(cluster.pending_prerequisites)
            (errors if is_final else postponed)[host].append(unmet["message"])
    warnings = {host: node.validation["warnings"] for host, node in cluster.validated.items()}
    return group_by_message(errors), group_by_message(warnings), group_by_message(postponed)
