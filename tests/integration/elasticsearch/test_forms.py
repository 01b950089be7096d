# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server returns what the role has written in another form. A second run must still find nothing to do."""

from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.checkpoint import store
from module_utils.checkpoint.steps import save_state
from module_utils.checkpoint.types import Change, Scope
from module_utils.systems.elasticsearch.change.allocation import clear_exclusions
from module_utils.systems.elasticsearch.change.objects import apply_objects
from module_utils.systems.elasticsearch.change.saved_objects import restore_objects, write_objects
from module_utils.systems.elasticsearch.config.settings import EXCLUDED
from module_utils.systems.elasticsearch.read.api import Client
from module_utils.systems.elasticsearch.read.view import read_settings
from module_utils.systems.elasticsearch.types import ApiObject

pytestmark = pytest.mark.parametrize("major", ["8"], indirect=True)

PATTERNS = {"index_patterns": "forms-*"}
READ = {"names": ["a"], "privileges": ["read"]}
OBJECTS: list[tuple[str, dict[str, object]]] = [
    ("index_template", {**PATTERNS, "data_stream": {}, "template": {"lifecycle": {"data_retention": "7d"}}}),
    ("index_template", {**PATTERNS, "data_stream": {}, "template": {"lifecycle": {}}}),
    ("index_template", {**PATTERNS, "template": {"aliases": {"a": {"routing": "1"}, "b": {}}}}),
    ("index_template", {**PATTERNS, "template": {"mappings": {}}}),
    ("index_template", {**PATTERNS, "template": {"mappings": {"_doc": {"properties": {"a": {"type": "long"}}}}}}),
    ("component_template", {"template": {"lifecycle": {"data_retention": "7d"}, "settings": {}}}),
    ("security_role", {"remote_indices": [{"clusters": ["c"], **READ}]}),
    ("security_role", {"cluster": ["monitor"], "global": {}, "description": ""}),
    ("snapshot_repository", {"type": "fs", "verify": False, "settings": {"location": "forms"}}),
]


@pytest.mark.parametrize(("kind", "body"), OBJECTS)
def test_an_object_is_written_once(client: Client, kind: str, body: dict[str, object]) -> None:
    declared = [ApiObject(kind=kind, name="forms", body=body)]
    assert apply_objects(client, declared, is_check=False)
    try:
        assert apply_objects(client, declared, is_check=True) == []
    finally:
        apply_objects(client, [ApiObject(kind=kind, name="forms", body={})], is_check=False)


@pytest.mark.parametrize(("kind", "body"), OBJECTS)
def test_a_removed_object_comes_back_as_it_was_and_a_new_one_goes(
    client: Client, kind: str, body: dict[str, object], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store, "DIRECTORY", str(tmp_path / "checkpoints"))
    declared, removed = ([ApiObject(kind=kind, name="forms", body=own)] for own in (body, {}))
    for name, change in (("creation", declared), ("removal", removed)):
        save_state(lambda _command: (0, "", ""), name, Change(id="1", hosts=[], since="", notes={}), Scope())
        assert write_objects(client, change, name)
    for name, former in (("removal", declared), ("creation", removed)):
        assert restore_objects(client, name) == []
        assert apply_objects(client, former, is_check=True) == []


@pytest.mark.parametrize("names", [["es4", "es5"], "es4, es5"])
def test_the_end_of_a_drain_keeps_the_other_names_of_an_operator(client: Client, names: object) -> None:
    client.call("PUT", "/_cluster/settings", {"persistent": {EXCLUDED: names}})
    clear_exclusions(client, ["es5"], [])
    assert read_settings(client)[EXCLUDED] == "es4"
