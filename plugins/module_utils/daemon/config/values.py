# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsers of single values. Each raises ``Invalid`` with a message for the operator."""

from __future__ import annotations

import re
from typing import Callable

from .diagnostics import escape_word, find_nearest, join_with_or
from .model import Failback

TRUE_WORDS = ("true", "on", "yes", "y", "1")
FALSE_WORDS = ("false", "off", "no", "n", "0")
FACILITIES = (
    "auth", "authpriv", "cron", "daemon", "ftp", "kern", "lpr", "mail", "news", "syslog", "user", "uucp",
    "local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7",
)  # fmt: skip

#: About 24 days. The C daemon keeps times in a signed 32-bit field of its messages (``dt``).
MAX_TIME_MS = 2**31 - 1

_TIME = re.compile(r"([0-9]+\.?[0-9]*|\.[0-9]+)(.*)", re.DOTALL)
_INTEGER = re.compile(r"[0-9]{1,10}")
_NODE_NAME = re.compile(r"[A-Za-z0-9_]([A-Za-z0-9._-]{0,63})")
_DEVICE = re.compile(r"[!-.0-~]{1,15}")
_VARIABLE = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")

Checker = Callable[[str], object]


class Invalid(ValueError):
    """A value that a checker rejects; ``nearest`` is what may have been meant."""

    def __init__(self, message: str, nearest: str | None = None) -> None:
        super().__init__(message)
        self.message = message
        self.nearest = nearest


def parse_time_ms(text: str) -> int:
    """Parse a time in whole milliseconds, rounded half up.

    No unit means seconds; a unit beginning with ``ms`` milliseconds; ``us`` or ``usec`` microseconds (any case).
    Everything else, ``s`` included, stops the C daemon too."""
    match = _TIME.fullmatch(text)
    if match is None or len(match.group(1)) > 20:
        raise Invalid(f"'{escape_word(text)}' is not a time: write seconds as '2' or '0.5', milliseconds as '200ms'")
    number = match.group(1)
    unit = match.group(2).lower()
    if unit == "":
        unit_us = 1_000_000
    elif unit.startswith("ms"):
        unit_us = 1000
    elif unit in ("us", "usec"):
        unit_us = 1
    else:
        guess = number if unit in ("s", "sec", "secs", "second", "seconds") else find_nearest(unit, ("ms", "us"))
        if guess in ("ms", "us"):
            guess = number + guess
        raise Invalid(f"'{escape_word(text)}' has an unknown unit: seconds have none, others are 'ms' and 'us'", guess)
    whole, _point, fraction = number.partition(".")
    value: int = (int(whole + fraction) * unit_us // 10 ** len(fraction) + 500) // 1000
    if value > MAX_TIME_MS:
        raise Invalid(f"'{escape_word(text)}' is too long: the maximum time is {MAX_TIME_MS} ms (24 days)")
    return value


def parse_positive_time_ms(text: str) -> int:
    """Parse a time greater than zero, in milliseconds."""
    value = parse_time_ms(text)
    if value <= 0:
        raise Invalid(f"'{escape_word(text)}' must be more than zero")
    return value


def parse_boolean(text: str) -> bool:
    """Parse a boolean word in any case."""
    folded = text.lower()
    if folded in TRUE_WORDS:
        return True
    if folded in FALSE_WORDS:
        return False
    raise Invalid(
        f"'{escape_word(text)}' is neither yes (true, on, yes, y, 1) nor no (false, off, no, n, 0)",
        find_nearest(text, TRUE_WORDS + FALSE_WORDS),
    )


def make_integer_parser(low: int, high: int, unit: str = "") -> Callable[[str], int]:
    """Return a checker of whole numbers from ``low`` to ``high``."""

    def check(text: str) -> int:
        if _INTEGER.fullmatch(text) is None:
            raise Invalid(f"'{escape_word(text)}' is not a whole number{unit}")
        value = int(text)
        if not low <= value <= high:
            raise Invalid(f"'{escape_word(text)}' is out of range: {low} to {high}{unit}")
        return value

    return check


def parse_debug_level(text: str) -> int:
    """0 to 255. Like the C daemon's ``atoi``, the digits at the beginning count (``1x`` is 1, ``x`` is 0)."""
    digits = re.match(r"[0-9]*", text)
    return make_integer_parser(0, 255)((digits.group() if digits else "") or "0")


def make_choice_parser(*words: str) -> Callable[[str], str]:
    """Return a checker that accepts exactly these words."""

    def check(text: str) -> str:
        if text not in words:
            raise Invalid(f"'{escape_word(text)}' is not one of {join_with_or(words)}", find_nearest(text, words))
        return text

    return check


def parse_failback(text: str) -> Failback:
    """Parse ``auto_failback``: on, off (any boolean word) or legacy."""
    if text.lower() == "legacy":
        return Failback.LEGACY
    try:
        return Failback.ON if parse_boolean(text) else Failback.OFF
    except Invalid:
        words = ("on", "off", "legacy")
        raise Invalid(f"'{escape_word(text)}' is not one of {join_with_or(words)}", find_nearest(text, words)) from None


def parse_autojoin(text: str) -> str:
    """Only ``none``: with resources in haresources every node must be written down."""
    mode = make_choice_parser("none", "other", "any")(text)
    if mode != "none":
        raise Invalid(f"'autojoin {mode}' cannot be used with haresources: every node needs its node line", "none")
    return mode


def parse_crm(text: str) -> bool:
    """Parse ``crm``: a boolean, or one of three other words for on."""
    return text.lower() in ("respawn", "manual", "standby") or parse_boolean(text)


def parse_node_name(text: str) -> str:
    """Return a node name, folded to lower case."""
    if _NODE_NAME.fullmatch(text) is None:
        hint = "" if text.isascii() else "; a comment starts with '#'"
        bare = escape_word(text.strip("'\""))
        message = f"'{escape_word(text)}' is not a node name (letters, digits, '.', '-', '_'; at most 64){hint}"
        raise Invalid(message, bare if bare != escape_word(text) else None)
    return text.lower()


def parse_interface_name(text: str) -> str:
    """Return a network device name, as the kernel allows it (15 bytes, no slash, no blank)."""
    if _DEVICE.fullmatch(text) is None or text in (".", ".."):
        raise Invalid(f"'{escape_word(text)}' cannot be the name of a network interface")
    if "," in text:
        raise Invalid(f"'{escape_word(text)}' cannot be the name of a network interface: separate names by blanks")
    return text


def parse_absolute_path(text: str) -> str:
    """Return a path that starts at the root."""
    if not text.startswith("/"):
        raise Invalid(f"'{escape_word(text)}' is not an absolute path")
    return text


def parse_facility(text: str) -> str | None:
    """Return a syslog facility; ``none`` means no syslog."""
    if text.lower() == "none":
        return None
    if text.lower() in FACILITIES:
        return text.lower()
    raise Invalid(f"'{escape_word(text)}' is not a syslog facility", find_nearest(text, (*FACILITIES, "none")))


def parse_variable(text: str) -> tuple[str, str]:
    """Parse ``NAME=value``."""
    name, equals, value = text.partition("=")
    if not equals or _VARIABLE.fullmatch(name) is None:
        raise Invalid(f"'{escape_word(text)}' is not of the form NAME=value")
    return name, value


def keep_text(text: str) -> str:
    """Any word, kept as it is."""
    return text
