# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the playbook of the user that rebuilds a node, with the options of the present ansible-playbook."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ...module_utils.pipeline.errors import ValidationError
from ..runtime.ansible_internals import get_command_option

#: the name under which Ansible's parser stores an option -> that option. These say how to reach the hosts.
_OPTIONS = {
    "inventory": "--inventory",
    "extra_vars": "--extra-vars",
    "vault_ids": "--vault-id",
    "vault_password_files": "--vault-password-file",
    "become_password_file": "--become-password-file",
    "connection_password_file": "--connection-password-file",
    "become_method": "--become-method",
    "become_user": "--become-user",
    "remote_user": "--user",
    "connection": "--connection",
    "private_key_file": "--private-key",
    "ssh_common_args": "--ssh-common-args",
    "ssh_extra_args": "--ssh-extra-args",
    "timeout": "--timeout",
}
#: an option that asks for a password -> the one that reads it from a file
_PROMPTS = {
    "ask_vault_pass": "--vault-password-file",
    "become_ask_pass": "--become-password-file",
    "ask_pass": "--connection-password-file",
}
_LONGEST_CAUSE = 400


def find_playbook(name: str, get_option: Callable[[str], Any] = get_command_option) -> str:
    """Return the full path of ``drill_rejoin_playbook``, or ''. Raises ValidationError if it could not run."""
    if not name:
        return ""
    path = os.path.abspath(os.path.expanduser(name))
    if not os.path.isfile(path):
        raise ValidationError(f"drill_rejoin_playbook: {path} does not exist. Correct the path")
    advice = [option for prompt, option in _PROMPTS.items() if get_option(prompt)]
    advice += ["--vault-id with a file" for entry in get_option("vault_ids") or () if entry.endswith("prompt")]
    if advice:
        raise ValidationError(
            f"drill_rejoin_playbook runs in a process of its own, which cannot ask for a password. Use {advice[0]}"
        )
    return path


def build_command(
    path: str, variables: Mapping[str, str], get_option: Callable[[str], Any] = get_command_option
) -> list[str]:
    """Return the command line. It has nothing that the present one lacks, but for ``variables``."""
    command = [sys.executable, "-m", "ansible", "playbook", *(["--become"] if get_option("become") else [])]
    for name, option in _OPTIONS.items():
        value = get_option(name)
        values = value if isinstance(value, (list, tuple)) else [value]
        command += [f"{option}={entry}" for entry in values if entry]
    return [*command, f"--extra-vars={json.dumps(variables)}", path]


def check_playbook(path: str, node: str) -> None:
    """Raises ValidationError if Ansible cannot read the playbook. After the loss of a node, it would be too late."""
    command = [*build_command(path, {"lost_node": node}), "--syntax-check"]
    result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)  # noqa: S603 - the user's own playbook
    if result.returncode:
        raise ValidationError(f"drill_rejoin_playbook: {' '.join(result.stderr.split())[-_LONGEST_CAUSE:]}")


def run_playbook(path: str, variables: Mapping[str, str], report_dir: str) -> None:
    """Run the playbook, and keep its output beside the report. Raises OSError if it fails."""
    log = Path(report_dir, "rejoin.log")
    log.parent.mkdir(parents=True, exist_ok=True)
    log.touch(0o600)
    with log.open("w", encoding="utf-8") as output:
        result = subprocess.run(  # noqa: S603 - the user's own playbook
            build_command(path, variables), stdin=subprocess.DEVNULL, stdout=output, stderr=output, check=False
        )
    if result.returncode:
        lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
        errors = [line for line in lines if line.startswith(("fatal:", "failed:", "[ERROR]", "ERROR!"))]
        cause = f" ({errors[0][:_LONGEST_CAUSE]})" if errors else ""
        raise OSError(f"it has ended with {result.returncode}{cause}. Its output is in {log}")
