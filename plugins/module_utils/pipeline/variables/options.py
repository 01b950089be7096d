# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a value against its argument spec. Ansible's validator names Python's types, and not the entry of a list."""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any, TypedDict

from ..errors import ErrorMessage, ValidationError, raise_errors, suggest
from .addresses import expand_address, strip_prefixes


class Option(TypedDict, total=False):
    """One variable or sub-option of an argument spec."""

    type: str
    elements: str
    required: bool
    default: object
    choices: list[object]
    options: dict[str, Option]


def _convert_as_ansible(kind: type, value: object) -> object:
    """steadfast-health builds the declared locations of Pacemaker on a node, where there is no Ansible."""
    if type(value) is kind:
        return value
    from ansible.module_utils.common import validation  # noqa: PLC0415 - see above

    return getattr(validation, f"check_type_{kind.__name__}")(value)


#: type -> its name in an error, and its conversion. That of Ansible for a path would expand ~ on the controller.
_TYPES: dict[str, tuple[str, Callable[[Any], Any]]] = {
    "str": ("a single value", str),
    "path": ("a single value", str),
    "int": ("a whole number", partial(_convert_as_ansible, int)),
    "float": ("a number", partial(_convert_as_ansible, float)),
    "bool": ("true or false", partial(_convert_as_ansible, bool)),
    "list": ("a list", partial(_convert_as_ansible, list)),
    "dict": ("a dictionary", partial(_convert_as_ansible, dict)),
}
_QUOTE_ADVICE = {
    "dict": ". If it is a text with ': ' or in { }, put it into quotes",
    "list": ". If it is a text in [ ], or has a comma in an INI inventory, put it into quotes",
}
#: YAML reads these words as booleans, unless they are quoted.
_WORDS_OF_BOOLEAN = {"True": ("yes", "on", "true"), "False": ("no", "off", "false")}


def convert_value(path: str, option: Option, value: object) -> Any:
    """Return a value in its declared type. Raises ValidationError, whose messages begin with ``path``.

    Sub-options get their defaults. One without a value is left out, so ``is defined`` works.
    An empty dictionary means "off" and stays empty, unless it is an entry of a list or lacks a required key.
    """
    required = [key for key, nested in option.get("options", {}).items() if nested.get("required")]
    if option.get("type") == "dict" and required in (["ip"], ["address"]):
        value = expand_address(path, option["options"], value)
    converted = strip_prefixes(path, _convert_type(path, option, value))
    if option.get("type") == "list":
        element = option.copy()
        element["type"] = option.get("elements", "raw")
        return _convert_all((f"{path}[{index}]", element, entry) for index, entry in enumerate(converted))
    if "options" in option and (converted or "elements" in option or (required and "default" not in option)):
        return _convert_keys(path, option["options"], converted)
    if "choices" in option:
        for word in (converted, *_WORDS_OF_BOOLEAN.get(converted, ())):
            if word in option["choices"]:
                return word
        raise ValidationError(
            ErrorMessage(
                f"{path}: unknown value {suggest(converted, filter(None, option['choices']))}", "unknown-value"
            )
        )
    return converted


def _convert_type(path: str, option: Option, value: object) -> Any:
    kind = option.get("type", "str")
    if kind == "raw":
        return value
    expected, convert = _TYPES[kind]
    if kind == "dict" and "options" in option:
        keys = sorted(option["options"], key=lambda key: not option["options"][key].get("required"))
        expected += f" with keys such as {', '.join(keys[:3])}"
    if value is None:
        raise ValidationError(ErrorMessage(f"{path}: has no value. Write {expected}, or remove it", "missing"))
    given = "list" if isinstance(value, list) else "dict" if isinstance(value, dict) else kind
    if given != kind:
        advice = _QUOTE_ADVICE[given] if kind in ("str", "path") else ""
        raise ValidationError(ErrorMessage(f"{path}: must be {expected}, not {_TYPES[given][0]}{advice}", "wrong-type"))
    if isinstance(value, bool) and kind in ("int", "float", "list"):
        raise ValidationError(ErrorMessage(f"{path}: must be {expected}, not {str(value).lower()}", "wrong-type"))
    try:
        return convert(value)
    except (TypeError, ValueError, OverflowError):
        if kind == "dict":
            # The value may be a password.
            raise ValidationError(
                ErrorMessage(f"{path}: must be {expected}, not a single value", "wrong-type")
            ) from None
        has_unit = kind != "bool" and str(value)[:1].isdigit() and not str(value)[-1].isdigit()
        advice = ". Write it without a unit" if has_unit else ""
        raise ValidationError(ErrorMessage(f"{path}: {value!r} is not {expected}{advice}", "wrong-type")) from None


def _convert_keys(path: str, options: Mapping[str, Option], entry: Any) -> Any:
    # A misspelt key would also be reported as missing.
    raise_errors(
        ErrorMessage(f"{path}: unknown key {suggest(key, options)}", "unknown-key")
        for key in entry
        if key not in options
    )
    values = {key: value for key, value in entry.items() if value is not None}
    for key, option in options.items():
        if option.get("default") is not None:
            values.setdefault(key, copy.deepcopy(option["default"]))
    missing = [key for key, option in options.items() if option.get("required") and key not in values]
    raise_errors(ErrorMessage(f"{path}: add the key {key}, which is required", "missing") for key in missing)
    return dict(zip(values, _convert_all((f"{path}.{key}", options[key], value) for key, value in values.items())))


def _convert_all(parts: Iterable[tuple[str, Option, object]]) -> list[object]:
    """Raises ValidationError with the errors of all parts."""
    converted = []
    errors: list[str] = []
    for path, option, value in parts:
        try:
            converted.append(convert_value(path, option, value))
        except ValidationError as error:
            errors += error.args
    raise_errors(errors)
    return converted
