# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the variables of a role into plain data of the types that its argument spec declares."""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

from ...module_utils.pipeline.errors import ValidationError, check_unique_names, raise_errors
from ...module_utils.pipeline.types import Variables
from ...module_utils.pipeline.variables.acceptance import parse_names
from ...module_utils.pipeline.variables.addresses import strip_prefixes
from ...module_utils.pipeline.variables.literals import check_literals
from ...module_utils.pipeline.variables.options import Option, convert_value
from ...module_utils.pipeline.variables.other_roles import check_other_shape
from ...module_utils.pipeline.variables.ranges import check_ranges
from ...module_utils.pipeline.variables.texts import check_texts
from ..runtime.ansible_internals import find_source_line
from .jinja_text import check_comments, describe_failure

ROLES = Path(__file__).parents[3] / "roles"

#: The ``node_*`` variables that the checks and the remedies of the systems read.
NODE_OPTIONS: dict[str, Option] = {
    "node_cluster_address": {"type": "raw"},
    "node_manage_firewall": {"type": "bool"},
    "node_manage_hostname": {"type": "bool"},
    "node_stagger_updates": {"type": "bool"},
    "node_rollback_seconds": {"type": "int"},
    "node_services": {"type": "dict"},
}
#: What Ansible puts before the error of one of our filters, which names the user's variable itself.
_OUR_FILTER = re.compile(r"^.*The filter plugin 'steadfast\.ha\.\w+' failed: ")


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
        for entry_point in _load_entry_points(role):
            options = {**load_entry_point(role, entry_point), **options}
    return options


def load_entry_point(role: str, entry_point: str) -> dict[str, Option]:
    """Return the variables of one entry point of a role."""
    return dict(_load_entry_points(role)[entry_point].get("options", {}))


@functools.cache
def _load_entry_points(role: str) -> Any:
    return yaml_load((ROLES / role / "meta" / "argument_specs.yml").read_bytes())["argument_specs"]


def resolve_variables(options: Mapping[str, Option], task_vars: Variables, template: Callable[[Any], Any]) -> Variables:
    """Return those variables of ``options`` that are set, templated and converted. Raises ValidationError.

    The command line and templates deliver numbers and booleans as strings; here they get their declared type.
    """
    variables = {}
    errors = []
    template_errors = []
    single_values = []
    for name, option in options.items():
        if name not in task_vars:
            continue
        if _is_final(option, task_vars[name]):
            errors += check_literals(name, option, task_vars[name], find_source_line)
            variables[name] = strip_prefixes(name, to_builtin(task_vars[name]))
            continue
        try:
            templated = template(task_vars[name])
            value = to_builtin(templated)
        except Exception as error:  # A template can raise anything. The name of its variable is what helps.
            template_errors.append(_OUR_FILTER.sub("", describe_failure(name, task_vars, error)))
            continue
        raise_errors(check_other_shape(name, value))
        errors += check_unique_names(name, value)
        if option.get("type") == "list" and not isinstance(value, list):
            single_values.append(f"{name}: must be a list, not a single value. Put it into [ ]")
        if value is None and option.get("default") in (None, ""):
            variables[name] = option.get("default")
            continue
        try:
            variables[name] = convert_value(name, option, value)
        except ValidationError as error:
            errors += error.args
            continue
        errors += check_literals(name, option, templated, find_source_line) + check_comments(name, task_vars, template)
    # A default that reads a wrong variable fails, too, and in the words of Jinja.
    if not errors and any("undefined" not in error for error in template_errors):
        errors = single_values
    errors = errors or template_errors
    errors += [error for name, value in variables.items() for error in check_texts(name, value)]
    errors += _check_numbers(variables, lambda: parse_names(to_builtin(template(task_vars.get("ha_accept")))))
    raise_errors(errors)
    return variables


def _check_numbers(variables: Variables, read_accepted: Callable[[], list[str]]) -> list[str]:
    """Return an error for each implausible number, unless ``ha_accept`` names its variable."""
    errors = {name: check_ranges(name, value) for name, value in variables.items()}
    return [error for name, messages in errors.items() for error in messages if name not in read_accepted()]


def _is_final(option: Option, value: object) -> bool:
    """Return whether Jinja, which is slow, and the conversion would leave a value as it is."""
    kind = "" if "choices" in option else option.get("type")
    if isinstance(value, str):
        return kind in ("str", "path") and "{" not in value and not value.startswith("#jinja2:")
    if isinstance(value, int):
        return kind == ("bool" if isinstance(value, bool) else "int")
    if isinstance(value, dict):
        return kind == "dict" and not value and "options" not in option
    return kind == "list" and isinstance(value, list) and not value
