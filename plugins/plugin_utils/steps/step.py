# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of the actions that run the steps of the pipeline."""

from __future__ import annotations

import abc
from collections.abc import Collection, Mapping
from functools import cached_property
from typing import ClassVar, Optional, TypedDict

from ansible.errors import AnsibleActionFail, AnsibleError
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase
from ansible.template import Templar

from ...module_utils.pipeline.errors import explain_missing_sudo
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import Arguments, Request, Variables
from ...module_utils.pipeline.variables.options import Option
from ..runtime.ansible_internals import add_facts, get_raw_variables, list_extra_names
from ..runtime.no_log import Result, run_hidden
from ..systems import SYSTEMS
from ..variables.request import read_request
from ..variables.resolve import to_builtin

TAGS = ("install", "config", "verify")
#: The steps that a verb can leave out, in their order.
_VERB_STEPS = ("state", "values", "render", "validate")
#: subset of facts -> a fact that shows that it has been gathered
_FACT_OF_SUBSET = {"distribution": "os_family", "network": "interfaces", "platform": "architecture"}


class StepResult(TypedDict, total=False):
    """What a step returns to Ansible, and its role registers. ``object`` stands for a type of the system."""

    skipped: bool
    failed: bool
    changed: bool
    msg: str
    #: why the step has no result; the plan shows the errors of all steps
    errors: list[str]
    ansible_facts: object
    _ansible_no_log: bool
    # params
    params: object
    variables: object
    #: random. That of the first host is the salt of all states.
    salt: str
    # values
    by_host: object
    # render
    config: object
    secrets: list[str]
    units: object
    # validate
    validation: object
    #: programs that a user's unit names and the node lacks; an error unless the run may still install them
    missing_programs: list[str]
    #: what the node gets as a client of the services at the VIPs
    answers: object
    #: the requests that the package manager has granted with fresh lists
    available_packages: object
    #: the host as its rendered files would find it, or None if they are those that it has
    machine: object


class Stage(TypedDict):
    """``__cluster_stage``: a task file, and the hosts of one cluster that run it."""

    #: equal for the stages of one cluster in one run of a role
    id: str
    system: str
    #: for headings: the system, and the group if the play has several
    title: str
    hosts: list[str]
    #: The members that --limit, serial or a condition leaves out. If there are any, the run only compares.
    others: list[str]
    #: see ``StepAction.selected_tags``
    tags: list[str]
    #: whether the user has asked for any_errors_fatal
    is_fatal: bool
    #: for the task file refuse
    error: str
    #: below the directory of all roles
    file: str


#: The result of a step that cannot run, because an earlier one has errors or the tags leave it out.
SKIPPED: StepResult = {"skipped": True}


class StepAction(ActionBase):
    """An action with the argument ``system``. The role registers its result as ``__SYSTEM_STEP``."""

    #: the arguments beside ``system``
    options: ClassVar[Mapping[str, Option]] = {}

    _templar: Templar
    system: AnySystem
    arguments: Variables
    task_vars: Variables
    #: None in the role node
    stage: Optional[Stage]

    def run(self, tmp: Optional[str] = None, task_vars: Optional[Variables] = None) -> Result:
        """Check the arguments, and run the step."""
        result = super().run(tmp, task_vars)
        spec = {"system": {"type": "str", "required": True, "choices": list(SYSTEMS)}, **self.options}
        self.arguments = to_builtin(self.validate_argument_spec(argument_spec=spec)[1])
        self.system = SYSTEMS[self.arguments["system"]]
        self.task_vars = task_vars or {}
        self._module_vars = self.task_vars
        self.stage = to_builtin(self.task_vars.get("__cluster_stage"))
        if self._task.delegate_to in self.others:
            return {**result, **self._run_for_other(str(self._task.delegate_to))}
        return {**result, **self.run_step()}

    def _run_for_other(self, host: str) -> Arguments:
        """Run the step with the variables of a member that is not in the batch. It may be down, so this never fails."""
        self.task_vars = {
            **self.task_vars["ansible_delegated_vars"][host],
            "inventory_hostname": host,
            "hostvars": self.task_vars["hostvars"],
            f"__{self.system.name}_params": self.read_others("params").get(host, {}),
        }
        self._templar = self._templar.copy_with_new_env(available_variables=self.task_vars)
        try:
            result = dict(self.run_step())
        except AnsibleError as error:
            return {"skipped": True, "msg": str(error)}
        result.pop("ansible_facts", None)
        return SKIPPED if result.get("failed") or result.get("errors") else result

    def read_others(self, step: str) -> dict[str, Result]:
        """Return host -> result of the step params or state, for those of ``others`` that could be read."""
        if not self.others:
            return {}
        # Not from the variables of the task, in which the result of a running loop is incomplete.
        registered = get_raw_variables(self._module_vars["hostvars"], self._module_vars["inventory_hostname"])
        results = registered.get(f"__cluster_other_{step}", {}).get("results", [])
        return {str(result["__cluster_other"]): result for result in results if not result.get("skipped")}

    @property
    def others(self) -> list[str]:
        """See ``Stage.others``."""
        return self.stage["others"] if self.stage else []

    @property
    def title(self) -> str:
        """See ``Stage.title``."""
        return self.stage["title"] if self.stage else self.system.name

    @property
    def is_own_playbook(self) -> bool:
        """Whether the play is one of the collection. Then no later role can repair a service."""
        return "__cluster_is_own_playbook" in self.task_vars

    @abc.abstractmethod
    def run_step(self) -> Arguments:
        """Return the result of the task."""

    @property
    def host(self) -> str:
        """The host that the task runs for."""
        return str(self.task_vars["inventory_hostname"])

    @property
    def selected_tags(self) -> list[str]:
        """Those of the tags install, config and verify that this run includes."""
        if self.stage:
            return self.stage["tags"]
        return select_tags(self._task.tags, self.task_vars["ansible_run_tags"], self.task_vars["ansible_skip_tags"])

    @property
    def may_change(self) -> bool:
        """Whether the tags include a change. If not, nothing needs to be read or planned."""
        return not {"install", "config"}.isdisjoint(self.selected_tags)

    @cached_property
    def request(self) -> Request:
        """What the operator asks of a verb. Raises ValidationError, which the step params reports."""
        return read_request(self.system, self.task_vars, self._templar.template, list_extra_names(self))

    def needs_step(self, step: str) -> bool:
        """Return whether the plan needs the result of this step. That of the main playbook needs all."""
        last_step = self.system.verbs[self.request.verb].needs if self.request.verb else _VERB_STEPS[-1]
        return _VERB_STEPS.index(step) <= _VERB_STEPS.index(last_step)

    def get_result(self, step: str) -> Result:
        """Return what this host has registered for an earlier step; empty if that was skipped or has errors."""
        result = self.task_vars.get(f"__{self.system.name}_{step}") or {}
        return {} if result.get("skipped") or result.get("failed") or result.get("errors") else result

    def run_module(self, name: str, arguments: Arguments) -> Result:
        """Run a module on the node. Its arguments may contain secrets."""
        return run_hidden(self, name, arguments, self._module_vars)

    def gather_missing_facts(self) -> StepResult:
        """Gather the facts that the defaults use, unless the play has done so. Return them for the result."""
        if all(_FACT_OF_SUBSET[subset] in self.task_vars["ansible_facts"] for subset in self.system.facts):
            return {}
        result = self.run_module("ansible.legacy.setup", {"gather_subset": ["!all", "!min", *self.system.facts]})
        if result.get("failed"):
            # The first module of a run. If sudo or Python is missing, only its output says so.
            keys = ("module_stderr", "module_stdout", "msg")
            reason = " ".join(str(result[key]).strip() for key in keys if result.get(key))
            raise AnsibleActionFail(f"cannot gather facts: {explain_missing_sudo(reason) or reason}")
        add_facts(self._templar, result["ansible_facts"])
        return {"ansible_facts": result["ansible_facts"]}

    @property
    def is_hidden(self) -> bool:
        """The value of ``_ansible_no_log`` for a result with secrets: true, unless ``ha_no_log`` is false."""
        return bool(boolean(self._templar.template(self.task_vars.get("ha_no_log", True))))


def select_tags(task_tags: Collection[str], run_tags: Collection[str], skip_tags: Collection[str]) -> list[str]:
    """Return those of ``TAGS`` whose tasks Ansible will run.

    ``task_tags`` are the tags of a task of the pipeline: ``always``, and those that the user has given to the role.
    """
    inherited = set(task_tags) - {"always"}
    runs_all = "never" not in inherited and not {"all", "tagged"}.isdisjoint(run_tags)
    return [
        tag
        for tag in TAGS
        if (runs_all or not {tag, *inherited}.isdisjoint(run_tags)) and {tag, "all", "tagged"}.isdisjoint(skip_tags)
    ]
