# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether the user's own files or variables read a variable. Then its name is no typo."""

from __future__ import annotations

import contextlib
import itertools
import os
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path

from ansible import constants

from ...module_utils.pipeline.types import Variables

#: Limits of the search. A variable that is read only beyond them needs ``ha_accept``.
MAX_FILES = 20_000
MAX_FILE_BYTES = 2**20
_COLLECTION = Path(__file__).resolve().parents[3]
#: what Ansible reads beside a playbook or an inventory
_DIRECTORIES = ("group_vars", "host_vars", "templates", "vars", "tasks", "handlers", "playbooks", "roles")
_SUFFIXES = (".yml", ".yaml", ".j2", ".ini", ".json")


def find_referenced(names: Collection[str], task_vars: Variables) -> set[str]:
    """Return those of ``names`` that the user's variables, templates, tasks or roles read."""
    referenced = find_in_variables(names, task_vars)
    for path in itertools.islice(_list_user_files(task_vars), MAX_FILES):
        if len(referenced) == len(names):
            break
        with contextlib.suppress(OSError):
            if path.is_file() and path.stat().st_size <= MAX_FILE_BYTES:
                referenced |= find_in_text(names, path.read_text("utf-8", "replace"))
    return referenced


def find_in_variables(names: Collection[str], task_vars: Variables) -> set[str]:
    """Return those of ``names`` that a template in the value of a variable reads. A vault may have that value."""
    values = [value for name, value in task_vars.items() if not _is_of_ansible(name)]
    templates = [text for text in _list_texts(values) if "{{" in text or "{%" in text]
    return find_in_text(names, "\n".join(templates))


def find_in_text(names: Iterable[str], text: str) -> set[str]:
    """Return the names that a text reads. A comment does not count, nor the place where a name gets its value."""
    present = [name for name in names if name in text]
    code = re.sub(r"(?m)(^|\s)#(?!.*\{[{%]).*", "", text) if present else ""
    return {
        name for name in present if re.search(rf"""(?<![\w/-]){re.escape(name)}(?![\w-])(?!["']?\s*(:|=(?!=)))""", code)
    }


def _is_of_ansible(name: str) -> bool:
    return name.startswith(("ansible_", "__")) or name in ("hostvars", "groups", "vars")


def _list_texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (Mapping, list)):
        for entry in value.values() if isinstance(value, Mapping) else value:
            yield from _list_texts(entry)


def _list_user_files(task_vars: Variables) -> Iterator[Path]:
    """Yield the files in which Ansible may find a template, the nearest first."""
    for name, value in task_vars.items():
        if name.endswith("_template") and isinstance(value, str) and os.path.isabs(value):
            yield Path(value)
    sources = [Path(source) for source in task_vars.get("ansible_inventory_sources", ())]
    bases = [*(source for source in sources if source.is_dir()), *(source.parent for source in sources)]
    bases += [Path(task_vars.get("playbook_dir", ".")), Path.cwd()]
    yield from sources
    for base in dict.fromkeys(base.resolve() for base in bases):
        if base not in (_COLLECTION, _COLLECTION / "playbooks"):
            yield from (path for path in base.glob("*") if path.suffix in _SUFFIXES)
            for name in _DIRECTORIES:
                yield from _walk(base / name)
    for directory in _list_role_directories(task_vars):
        if directory.resolve() != _COLLECTION / "roles":
            yield from _walk(directory)


def _list_role_directories(task_vars: Variables) -> Iterator[Path]:
    """Yield the directories of installed roles, and of the roles that the play takes from other collections."""
    yield from map(Path, constants.DEFAULT_ROLES_PATH)
    roots = [*constants.COLLECTIONS_PATHS, f"{task_vars.get('playbook_dir', '.')}/collections"]
    for role in task_vars.get("ansible_role_names", ()):
        collection, _dot, name = role.rpartition(".")
        if "." in collection and collection != "steadfast.ha":
            yield from (Path(root, "ansible_collections", *collection.split("."), "roles", name) for root in roots)


def _walk(directory: Path) -> Iterator[Path]:
    for parent, children, names in os.walk(directory):
        children[:] = [child for child in children if child != "files" and not child.startswith(".")]
        yield from (Path(parent, name) for name in names if not name.endswith((".md", ".rst", ".log", "~")))
