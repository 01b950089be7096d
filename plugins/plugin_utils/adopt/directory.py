# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the directory of an adopted cluster: an inventory that is added to the user's own."""

from __future__ import annotations

import os
import shlex
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.operations.adoption import Adoption
from ...module_utils.pipeline.types import Value
from ..systems import SYSTEMS
from ..variables.resolve import load_options
from .variables import drop_defaults, format_yaml

#: Returns a text as Ansible Vault encrypts it. Raises ValidationError.
Encrypt = Callable[[str], str]
_NODE_VARIABLES: dict[str, Value] = {"node_manage_hosts": False, "node_manage_firewall": False}
_NODE_COMMENTS = {"node_manage_hosts": "The members reach each other already. /etc/hosts and the firewall stay yours"}


def format_files(adoption: Adoption, hosts: Sequence[str], directory: Path, encrypt: Encrypt) -> dict[str, str]:
    """Return path in the directory -> text. Raises ValidationError."""
    group = _name_group(directory)
    groups = {name: {"hosts": dict.fromkeys(members)} for name, members in {group: hosts, **adoption.groups}.items()}
    location = {f"adopted_{adoption.system}_dir": str(directory.absolute())} if adoption.files else {}
    options = load_options([adoption.system, *SYSTEMS[adoption.system].other_roles])
    variables = {**location, **_NODE_VARIABLES, **drop_defaults(adoption.variables, options)}
    files = {
        "inventory.yml": format_yaml(groups),
        f"group_vars/{group}/main.yml": format_yaml(
            variables, {**_NODE_COMMENTS, **adoption.comments}, adoption.accepted
        ),
        **adoption.files,
    }
    for host, host_variables in adoption.host_variables.items():
        # A host needs a default, too, if its group has another value.
        shortened = drop_defaults(host_variables, options)
        needed = {name: value for name, value in host_variables.items() if name in variables}
        if shortened or needed:
            files[f"host_vars/{host}.yml"] = format_yaml({**needed, **shortened}, adoption.comments)
    if adoption.secrets:
        files[f"group_vars/{group}/vault.yml"] = encrypt(format_yaml(adoption.secrets))
    return files


def format_instructions(adoption: Adoption, directory: Path, command: str) -> str:
    """Return the notes of an adoption, and the commands that follow it."""
    start = (
        f"{command} -i {shlex.quote(str(directory / 'inventory.yml'))} -e target={_name_group(directory)} steadfast.ha."
    )
    undo = adoption.undo or f"{adoption.system}_uninstall -e ha_confirm=true"
    options = [word for name, value in adoption.first_run.items() for word in ("-e", f"{name}={value}")]
    playbook = shlex.join([adoption.playbook or adoption.system, *options])
    return "\n".join(
        [
            *(f"- {note.rstrip('.')}." for note in dict.fromkeys(adoption.notes)),
            "- Secrets in arguments of your scripts are known only by their form. Read the files before a commit.",
            f"\nSee each difference:\n\n    {start}{playbook} --check --diff",
            f"\nTake the cluster over:\n\n    {start}{playbook}",
            f"\nBring the former files back:\n\n    {start}{undo}\n",
        ]
    )


def check_is_new(directory: Path) -> None:
    """Raise ValidationError if the directory exists."""
    if os.path.lexists(directory):
        raise ValidationError(f"{directory} exists, and stays as it is. Move it away, or set -e adopt_dir=DIRECTORY")


def write_directory(directory: Path, files: Mapping[str, str]) -> None:
    """Create the directory with all of its files, or not at all. Raises OSError."""
    directory.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=directory.parent, prefix=".") as parent:
        draft = Path(parent, directory.name)
        for name, text in files.items():
            path = draft / name.lstrip("/")
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
        draft.rename(directory)


def _name_group(directory: Path) -> str:
    return f"adopted_{directory.name.replace('-', '_')}"
