# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the variables of a role into plain data of the types that its argument spec declares."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from pathlib import Path
from typing import Any, TypedDict

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.yaml import yaml_load

from ..module_utils.pipeline.errors import check_unique_names, find_nearest, raise_errors
from ..module_utils.pipeline.types import Variables

ROLES = Path(__file__).parents[2] / "roles"


class Option(TypedDict, total=False):
    """One variable or sub-option of an argument spec."""

    type: str
    elements: str
    required: bool
    default: object
    options: dict[str, Option]


#: The variables of the role node that the systems read, if they are set.
NODE_OPTIONS: dict[str, Option] = {
    "node_cluster_address": {"type": "raw"},
    "node_manage_firewall": {"type": "bool"},
    "node_services": {"type": "dict"},
    "__node_opens_for_first_start": {"type": "bool"},
}
_NUMBERS = {"int": "a whole number", "float": "a number"}


def to_builtin(value: Any) -> Any:
    """Return a value as dict, list, str, int, float, bool or None. Ansible's vaulted and tagged strings become str."""
    if isinstance(value, str):
        return str(value)
    if value is None or isinstance(value, (bool, int, float)):
        return value
    if isinstance(value, Mapping):
        return {str(key): to_builtin(entry) for key, entry in value.items()}
    if isinstance(value, (list, tuple, set)):
        return [to_builtin(entry) for entry in value]
    return str(value)


def load_options(roles: Iterable[str]) -> dict[str, Option]:
    """Return the variables of these roles, from all entry points of their argument specs."""
    options: dict[str, Option] = {}
    for role in roles:
        entry_points = yaml_load((ROLES / role / "meta" / "argument_specs.yml").read_bytes())["argument_specs"]
        for entry_point in entry_points.values():
            options = {**entry_point.get("options", {}), **options}
        options.update(entry_points["main"].get("options", {}))
    return options


def find_misspelt(names: Iterable[str], known: Collection[str]) -> list[str]:
    """Return a message for each name that is nearly a known variable. Other names may be the user's own variables."""
    nearest = {name: find_nearest(name, known, cutoff=0.9) for name in names if name not in known}
    return [f"{name} has no effect: did you mean {variable}?" for name, variable in nearest.items() if variable]


def resolve_variables(options: Mapping[str, Option], task_vars: Variables, template: Callable[[Any], Any]) -> Variables:
    """Return those variables of ``options`` that are set, templated and converted. Raises ValidationError.

    The command line and templates deliver numbers and booleans as strings; here they get their declared type.
    Sub-options get their documented defaults. A sub-option without a value is left out, so ``is defined`` works.
    """
    variables = {}
    errors = []
    for name, option in options.items():
        if name not in task_vars:
            continue
        if _is_final(option, task_vars[name]):
            variables[name] = to_builtin(task_vars[name])
            continue
        try:
            value = to_builtin(template(task_vars[name]))
        except Exception as error:  # A template can raise anything. The name of its variable is what helps.
            errors.append(f"{name}: {error}")
            continue
        errors += check_unique_names(name, value) + _check_strings(name, option, value)
        # The role's defaults are in task_vars already. Those of the spec only document them.
        spec = {key: entry for key, entry in _replace_path_types(option).items() if key not in ("default", "required")}
        result = ArgumentSpecValidator({name: spec}).validate({name: value})
        if result.error_messages and option.get("type") in _NUMBERS and "choices" not in option:
            errors.append(f"{name}: {value!r} is not {_NUMBERS[option['type']]}. Write it without a unit")
        else:
            errors += [f"{name}: {message}" for message in result.error_messages]
        if not result.error_messages:
            variables[name] = _drop_unset(option, value, result.validated_parameters[name])
    raise_errors(errors)
    return variables


def _is_final(option: Option, value: object) -> bool:
    """Return whether Jinja and the validator would leave a value as it is. Both are slow."""
    kind = "" if "choices" in option else option.get("type")
    if isinstance(value, str):
        return kind in ("str", "path") and "{" not in value and not value.startswith("#jinja2:")
    if isinstance(value, int):
        return kind == ("bool" if isinstance(value, bool) else "int")
    if isinstance(value, dict):
        return kind == "dict" and not value and "options" not in option
    return kind == "list" and isinstance(value, list) and not value


def _check_strings(path: str, option: Option, value: object) -> list[str]:
    """Return an error for a list or dictionary where a string is expected. The validator would convert it to text."""
    if isinstance(value, (list, dict)) and option.get("type") in ("str", "path"):
        return [f"{path}: must be a single value, not a list or a dictionary"]
    if isinstance(value, list):
        element: Option = {"type": option.get("elements", "raw"), "options": option.get("options", {})}
        return [
            error for index, entry in enumerate(value) for error in _check_strings(f"{path}[{index}]", element, entry)
        ]
    if isinstance(value, dict):
        options = option.get("options", {}).items()
        return [error for key, nested in options for error in _check_strings(f"{path}.{key}", nested, value.get(key))]
    return []


def _replace_path_types(option: Option) -> Option:
    """Return the option with ``path`` as ``str``: the validator would expand ~ and $HOME on the controller."""
    converted = option.copy()
    if option.get("type") == "path":
        converted["type"] = "str"
    if option.get("elements") == "path":
        converted["elements"] = "str"
    if "options" in option:
        converted["options"] = {name: _replace_path_types(nested) for name, nested in option["options"].items()}
    return converted


def _drop_unset(option: Option, raw_value: Any, validated: Any) -> Any:
    """Remove the None that the validator writes for each missing sub-option. An empty dictionary means "off"."""
    if "options" not in option or validated is None:
        return validated
    if isinstance(validated, list):
        entries = raw_value if isinstance(raw_value, list) else [{}] * len(validated)
        return [_drop_unset_keys(option, *pair) for pair in zip(entries, validated)]
    return _drop_unset_keys(option, raw_value, validated) if raw_value else {}


def _drop_unset_keys(option: Option, raw_value: Any, validated: Any) -> Any:
    entry = raw_value if isinstance(raw_value, dict) else {}
    return {
        name: _drop_unset(option["options"].get(name, {}), entry.get(name, value), value)
        for name, value in validated.items()
        if value is not None
    }
