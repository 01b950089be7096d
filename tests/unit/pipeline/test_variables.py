# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables reach params and templates with the types and the nested defaults of the argument spec."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from pipeline_run import ROOT, collection_errors, resolve_variables

LINK = {"type": {"type": "str", "default": "ucast"}, "port": {"type": "int"}}
OPTIONS = {
    "x_enabled": {"type": "bool", "default": "{{ a template }}"},
    "x_dir": {"type": "path"},
    "x_links": {"type": "list", "elements": "dict", "options": {**LINK, "name": {"type": "str"}}},
    "x_device": {"type": "dict", "options": LINK},
    "x_log": {"type": "dict", "options": {"debug": {"required": True, "choices": ["on", "off", "trace"]}}},
}


def resolve(**variables: Any) -> Any:
    return resolve_variables(OPTIONS, variables, lambda value: value)


def test_strings_from_the_command_line_get_their_types() -> None:
    variables = resolve(x_enabled="false", x_dir="~/$HOME", x_links=[{"port": "694"}, {}], x_device={}, other=1)
    links = [{"type": "ucast", "port": 694}, {"type": "ucast"}]
    assert variables == {"x_enabled": False, "x_dir": "~/$HOME", "x_links": links, "x_device": {}}


@pytest.mark.parametrize(
    ("variables", "error"),
    [
        ({"x_enabled": "maybe"}, "x_enabled: .*maybe"),
        ({"x_dir": ["a"]}, "x_dir: must be a single value"),
        ({"x_links": [{"name": {"a": 1}}]}, r"x_links\[0\].name: must be a single value"),
        ({"x_links": [{"prot": 1}]}, r"x_links\[0\]: unknown key 'prot'; did you mean 'port'"),
        ({"x_enabled": None}, "x_enabled: has no value"),
        ({"x_links": {"a": {}}}, "x_links: must be a list, not a dictionary"),
        ({"x_device": "secret"}, "x_device: must be a dictionary with keys such as type, port, not a single value"),
        ({"x_log": {"debug": "trac"}}, "x_log.debug: unknown value 'trac'; did you mean 'trace'"),
        ({"x_log": {"debug": None}}, "x_log: add the key debug"),
        ({"x_links": [{"name": "a"}, {"name": "a"}]}, "x_links: a is listed twice"),
    ],
)
def test_an_error_names_the_variable(variables: dict[str, Any], error: str) -> None:
    with pytest.raises(collection_errors.ValidationError, match=error):
        resolve(**variables)


def test_a_number_with_a_unit_gets_a_plain_message() -> None:
    with pytest.raises(
        collection_errors.ValidationError, match=r"x_ms: '2s' is not a number\. Write it without a unit"
    ):
        resolve_variables({"x_ms": {"type": "float"}}, {"x_ms": "2s"}, lambda value: value)


def test_a_choice_that_yaml_reads_as_a_boolean_needs_no_quotes() -> None:
    assert resolve(x_log={"debug": False}) == {"x_log": {"debug": "off"}}


def test_ansible_checks_no_variable_before_the_first_task_of_a_system() -> None:
    checked = []
    systems = [path.parent.name for path in ROOT.glob("plugins/module_utils/systems/*/system.py")]
    for role in (ROOT / "roles" / name for name in ("mod_jk", "node", *systems)):
        specs = yaml.load((role / "meta/argument_specs.yml").read_bytes(), yaml.CSafeLoader)["argument_specs"]
        checked += [name for name, spec in specs.items() if "options" in spec and (role / f"tasks/{name}.yml").exists()]
    # It runs no pipeline.
    assert checked == ["qnetd"]
