# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Searches for files on the controller, as the action copy does."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ...module_utils.pipeline.variables.controller import check_readable


def check_local_files(action: ActionBase, names: Iterable[str]) -> Iterator[str]:
    """Yield an error for each file that is not found, or not readable."""
    for name in dict.fromkeys(names):
        try:
            yield from check_readable(name, [action._find_needle("files", name)])
        except AnsibleError:
            yield (
                f"the file {name} was not found on the controller. Put it into files/ beside your playbook, or give "
                "its absolute path"
            )
