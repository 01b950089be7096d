# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the controller's steps of a system without a playbook: real defaults, argument specs, templates and Ansible."""

from __future__ import annotations

import dataclasses
import hashlib
import inspect
import pickle
import re
import warnings
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache, partial
from pathlib import Path
from typing import Any, Optional

import jinja2
from module_utils.catalogue.acceptance import Acceptance
from module_utils.pipeline.errors import Cause, ValidationError, group_by_message
from module_utils.pipeline.plan import Plan, Row, describe_steps
from module_utils.pipeline.planning.assessment import Decision, decide_plan
from module_utils.pipeline.system import System
from module_utils.pipeline.types import Cluster, Host, HostInput, Request, build_nodes
from role_tasks import list_install_tasks, list_tasks

ROOT = Path(__file__).resolve().parents[2]

with warnings.catch_warnings():
    warnings.simplefilter("ignore")
    from ansible.parsing.dataloader import DataLoader
    from ansible.plugins.loader import filter_loader, init_plugin_loader, test_loader
    from ansible.template import Templar

    init_plugin_loader([str(ROOT / "collection")])
    from ansible_collections.steadfast.ha.plugins.module_utils.pipeline import errors as collection_errors
    from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime.ansible_internals import mark_as_data  # noqa: F401
    from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.distributions import list_distribution_options
    from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.resolve import (
        NODE_OPTIONS,
        load_options,
        resolve_variables,
        to_builtin,
    )
    from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.templates import Renderer

AnyCluster = Cluster[Any, Any, Any, Any, Any]
ByHost = Mapping[str, Mapping[str, Any]]
#: Since ansible-core 2.19, only text that is marked as trusted is rendered.
_TRUSTED = dict.fromkeys({"trusted_as_template"} & inspect.signature(DataLoader.load_from_file).parameters.keys(), True)
_LOADER = DataLoader()
_compile_uncached = jinja2.Environment.compile
_compiled: dict[tuple[object, ...], Any] = {}
_results: dict[bytes, bytes] = {}


def _compile(environment: Any, source: Any, *arguments: Any, **keywords: Any) -> Any:
    """Compile each template once. Ansible does it for each use, which was three quarters of these tests' time."""
    if keywords or not isinstance(source, str):
        return _compile_uncached(environment, source, *arguments, **keywords)
    key = (type(environment), environment.lstrip_blocks, environment.trim_blocks, str(source), *arguments)
    if key not in _compiled:
        _compiled[key] = _compile_uncached(environment, source, *arguments)
    return _compiled[key]


jinja2.Environment.compile = _compile
# For each template and filter, Ansible searches its directories again.
filter_loader.get = cache(filter_loader.get)
test_loader.get = cache(test_loader.get)


def _compute_once(inputs: object, compute: Callable[[], Any]) -> Any:
    """Return a copy of the first result for these inputs. Most tests plan the same inventory many times."""
    key = hashlib.blake2b(repr(inputs).encode()).digest()
    if key not in _results:
        _results[key] = pickle.dumps(compute())
    return pickle.loads(_results[key])


def _find_inputs(name: str, task_vars: Mapping[str, Any]) -> dict[str, str]:
    """Return a variable and those that it names, directly or through others, each as text."""
    inputs = {}
    pending = [name]
    for word in pending:
        if word in task_vars and word not in inputs:
            inputs[word] = text = f"{type(task_vars[word]).__name__} {task_vars[word]!r}"
            if "{{" in text or "{%" in text:
                pending += re.findall(r"\w+", text.replace("\\n", " "))
    return inputs


def _resolve_each_once(options: Mapping[str, Any], task_vars: dict[str, Any]) -> Mapping[str, Any]:
    """Return the same as ``resolve_variables``. From one test to the next, only a few variables change."""
    resolve = partial(resolve_variables, task_vars=task_vars, template=Templar(_LOADER, task_vars).template)
    variables = {}
    try:
        for name, option in options.items():
            inputs = (task_vars["role_path"], _find_inputs(name, task_vars))
            variables.update(_compute_once(inputs, partial(resolve, {name: option})))
    except collection_errors.ValidationError:
        # It raises the errors of all variables.
        return resolve(options)
    return variables


@contextmanager
def _convert_errors() -> Iterator[None]:
    """Tests import module_utils by a shorter name than Ansible does, so there are two classes ValidationError."""
    try:
        yield
    except collection_errors.ValidationError as error:
        raise ValidationError(*error.args) from None


@cache
def _load_role(role: str) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the variables of a role (defaults and vars), and the options of its argument spec."""
    variables: dict[str, Any] = {}
    for path in (ROOT / "roles" / role / name / "main.yml" for name in ("defaults", "vars")):
        if path.exists():
            variables.update(_LOADER.load_from_file(str(path), **_TRUSTED) or {})
    return variables, load_options([role])


def decide(system: System[Any, Any, Any, Any, Any], cluster: AnyCluster) -> Decision:
    """Do what the action cluster_plan does. The machines are those of the states, unless the cluster has others."""
    machines = {host: state["machine"] for host, state in cluster.states.items() if "machine" in state}
    errors = group_by_message({host: node.validation.get("errors", ()) for host, node in cluster.validated.items()})
    decision = decide_plan(system, dataclasses.replace(cluster, machines=cluster.machines or machines), None, errors)
    # An empty plan is from a test that has replaced the planning.
    if cluster.request.verb != "uninstall" and decision.plan != Plan():
        # It fails if the task files of the role cannot carry out this plan.
        list_tasks(system.name, decision.plan, cluster.request.verb)
        if not cluster.request.verb:
            list_install_tasks(system.name, decision.plan)
    return decision


def collect_configs(cluster: AnyCluster) -> dict[str, Any]:
    """Return host -> its rendered files."""
    return {host: node.config for host, node in cluster.nodes.items()}


def list_changing_rows(plan: Plan) -> list[Row]:
    """Return the rows of a plan without those that only watch."""
    return [row for row in (*plan.install_rows, *plan.rows) if not row.action.startswith("watch for ")]


def list_turns(plan: Plan) -> list[str]:
    """Return the name of each turn."""
    return [turn["name"] for turn in describe_steps(plan.steps, {step.host for step in plan.steps})["turns"]]


def collect_arguments(plan: Plan, phase: str) -> dict[str, Any]:
    """Return host -> what its task gets in this phase. Of several turns, the last one counts."""
    data = describe_steps(plan.steps, dict.fromkeys(step.host for step in plan.steps))
    parts = [data["steps"], *(turn["steps"] for turn in data["turns"])]
    return {host: steps[phase] for part in parts for host, steps in part.items() if phase in steps}


def list_messages(decision: Decision) -> list[str]:
    """Return all warnings that a plan prints."""
    return [*decision.warnings, *decision.list_warnings(), *decision.plan.warnings]


def consent(*names: str) -> Acceptance:
    """Return ``-e ha_accept=NAMES``."""
    return Acceptance(names, is_extra=True)


class _ErrorOfHosts(ValidationError):
    """It reads as the plan prints it, and keeps the codes."""

    def __init__(self, errors: Mapping[str, Sequence[str]]) -> None:
        super().__init__(*group_by_message(errors))
        self._errors = errors

    @property
    def causes(self) -> list[Cause]:
        return ValidationError(*(message for messages in self._errors.values() for message in messages)).causes


@dataclasses.dataclass
class PipelineRun:
    """A cluster in an inventory. Each method runs the steps before it, and raises ValidationError as the plan would."""

    system: System[Any, Any, Any, Any, Any]
    #: host -> its inventory variables, by their full names. They are data: ``{{`` in them is not rendered.
    hosts: ByHost
    states: ByHost
    #: inventory groups; by default one that has the system's name and all hosts
    groups: Optional[Mapping[str, Sequence[str]]] = None
    #: host -> path -> content
    node_files: Mapping[str, Mapping[str, bytes]] = dataclasses.field(default_factory=dict)
    #: see ``Cluster.inventory``
    inventory: ByHost = dataclasses.field(default_factory=dict)
    #: where the user's playbook, templates/ and files/ are
    playbook_dir: Path = Path("/nonexistent")
    request: Request = dataclasses.field(default_factory=Request)

    def __post_init__(self) -> None:
        self.warnings: list[str] = []
        self._variables: dict[str, Mapping[str, Any]] = {}

    def _make_task_vars(self, host: str) -> dict[str, Any]:
        groups = self.groups or {self.system.name: list(self.hosts)}
        task_vars: dict[str, Any] = {}
        for role in (*self.system.other_roles, self.system.name):
            task_vars.update(_load_role(role)[0])
        return {
            **task_vars,
            "inventory_hostname": host,
            "groups": {name: list(members) for name, members in groups.items()},
            "group_names": [name for name, members in groups.items() if host in members],
            "hostvars": self.hosts,
            "ansible_facts": {},
            "playbook_dir": str(self.playbook_dir),
            "role_path": str(ROOT / "roles" / self.system.name),
            **self.hosts[host],
        }

    def parse_params(self, host: str) -> Any:
        """Return the params of one host."""
        task_vars = self._make_task_vars(host)
        options = {**NODE_OPTIONS, **list_distribution_options([self.system.name, *self.system.other_roles])}
        for role in (self.system.name, *self.system.other_roles):
            options.update(_load_role(role)[1])
        with _convert_errors():
            self._variables[host] = _resolve_each_once(options, task_vars)
        unprefixed = {name.removeprefix(f"{self.system.name}_"): value for name, value in self._variables[host].items()}
        host_input = HostInput(
            variables={**unprefixed, "host": host},
            group_names=task_vars["group_names"],
            read_node_file=lambda path: self.node_files.get(host, {}).get(path, b""),
            read_local_file=lambda name: (self.playbook_dir / "files" / name).read_bytes(),
            request=self.request,
        )
        return to_builtin(self.system.parse_params(host_input))

    def resolve_variable(self, host: str, name: str) -> Any:
        """Return the value of one variable, as a template sees it."""
        self.parse_params(host)
        return to_builtin(self._variables[host][name])

    def resolve_role_variable(self, host: str, name: str) -> Any:
        """Return the value of a variable of the role's vars/main.yml."""
        task_vars = self._make_task_vars(host)
        return to_builtin(Templar(_LOADER, task_vars).template(task_vars[name]))

    def compute_values(self) -> AnyCluster:
        """Return the cluster with params, states and values."""
        params = self._for_each_host(self.parse_params)
        cluster: AnyCluster = Cluster(
            next(iter(params.values()))["members"],
            build_nodes(params, self.states),
            inventory=self.inventory,
            request=self.request,
        )
        return dataclasses.replace(
            cluster.add_results(values=to_builtin(self.system.compute_values(cluster))), inventory={}
        )

    def render(self) -> AnyCluster:
        """Return the cluster with its configs. The rules have not seen them yet."""
        cluster = self.compute_values()

        def render_host(host: str) -> Any:
            task_vars = self._make_task_vars(host)
            variables = self._variables[host]
            renderer = Renderer(_LOADER, Templar(_LOADER, task_vars), task_vars, variables, [])

            def render(template: Any, computed: Any, path: str) -> Any:
                with _convert_errors():
                    # A test may edit the user's templates between two runs.
                    if self.playbook_dir.exists() or variables.get(template.variable) not in (None, template.name):
                        return renderer(template, computed, path)
                    inputs = (
                        self.system.name,
                        host,
                        self.hosts,
                        self.groups,
                        renderer.secrets,
                        template,
                        # keepalived's template has a function that depends on it.
                        self.states[host].get("has_selinux"),
                        computed,
                        path,
                    )
                    return _compute_once(inputs, lambda: renderer(template, computed, path))

            config = self.system.render_config(
                Host(cluster.nodes[host].params, self.states[host], cluster.nodes[host].values), render
            )
            self.warnings += renderer.warnings
            return to_builtin(config)

        return cluster.add_results(config=self._for_each_host(render_host))

    def plan(self, validations: ByHost, **fields: Any) -> Decision:
        """Return the plan of the run or of its verb, by the rules and the policy. ``fields`` are those of a Cluster."""
        return decide(self.system, dataclasses.replace(self.render().add_results(validation=validations), **fields))

    def _for_each_host(self, step: Any) -> dict[str, Any]:
        results = {}
        errors = {}
        for host in self.hosts:
            try:
                results[host] = step(host)
            except ValidationError as error:
                errors[host] = error.args
        if errors:
            raise _ErrorOfHosts(errors)
        return results
