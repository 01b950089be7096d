# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class of all our modules."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..parsing.text import show_undecoded
from ..trust.commands import describe_unsafe_command
from .process import ENV, NEEDS_ROOT, HostError


def _show_all_undecoded(value: Any) -> Any:
    if isinstance(value, str):
        return show_undecoded(value)
    if isinstance(value, dict):
        return {_show_all_undecoded(key): _show_all_undecoded(entry) for key, entry in value.items()}
    if isinstance(value, (list, tuple)):
        return [_show_all_undecoded(entry) for entry in value]
    return value


class NodeModule(AnsibleModule):  # type: ignore[misc, unused-ignore]  # ansible-core publishes no types
    """A module that asks for each command whether root may run it."""

    def run_command(self, args: Sequence[str], **options: object) -> tuple[int, str, str]:
        """Return exit code, output and error output. For a command that root must not run: 126, and the reason.

        A program without a path comes from root's own PATH, as it does for Ansible. $ and ~ are not expanded.
        """
        if reason := describe_unsafe_command(args, str(options.get("cwd") or os.curdir), search_path=""):
            return 126, "", f"it is not run as root, because {reason}"
        result: tuple[int, str, str] = super().run_command(list(args), expand_user_and_vars=False, **options)
        return result

    def exit_json(self, **result: object) -> None:
        """End with a result. Ansible would reject all of it for one byte that is not UTF-8."""
        super().exit_json(**_show_all_undecoded(result))

    def fail_json(self, **result: object) -> None:
        """Fail with the message ``msg``. See ``exit_json``."""
        super().fail_json(**_show_all_undecoded(result))

    def run_in_english(self, command: Sequence[str]) -> tuple[int, str, str]:
        """See ``ENV``."""
        return self.run_command([*ENV, *command])

    @contextmanager
    def work_as_root(self, advice: str = "") -> Iterator[None]:
        """Fail without root, and at a HostError or OSError. ``advice`` follows its message."""
        if os.geteuid():
            self.fail_json(msg=NEEDS_ROOT)
        try:
            yield
        except (HostError, OSError) as error:
            self.fail_json(msg=f"{error}{advice}")
