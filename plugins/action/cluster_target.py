# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_target: fail if a playbook would reach no host. Ansible itself would end with 0."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Optional

from ansible.plugins.action import ActionBase

from ..plugin_utils.runtime.ansible_internals import get_command_option
from ..plugin_utils.runtime.ansible_version import refuse_old_ansible
from ..plugin_utils.runtime.output import stop_with_reason
from ..plugin_utils.runtime.workers import prepare_workers
from ..plugin_utils.steps.step import TAGS

prepare_workers()


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> dict[str, bool]:
        """Raises AnsibleActionFail."""
        super().run(tmp, task_vars)
        refuse_old_ansible(self)
        names = {"type": "list", "elements": "str", "required": True}
        spec = {
            "patterns": names,
            "hosts": names,
            "is_single": {"type": "bool", "default": False},
            "is_site": {"type": "bool", "default": False},
            "has_tags": {"type": "bool", "default": False},
        }
        arguments = self.validate_argument_spec(argument_spec=spec)[1]
        patterns = ", ".join(f"'{pattern}'" for pattern in arguments["patterns"])
        if arguments["is_site"] and (task_vars.get("target") or task_vars.get("balancers")):
            stop_with_reason(
                self,
                "This playbook works on every cluster of the inventory. Remove target and balancers. "
                "For one cluster, use --limit, or the playbook of its system.",
            )
        if not arguments["hosts"]:
            option = "" if arguments["is_site"] else "add -e target=GROUP, or "
            stop_with_reason(
                self,
                f"The inventory has no hosts in {patterns}. Name your inventory with -i FILE.\n"
                f"If your group has another name, {option}say it once in the variables of that group, "
                "as in 'keepalived_group: web'.",
            )
        if arguments["is_single"] and len(arguments["patterns"]) > 1:
            stop_with_reason(self, f"This playbook works on one cluster. Choose one of {patterns}: -e target=GROUP")
        limit = task_vars.get("ansible_limit")
        if limit and set(arguments["hosts"]).isdisjoint(task_vars["ansible_play_hosts_all"]) and not _is_imported():
            stop_with_reason(self, f"--limit {limit} leaves no host of {patterns}. Nothing was done. Remove --limit.")
        tags = TAGS if arguments["has_tags"] else ()
        if {"all", *tags}.isdisjoint(task_vars["ansible_run_tags"]) and not _is_imported():
            stop_with_reason(
                self, f"--tags selects no task. Remove it. Tags of this playbook: {', '.join(tags) or 'none'}."
            )
        return {"changed": False}


def _is_imported() -> bool:
    """In a playbook of the user, --limit and --tags may be meant for the other plays."""
    directory = Path(__file__).resolve().parents[2] / "playbooks"
    playbooks = get_command_option("args") or ()
    return not all(name.startswith("steadfast.ha.") or Path(name).resolve().parent == directory for name in playbooks)
