# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_plan: plan the chores of all nodes, or judge them. Like cluster_plan it runs once, and never fails."""

from __future__ import annotations

import contextlib
import json
import tempfile
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.steadfast.ha.plugins.module_utils.common.cluster import Cluster, table
from ansible_collections.steadfast.ha.plugins.module_utils.common.files import diffs
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import Refused, refuse_hosts
from ansible_collections.steadfast.ha.plugins.module_utils.node import health, members
from ansible_collections.steadfast.ha.plugins.module_utils.node.plan import plan
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import listed, plain
from ansible_collections.steadfast.ha.plugins.plugin_utils.node import checks

_SECRET = (r"[\w-]*(?:psk|password|passphrase|-key\d?)",)


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        spec = {"step": {"type": "str", "choices": ["plan", "again", "health", "verify"], "default": "plan"}}
        step = self.validate_argument_spec(argument_spec=spec)[1]["step"]
        hostvars, hosts = (task_vars or {})["hostvars"], plain((task_vars or {})["ansible_play_batch"])
        if step in ("health", "verify"):
            told = _registered(hostvars, hosts, "__node_state")
            return {**result, "msg": _verdict({host: one["state"] for host, one in told.items()}, hostvars, step)}
        try:
            cluster = _cluster(hostvars, hosts)
            if (task_vars or {}).get("__node_is_checking"):
                return {**result, **plain(plan(cluster).details), "tasks": [], "_ansible_no_log": True}
            return {**result, **self._plan(cluster, step), "_ansible_no_log": True}
        except Refused as error:
            headline = "No configuration was changed on any node." if step == "plan" else "The nodes are not ready."
            return {**result, "tasks": ["refused"], "msg": listed(headline, error.args)}

    def _plan(self, cluster: Cluster, step: str) -> dict[str, Any]:
        planned = plan(cluster)
        if step == "plan":
            for sentence in planned.warnings:
                Display().warning(sentence)
            for host, node in planned.details["nodes"].items() if self._task.diff else ():
                present = cluster.states[host]["files"]
                files = {path: text for some in node["files"].values() for path, text in some.items()}
                files.pop(members.TOOL, None)  # a program, not a setting
                for entry in diffs([(f"{host}:{path}", present.get(path, ""), files[path]) for path in files], _SECRET):
                    Display().display(entry["prepared"].rstrip())
            if planned.steps:
                Display().display(table(planned.steps))
        return {
            **plain(planned.details),
            "tasks": ["preview"] if planned.steps and self._task.check_mode else list(planned.tasks),
            "systems": _task_file(checks(self._task.get_play())),
            "msg": "",
            "steps": [{"node": step.node, "action": step.does} for step in planned.steps],
        }


def _task_file(tasks: list[dict[str, Any]]) -> str:
    """The path of a file with these tasks. Ansible removes its folder at the end of the run."""
    with tempfile.NamedTemporaryFile("w", dir=constants.DEFAULT_LOCAL_TMP, suffix=".json", delete=False) as file:
        json.dump(tasks, file)
    return file.name


def _registered(hostvars: Any, hosts: list[str], name: str) -> dict[str, Any]:
    told = {host: plain(hostvars[host].get(name) or {}) for host in hosts if host in hostvars}
    return {host: one for host, one in told.items() if "state" in one or one.get("refusals")}


def _cluster(hostvars: Any, hosts: list[str]) -> Cluster:
    """The hosts of this play, and their members from earlier plays. Raises Refused."""
    here = _registered(hostvars, hosts, "__node_request")
    refuse_hosts({host: one["refusals"] for host, one in here.items()})
    others = {member for one in here.values() for member in one["request"]["members"]} - set(here)
    every = {**_registered(hostvars, sorted(others), "__node_request"), **here}
    told = {host: one for host, one in every.items() if "state" in one}
    return Cluster(list(here), *({host: one[kind] for host, one in told.items()} for kind in ("request", "state")))


def _verdict(states: dict[str, Any], hostvars: Any, step: str) -> str:
    complaints = health.complaints(states)
    for host, state in states.items() if step == "verify" else ():
        # a value may need facts or variables that only the provisioning play has
        with contextlib.suppress(AnsibleError):
            complaints += [f"{host}: {sentence}" for sentence in health.never_done(hostvars[host], state)]
    fatal = complaints if step == "verify" else health.blocking(states)
    if summary := health.summary(states):
        Display().display(summary)
    for sentence in (sentence for sentence in complaints if sentence not in fatal):
        Display().warning(sentence)
    return listed("The nodes are not healthy.", fatal) if fatal else ""
