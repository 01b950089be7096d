# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the user's secrets: what is encrypted inline with Ansible Vault, and variables with the name of a secret."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Collection, Iterator, Mapping

from ansible.errors import AnsibleError
from ansible.template import Templar

from .resolve import to_builtin

_SECRET_NAME = re.compile(r"(?i)^vault_|passw(or)?d|secret|token|(^|_)(pass|pw|key)$")
#: Ansible's own variables, and the results of tasks. They are large, and a user's secret is not defined there.
_NOT_SEARCHED = re.compile(r"(hostvars|vars|groups|ansible_facts|__\w+)$")


def find_secrets(text: str, templar: Templar, role_variables: Collection[str]) -> list[str]:
    """Return the secrets in the variables that a text names, and in those that these variables refer to.

    The names of ``role_variables`` do not count: each role lists its own secrets, and corosync's token is a timeout.
    """
    secrets: list[str] = []
    task_vars = templar.available_variables
    pending = _list_words(text)
    seen = set()
    while pending:
        name = pending.pop()
        if name in seen or name not in task_vars or _NOT_SEARCHED.match(name):
            continue
        seen.add(name)
        is_secret = name not in role_variables and _SECRET_NAME.search(name) is not None
        for value in _list_leaves(task_vars[name]):
            if is_secret or "Encrypted" in type(value).__name__:
                # If it cannot be resolved, whatever uses it fails too, and says why.
                with contextlib.suppress(AnsibleError):
                    secrets += map(str, _list_leaves(to_builtin(templar.template(value))))
            elif isinstance(value, str) and "{" in value:
                pending += _list_words(value)
    return secrets


def _list_words(text: str) -> list[str]:
    return re.findall(r"[A-Za-z_]\w*", text)


def _list_leaves(value: object) -> Iterator[object]:
    if isinstance(value, (Mapping, list, tuple)):
        for entry in value.values() if isinstance(value, Mapping) else value:
            yield from _list_leaves(entry)
    elif value is not None and not isinstance(value, bool):
        yield value
