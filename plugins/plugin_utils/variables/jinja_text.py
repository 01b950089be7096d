# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds text that Ansible takes for a template although it is none, such as a password with ``{{`` or ``{#``."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping

from ...module_utils.pipeline.types import Variables
from ...module_utils.pipeline.variables.paths import is_secret

_ADVICE = "If that is a part of the text, write !unsafe before the value"
_REFERENCE = re.compile(r"\{\{\s*(\w+)\s*\}\}")
_COMMENT = re.compile(r"\{#.*#\}")
#: People who write a template put a blank after its opening.
_UNUSUAL_OPENING = re.compile(r"\{[{%#](?![\s-])")


def check_comments(name: str, task_vars: Variables, template: Callable[[object], object]) -> list[str]:
    """Return an error if Jinja drops a part of a line as a comment."""
    texts = [text for _path, text in _list_texts(name, task_vars[name], task_vars) if _COMMENT.search(text)]
    if any(not re.search(r"\n|\{[{%]", text) and template(text) != text for text in texts):
        return [f"{name}: contains '{{#', which begins a comment for Ansible. {_ADVICE}"]
    return []


def describe_failure(name: str, task_vars: Variables, error: Exception) -> str:
    """Return why a variable cannot be templated. Ansible's own message may show a secret, or a part of it."""
    texts = list(_list_texts(name, task_vars[name], task_vars))
    for path, text in texts:
        opening = _UNUSUAL_OPENING.search(text)
        if is_secret(path) and opening and not _REFERENCE.fullmatch(text):
            return f"{name}: contains '{opening[0]}', which begins a template for Ansible. {_ADVICE}"
    openings = [match[0] for _path, text in texts if (match := _UNUSUAL_OPENING.search(text))]
    advice = f". Ansible takes '{openings[0]}' for a template. {_ADVICE}" if openings else ""
    return f"{name}: {str(error).rstrip('.') if advice else error}{advice}"


def _list_texts(
    path: str, value: object, task_vars: Variables, seen: tuple[str, ...] = ()
) -> Iterator[tuple[str, str]]:
    """Yield path and text of each string that is not templated yet, also of the variables that it is made of."""
    if isinstance(value, Mapping):
        for key, entry in value.items():
            yield from _list_texts(f"{path}.{key}", entry, task_vars, seen)
    elif isinstance(value, list):
        for entry in value:
            yield from _list_texts(path, entry, task_vars, seen)
    elif isinstance(value, str) and "{" in value:
        yield path, value
        for name in _REFERENCE.findall(value):
            if name in task_vars and name not in seen:
                yield from _list_texts(name if is_secret(name) else path, task_vars[name], task_vars, (*seen, name))
