# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that an argument spec cannot express: references, ids, scores, durations and free name-value pairs.

``path`` is where the user wrote a value, such as ``pacemaker_resources[web].meta``. All raise ValidationError.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Optional, TypeVar

from .....pipeline.errors import ValidationError, suggest
from .elements import ID_PATTERN, to_xml_value
from .schema import is_secret, parse_duration_ms
from .types import Pairs

Entry = TypeVar("Entry")


def enumerate_paths(path: str, entries: Optional[Iterable[Entry]]) -> Iterator[tuple[str, Entry]]:
    """Yield each entry of a list with its path, which has the entry's name, or else its index."""
    for index, entry in enumerate(entries or ()):
        name = entry.get("name") if isinstance(entry, Mapping) else None
        yield f"{path}[{name or index}]", entry


def require_known(path: str, kind: str, name: str, known: Collection[str]) -> str:
    """Return the name, or raise ValidationError if it is unknown. ``kind`` is for the message, such as 'node'."""
    if name not in known:
        raise ValidationError(f"{path}: unknown {kind} {suggest(name, sorted(known))}")
    return name


def require_node(path: str, name: str, nodes: Collection[str]) -> str:
    """Return the name, or raise ValidationError if no node has it. While no nodes are known, any name passes."""
    return require_known(path, "node", name, nodes) if nodes else name


def require_one_of(path: str, **options: object) -> None:
    """Check that exactly one of the options is set."""
    used = [name for name, value in options.items() if value is not None]
    if len(used) != 1:
        raise ValidationError(
            f"{path}: needs exactly one of {', '.join(options)}, but has {' and '.join(used) or 'none'}"
        )


def require_id(path: str, name: str) -> str:
    """Return the name, or raise ValidationError if it cannot be an id in the CIB."""
    if not ID_PATTERN.fullmatch(name):
        raise ValidationError(f"{path}: invalid name {name!r}. Use a letter, then letters, digits, '-', '_' and '.'")
    return name


def require_duration(path: str, text: Optional[str]) -> Optional[str]:
    """Return the text, or raise ValidationError if it is set and not a duration."""
    if text is not None and parse_duration_ms(text) is None:
        raise ValidationError(f"{path}: must be a time such as 10s, not {text!r}")
    return text


def normalize_score(path: str, text: Optional[str], default: Optional[str] = None) -> Optional[str]:
    """Return a score as Pacemaker writes it, or the default if it is not set."""
    if text is None:
        return default
    score = re.sub(r"inf(inity)?$", "INFINITY", text.strip(), flags=re.IGNORECASE)
    if not re.fullmatch(r"[+-]?(\d+|INFINITY)", score):
        raise ValidationError(f"{path}: invalid score {text!r}. Use a whole number, INFINITY or -INFINITY")
    return score.lstrip("+")


def require_scalar(path: str, value: object) -> str:
    """Return a single value as XML text. The message does not show the value, which may be a secret."""
    if isinstance(value, (Mapping, list, tuple)):
        raise ValidationError(f"{path}: must be a single value, not a list or a dictionary")
    return to_xml_value(value)


def convert_pairs(path: str, pairs: object) -> dict[str, str]:
    """Return name-value pairs with their values as XML text. Pairs whose value is None are left out."""
    if pairs is None:
        return {}
    if not isinstance(pairs, Mapping):
        raise ValidationError(f"{path}: must be a dictionary")
    return {str(name): require_scalar(f"{path}.{name}", value) for name, value in pairs.items() if value is not None}


def convert_parameters(path: str, pairs: Optional[Pairs], owner: str) -> dict[str, str]:
    """Return the parameters of a resource or alert (``owner``) as XML text. Raises ValidationError for a secret."""
    parameters = convert_pairs(path, pairs)
    for name in filter(is_secret, parameters):
        raise ValidationError(
            f"{path}.{name}: looks like a secret, and would be shown in logs and diffs. "
            f"Move it to pacemaker_secrets.{owner}.{name}"
        )
    return parameters
