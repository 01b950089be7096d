# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables and files with which a role builds a cluster that exists."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ...host.secret_lines import SECRET_AFTER_KEYWORD, is_plain_value
from ...parsing.limits import MAX_SECRETS
from ..errors import ValidationError
from ..types import Value

_JINJA_START = re.compile(r"\{(?=[{%#])|\{\Z|#(?=jinja2:)")


class Expression(str):
    """Jinja that adopt has written itself. Ansible evaluates no other string, because a node has chosen its text."""

    __slots__ = ()


@dataclass
class Adoption:
    """The content of the directory for one cluster."""

    system: str
    #: for all hosts of the cluster, by their full names; with ``SYSTEM_members``
    variables: dict[str, Value] = field(default_factory=dict)
    host_variables: dict[str, dict[str, Value]] = field(default_factory=dict)
    #: variable -> a sentence that is written above it: at least for each that switches a protection off
    comments: dict[str, str] = field(default_factory=dict)
    #: variables that only the run needs which takes the cluster over. Its command gives them with ``-e``.
    first_run: dict[str, str] = field(default_factory=dict)
    #: for ``ha_accept``: the name of each finding -> why it is there
    accepted: dict[str, str] = field(default_factory=dict)
    #: the rules whose findings the role corrects by itself
    corrected: list[str] = field(default_factory=list)
    #: more groups for the inventory, beside that of all hosts of the cluster
    groups: dict[str, list[str]] = field(default_factory=dict)
    #: path in the directory -> text without a secret
    files: dict[str, str] = field(default_factory=dict)
    #: variable -> secret. They are written with Ansible Vault.
    secrets: dict[str, str] = field(default_factory=dict)
    #: what is left alone because it cannot be declared, and what the first run will change
    notes: list[str] = field(default_factory=list)
    #: the playbook that takes the cluster over, if it is not the main one
    playbook: str = ""
    #: the playbook and the options that bring the former files back, if that is not uninstall
    undo: str = ""

    def add_secret(self, noun: str, secret: str) -> Expression:
        """Return ``{{ vault_SYSTEM_NOUN }}``. Name what it is for. Another one with the same noun gets a number."""
        name = f"vault_{self.system}_{noun}"
        number = 1
        while self.secrets.setdefault(name, secret) != secret:
            number += 1
            if number > MAX_SECRETS:
                raise ValidationError(f"its files have more than {MAX_SECRETS} secrets. Move them into included files")
            name = f"vault_{self.system}_{noun}_{number}"
        return Expression(f"{{{{ {name} }}}}")

    def add_file(self, path: str, text: str) -> Expression:
        """Return the value for a variable that names this file."""
        path = re.sub(r"[^\w./@-]|\.\.", "_", path)
        self.files[path] = text
        return Expression(f"{{{{ adopted_{self.system}_dir }}}}/{path}")

    def add_template(self, name: str, text: str, *secret_patterns: str) -> Expression:
        """Add ``templates/NAME.j2``, which renders to ``text``. Return the value for the variable that names it.

        The last group of each regular expression matches a secret, which becomes a variable. So does what follows a
        word such as ``password=``, also in comments.
        """
        return self.add_file(f"templates/{name}.j2", self._replace_secrets(text, secret_patterns))

    def hide_secrets(self, text: str) -> str:
        """Return the value for a variable: the text, or an ``Expression`` with variables in place of its secrets."""
        template = self._replace_secrets(text, ())
        return text if template == _escape_jinja(text) else Expression(template)

    def _replace_secrets(self, text: str, secret_patterns: Sequence[str]) -> str:
        patterns = [*map(re.compile, secret_patterns), SECRET_AFTER_KEYWORD]
        spans = {match.span(match.lastindex or 0) for pattern in patterns[:-1] for match in pattern.finditer(text)}
        spans.update(
            (match.end(1), match.end())
            for match in patterns[-1].finditer(text)
            if not is_plain_value(text[match.end(1) : match.end()])
        )
        parts = []
        position = 0
        for start, end in sorted(spans, key=lambda span: (span[0], -span[1])):
            if position <= start < end:
                parts += [_escape_jinja(text[position:start]), self.add_secret("secret", text[start:end])]
                position = end
        return "".join([*parts, _escape_jinja(text[position:])])

    def set_by_host(self, name: str, values: Mapping[str, Value]) -> None:
        """Set a variable for the group if all hosts have the same value, and otherwise for each host."""
        first = next(iter(values.values()))
        if all(value == first for value in values.values()):
            self.variables[name] = first
        else:
            for host, value in values.items():
                self.host_variables.setdefault(host, {})[name] = value


def _escape_jinja(text: str) -> str:
    return _JINJA_START.sub(r"{{ '\g<0>' }}", text)
