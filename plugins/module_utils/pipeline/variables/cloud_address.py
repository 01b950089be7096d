# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The key ``cloud_address``, which heartbeat, keepalived and Pacemaker share. See docs/systems/cloud-addresses.md."""

from __future__ import annotations

import shlex
from typing import TypedDict

from ..errors import check_single_line
from .health_checks import LONGEST_S, check_without_shell


class _Status(TypedDict, total=False):
    #: exits with 0 if the address is routed to this node, and with 1 if not
    status_command: str


class CloudAddress(_Status):
    """An address that a provider's API moves. Commands are split as a shell would do it, and run as root."""

    assign_command: str
    #: seconds for each command
    timeout: float
    #: seconds between two calls of the status command
    interval: int


def check_cloud_address(variable: str, address: CloudAddress) -> list[str]:
    """Return the errors of the key. ``variable`` is its path."""
    errors = check_single_line(variable, address)
    for key, command in address.items():
        if isinstance(command, str) and not _has_full_path(command):
            errors.append(f"{variable}.{key}: begin it with the full path of a program, and close its quotes")
        elif isinstance(command, str):
            errors += [f"{variable}.{key}: {error}" for error in check_without_shell(command)]
    for key, seconds in (("timeout", address["timeout"]), ("interval", address["interval"])):
        if not 1 <= seconds <= LONGEST_S:
            errors.append(f"{variable}.{key}: set it to 1 second or more, and at most a day")
    return errors


def _has_full_path(command: str) -> bool:
    try:
        return shlex.split(command)[0].startswith("/")
    except (ValueError, IndexError):
        return False
