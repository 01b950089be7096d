# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a document against the types of a report.

New keys keep the version of the schema, so readers ignore keys that they do not know. A key that changes its meaning
or goes away raises the version.
"""

from __future__ import annotations

import functools
from collections.abc import Iterator
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints

from .types import Report

SCHEMA: Literal["steadfast.drill.report"] = "steadfast.drill.report"
SCHEMA_VERSION: Literal[1] = 1
_ERRORS_SHOWN = 5
_get_keys = functools.cache(get_type_hints)


def check_report(document: Any) -> Report:
    """Return the document if it is a report of this version. Raises ValueError, which names the places."""
    if isinstance(document, dict) and document.get("schema_version") not in (SCHEMA_VERSION, None):
        raise ValueError(f"schema_version is {document['schema_version']!r}: another release wrote this report")
    errors = list(_find_errors(document, Report, "report"))
    if errors:
        raise ValueError("; ".join(errors[:_ERRORS_SHOWN]))
    report: Report = document
    return report


def _find_errors(value: Any, expected: Any, where: str) -> Iterator[str]:
    origin = get_origin(expected)
    arguments = get_args(expected)
    has_keys = hasattr(expected, "__required_keys__")
    if origin is Literal:
        yield from [] if value in arguments else [f"{where} is {value!r}, not {arguments[0]!r}"]
    elif origin is Union:
        yield from [] if value is None else _find_errors(value, arguments[0], where)
    elif type(value) not in _list_classes(dict if has_keys else origin or expected):
        yield f"{where} is {type(value).__name__}, not {(origin or expected).__name__}"
    elif has_keys:
        for key, nested in _get_keys(expected).items():
            if key in value:
                yield from _find_errors(value[key], nested, f"{where}.{key}")
            elif key in expected.__required_keys__:
                yield f"{where}.{key} is missing"
    elif origin is dict:
        yield from (error for key in value for error in _find_errors(value[key], arguments[1], f"{where}.{key}"))
    elif origin in (list, tuple):
        for index, (entry, nested) in enumerate(zip(value, arguments * len(value) if origin is list else arguments)):
            yield from _find_errors(entry, nested, f"{where}[{index}]")


def _list_classes(expected: type) -> tuple[type, ...]:
    """Return the classes that a type may have after JSON: a tuple becomes a list, and a float may be an integer."""
    return (tuple, list) if expected is tuple else (float, int) if expected is float else (expected,)
