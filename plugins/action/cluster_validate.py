# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_validate: run the module SYSTEM_step with the rendered files, and show no secret."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from typing import Optional, TypedDict

from ansible.errors import AnsibleActionFail

from ..module_utils.catalogue.facts import Machine
from ..module_utils.catalogue.machine import build_query
from ..module_utils.host.availability import Availability, PackageRequest
from ..module_utils.host.systemd import UnitReport
from ..module_utils.pipeline.render.templates import mask_diff
from ..module_utils.pipeline.rendered_files import RenderedFile, mask_secrets
from ..module_utils.pipeline.types import CommonValidation, Prerequisite
from ..module_utils.trust.files import format_refusal
from ..plugin_utils.steps.clients import ask_services
from ..plugin_utils.steps.footprints import build_footprint
from ..plugin_utils.steps.step import SKIPPED, StepAction, StepResult
from ..plugin_utils.variables.resolve import to_builtin


class CheckResult(TypedDict, total=False):
    """What the module SYSTEM_step, cluster_units, cluster_record, cluster_packages or cluster_machine returns."""

    validation: CommonValidation
    reports: dict[str, UnitReport]
    errors: list[str]
    availability: Availability
    machine: Machine


class ActionModule(StepAction):
    def run_step(self) -> StepResult:
        rendered = to_builtin(self.get_result("render"))
        if not rendered or not self.needs_step("validate"):
            return SKIPPED
        secrets = self._secrets = rendered["secrets"]
        # A first run makes its plan up to three times.
        self._granted: list[PackageRequest] = to_builtin(self.get_result("validation").get("available_packages", []))
        validation = self._run_check(f"{self.system.name}_step", config=rendered["config"])["validation"]
        missing_programs = self._test_units(rendered["units"], validation)
        self._check_directories(rendered["config"], validation)
        self._check_packages(rendered["config"], validation)
        for key in ("errors", "warnings"):
            validation[key] = [mask_secrets(text, secrets) for text in validation[key]]
        validation["diffs"] = [mask_diff(diff, secrets) for diff in validation["diffs"]]
        for finding in validation["findings"]:
            finding["text"] = mask_secrets(finding["text"], secrets)
        for unmet in validation["unmet"]:
            unmet["message"] = mask_secrets(unmet["message"], secrets)
        return {
            "changed": False,
            "validation": validation,
            "machine": self._read_machine(rendered["config"], validation),
            "missing_programs": missing_programs,
            "available_packages": self._granted,
            # Here, so that a run with nothing to do needs no further task to see that clients are served.
            "answers": ask_services(self, f"__{self.system.name}_state"),
            "_ansible_no_log": self.is_hidden,
        }

    def _read_machine(self, config: object, validation: CommonValidation) -> Optional[Machine]:
        """The state has the machine for the present files. New ones may have other names and ports."""
        machine: Optional[Machine] = to_builtin(self.get_result("state").get("machine"))
        if machine is None or not validation["is_pending"]:
            return None
        members = self.system.list_planned_members(to_builtin(self.get_result("params")["params"]), config, validation)
        planned = self._run_check("cluster_machine", members=build_query(members))["machine"]
        return {**planned, "clock": machine["clock"], "machine_id": machine["machine_id"]}

    def _run_check(self, module: str, **arguments: object) -> CheckResult:
        """Return the result of a module of this collection. If it fails, fail the task with a masked message."""
        result = self.run_module(f"steadfast.ha.{module}", arguments)
        if result.get("failed"):
            message = " ".join(str(result[key]).strip() for key in ("msg", "module_stderr") if result.get(key))
            raise AnsibleActionFail(mask_secrets(message, self._secrets))
        checked: CheckResult = to_builtin(result)
        return checked

    def _check_directories(self, config: object, validation: CommonValidation) -> None:
        """Add the directories that the change must not use to the validation."""
        if not self.system.describe_footprint or not validation["is_pending"]:
            return
        footprint = build_footprint(self.system, to_builtin(self.get_result("params")), config)
        if footprint.needs:
            arguments = {"system": self.system.name, "footprint": to_builtin(dataclasses.asdict(footprint))}
            validation["errors"] += self._run_check("cluster_record", step="check", **arguments)["errors"]

    def _check_packages(self, config: object, validation: CommonValidation) -> None:
        """Add the packages that cannot be installed to the validation, and the other requests to the granted ones."""
        if not self.system.list_packages:
            return
        requests = self.system.list_packages(to_builtin(self.get_result("params")["params"]), config, validation)
        for request in requests:
            if not request["packages"] or request in self._granted:
                continue
            availability = self._run_check("cluster_packages", **request)["availability"]
            errors = availability["errors"]
            refresh_error = availability["refresh_error"]
            remedies: list[Prerequisite] = ["repositories", "network"] if refresh_error else ["repositories"]
            validation["unmet"] += [{"prerequisites": remedies, "message": message} for message in errors]
            if refresh_error and not errors:
                validation["warnings"].append(f"the packages were checked with lists that may be old: {refresh_error}")
            elif not errors:
                self._granted.append(request)

    def _test_units(self, units: Sequence[RenderedFile], validation: CommonValidation) -> list[str]:
        """Add what systemd says about the user's units to the validation. Return the programs that it misses."""
        if not units or not validation["is_pending"]:
            return []
        reports = self._run_check("cluster_units", units={unit["path"]: unit["text"] for unit in units})["reports"]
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
