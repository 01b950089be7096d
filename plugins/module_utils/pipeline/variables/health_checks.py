# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The key ``health_checks``, which heartbeat, keepalived and Pacemaker share. See docs/systems/health-checks.md."""

from __future__ import annotations

import ipaddress
import re
import shlex
from collections.abc import Iterator, Sequence
from typing import TypedDict
from urllib.parse import urlsplit

from ...host.client import LOOPBACK, build_tcp_command, find_address
from ..errors import check_single_line, name_character

_KINDS = ("url", "tcp", "command")
_NOT_IN_URL = r"""[ \t"'\\]"""
_SHORTEST_S = 0.1
LONGEST_S = 86400


class _Target(TypedDict, total=False):
    """A check has exactly one of ``url``, ``tcp`` and ``command``."""

    #: passes with a status below 400
    url: str
    #: ``PORT`` or ``ADDRESS:PORT``
    tcp: str
    #: passes with exit code 0. It is split as a shell would do it, but no shell runs it.
    command: str
    #: who runs the command
    user: str


class HealthCheck(_Target):
    """One entry, with the defaults of the argument spec. Times are in seconds."""

    #: from the start of one try to the start of the next
    interval: float
    timeout: float
    fall: int
    rise: int
    #: Failures do not count for so long after a start, or until the first success.
    start_period: float
    #: It is meant to pass on one node. It places the VIP, and restarts nothing.
    primary_only: bool


def check_health_checks(variable: str, checks: Sequence[HealthCheck]) -> list[str]:
    """Return the errors of a list of checks. ``variable`` is its path, such as ``x[0].health_checks``."""
    errors = [f"{variable}[{index}]: {error}" for index, check in enumerate(checks) for error in _list_errors(check)]
    return check_single_line(variable, list(checks)) or errors


def parse_tcp(text: str) -> tuple[str, int]:
    """Return address and port of the key ``tcp``. Raises ValueError."""
    address, _colon, port = text.rpartition(":")
    if not 0 < int(port) < 65536:
        raise ValueError(port)
    return str(ipaddress.ip_address(address.strip("[]") or LOOPBACK)), int(port)


def check_without_shell(command: str) -> list[str]:
    """Return an error if a command has an operator of the shell outside of quotes. It would be a mere argument."""
    unquoted = re.sub(r"""\\.|'[^']*'|"(\\.|[^"\\])*\"""", "x", command)
    character = name_character(r"[|;<>]|&(?=&)|(?<= )&", unquoted)
    advice = "Write a script, or put an argument with | ; < > & into quotes"
    return [f"no shell runs the command{character}. {advice}"] if character else []


def build_command(check: HealthCheck) -> list[str]:
    """Return program and arguments of one try. The caller ends it after the timeout. A URL needs curl."""
    if "command" in check:
        return shlex.split(check["command"])
    if "tcp" in check:
        return build_tcp_command(*parse_tcp(check["tcp"]))
    # The question is whether it serves. The node need not trust its certificate.
    command = ["/usr/bin/curl", "--disable", "--fail", "--silent", "--show-error", "--insecure", "--globoff"]
    if not find_address(check["url"]):
        command += ["--connect-to", f"::{LOOPBACK}:"]
    return [*command, "--noproxy", "*", "--output", "/dev/null", check["url"]]


def _list_errors(check: HealthCheck) -> Iterator[str]:
    if sum(kind in check for kind in _KINDS) != 1:
        yield "write exactly one of the keys url, tcp and command"
    elif not _has_valid_target(check):
        # The value is not shown: it may have a password.
        if "url" in check:
            yield "write url like http://127.0.0.1/health, without a password, quotes or spaces" + name_character(
                _NOT_IN_URL, check["url"]
            )
        elif "tcp" in check:
            yield "write tcp as a port, or like 127.0.0.1:5432"
        else:
            yield "begin command with the full path of a program, and close its quotes"
    else:
        yield from check_without_shell(check.get("command", ""))
    if "user" in check and "command" not in check:
        yield "user is only for a command. Remove it"
    if not (_SHORTEST_S <= check["interval"] <= LONGEST_S and _SHORTEST_S <= check["timeout"] <= LONGEST_S):
        yield f"set interval and timeout to {_SHORTEST_S} seconds or more, and at most a day"
    if min(check["fall"], check["rise"]) < 1:
        yield "set fall and rise to 1 or more"
    if not 0 <= check["start_period"] <= LONGEST_S:
        yield "set start_period to 0 seconds or more, and at most a day"


def _has_valid_target(check: HealthCheck) -> bool:
    try:
        command = build_command(check)
        if "url" not in check:
            return bool(command) and command[0].startswith("/")
        url = urlsplit(check["url"])
        is_plain = url.username is None and not re.search(_NOT_IN_URL, check["url"])
        return is_plain and url.scheme in ("http", "https") and bool(url.hostname) and url.port != 0
    except ValueError:
        return False
