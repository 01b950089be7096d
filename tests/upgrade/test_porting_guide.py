# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The porting guide names all that users of the last release can refer to, and that has gone or changed.

A default that only a template or the code has is not found here.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

#: the role or plugin, and the name in it -> what users can rely on
Promise = tuple[tuple[str, str], str]


def load(text: str) -> Any:
    return yaml.load(text, yaml.CSafeLoader) or {}


def list_options(owner: str, options: Mapping[str, Any], prefix: str = "") -> Iterator[Promise]:
    for name, option in options.items():
        key = (owner, prefix + name)
        for field in ("type", "elements", "default"):
            yield key, f"{field} {option.get(field)!r}"
        for word in (*option.get("choices", ["any value"]), *option.get("aliases", ())):
            yield key, f"takes {word}"
        if not option.get("required"):
            yield key, "optional"
        for field in ("options", "suboptions", "contains"):
            yield from list_options(owner, option.get(field, {}), f"{prefix}{name}.")


def list_promises(root: Path) -> Iterator[Promise]:
    for path in root.glob("roles/*/defaults/main.yml"):
        for name, value in load(path.read_text(encoding="utf-8")).items():
            yield ("", name), repr(value)
    for path in root.glob("roles/*/meta/argument_specs.yml"):
        for name, entry in load(path.read_text(encoding="utf-8"))["argument_specs"].items():
            yield (path.parts[-3], name), "entry point"
            yield from list_options("", entry.get("options", {}))
    for pattern in ("playbooks/*.yml", "roles/*/templates/*", "plugins/filter/*.*"):
        for path in root.glob(pattern):
            yield ("", path.stem), str(path.relative_to(root))
    for kind in ("modules", "doc_fragments", "callback", "lookup"):
        for path in root.glob(f"plugins/{kind}/*.py"):
            yield from list_plugin_promises(path)


def list_plugin_promises(path: Path) -> Iterator[Promise]:
    text = path.read_text(encoding="utf-8")
    if re.search(r"(?m)^  - Internal\b", text):
        return
    yield ("", path.stem), "plugin"
    for name, block in re.findall(r'(?s)(DOCUMENTATION|RETURN) = r?"""(.*?)"""', text):
        yield from list_options(path.stem, load(block) if name == "RETURN" else load(block).get("options", {}))


def test_each_change_is_named(project: Path, former_release: Path) -> None:
    fragments = [load(path.read_text(encoding="utf-8")) for path in project.glob("changelogs/fragments/4.*.yml")]
    entries = [entry for fragment in fragments for entry in fragment.get("breaking_changes", ())]
    words = [set(re.findall(r"[\w@-]+", entry)) for entry in entries]
    changes = {key for key, _promise in set(list_promises(former_release)) - set(list_promises(project))}
    assert ("", "elasticsearch_snapshot_indices") in changes
    unnamed = [key for key in changes if not any(set(re.findall(r"[\w@-]+", " ".join(key))) <= each for each in words)]
    assert sorted(unnamed) == []
