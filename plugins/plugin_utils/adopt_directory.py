# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the directory of an adopted cluster: an inventory that is added to the user's own."""

from __future__ import annotations

import os
import re
import shlex
import tempfile
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import yaml

from ..module_utils.checkup.adoption import Adoption, Expression, Value
from ..module_utils.checkup.common_rules import Cluster, check_stopped, check_unknown_peers
from ..module_utils.checkup.report import Estate
from ..module_utils.pipeline.errors import ValidationError, group_by_message, raise_errors

#: Returns a text as Ansible Vault encrypts it. Raises ValidationError.
Encrypt = Callable[[str], str]
#: The members reach each other already, so the role node has nothing to add.
_NODE_VARIABLES = {"node_manage_hosts": False, "node_manage_firewall": False}


class _Dumper(yaml.SafeDumper):
    def ignore_aliases(self, _data: object) -> bool:
        return True


def _represent_text(dumper: _Dumper, text: str) -> yaml.ScalarNode:
    is_unsafe = not isinstance(text, Expression) and re.search(r"\{[{%#]|^#jinja2:", text)
    tag = "!unsafe" if is_unsafe else "tag:yaml.org,2002:str"
    return dumper.represent_scalar(tag, "".join(text), "|" if "\n" in text else None)


_Dumper.add_representer(str, _represent_text)
_Dumper.add_multi_representer(str, _represent_text)


def format_yaml(variables: Mapping[str, Value]) -> str:
    """Return a file of variables. Ansible evaluates only the strings of the type ``Expression``."""
    return yaml.dump(
        dict(variables), Dumper=_Dumper, sort_keys=False, explicit_start=True, width=160, allow_unicode=True
    )


def adopt_cluster(estate: Estate, cluster: Cluster) -> Adoption:
    """Return the adoption of a cluster. Raises ValidationError unless all of its members were read, and run."""
    unread = estate.list_unread([cluster.system])
    raise_errors(
        f"{fact.host} may be a member: {fact.text}. Correct that, or leave it out with -e target=HOSTS"
        for fact in unread
    )
    errors = [f"{fact.host}: {fact.text}. Start it first" for fact in check_stopped(cluster)]
    errors += [
        f"{fact.host}: {fact.location}: {fact.text}. Add it to the inventory, or remove it there"
        for fact in check_unknown_peers(cluster)
    ]
    raise_errors(errors)
    exports = {}
    for member in cluster.members:
        survey = estate.surveys[member.host]
        pairs = zip(survey["members"][cluster.system], survey["exports"][cluster.system])
        exports[member.label] = next(export for fields, export in pairs if fields["details"] is member.details)
    raise_errors(group_by_message({label: [export] for label, export in exports.items() if isinstance(export, str)}))
    try:
        return estate.checkups[cluster.system].adopt(cluster, exports)
    except ValidationError:
        raise
    except Exception as error:  # A user's process can answer anything. The other clusters are still written.
        raise ValidationError(
            f"what its members report is not understood ({type(error).__name__}). Check that they are your servers"
        ) from None


def format_files(adoption: Adoption, hosts: Sequence[str], directory: Path, encrypt: Encrypt) -> dict[str, str]:
    """Return path in the directory -> text. Raises ValidationError."""
    group = _name_group(directory)
    groups = {name: {"hosts": dict.fromkeys(members)} for name, members in {group: hosts, **adoption.groups}.items()}
    location = {f"adopted_{adoption.system}_dir": str(directory.absolute())} if adoption.files else {}
    files = {
        "inventory.yml": format_yaml(groups),
        f"group_vars/{group}/main.yml": format_yaml({**location, **_NODE_VARIABLES, **adoption.variables}),
        **{f"host_vars/{host}.yml": format_yaml(variables) for host, variables in adoption.host_variables.items()},
        **adoption.files,
    }
    if adoption.secrets:
        files[f"group_vars/{group}/vault.yml"] = encrypt(format_yaml(adoption.secrets))
    return files


def format_instructions(adoption: Adoption, directory: Path, command: str) -> str:
    """Return the notes of an adoption, and the commands that follow it."""
    start = (
        f"{command} -i {shlex.quote(str(directory / 'inventory.yml'))} -e target={_name_group(directory)} steadfast.ha."
    )
    undo = adoption.undo or f"{adoption.system}_uninstall -e ha_confirm=true"
    playbook = adoption.playbook or adoption.system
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
