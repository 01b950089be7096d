# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints the parts of a run that operators read: its plan and its result."""

from __future__ import annotations

from ansible.utils.display import Display

#: How the error of a host begins that stops only because another one does
STOPS_ON_ALL_HOSTS = "The run stops on all hosts."
_WIDTH = 80


def print_section(title: str, *paragraphs: str, color: str = "bright cyan") -> None:
    """Print the paragraphs below a heading that stands out among Ansible's own. Print nothing if all are empty."""
    if text := "\n".join(filter(None, paragraphs)):
        heading = "\n" + f"=== {title} ".ljust(_WIDTH, "=")
        # With log_path, ansible-core 2.16 hangs for ever on a colour for which it has no log level.
        Display().display(heading, color=color, screen_only=True)
        Display().display(heading, log_only=True)
        Display().display(text)
