# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Media and ping nodes of ha.cf: words after the directive's name become links.

Rules of Linux-HA heartbeat 3.0.6, as measured. Words beyond those that a medium needs are ignored, with a warning.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Sequence
from typing import Callable

from . import values
from .diagnostics import Findings, escape_word
from .model import Bcast, Mcast, Medium, PingNode, Serial, Ucast
from .text import Word
from .values import Invalid

_HOST_NAME = re.compile(r"(?=.{1,253}\Z)[A-Za-z0-9_]([A-Za-z0-9_-]*)(\.[A-Za-z0-9_][A-Za-z0-9_-]*)*\.?")
_NUMERIC = re.compile(r"[0-9.]+")


def parse_address_or_name(text: str) -> tuple[str, bool]:
    """Parse an IPv4 address or a host name. Return it, and whether it is a name. Raises ``Invalid``."""
    host, colon, port = text.rpartition(":")
    if colon and port.isdigit() and _NUMERIC.fullmatch(host):
        raise Invalid(f"'{escape_word(text)}': the port has a line of its own, before this one: udpport {port}", host)
    if ":" in text:
        raise Invalid(f"'{escape_word(text)}' is not an IPv4 address (ucast6 and ping6 take IPv6 addresses)")
    try:
        address = ipaddress.IPv4Address(text)
    except ValueError:
        if _NUMERIC.fullmatch(text) or _HOST_NAME.fullmatch(text) is None:
            raise Invalid(f"'{escape_word(text)}' is neither an IPv4 address nor a host name") from None
        return text, True
    if address.is_multicast or address.is_unspecified or int(address) == 0xFFFFFFFF:
        raise Invalid(f"'{escape_word(text)}' is not the address of one host")
    return str(address), False


def parse_ipv6_address(text: str, device: str | None = None) -> str:
    """Parse the IPv6 address of a host. Raises ``Invalid``.

    A link-local address needs an interface: ``device``, or the name after ``%``.
    """
    plain, _percent, scope = text.partition("%")
    try:
        address = ipaddress.IPv6Address(plain)
    except ValueError:
        raise Invalid(f"'{escape_word(text)}' is not an IPv6 address; names are not looked up here") from None
    if address.is_multicast or address.is_unspecified:
        raise Invalid(f"'{escape_word(text)}' is not the address of one host")
    if device is None:
        if address.is_link_local and not scope:
            raise Invalid(f"'{escape_word(text)}' needs its interface: {address}%eth0")
        return f"{address}%{scope}" if address.is_link_local else str(address)
    if scope not in ("", device):
        raise Invalid(f"'{escape_word(text)}' names another interface than '{escape_word(device)}' before it")
    return str(address)


def parse_or_report(findings: Findings, word: Word, check: Callable[[str], object]) -> object | None:
    """Return ``check(word.text)``. If the value is invalid, report that and return None."""
    try:
        return check(word.text)
    except Invalid as problem:
        findings.error(word, problem.message, problem.nearest)
        return None


def parse_bcast(findings: Findings, words: Sequence[Word], port: int) -> list[Medium]:
    """Parse ``bcast DEVICE...``."""
    media: list[Medium] = []
    for word in words:
        if parse_or_report(findings, word, values.parse_interface_name) is not None:
            findings.record_position(("device", word.text), word)
            media.append(Bcast(word.text, port))
    return media


def parse_serial(findings: Findings, words: Sequence[Word], baud: int) -> list[Serial]:
    """Parse ``serial DEVICE...``."""
    serials = []
    for word in words:
        if parse_or_report(findings, word, values.parse_absolute_path) is not None:
            findings.record_position(("serial", word.text), word)
            serials.append(Serial(word.text, baud))
    return serials


def parse_ucast(findings: Findings, name: Word, words: Sequence[Word], port: int) -> list[Medium]:
    """Parse ``ucast DEVICE ADDRESS`` or ``ucast6 DEVICE ADDRESS``."""
    first = escape_word(words[0].text)
    is_ipv6 = name.text == "ucast6"
    if _NUMERIC.fullmatch(words[0].text) or ":" in words[0].text:
        findings.error(words[0], f"the interface comes before the address: {name.text} eth0 {first}")
        return []
    if len(words) < 2:
        example = "fd00::2" if is_ipv6 else "10.0.0.2"
        findings.error(
            words[0], f"{name.text} needs the peer's address after the interface: {name.text} {first} {example}"
        )
        return []
    device = parse_or_report(findings, words[0], values.parse_interface_name)
    if is_ipv6:
        address = parse_or_report(findings, words[1], lambda text: parse_ipv6_address(text, words[0].text))
        host = None if address is None else str(address)
    else:
        host = _parse_host(findings, words[1], "when the daemon starts")
    _warn_of_extra_words(findings, name, words[2:], "the interface and the address")
    if device is None or host is None:
        return []
    findings.record_position(("device", words[0].text), words[0])
    findings.record_position(("ucast", host), words[1])
    return [Ucast(words[0].text, host, port)]


def parse_mcast(findings: Findings, name: Word, words: Sequence[Word]) -> list[Medium]:
    """Parse ``mcast DEVICE GROUP PORT TTL LOOP`` or ``mcast6 DEVICE GROUP PORT HOPS LOOP``."""
    is_ipv6 = name.text == "mcast6"
    if len(words) < 5:
        missing = ", ".join(("interface", "group", "port", "hops" if is_ipv6 else "ttl", "loop")[len(words) :])
        example = f"{name.text} eth0 {'ff12::1:2:3:4' if is_ipv6 else '225.0.0.1'} 694 1 0"
        findings.error(words[-1], f"{name.text} needs five words, as in '{example}'; missing: {missing}")
        return []
    checks: tuple[Callable[[str], object], ...] = (
        values.parse_interface_name,
        _parse_multicast_group6 if is_ipv6 else _parse_multicast_group,
        values.make_integer_parser(1, 65535, " (a UDP port)"),
        values.make_integer_parser(0, 4, " (the ttl)"),
        values.make_integer_parser(0, 1, " (loop)"),
    )
    parsed_values = [parse_or_report(findings, word, check) for word, check in zip(words, checks)]
    _warn_of_extra_words(findings, name, words[5:], "the loop flag")
    device, group, port, ttl, loop = parsed_values
    if device is None or not isinstance(group, str):
        return []
    if not isinstance(port, int) or not isinstance(ttl, int) or not isinstance(loop, int):
        return []
    findings.record_position(("device", words[0].text), words[0])
    return [Mcast(words[0].text, group, port, ttl, loop == 1)]


def parse_ping(findings: Findings, words: Sequence[Word], known: dict[str, Word]) -> list[PingNode]:
    """Parse ``ping HOST...``; ``known`` holds the ping nodes so far and is added to."""
    pings: list[PingNode] = []
    for word in words:
        host = _parse_host(findings, word, "when the daemon starts")
        if host is not None and _register_ping(findings, host, word, known):
            pings.append(PingNode(host, (host,), "ping"))
    return pings


def parse_ping6(findings: Findings, words: Sequence[Word], known: dict[str, Word]) -> list[PingNode]:
    """Parse ``ping6 ADDRESS...``; ``known`` as with ``parse_ping``."""
    pings: list[PingNode] = []
    for word in words:
        host = parse_or_report(findings, word, parse_ipv6_address)
        if host is not None and _register_ping(findings, str(host), word, known):
            pings.append(PingNode(str(host), (str(host),), "ping6"))
    return pings


def parse_ping_group(findings: Findings, words: Sequence[Word], known: dict[str, Word]) -> list[PingNode]:
    """Parse ``ping_group NAME HOST...``."""
    if len(words) < 2:
        findings.error(
            words[0],
            f"ping_group needs hosts after its name: ping_group {escape_word(words[0].text)} 10.0.0.1 10.0.0.2",
        )
        return []
    hosts = [_parse_host(findings, word, "when the daemon starts") for word in words[1:]]
    name = parse_or_report(findings, words[0], values.parse_node_name)
    if not isinstance(name, str) or None in hosts or not _register_ping(findings, name, words[0], known):
        return []
    return [PingNode(name, tuple(host for host in hosts if host is not None), "ping_group")]


def _parse_host(findings: Findings, word: Word, when: str) -> str | None:
    try:
        host, is_name = parse_address_or_name(word.text)
    except Invalid as problem:
        findings.error(word, problem.message, problem.nearest)
        return None
    if is_name:
        findings.warning(
            word, f"the name '{escape_word(word.text)}' is looked up {when}; an address does not depend on DNS"
        )
    return host


def _register_ping(findings: Findings, name: str, word: Word, known: dict[str, Word]) -> bool:
    """Add a ping node to ``known``. Warn and return False if it is there already."""
    if name in known:
        findings.warning(
            word, f"ping node '{escape_word(name)}' is already there (line {known[name].line}); it counts once"
        )
        return False
    known[name] = word
    return True


def _warn_of_extra_words(findings: Findings, name: Word, words: Sequence[Word], after: str) -> None:
    if words:
        findings.warning(
            words[0],
            f"'{escape_word(words[0].text)}' is ignored: "
            f"{name.text} takes nothing after {after} (a comment starts with '#')",
        )


def _parse_multicast_group(text: str) -> str:
    try:
        group = ipaddress.IPv4Address(text)
    except ValueError:
        raise Invalid(f"'{escape_word(text)}' is not an IPv4 multicast group") from None
    if not group.is_multicast:
        raise Invalid(f"'{escape_word(text)}' is not a multicast group: those are 224.0.0.0 to 239.255.255.255")
    return str(group)


def _parse_multicast_group6(text: str) -> str:
    try:
        group = ipaddress.IPv6Address(text)
    except ValueError:
        raise Invalid(f"'{escape_word(text)}' is not an IPv6 multicast group") from None
    if not group.is_multicast or int(group) >> 112 & 0xF <= 1:  # scope 0 is reserved, 1 stays inside the machine
        raise Invalid(f"'{escape_word(text)}' is not a multicast group that reaches other nodes: use one of ff12::/16")
    return str(group)
