# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_render: the steps render and validate of one host. Errors are returned, and the plan shows them.

It must not run with ``run_once``: a template would then see the variables of the first host only.
"""

from __future__ import annotations

import dataclasses
import hashlib
from collections.abc import Mapping, Sequence
from typing import Any

from ..module_utils.catalogue.machine import build_query
from ..module_utils.host.systemd import UnitReport
from ..module_utils.info.role import Tests
from ..module_utils.node.validate import CheckRequest
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.operations.verbs import WATCHED_VERBS
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.render.templates import mask_diff
from ..module_utils.pipeline.rendered_files import RenderedFile, mask_secrets
from ..module_utils.pipeline.types import CommonState, CommonValidation, Host
from ..module_utils.trust.files import format_refusal
from ..plugin_utils.steps import prerequisites
from ..plugin_utils.steps.checks import NodeChecker, add_node_report, describe_node_check
from ..plugin_utils.steps.clients import ask_services, list_own_endpoints
from ..plugin_utils.steps.cluster import collect_others
from ..plugin_utils.steps.footprints import build_footprint
from ..plugin_utils.steps.results import HOST, VALUES, FilesResult
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin
from ..plugin_utils.variables.templates import Renderer


class ActionModule(StepAction):
    def run_step(self) -> FilesResult:
        values = VALUES.get(self.task_vars).get("by_host", {})
        is_watched_verb = "state" in HOST.get(self.task_vars) and self.request.verb in WATCHED_VERBS
        if is_watched_verb and not self.needs_step("render"):
            return {"errors": [], "secrets": [], "answers": ask_services(self, self._read_states)}
        if self.host not in values or not self.needs_step("render"):
            return {"skipped": True}
        checked = HOST.get(self.task_vars)
        host = Host(to_builtin(checked["params"]), to_builtin(checked["state"]), to_builtin(values[self.host]))
        prerequisites.add_node_defaults(self)
        variables = to_builtin(checked["variables"])
        render = Renderer(self._loader, self._templar, self.task_vars, variables, self._task.get_search_path())
        secrets = list(self.system.list_secrets(host))
        try:
            config = self.system.render_config(host, render)
            secrets += render.secrets
            checker = NodeChecker(self, secrets)
            result = FilesResult(config=config, secrets=secrets, units=render.units, errors=[])
            wanted = [host.params, to_builtin(checked["node"]["params"]) if "node" in checked else None, render.texts]
            result["digest"] = hashlib.sha256(ascii(wanted).encode()).hexdigest()
            if "node" in checked:
                result["node"] = prerequisites.render_node(self, checker)
        except ValidationError as error:
            return {"errors": [mask_secrets(message, [*secrets, *render.secrets]) for message in list_messages(error)]}
        if self.needs_step("validate") and not self.is_verifying:
            result.update(self._validate(checker, host, result))
            result["validation"]["warnings"] += render.warnings
        elif is_watched_verb:
            result["answers"] = ask_services(self, self._read_states)
        return {**result, "_ansible_no_log": self.is_hidden}

    def _validate(self, checker: NodeChecker, host: Host[Any, Any, Any], rendered: FilesResult) -> FilesResult:
        """Let the node test the files. The validation shows no secret."""
        config = to_builtin(rendered["config"])
        tests = Tests(config=config, endpoints=list_own_endpoints(self, self._read_states))
        if "node" in rendered and (request := describe_node_check(self.host, rendered["node"])):
            tests["check"] = request
        results = checker.test(tests)
        if "report" in results:
            add_node_report(rendered["node"], results["report"])
        validation: CommonValidation = results["validation"]
        machine = None
        missing_programs = []
        if validation["is_pending"]:
            report = checker.test({"check": self._describe_change(host, rendered, validation)})["report"]
            missing_programs = _add_unit_reports(rendered["units"], report["units"], validation)
            validation["errors"] += report["directory_errors"]
            if machine := report["machine"]:
                machine["clock"] = host.state["machine"]["clock"]
                machine["machine_id"] = host.state["machine"]["machine_id"]
        if self.system.list_packages:
            checker.check_packages(self.system.list_packages(host.params, config, validation), validation)
        _mask_validation(validation, rendered["secrets"])
        return {
            "validation": validation,
            "machine": machine,
            "missing_programs": missing_programs,
            "available_packages": checker.granted,
            "answers": results["answers"],
        }

    def _read_states(self, hosts: Sequence[str]) -> dict[str, CommonState]:
        results = {**HOST.collect(self.task_vars, set(hosts).difference(self.others)), **collect_others(self)}
        return {host: to_builtin(results[host]["state"]) for host in hosts if host in results}

    def _describe_change(
        self, host: Host[Any, Any, Any], rendered: FilesResult, validation: CommonValidation
    ) -> CheckRequest:
        config = to_builtin(rendered["config"])
        request = CheckRequest(host=self.host, units={unit["path"]: unit["text"] for unit in rendered["units"]})
        footprint = build_footprint(self.system, HOST.get(self.task_vars), config)
        if footprint.needs:
            request["system"] = self.system.name
            request["footprint"] = to_builtin(dataclasses.asdict(footprint))
        # The state has the machine for the present files. New ones may have other names and ports.
        if "machine" in host.state:
            request["members"] = build_query(self.system.list_planned_members(host.params, config, validation))
        return request


def _add_unit_reports(
    units: Sequence[RenderedFile], reports: Mapping[str, UnitReport], validation: CommonValidation
) -> list[str]:
    """Add what systemd says about the user's units to the validation. Return the programs that it misses."""
    missing_programs = []
    for unit in units:
        if unit["path"] in reports:
            report = reports[unit["path"]]
            refusal = f"template {unit['template']}: systemd does not accept this"
            validation["errors"] += [f"{refusal}: {line}" for line in report["errors"]]
            validation["errors"] += [
                format_refusal(f"{unit['path']} runs a command", line) for line in report["unsafe"]
            ]
            validation["warnings"] += report["warnings"]
            missing_programs += [f"{refusal}: {line}" for line in report["missing_programs"]]
    return missing_programs


def _mask_validation(validation: CommonValidation, secrets: Sequence[str]) -> None:
    validation["errors"] = [mask_secrets(text, secrets) for text in validation["errors"]]
    validation["warnings"] = [mask_secrets(text, secrets) for text in validation["warnings"]]
    validation["diffs"] = [mask_diff(diff, secrets) for diff in validation["diffs"]]
    for finding in validation["findings"]:
        finding["text"] = mask_secrets(finding["text"], secrets)
    for unmet in validation["unmet"]:
        unmet["message"] = mask_secrets(unmet["message"], secrets)
