# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ansible-playbook from a test of a scenario."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from plugins.plugin_utils.lab import Lab

CONNECTIONS = Path(__file__).resolve().parent / "connection"
#: variables with which Ansible connects from the machine `client`, over the network of the lab
BY_SSH = {
    "ansible_connection": "ssh",
    "ansible_ssh_executable": str(CONNECTIONS / "ssh-from-client"),
    "ansible_ssh_args": "-o StrictHostKeyChecking=no -o ControlMaster=auto -o ControlPersist=60 -o ControlPath=/tmp/%C",
    "ansible_become": False,
}


def ansible_playbook(lab: Lab, *arguments: str | Path, fails: bool = False, **variables: Any) -> str:
    """Return the output in one line. Raises AssertionError unless the run `fails` or passes as expected."""
    environment = {
        **os.environ,
        "LAB_CLIENT_PID": str(lab.state.nodes["client"].pid),
        "ANSIBLE_CONNECTION_PLUGINS": str(CONNECTIONS),
        "ANSIBLE_GATHERING": "explicit",
        "ANSIBLE_PIPELINING": "1",
        "ANSIBLE_FORCE_COLOR": "0",
        "ANSIBLE_NOCOLOR": "1",
    }
    command = [Path(sys.executable).with_name("ansible-playbook"), *arguments, "-e", json.dumps(variables)]
    result = subprocess.run(command, env=environment, input="", capture_output=True, text=True, check=False)
    print(result.stdout, result.stderr)
    if bool(result.returncode) != fails:
        raise AssertionError(f"ansible-playbook ended with {result.returncode}")
    return " ".join((result.stdout + result.stderr).split())
