# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Templates, and what keeps their secrets out of diffs."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Generic, Protocol, TypedDict, TypeVar

from ...host.secret_lines import format_secret_mark, mask_after_keywords
from ..rendered_files import CommentStyle, RenderedFile, find_secret_forms, format_comment, mask_secrets

ComputedT = TypeVar("ComputedT")


class NoValues(TypedDict):
    """For a template that needs only the variables of its role."""


@dataclass(frozen=True)
class Template(Generic[ComputedT]):
    """A template in ``roles/ROLE/templates``. It sees all variables of its host, and ``computed``."""

    role: str
    #: the name of the role's own template, such as ``keepalived.conf.j2``
    name: str
    #: The TypedDict of ``computed``. Document each key with a ``#:`` comment: ``make docs`` reads them.
    computed: type[ComputedT]
    #: the variable that names the user's template; empty for a file that cannot be replaced
    variable: str = ""
    comment_style: CommentStyle = "hash"
    #: Whether the rules read the rendered text. If not, a user's template gets the warning "not checked",
    #: unless it is a unit, which systemd tests.
    is_parsed: bool = True
    #: Variable whose default has become null -> its former default. Users' copies of the former template print it.
    former_defaults: Mapping[str, object] = field(default_factory=dict, hash=False)
    #: Switches whose default depends on the running cluster: a list variable -> the name of each entry -> its switches.
    entry_switches: Mapping[str, Mapping[str, Mapping[str, bool]]] = field(default_factory=dict, hash=False)
    #: Changes the rendered text, also that of a user's template. It keeps the numbers of the lines.
    finish: Callable[[str], str] = str


class Render(Protocol):
    """Renders a template for the current host."""

    def __call__(self, template: Template[ComputedT], computed: ComputedT, path: str) -> RenderedFile:
        """Return the file for ``path`` on the node. Raises ValidationError, which names the template and the line."""


def add_secret_mark(text: str, secrets: Iterable[str], style: CommentStyle) -> str:
    """Return the text with a last line by which later diffs find its secrets, if it needs one."""
    mark = format_secret_mark(text, find_secret_forms(text, secrets)) if style != "none" else ""
    return text + format_comment(mark, style) if mark else text


def mask_diff(diff: str, secrets: Iterable[str]) -> str:
    """Return a diff with *** for the secrets, for values that look like secrets, and for the values that they replace.

    A user's template may have secrets that no role knows, and no variable has the former value of a secret.
    """
    diff = mask_after_keywords(mask_secrets(diff, secrets))
    for start in set(re.findall(r"(?m)^\+(.*?\w.*?)\*\*\*", diff)):
        diff = re.sub(rf"(?m)^(-{re.escape(start)})(?!\*\*\*).*", r"\1***", diff)
    return diff
