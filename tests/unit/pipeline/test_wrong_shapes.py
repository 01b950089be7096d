# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever a user puts into a variable or one of its keys, the answer is in our words."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Any

import pytest
from first_examples import SYSTEMS, make_facts, make_run
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.variables.options import convert_value
from pipeline_run import load_options

SHAPES = (
    None,
    True,
    7,
    "a word",
    [],
    ["a"],
    [None],
    [["a"]],
    [{"a": 1}],
    {},
    {"a": None},
    {"a": ["b"]},
    {"a": {"b": 1}},
)
RAW = re.compile(
    r"_Ansible|<class|NoneType|'(str|int|list|dict|bool)'|object\b.* has no|is undefined|not iterable|unhashable"
    r"|operand|concatenate|filter plugin|could not parse|unable to convert|invalid literal|not appear to be|\w\(\) "
)
VALID = {"int": 1, "list": ["a"], "dict": {"a": 1}, "path": "/a"}


def make_entry(options: dict[str, Any]) -> dict[str, Any]:
    """Return a dictionary with the required keys."""
    entry = {}
    for key, option in options.items():
        if option.get("required"):
            value = "192.0.2.50" if key in ("ip", "address") else VALID.get(option["type"], "a")
            entry[key] = option.get("choices", [value])[0]
    return entry


def list_values(option: dict[str, Any], example: Any, types: Collection[str] = ()) -> Iterator[Any]:
    """Yield each shape at each depth, in an entry that is otherwise that of the example."""
    if not types or option["type"] in types:
        yield from SHAPES
    entry = example[0] if example and isinstance(example, list) else example
    if not isinstance(entry, dict):
        entry = make_entry(option.get("options", {}))
    for key, nested in option.get("options", {}).items():
        for value in list_values(nested, entry.get(key), types):
            yield [{**entry, key: value}] if option["type"] == "list" else {**entry, key: value}


@pytest.mark.parametrize("role", [*SYSTEMS, "mod_jk", "node"])
def test_a_wrong_shape_is_refused_by_the_name_of_its_variable(role: str) -> None:
    messages = []
    for name, option in load_options([role]).items():
        for value in list_values(option, None):
            try:
                convert_value(name, option, value)
            except ValidationError as error:
                messages += [(name, message) for message in error.messages]
    assert messages
    assert [message for name, message in messages if RAW.search(message) or not message.startswith(name)] == []


def find_raw_message(system: str, name: str, value: object) -> str:
    try:
        make_run(system, make_facts("Debian 13"), **{name: value}).render()
    except ValidationError as error:
        return next(filter(RAW.search, error.messages), "")
    except Exception as error:
        # The action reports a file that the controller lacks.
        return "" if isinstance(error, OSError) else repr(error)
    return ""


@pytest.mark.slow
@pytest.mark.parametrize("role", [*SYSTEMS, "mod_jk"])
def test_a_shape_that_the_spec_allows_breaks_no_later_step(role: str) -> None:
    system = "tomcat" if role == "mod_jk" else role
    example = next(iter(make_run(system, make_facts("Debian 13")).hosts.values()))
    problems = {}
    for name, option in load_options([role]).items():
        seen = []
        for value in list_values(option, example.get(name), ("list", "dict", "raw")):
            try:
                converted = convert_value(name, option, value)
            except ValidationError:
                continue
            if converted not in seen and (message := find_raw_message(system, name, value)):
                problems[name, message] = f"{name}={value}: {message}"
            seen.append(converted)
    assert not problems, "\n".join(problems.values())
