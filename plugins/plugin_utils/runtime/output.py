# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the parts of a run that operators read: its plan and its result."""

from __future__ import annotations

from typing import NoReturn

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ...module_utils.catalogue.wrapping import wrap_text
from .ansible_internals import WRAPS_WARNINGS, StopError, has_rescue, prints_json

#: How the error of a host begins that stops only because another one does
STOPS_ON_ALL_HOSTS = "The run stops on all hosts."
#: The headline of a refusal. Other roles, and the turns of other clusters, may have changed something.
NOTHING_CHANGED = "No configuration was changed on any node of this cluster by this role."
CHECK_MODE_OUTCOME = "Nothing was changed. To carry out this plan, run without --check."
INHERITED_OUTAGE = (
    "The cluster is not healthy, and was not before this role. The play goes on, so that it can repair that. "
    "To fail if it does not, include the role with 'tasks_from: verify' at the end of your playbook."
)
_WIDTH = 80
_WARNING_PREFIX = "[WARNING]:"


def print_section(title: str, *paragraphs: str, color: str = "bright cyan") -> None:
    """Print the paragraphs below a heading that stands out among Ansible's own. Print nothing if all are empty."""
    if text := "\n".join(map(wrap_text, filter(None, paragraphs))):
        heading = "\n" + f"=== {title} ".ljust(_WIDTH, "=")
        # With log_path, ansible-core 2.16 hangs for ever on a colour for which it has no log level.
        Display().display(heading, color=color, screen_only=True)
        Display().display(heading, log_only=True)
        Display().display(text)


def print_warning(text: str) -> None:
    """Print a warning, wrapped once: Ansible's own wrapping would break commands, and names at their hyphens."""
    if WRAPS_WARNINGS:
        # The prefix gets a line of its own.
        Display().warning(wrap_text(text), formatted=True)
    else:
        Display().warning(wrap_text(f"{_WARNING_PREFIX} {text}").removeprefix(_WARNING_PREFIX).lstrip())


def stop_with_reason(action: ActionBase, reason: str) -> NoReturn:
    """Fail the task. If Ansible would print the reason as JSON on one line, print it as text instead.

    A rescue still needs it in ``ansible_failed_result.msg``, and may search it. There it is not wrapped.
    """
    if has_rescue(action):
        raise StopError(reason) from None
    if prints_json():
        print_section("Stopped", reason, color="red")
        raise StopError("The reason is above.") from None
    raise StopError(wrap_text(reason)) from None
