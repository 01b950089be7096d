# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directives of workers.properties with their types, for mod_jk 1.2.48 and newer.

mod_jk stops Apache for an unknown directive, and reads a wrong value as zero. The role reports both before a change.
Source: Apache Tomcat Connectors, reference of workers.properties.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from .....parsing.text import encode_text
from .....pipeline.errors import ValidationError, suggest

#: The role gives mod_jk this property. The status worker shows it, so the role sees which files Apache has loaded.
REVISION_PROPERTY = "steadfast.revision"
#: Returns a value in its usual spelling. Raises ValueError with the rule that the value breaks.
Parser = Callable[[str], str]


@dataclass(frozen=True)
class _Choice:
    """One of several words, or its first letter."""

    words: tuple[str, ...]

    def __call__(self, value: str) -> str:
        spellings = {spelling: word for word in self.words for spelling in (word.lower(), word[0].lower())}
        if value.lower() not in spellings:
            raise ValueError(f"the value must be one of {', '.join(self.words)}")
        return spellings[value.lower()]


@dataclass(frozen=True)
class _Number:
    """A whole number. The suffixes k and M multiply it by 1024 and by 1024 * 1024."""

    lowest: int
    highest: int = 2**31 - 1

    def __call__(self, value: str) -> str:
        match = re.fullmatch(r"(-?\d+)([km]?)", value.strip().lower())
        if match is None:
            raise ValueError("the value must be a whole number")
        number = int(match[1]) * {"": 1, "k": 1024, "m": 1024 * 1024}[match[2]]
        if not self.lowest <= number <= self.highest:
            raise ValueError(f"the value must be from {self.lowest} to {self.highest}")
        return str(number)


def _parse_boolean(value: str) -> str:
    if value.strip().lower() in ("true", "t", "yes", "y", "on", "1"):
        return "true"
    if value.strip().lower() in ("false", "f", "no", "n", "off", "0"):
        return "false"
    raise ValueError("the value must be true or false")


def parse_text(value: str) -> str:
    """Return a value that mod_jk reads as it is written. Raises ValueError."""
    if not value.strip() or re.search(r"[\x00-\x1f\x7f]", value):
        raise ValueError("the value must be one line of text")
    if value != value.strip() or "#" in value or "$(" in value:
        raise ValueError("the value must have no #, no $( and no white space at its ends (mod_jk would change it)")
    return value


def _parse_short_text(value: str) -> str:
    """Return a text of at most 60 bytes. Raises ValueError for a longer one, with which mod_jk would end Apache."""
    if len(encode_text(parse_text(value))) > 60:
        raise ValueError("the value must have at most 60 characters")
    return value


def _parse_route(value: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9_.-]+", _parse_short_text(value)):
        raise ValueError("the value must have letters, digits, dots, - and _ only")
    return value


def _parse_host(value: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9_.:%-]+", _parse_short_text(value)):
        raise ValueError("the value must be a host name or an address")
    return value


def split_list(value: str) -> list[str]:
    """Return the entries of a list, which commas or white space separate."""
    return [entry for entry in re.split(r"[,\s]+", value) if entry]


def _parse_list(value: str) -> str:
    entries = [parse_text(entry) for entry in split_list(value)]
    if not entries:
        raise ValueError("the value must be a list of words")
    # A member that a balancer has twice ends Apache.
    return ",".join(dict.fromkeys(entries))


def _parse_mounts(value: str) -> str:
    paths = _parse_list(value)
    if any(not re.fullmatch(r"!?/\S*", path) for path in paths.split(",")):
        raise ValueError("the value must be a list of paths, which begin with /")
    return paths


def _parse_ping_mode(value: str) -> str:
    letters = value.strip().upper()
    if not letters or set(letters) - set("ACPI"):
        raise ValueError("the value must have letters of A (all), C (after connect), P (before each request), I (idle)")
    return letters


MEMBER: Mapping[str, Parser] = {
    "host": _parse_host,
    "port": _Number(1, 65535),
    "source": _parse_host,
    "secret": parse_text,
    "socket_timeout": _Number(0),
    "socket_connect_timeout": _Number(0),
    "socket_keepalive": _parse_boolean,
    "socket_buffer": _Number(0),
    "ping_mode": _parse_ping_mode,
    "ping_timeout": _Number(1),
    "connection_ping_interval": _Number(0),
    "connection_pool_size": _Number(1),
    "connection_pool_minsize": _Number(0),
    "connection_pool_timeout": _Number(0),
    "connection_acquire_timeout": _Number(0),
    "connect_timeout": _Number(0),
    "prepost_timeout": _Number(0),
    "reply_timeout": _Number(0),
    "retries": _Number(1),
    "retry_interval": _Number(1),
    "recovery_options": _Number(0, 31),
    "fail_on_status": _parse_list,
    "max_packet_size": _Number(8192, 65536),
    "busy_limit": _Number(0),
    "prefer_ipv6": _parse_boolean,
    "lbfactor": _Number(1),
    "activation": _Choice(("active", "disabled", "stopped")),
    "route": _parse_route,
    "distance": _Number(0),
    "domain": _parse_short_text,
    "redirect": _parse_short_text,
    "mount": _parse_mounts,
}
BALANCER: Mapping[str, Parser] = {
    "balance_workers": _parse_list,
    "mount": _parse_mounts,
    "sticky_session": _parse_boolean,
    "sticky_session_force": _parse_boolean,
    "method": _Choice(("Request", "Session", "Next", "Traffic", "Busyness")),
    "lock": _Choice(("Optimistic", "Pessimistic")),
    "retries": _Number(1),
    "retry_interval": _Number(1),
    "lb_retries": _Number(1),
    "recover_time": _Number(1),
    "error_escalation_time": _Number(0),
    "max_reply_timeouts": _Number(0),
    "session_cookie": _parse_short_text,
    "session_path": _parse_short_text,
    "set_session_cookie": _parse_boolean,
    "session_cookie_path": _parse_short_text,
    "secret": parse_text,
}
STATUS: Mapping[str, Parser] = {
    "read_only": _parse_boolean,
    "user": _parse_list,
    "user_case_insensitive": _parse_boolean,
    "css": parse_text,
    "good": _parse_list,
    "bad": _parse_list,
    "prefix": parse_text,
    "ns": parse_text,
    "xmlns": parse_text,
    "doctype": parse_text,
}
DIRECTIVES: Mapping[str, Mapping[str, Parser]] = {"ajp13": MEMBER, "lb": BALANCER, "status": STATUS}
#: Former names -> the present ones. ``disabled`` and ``stopped`` were true or false.
RENAMED: Mapping[str, str] = {
    "balanced_workers": "balance_workers",
    "cachesize": "connection_pool_size",
    "cache_timeout": "connection_pool_timeout",
    "recycle_timeout": "connection_pool_timeout",
    "jvm_route": "route",
    "disabled": "activation",
    "stopped": "activation",
}
#: mod_jk accepts these, but they belong to features that it no longer has.
REMOVED = frozenset(
    "local_worker local_worker_only sysprops cmd_line stdout stderr class_path bridge mx ms jvm_lib ld_path native_lib "
    "secretkey".split()
)
#: All that mod_jk accepts as the last part of a name that starts with ``worker.``.
SUPPORTED = frozenset({*MEMBER, *BALANCER, *STATUS, *RENAMED, *REMOVED, "type", "reference", "list", "maintain"})
_LISTS = ("balance_workers", "fail_on_status", "mount", "user", "good", "bad", "list")
#: Of these and of variables, mod_jk joins two values with a star, which is hardly ever meant.
_JOINED_WITH_STAR = ("balanced_workers", "distance", "maintain", "secretkey")


def get_separator(key: str) -> str:
    """Return what mod_jk puts between the values of a name that is set twice, or '' if the last value wins."""
    prefix, _dot, directive = key.rpartition(".")
    if prefix and directive in _LISTS:
        return ","
    if prefix and directive in SUPPORTED and directive not in _JOINED_WITH_STAR:
        return ""
    return ":" if key.endswith("_path") else "*"


def explain_no_effect(worker_type: str, key: str) -> str:
    """Return why a directive has no effect on a worker of this type, or ''."""
    directive = RENAMED.get(key, key)
    if directive in DIRECTIVES[worker_type]:
        return ""
    if directive in REMOVED:
        return f"{key} does nothing any more. Remove it"
    if directive in ("list", "maintain"):
        return f"{key} belongs to the whole file, not to one worker"
    other_types = [other for other, directives in DIRECTIVES.items() if directive in directives]
    if other_types:
        return (
            f"a worker of type {worker_type} has no {key!r}; it belongs to workers of type {' or '.join(other_types)}"
        )
    return f"a worker of type {worker_type} has no {suggest(key, DIRECTIVES[worker_type])}"


def parse_value(where: str, worker_type: str, key: str, value: str, is_strict: bool) -> str:
    """Return the value for the present name of a directive, in its usual spelling. Raises ValidationError.

    Unless ``is_strict``, only the first letter of a word counts, as in mod_jk.
    """
    is_switch = key in ("disabled", "stopped")
    parse = _parse_boolean if is_switch else DIRECTIVES[worker_type][RENAMED.get(key, key)]
    is_word = isinstance(parse, _Choice) or (parse is _parse_boolean and value[:1].lower() in "tfyn")
    try:
        parsed = parse(value[:1] if is_word and not is_strict else value)
    except ValueError as error:
        value_suffix = "" if key == "secret" else f", not {value!r}"
        raise ValidationError(f"{where}: {key}: {error}{value_suffix}") from None
    if is_switch:
        return key if parsed == "true" else "active"
    return parsed


def get_number(directives: Mapping[str, str], name: str) -> int:
    """Return a directive as a number; 0 if it is not set, or comes from Apache's environment."""
    value = directives.get(name, "")
    return int(value) if value.isdecimal() else 0
