# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class of all our modules."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from ansible.module_utils.basic import AnsibleModule

from ..trust.commands import describe_unsafe_command
from .process import ENV, NEEDS_ROOT, HostError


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
