# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts Ansible in the sandbox, with the options that a twin needs."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from .playbooks import PlaybookRun
from .sandbox import EXCHANGE, TOOLS, Sandbox
from .survey import Stack

#: An empty inventory beside the user's playbook. By it, the playbooks of the collection find the group_vars there.
BESIDE_PLAYBOOK = ".rehearsal-inventory.ini"
#: in the sandbox's exchange: what the program ``power.py`` reads
POWER_FILE = "power.json"
DEFAULT_PLAYBOOK = "steadfast.ha.site"


@dataclass(frozen=True)
class Controller:
    """A sandbox that reaches a twin."""

    sandbox: Sandbox
    log_directory: Path
    #: the hosts of the inventory that the twin does not have
    left_out: Sequence[str]
    #: variables that override all others
    replacements: Mapping[str, object]

    @property
    def playbook(self) -> str:
        """The user's playbook."""
        return str(self.sandbox.repository.playbook or DEFAULT_PLAYBOOK)

    def start(
        self, name: str, copy: Path, *arguments: str, environment: Mapping[str, str] | None = None
    ) -> PlaybookRun:
        """Start Ansible on a copy of the repository. ``name`` is that of its log."""
        switch = ["python3", "-I", str(TOOLS / "power.py"), str(EXCHANGE / POWER_FILE), "{{ node }}"]
        variables = {
            **self.replacements,
            "drill_report_dir": str(EXCHANGE / name),
            "drill_power_host": "localhost",
            "drill_power_environment": {},
            "drill_power_off_command": [*switch, "off"],
            "drill_power_on_command": [*switch, "on"],
        }
        last = f"--extra-vars={json.dumps(variables)}"
        return PlaybookRun(self.sandbox, copy, name, self.log_directory, [*arguments, last], environment=environment)

    def list_limit(self, pattern: str = "") -> list[str]:
        """Return the option that keeps a playbook to the hosts of the twin, and to those of the user's ``pattern``."""
        if not (pattern or self.left_out):
            return []
        return ["--limit=" + ",".join([pattern or "all,localhost", *(f"!{host}" for host in self.left_out)])]

    def list_inventories(self) -> list[str]:
        """Return the option by which another playbook sees the variables beside the user's."""
        playbook = self.sandbox.repository.playbook
        return [f"--inventory={playbook.with_name(BESIDE_PLAYBOOK)}"] if playbook else []


def format_drill_option(stack: Stack | None = None) -> str:
    """Return the option that lets drills break the twin: this cluster, or else the one that they choose."""
    variables = {"target": ",".join(stack.nodes)} if stack else {}
    # Tomcats with the cluster in front of them have no one system, and a drill refuses an empty value.
    if stack and stack.system:
        variables["ha_system"] = stack.system
    return "--extra-vars=" + json.dumps({**variables, "drill_confirm": True, "drill_enforce": True})
