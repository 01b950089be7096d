# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Callback: no module runs. Its result comes from the file HOST.json in the directory STAND_INS.

That file maps the short name of a module to its result. Other modules succeed. What SYSTEM_info is asked beside the
state is answered from the keys SYSTEM_step (the validation), node_info, cluster_check and cluster_client.
Further keys: ``files`` (path -> text,
for what the roles read with the shell), ``client_error`` (what each request as a client gets), and ``unreachable``
(true, or the module from which on the host is lost). Each call adds "HOST MODULE" to the file ``journal``.
With ``unreachable_after``, the host is lost when the journal has that line.
``full_facts`` are those that only a full gathering finds.
With ``is_harmed``, each request fails from the first written file of any host until a way back has restored one.
``failing_checkpoint_step`` names a step of the module cluster_checkpoint that fails.
``locked_meanwhile`` is the file of a lock that another run takes and releases while the files are tested.
The arguments of health_command go to the file HOST.health.
Only the commands of the lock really run, on the controller.
The journal calls them ``lock``, or ``look`` if they only read it.
"""

from __future__ import annotations

import base64
import json
import os
import tempfile
import time
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.executor.task_executor import TaskExecutor
from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase

_SUCCESS = {"rc": 0, "stdout": "", "stderr": ""}
_run_task = TaskExecutor.run
_run_command = ActionBase._low_level_execute_command


def _note_host(executor: Any) -> Any:
    """Each task runs in a process of its own."""
    os.environ["STAND_IN_HOST"] = executor._host.name
    return _run_task(executor)


def _reach_host(action: ActionBase, call: str) -> Any:
    host = action._task.delegate_to or os.environ["STAND_IN_HOST"]
    path = Path(os.environ["STAND_INS"], f"{host}.json")
    results = json.loads(path.read_bytes()) if path.exists() else {}
    if results.get("unreachable") == call:
        path.write_text(json.dumps({"unreachable": True}))
    is_lost = (
        "unreachable_after" in results
        and results["unreachable_after"] in path.with_name("journal").read_text().splitlines()
    )
    if is_lost or results.get("unreachable") in (True, call):
        raise AnsibleConnectionFailure("no route to host")
    if call:
        with path.with_name("journal").open("a") as journal:
            journal.write(f"{host} {call}\n")
    return results


def _list_changed() -> list[str]:
    """Return the hosts that have written files, and have not restored them."""
    calls = Path(os.environ["STAND_INS"], "journal").read_text().splitlines()
    hosts = [call.split()[0] for call in calls if call.endswith(" node_files")]
    return [host for host in hosts if f"{host} checkpoint restore" not in calls]


def _answer_checkpoint(arguments: Any) -> object:
    """The journal gets "HOST checkpoint STEP", too."""
    host = os.environ["STAND_IN_HOST"]
    path = Path(os.environ["STAND_INS"], f"{host}.checkpoint")
    with path.with_name("journal").open("a") as journal:
        journal.write(f"{host} checkpoint {arguments['step']}\n")
    if arguments["step"] == "save":
        path.write_text(json.dumps([arguments["change"], arguments["scope"]]))
    if arguments["step"] == "drop":
        path.unlink(missing_ok=True)
    if arguments["step"] not in ("compare", "undone", "failed") or not path.exists():
        return {"changed": arguments["step"] == "restore", "difference": None}
    change, scope = json.loads(path.read_bytes())
    changed = list(scope["files"]) if host in _list_changed() else []
    units = {unit: {"is_active": True, "is_enabled": True} for unit in scope.get("units", ())}
    difference = {
        **change, "details": scope["details"], "has_changes": bool(changed), "is_undoing": False, "is_kept": False,
        "saved": dict.fromkeys(changed, "former"), "changed": changed, "foreign": [], "kernel_settings": [],
        "former_units": units, "units": units, "entries": [], "failures": 0, "log": ["a line of the log"],
    }  # fmt: skip
    return {"changed": False, "difference": difference}


def _answer_module(action: ActionBase, module_name: str = "", module_args: Any = None, **_options: object) -> object:
    module = (module_name or action._task.action).rpartition(".")[2]
    results = _reach_host(action, module)
    if tests := (module_args or {}).get("tests"):
        if lock := results.get("locked_meanwhile"):
            Path(lock).touch()
            Path(lock).unlink()
        modules = {"config": module.replace("_info", "_step"), "check": "cluster_check", "endpoints": "cluster_client"}
        return {key: value for test in tests for key, value in _answer(modules[test], tests, results).items()}
    if query := (module_args or {}).get("prerequisites"):
        prerequisites = _answer("node_info", query, results)
        return {**({} if "refusals" in prerequisites else results[module]), "prerequisites": prerequisites}
    return _answer(module, module_args, results)


def _answer(module: str, module_args: Any, results: Any) -> Any:
    if module == "cluster_client" and module not in results:
        error = (
            "connection refused" if results.get("is_harmed") and _list_changed() else results.get("client_error", "")
        )
        answer = {"error": error, "is_local": False}
        return {"answers": [{**endpoint, **answer} for endpoint in module_args["endpoints"]]}
    if module == "cluster_checkpoint" and module_args["step"] == results.get("failing_checkpoint_step"):
        return {"failed": True, "msg": "the file system is read-only"}
    if module == "cluster_checkpoint" and module not in results:
        return _answer_checkpoint(module_args)
    if module == "setup" and "full_facts" in results and "!all" not in (module_args or {}).get("gather_subset", ()):
        return {"ansible_facts": {**results[module]["ansible_facts"], **results["full_facts"]}}
    if module == "health_command":
        Path(os.environ["STAND_INS"], f"{os.environ['STAND_IN_HOST']}.health").write_text(json.dumps(module_args))
    if module == "node_info" and "refusals" in results and module_args["system"] is not None:
        return {"refusals": results["refusals"]}
    if module == "node_info":
        return {"now": time.time(), **results[module]}
    return results.get(module, {**_SUCCESS, "changed": False})


def _answer_command(action: ActionBase, cmd: str, *arguments: Any, **options: Any) -> object:
    if "steadfast-lock" in cmd:
        _reach_host(action, "lock" if "flock" in cmd else "look")
        return _run_command(action, cmd, *arguments, **options)
    text = "".join(text for path, text in _reach_host(action, "").get("files", {}).items() if f" {path} " in cmd)
    return {**_SUCCESS, "stdout": base64.b64encode(text.encode()).decode()}


def _make_directory(action: ActionBase, *_arguments: object) -> object:
    action._connection._shell.tmpdir = tempfile.mkdtemp(dir=os.environ["STAND_INS"])
    return action._connection._shell.tmpdir


class CallbackModule(CallbackBase):
    """Takes effect when it is loaded."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "stand_ins"
    CALLBACK_NEEDS_ENABLED = False

    def __init__(self) -> None:
        super().__init__()
        TaskExecutor.run = _note_host
        ActionBase._make_tmp_path = _make_directory
        ActionBase._execute_module = _answer_module
        ActionBase._low_level_execute_command = _answer_command
