# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action drill_step: carry out what the state machine of a drill asks for, on one host."""

from __future__ import annotations

import os
import socket
import time
from collections.abc import Mapping
from typing import Any, Optional, TypedDict

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.catalogue import clients
from ..module_utils.catalogue.wrapping import wrap_text
from ..module_utils.drill.engine.controller import find_failure, has_passed
from ..module_utils.drill.engine.machine import begin_clusters, begin_next_cluster, build_request, handle_reply
from ..module_utils.drill.engine.state import Machine, Phase
from ..module_utils.drill.engine.types import (
    CONTROLLER,
    Assessment,
    DrillError,
    Layer,
    NodeFacts,
    Reply,
    Request,
    Settings,
    StateRequest,
)
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.types import CommonParams, StateQuery
from ..module_utils.pipeline.variables.clients import parse_client_ports
from ..plugin_utils.drill.clock import measure_clock
from ..plugin_utils.drill.health import assess_layers
from ..plugin_utils.drill.rejoin import check_playbook, run_playbook
from ..plugin_utils.drill.settings import DrillVariables
from ..plugin_utils.drill.store import load_machine, save_machine
from ..plugin_utils.runtime.ansible_internals import connect_to_controller, forget_remote_directory, list_extra_names
from ..plugin_utils.runtime.ansible_version import refuse_old_ansible
from ..plugin_utils.runtime.connection import watch_connection
from ..plugin_utils.runtime.locks import find_lost_lock, release_locks
from ..plugin_utils.runtime.no_log import run_hidden
from ..plugin_utils.runtime.output import print_section, stop_with_reason
from ..plugin_utils.runtime.workers import prepare_workers
from ..plugin_utils.systems import SYSTEMS
from ..plugin_utils.variables.resolve import to_builtin

#: These begin a series. The other values of the argument are phases.
_BEGINNINGS = ("series", "gameday")
#: The tasks of these phases have no loop, so they can fail with a message that stands alone.
_MAY_FAIL = (Phase.PLAN, Phase.JUDGE, Phase.END)
_RETRY_S = 1


class _Lock(TypedDict):
    system: str
    hosts: list[str]


class _Series(TypedDict):
    title: str
    locks: list[_Lock]


class _Result(TypedDict, total=False):
    changed: bool
    skipped: bool
    hosts: list[str]
    series: list[_Series]
    verdicts: dict[str, str]
    report_dir: str
    #: the Python that Ansible has found on the host, so that it does not search again
    ansible_facts: object


prepare_workers()


class ActionModule(ActionBase):
    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> _Result:
        """Run one phase of the drill on one host. Raises AnsibleActionFail if the drill is refused or has failed."""
        super().run(tmp, task_vars)
        refuse_old_ansible(self)
        choices = ["find", "record", *_BEGINNINGS, *(phase.value for phase in Phase)]
        name = self.validate_argument_spec({"phase": {"type": "str", "required": True, "choices": choices}})[1]["phase"]
        self._variables = DrillVariables(self._templar, task_vars, list_extra_names(self))
        self._task_vars = task_vars
        self._result = _Result()
        if name == "find":
            return self._find_cluster()
        if name in _BEGINNINGS:
            return self._begin_series(is_gameday=name == "gameday")
        self._machine = load_machine()
        host = str(self._task.delegate_to or CONTROLLER)
        if name == "record":
            return self._record_series(host)
        phase = Phase(name)
        if self._machine.phase is phase and self._machine.pending[:1] == [host]:
            if host == CONTROLLER and host not in self._machine.settings.nodes:
                self._task_vars = connect_to_controller(self, task_vars)
            self._watch_connection()
            if phase is Phase.JUDGE and not self._machine.error and (loss := find_lost_lock()):
                self._machine.fail(loss)
            handle_reply(self._machine, self._execute_request(build_request(self._machine), host), self._assess)
            for message in self._machine.messages:
                if phase is Phase.PLAN:
                    print_section("Plan: drill", message)
                else:
                    Display().display(wrap_text(message))
            self._machine.messages = []
            save_machine(self._machine)
        elif phase not in _MAY_FAIL:
            return {"skipped": True}
        if phase is Phase.END or (phase in _MAY_FAIL and self._machine.phase is Phase.END and self._machine.error):
            return self._end_series(self._machine)
        return self._result

    def _find_cluster(self) -> _Result:
        if self._task_vars.get("ansible_limit"):
            stop_with_reason(
                self,
                "A drill needs all nodes of its cluster. Remove --limit. To choose a cluster, add -e target=GROUP.",
            )
        try:
            stacks = self._variables.find_stacks()
        except ValidationError as error:
            stop_with_reason(self, str(error))
        return {"hosts": list(dict.fromkeys(node for stack in stacks for node in stack.nodes))}

    def _begin_series(self, is_gameday: bool) -> _Result:
        try:
            clusters = self._variables.read_settings(is_gameday=is_gameday, is_check_mode=self._is_check_mode())
            for settings in clusters:
                if settings.rejoin_playbook:
                    check_playbook(settings.rejoin_playbook, settings.nodes[0])
                for layer in settings.layers:
                    parse_client_ports(self._variables.get_host_variable(layer.nodes[0], clients.VARIABLE))
            machine = begin_clusters(clusters)
        except (ValidationError, DrillError) as error:
            stop_with_reason(self, str(error))
        save_machine(machine)
        return {"series": [_describe_series(settings) for settings in (machine.settings, *machine.following)]}

    def _record_series(self, host: str) -> _Result:
        """A node that cannot note the result does not fail the drill."""
        machine = self._machine
        is_passed = has_passed(machine)
        systems = [layer.system for layer in machine.settings.layers if layer.system and host in layer.nodes]
        if is_passed is None or not systems or host in machine.broken_nodes:
            return {"skipped": True}
        try:
            self._run_module("drill_record", {"systems": systems, "has_passed": is_passed})
        except (AnsibleError, OSError) as error:
            Display().warning(f"{host}: steadfast-health does not know of these drills: {_format_error(error)}")
        return self._result

    def _end_series(self, machine: Machine) -> _Result:
        release_locks(machine.settings.nodes)
        if machine.following and not machine.error:
            save_machine(begin_next_cluster(machine))
            return {}
        if machine.verdicts:
            # Only here and in the phase JUDGE: Jinja and the templates take time to load.
            from ..plugin_utils.drill.report import render_summary  # noqa: PLC0415

            print_section(
                "Result: drill", render_summary(machine.report_dir, None if machine.progress else machine.verdicts)
            )
        if left_out := self._variables.describe_left_out():
            Display().display(wrap_text(left_out))
        if failure := find_failure(machine):
            stop_with_reason(self, failure)
        if not (machine.settings.may_break or machine.settings.is_last_check or self._is_check_mode()):
            stop_with_reason(
                self, "Nothing was broken, and nothing is proven. To run these drills, add -e drill_confirm=yes."
            )
        return {"verdicts": machine.verdicts, "report_dir": machine.report_dir}

    def _watch_connection(self) -> None:
        watch_connection(self)
        is_first = self._machine.phase is Phase.CHECK and not self._machine.measurement_count
        if is_first and self._machine.settings.may_break and self._connection.transport == "ssh":
            self._connection.reset()  # An earlier task may have left a shared connection that is not watched.

    def _is_check_mode(self) -> bool:
        return bool(self._task.check_mode or self._task_vars["ansible_check_mode"])

    def _execute_request(self, request: Request, host: str) -> Reply:
        """Execute a request, with retries. Return an error in the reply, so that the state machine can still heal."""
        time.sleep(request.pause_s)
        deadline = time.monotonic() + request.retry_s
        while True:
            reply = Reply(at_ns=time.time_ns())
            try:
                self._fill_reply(request, host, reply)
            except AnsibleConnectionFailure as error:
                reply.error = f"the host cannot be reached ({_format_error(error)})"
            except (AnsibleError, ValidationError, OSError, ValueError) as error:
                reply.error = _format_error(error)
            reply.done_ns = time.time_ns()
            if not reply.error or time.monotonic() >= deadline:
                return reply
            time.sleep(_RETRY_S)
            forget_remote_directory(self)

    def _fill_reply(self, request: Request, host: str, reply: Reply) -> None:
        if request.reads_clock:
            reply.clock = measure_clock(self)
        if request.restore:
            self._run_module(request.restore.module, request.restore.arguments)
        if request.node is not None:
            reply.node = self._run_module("drill_node", request.node)
            reply.node["is_controller"] = _is_this_machine(reply.node)
        if request.state:
            layers = [layer for layer in self._machine.settings.layers if host in layer.nodes]
            reply.state = {layer.system: self._read_state(layer, host, request.state) for layer in layers}
        if request.rejoin:
            run_playbook(self._machine.settings.rejoin_playbook, request.rejoin, self._machine.report_dir)
            self._result["changed"] = True
        if request.probe:
            reply.probe = self._run_module("drill_probe", request.probe)
        if request.fault:
            reply.fault = self._run_module("drill_fault", request.fault)
        if request.report:
            from ..plugin_utils.drill.report import add_to_report  # noqa: PLC0415

            reply.report = add_to_report(request.report)

    def _read_state(self, layer: Layer, host: str, request: StateRequest) -> object:
        absent = [node for node in request.absent if node in layer.nodes]
        query: StateQuery[CommonParams] = StateQuery(
            None, self._variables.get_host_variable, host, absent, request.is_fault_measured
        )
        arguments = {**SYSTEMS[layer.system].build_state_arguments(query), "wait": request.wait_s}
        started = time.time()
        return {**self._run_module(f"{layer.system}_info", arguments), "read_between": [started, time.time()]}

    def _run_module(self, name: str, arguments: object) -> Any:
        """Run a module without logging: arguments and result may contain secrets. Raises OSError if it fails."""
        result = run_hidden(self, f"steadfast.ha.{name}", to_builtin(arguments), self._task_vars)
        if facts := result.pop("ansible_facts", None):
            self._result["ansible_facts"] = facts
        if result.get("failed") or result.get("unreachable"):
            raise OSError(f"{result.get('msg', '')} {str(result.get('module_stderr', ''))[-300:]}".strip())
        if result.get("changed") and name != "drill_probe":
            self._result["changed"] = True
        return to_builtin(result)

    def _assess(self, states: Mapping[str, object], facts: Mapping[str, NodeFacts]) -> Assessment:
        return assess_layers(self._machine.settings, self._variables.get_host_variable, states, facts)


def _describe_series(settings: Settings) -> _Series:
    locks = [_Lock(system=layer.system or "drill", hosts=list(layer.nodes)) for layer in settings.layers]
    return {"title": settings.label or ", ".join(settings.nodes), "locks": locks if settings.may_break else []}


def _is_this_machine(facts: NodeFacts) -> bool:
    if facts["host_name"] != os.uname().nodename:
        return False
    try:
        socket.create_server((next((address for address in facts["addresses"] if "." in address), ""), 0)).close()
    except OSError:
        return False
    return True


def _format_error(error: Exception) -> str:
    """Return an error as one line. It is never empty, because that would mean success."""
    return " ".join(str(error).split()) or type(error).__name__
