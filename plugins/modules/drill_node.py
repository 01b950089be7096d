# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Module drill_node: what the role drill asks of a node, in one call."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_node
short_description: Read a node for a drill (internal)
version_added: 1.0.0
description:
  - Internal to the role C(drill). It does these things in the order of its options.
author: the steadfast.ha authors (@steadfast-ha)
attributes:
  check_mode:
    description: Is skipped.
    support: none
options:
  process:
    description: A process that was started by hand, as its system has read it. It gets a unit until the next boot.
    type: dict
  start_unit:
    description: A unit that is started if it is neither running nor about to start.
    type: str
  heal_command:
    description: A shell command that has to succeed.
    type: str
  wait_command:
    description: A shell command that is repeated until it succeeds.
    type: str
  timeout:
    description: Seconds for each command, and for all repetitions of O(wait_command).
    type: float
    default: 60
  commands:
    description: Name to a shell command whose output is returned.
    type: dict
    default: {}
  files:
    description: Name to the path of a file whose text is returned.
    type: dict
    default: {}
  log_files:
    description: Patterns of log files. Their lines since C(SINCE) in O(environment) are returned.
    type: list
    elements: str
    default: []
  environment:
    description: Variables for the commands.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Read the addresses and the open ports
  steadfast.ha.drill_node:
"""

RETURN = r"""
addresses:
  description: The addresses of all interfaces but C(lo).
  type: list
  returned: success
ports:
  description: The TCP ports that are open on all addresses.
  type: list
  returned: success
sockets:
  description: The TCP sockets that wait for clients, each with C(address), C(port) and the C(units) of its processes.
  type: list
  returned: success
systems:
  description: The systems of this collection that run on the node.
  type: list
  returned: success
host_name:
  description: The name of the machine.
  type: str
  returned: success
has_started:
  description: Whether O(start_unit) had to be started.
  type: bool
  returned: success
has_waited:
  description: Whether O(wait_command) had to be repeated.
  type: bool
  returned: success
problem:
  description: Why O(wait_command) or O(heal_command) did not succeed, or empty.
  type: str
  returned: success
outputs:
  description: For each of O(commands), C(code) and C(text).
  type: dict
  returned: success
files:
  description: The text of each of O(files).
  type: dict
  returned: success
log:
  description: The lines of O(log_files), each after its seconds since 1970.
  type: str
  returned: success
log_gaps:
  description: What could not be read of O(log_files).
  type: list
  returned: success
"""

import os
import time

from ansible_collections.steadfast.ha.plugins.module_utils import code_cache  # noqa: F401  # pylint: disable=unused-import
from ansible_collections.steadfast.ha.plugins.module_utils.host import network, systemd
from ansible_collections.steadfast.ha.plugins.module_utils.host.files import read_bytes
from ansible_collections.steadfast.ha.plugins.module_utils.host.listeners import read_listeners
from ansible_collections.steadfast.ha.plugins.module_utils.host.log_files import read_log_files
from ansible_collections.steadfast.ha.plugins.module_utils.host.module import NodeModule
from ansible_collections.steadfast.ha.plugins.module_utils.host.process import HostError
from ansible_collections.steadfast.ha.plugins.module_utils.host.process_table import read_unit_name
from ansible_collections.steadfast.ha.plugins.module_utils.host.process_unit import attach_process, notice_exit
from ansible_collections.steadfast.ha.plugins.module_utils.host.running_systems import list_running_systems


def run_shell(module: NodeModule, command: str) -> tuple[int, str, str]:
    """Return exit code, output and error output."""
    limit = ["timeout", "--kill-after=5", f"{module.params['timeout']:g}"]
    environment = module.params["environment"]
    return module.run_command([*limit, "/bin/sh", "-c", command], environ_update=environment)


def start_unit(module: NodeModule, name: str) -> bool:
    """Return whether the unit had to be started. Raises HostError."""
    notice_exit(module.run_command, name)
    unit = systemd.read_unit(module.run_command, name, "LoadState", "ActiveState", "Job")
    if unit.get("LoadState") != "loaded" or unit.get("ActiveState") not in ("inactive", "failed") or unit.get("Job"):
        return False
    systemd.systemctl(module.run_command, "start", name)
    return True


def repeat_command(module: NodeModule, command: str, timeout_s: float) -> tuple[bool, str]:
    """Return whether a command had to be repeated, and why it has not succeeded or ''."""
    deadline = time.monotonic() + timeout_s
    has_waited = False
    while command:
        code, output, error_output = run_shell(module, command)
        if not code:
            break
        if time.monotonic() >= deadline:
            return has_waited, f"'{command[:80]}' ends with {code} {(error_output or output).strip()[-200:]}".strip()
        has_waited = True
        time.sleep(1)
    return has_waited, ""


def list_units(pids: list[int]) -> list[str]:
    """Return the services that these processes run in, without their suffix."""
    return sorted({read_unit_name(str(pid)) for pid in pids} - {""})


def main() -> None:
    """Run the module."""
    module = NodeModule(
        argument_spec={
            "process": {"type": "dict"},
            "start_unit": {"type": "str"},
            "heal_command": {"type": "str"},
            "wait_command": {"type": "str"},
            "timeout": {"type": "float", "default": 60},
            "commands": {"type": "dict", "default": {}},
            "files": {"type": "dict", "default": {}},
            "log_files": {"type": "list", "elements": "str", "default": []},
            "environment": {"type": "dict", "default": {}},
        }
    )
    params = module.params
    try:
        if params["process"]:
            attach_process(module.run_command, params["process"])
        has_started = bool(params["start_unit"]) and start_unit(module, params["start_unit"])
        heal_problem = repeat_command(module, params["heal_command"], 0)[1]
        has_waited, problem = repeat_command(module, params["wait_command"], params["timeout"])
        outputs = {name: run_shell(module, command) for name, command in params["commands"].items()}
        interfaces = network.read_interfaces(module.run_command)
        listeners = read_listeners(module.run_command)
        files = {name: read_bytes(path).decode(errors="replace") for name, path in params["files"].items()}
    except (HostError, OSError) as error:
        module.fail_json(msg=str(error))
    log, log_gaps = read_log_files(params["log_files"], float(params["environment"].get("SINCE", 0)))
    everywhere = [entry for entry in listeners if entry["address"] in ("*", "0.0.0.0", "::")]  # noqa: S104 - compared, not bound
    module.exit_json(
        changed=has_started or bool(params["heal_command"] or params["process"]),
        addresses=[entry["address"] for name, entries in interfaces.items() if name != "lo" for entry in entries],
        ports=sorted({entry["port"] for entry in everywhere if entry["protocol"] == "tcp"}),
        sockets=[
            {"address": entry["address"], "port": entry["port"], "units": list_units(entry["pids"])}
            for entry in listeners
            if entry["protocol"] == "tcp"
        ],
        systems=list_running_systems(),
        host_name=os.uname().nodename,
        has_started=has_started,
        has_waited=has_waited,
        problem=heal_problem or problem,
        outputs={name: {"code": code, "text": text} for name, (code, text, _errors) in outputs.items()},
        files=files,
        log=log,
        log_gaps=log_gaps,
    )


if __name__ == "__main__":
    main()
