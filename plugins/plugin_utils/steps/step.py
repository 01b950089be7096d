# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of the actions that run the steps of the pipeline."""

from __future__ import annotations

import abc
import importlib
from collections.abc import Collection, Mapping, Sequence
from functools import cached_property
from typing import Any, ClassVar, Optional

from ansible.errors import AnsibleActionFail
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase
from ansible.template import Templar

from ...module_utils.pipeline.errors import explain_missing_sudo
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import Arguments, Request, Variables
from ...module_utils.pipeline.variables.options import Option
from ..runtime.ansible_internals import add_facts, get_raw_variables, list_extra_names
from ..runtime.ansible_version import refuse_old_ansible
from ..runtime.no_log import Result, run_hidden
from ..variables.acceptance import read_acceptance
from ..variables.names import check_names
from ..variables.request import read_request
from ..variables.resolve import load_options, to_builtin
from .results import MEMBER, ROLL_CALL, SCOPES, STAGE, HostResult, Pass, Stage, has_answered

TAGS = ("install", "config", "verify")
#: The steps that a verb can leave out, in their order.
_VERB_STEPS = ("state", "values", "render", "validate")
#: subset of facts -> a fact that shows that it has been gathered
_FACT_OF_SUBSET = {"distribution": "os_family", "network": "interfaces", "platform": "architecture"}


class StepAction(ActionBase):
    """An action in a role. ``results.py`` says what it returns, and where it finds the results of earlier steps."""

    options: ClassVar[Mapping[str, Option]] = {}

    _templar: Templar
    arguments: Variables
    task_vars: Variables
    #: None in the role node, and before the hosts are sorted into clusters
    stage: Optional[Stage]

    def run(self, tmp: Optional[str] = None, task_vars: Optional[Variables] = None) -> Result:
        """Check the arguments, and run the step."""
        result = super().run(tmp, task_vars)
        refuse_old_ansible(self)
        self.arguments = to_builtin(self.validate_argument_spec(argument_spec=self.options)[1]) if self.options else {}
        self.task_vars = task_vars or {}
        #: They stay those of the task when a step reads another member.
        self.own_vars = self.task_vars
        if self.current_pass:
            scopes = SCOPES.get(self.task_vars)
            position = scopes["passes"][self.current_pass].get(self.host)
            self.enter_stage(None if position is None else scopes["stages"][position], self.task_vars)
        else:
            self.stage = to_builtin(self.task_vars.get(STAGE))
        return {**result, **self.run_step()}

    def enter_stage(self, stage: Optional[Stage], task_vars: Variables) -> None:
        """Work on this cluster, with the variables of one of its hosts."""
        self.stage = to_builtin(stage)
        self.task_vars = self.own_vars = {**task_vars, STAGE: self.stage or {}}
        self._templar = self._templar.copy_with_new_env(available_variables=self.task_vars)

    @property
    def current_pass(self) -> Optional[Pass]:
        """The pass that this task belongs to. None in the turn of one cluster."""
        return self.own_vars.get("__cluster_pass")

    @abc.abstractmethod
    def run_step(self) -> Arguments:
        """Return the result of the task."""

    @cached_property
    def system(self) -> AnySystem:
        """The system whose role runs. The first action of that role has loaded it."""
        name = self.arguments.get("system") or MEMBER.get(self.own_vars)["system"]
        module = importlib.import_module(f"...module_utils.systems.{name}.system", __package__)
        system: AnySystem = getattr(module, name.upper())
        return system

    @property
    def host(self) -> str:
        """The host that the task runs for."""
        return str(self.task_vars["inventory_hostname"])

    @cached_property
    def hosts(self) -> list[str]:
        """The hosts that run this task together. A condition may have left some of the batch out of the role."""
        batch = list(map(str, self.own_vars["ansible_play_batch"]))
        if self.stage and (roll_call := self.own_vars.get(ROLL_CALL)):
            hostvars = self.own_vars["hostvars"]
            return [host for host in self.stage["hosts"] if has_answered(get_raw_variables(hostvars, host), roll_call)]
        if self.stage:
            present = set(batch)
            return [host for host in self.stage["hosts"] if host in present]
        task = MEMBER.get(self.own_vars)["task"]
        return [host for host, member in MEMBER.collect(self.own_vars, batch).items() if member["task"] == task]

    @property
    def others(self) -> list[str]:
        """See ``Stage.others``."""
        return self.stage["others"] if self.stage else []

    @property
    def title(self) -> str:
        """See ``Stage.title``."""
        return self.stage["title"] if self.stage else self.system.name

    @property
    def tags(self) -> list[str]:
        """Those of the tags install, config and verify that this run includes."""
        return list(MEMBER.get(self.own_vars)["tags"])

    @property
    def is_own_playbook(self) -> bool:
        """Whether the play is one of the collection. Then no later role can repair a service."""
        return "__cluster_is_own_playbook" in self.own_vars

    @property
    def is_verifying(self) -> bool:
        """See ``Stage.is_verifying``."""
        return bool(self.stage and self.stage["is_verifying"])

    @property
    def is_check_mode(self) -> bool:
        """Whether the task may change nothing."""
        return bool(self._task.check_mode)

    @property
    def is_hidden(self) -> bool:
        """The value of ``_ansible_no_log`` for a result with secrets: true, unless ``ha_no_log`` is false."""
        return bool(boolean(self.read_variable("ha_no_log", True)))

    @cached_property
    def request(self) -> Request:
        """What the operator asks of a verb. Raises ValidationError, which the step params reports."""
        return read_request(self.system, self.task_vars, self._templar.template, list_extra_names(self))

    def check_names(self, roles: Sequence[str]) -> list[str]:
        """Refuse near misses of the variables of these roles, and return the other names that have their prefixes.

        Raises ValidationError.
        """
        accepted = read_acceptance(self.task_vars, self._templar.template).names
        return check_names(self.task_vars, load_options(roles), list_extra_names(self), accepted)

    def needs_step(self, step: str) -> bool:
        """Return whether the plan needs the result of this step. That of the main playbook needs all."""
        last_step = self.system.verbs[self.request.verb].needs if self.request.verb else _VERB_STEPS[-1]
        return _VERB_STEPS.index(step) <= _VERB_STEPS.index(last_step)

    def read_variable(self, name: str, default: object = None) -> Any:
        """Return a variable as plain data. Raises what its template raises."""
        return to_builtin(self._templar.template(self.task_vars.get(name, default)))

    def add_defaults(self, defaults: Variables) -> None:
        """Let this task see the defaults of a role that is not in the play."""
        self.task_vars = {**defaults, **self._templar.available_variables}
        self._templar.available_variables = self.task_vars

    def run_module(self, name: str, arguments: Arguments) -> Result:
        """Run a module on the node. Its arguments may contain secrets."""
        return run_hidden(self, name, arguments, self.own_vars)

    def gather_missing_facts(self, subsets: Sequence[str]) -> HostResult:
        """Gather the facts that the defaults use, unless the play has done so. Return them for the result."""
        if all(_FACT_OF_SUBSET[subset] in self.task_vars["ansible_facts"] for subset in subsets):
            return {}
        result = self.run_module("ansible.legacy.setup", {"gather_subset": ["!all", "!min", *subsets]})
        if result.get("failed"):
            raise AnsibleActionFail(f"cannot gather facts: {explain_failure(result)}")
        add_facts(self._templar, result["ansible_facts"])
        self.task_vars = self._templar.available_variables
        return {"ansible_facts": result["ansible_facts"]}


def explain_failure(result: Result) -> str:
    """Return why a module has failed. If sudo or Python is missing, only its output says so."""
    reason = " ".join(str(result[key]).strip() for key in ("msg", "module_stderr", "module_stdout") if result.get(key))
    return explain_missing_sudo(reason) or reason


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
