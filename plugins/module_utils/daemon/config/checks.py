# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directives ``health_check`` and ``cloud_address``: a group, options as ``name=value``, a kind, and its target.

A command may have a secret, so no finding quotes it.
"""

from __future__ import annotations

import contextlib
import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from . import values
from .diagnostics import escape_word, find_nearest, join_with_or
from .model import CloudCommand, HealthCheck
from .text import Word
from .values import Checker, Invalid

LOOPBACK = "127.0.0.1"
_COUNT = values.make_integer_parser(1, 1_000_000)
#: option -> its field in the model, and its parser
_OPTIONS: Mapping[str, tuple[str, Checker]] = {
    "interval": ("interval_ms", values.parse_positive_time_ms),
    "timeout": ("timeout_ms", values.parse_positive_time_ms),
    "fall": ("fall", _COUNT),
    "rise": ("rise", _COUNT),
    "start_period": ("start_period_ms", values.parse_time_ms),
    "primary_only": ("primary_only", values.parse_boolean),
    "user": ("user", values.keep_text),
}


def parse_health_check(words: Sequence[Word], rest: Word) -> HealthCheck:
    """Parse the words after the directive; ``rest``: all of them, as written. Raises Invalid."""
    return HealthCheck(**_parse_fields(words, rest, tuple(_OPTIONS), ("url", "tcp", "command")))


def parse_cloud_command(words: Sequence[Word], rest: Word) -> CloudCommand:
    """Parse the words after the directive, as :func:`parse_health_check` does."""
    return CloudCommand(**_parse_fields(words, rest, ("timeout", "interval"), ("assign", "status")))


def _parse_fields(words: Sequence[Word], rest: Word, options: Sequence[str], kinds: Sequence[str]) -> dict[str, Any]:
    fields: dict[str, Any] = {"group": words[0].text}
    with contextlib.suppress(ValueError):
        fields["group"] = str(ipaddress.ip_address(words[0].text))
    for word, following in zip(words[1:], words[2:]):
        if word.text in kinds:
            parse_target = {"url": _parse_url, "tcp": _parse_port}.get(word.text, _parse_command)
            return {**fields, "kind": word.text, "target": parse_target(rest.text[following.column - rest.column :])}
        name, has_value, value = word.text.partition("=")
        if not has_value:
            break
        if name not in options:
            raise Invalid(f"unknown option '{escape_word(name)}'", find_nearest(name, options))
        field, parse = _OPTIONS[name]
        fields[field] = parse(value)
    raise Invalid(f"write an address of the group, options such as timeout=5, then {join_with_or(kinds)} and its value")


def _parse_url(text: str) -> tuple[str, ...]:
    from urllib.parse import urlsplit  # noqa: PLC0415 - a daemon without checks does not load it

    with contextlib.suppress(ValueError):
        url = urlsplit(text)
        is_plain = url.username is None and text.isascii() and text.isprintable() and " " not in text
        if is_plain and url.scheme in ("http", "https") and url.hostname and url.port != 0:
            return (text,)
    raise Invalid("write the URL like http://127.0.0.1/health: in ASCII, without a password or spaces")


def _parse_port(text: str) -> tuple[str, ...]:
    address, _colon, port = text.rpartition(":")
    with contextlib.suppress(ValueError):
        if 0 < int(port) < 65536:
            return str(ipaddress.ip_address(address.strip("[]") or LOOPBACK)), port
    raise Invalid("write tcp with a port, or like 127.0.0.1:5432")


def _parse_command(text: str) -> tuple[str, ...]:
    import shlex  # noqa: PLC0415 - a daemon without checks does not load it

    with contextlib.suppress(ValueError):
        command = tuple(shlex.split(text))
        if command and command[0].startswith("/"):
            return command
    raise Invalid("begin the command with the full path of a program, and close its quotes")
