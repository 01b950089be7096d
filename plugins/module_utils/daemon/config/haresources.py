# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""haresources: one group of resources per line, and the node that prefers to hold it.

Rules of Linux-HA heartbeat 3.0.6, as measured: ``#`` starts a comment anywhere, a line ending in ``\\`` continues on
the next, the first word must be a configured node, the first resource is the group's key and unique in the file.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from . import addresses
from .diagnostics import Diagnostic, Findings, Position, PositionKey, escape_word, find_nearest_node, join_with_and
from .model import Address, Group, Resource, Service
from .text import LOOKALIKES, PASTED_COMMENT, Line, Word, split_lines
from .values import Invalid

#: Scripts that stand for an address which the daemon configures itself.
ADDRESS_AGENTS = ("IPaddr", "IPaddr2", "IPv6addr")
#: Begins the key of a group that has nothing but a ``cloud_address`` in ha.cf. It is no resource.
CLOUD_PREFIX = "CloudAddress::"
#: A status message carries the state of all groups. More groups do not fit while all of them move.
MAX_GROUPS = 8000
#: Agents of the resource-agents package that resemble them and are something else.
_OTHER_AGENTS = ("IPsrcaddr", "SendArp")
_NEARLY_AN_ADDRESS = re.compile(r"[0-9]+\.[0-9]+\.")


@dataclass(frozen=True)
class HaResources:
    """What haresources says; ``groups`` holds what could be understood, also after errors."""

    groups: tuple[Group, ...]
    diagnostics: tuple[Diagnostic, ...]
    positions: dict[PositionKey, Position]
    failed: bool


@dataclass
class _Seen:
    keys: dict[str, Word] = field(default_factory=dict)
    ips: dict[str, Word] = field(default_factory=dict)
    services: dict[str, Word] = field(default_factory=dict)
    #: link-local address -> the interface of its first word
    links: dict[str, str | None] = field(default_factory=dict)


def parse_haresources(text: str, nodes: Sequence[str], *, file: str = "haresources") -> HaResources:
    """Parse haresources; never raises, whatever the text. ``nodes``: the names of ha.cf in lower case; when there are
    none (ha.cf is broken), names are not checked."""
    findings = Findings(file)
    if not findings.check_readable(text):
        return HaResources((), findings.list_sorted(), {}, failed=True)
    seen = _Seen()
    groups: list[Group] = []
    for words in _join_continued_lines(text, findings):
        if len(groups) == MAX_GROUPS:
            message = (
                f"more than {MAX_GROUPS} groups do not fit into one heartbeat message: write several "
                "addresses into one line, they move together then"
            )
            findings.error(words[0], message, quote=False)
            break
        group = _parse_group(words, nodes, findings, seen)
        if group is not None:
            groups.append(group)
    return HaResources(tuple(groups), findings.list_sorted(), findings.positions, findings.failed)


def _join_continued_lines(text: str, findings: Findings) -> list[list[Word]]:
    """Return the words of each line. A line that ends in a backslash is joined with the next one."""
    joined: list[list[Word]] = []
    physical = text.split("\n")
    #: the backslash at the end of the previous line
    continuation: Word | None = None
    for line in split_lines(text):
        for lookalike in line.lookalikes:
            meant, character = LOOKALIKES[lookalike.text]
            wanted = "a '#'" if meant == "#" else "a blank"
            findings.error(lookalike, f"{character} only looks like {wanted}; type {wanted}", quote=False)
        words, comment = _cut_pasted_comment(line)
        if continuation is not None and line.number != continuation.line + 1:
            _warn_of_missing_line(continuation, findings)
            continuation = None
        if comment is not None and (words or continuation is not None):
            findings.warning(comment, PASTED_COMMENT, "#")
        elif comment is not None:
            findings.error(
                comment, f"'{escape_word(comment.text)}': '//' does not start a line, '#' starts a comment", "#"
            )
        if continuation is None:
            joined.append([])
        continuation = _take_backslash(words)
        if continuation is not None and not physical[line.number - 1].rstrip("\r").endswith("\\"):
            message = "the C daemon only continues a line when '\\' is its very last character"
            findings.warning(continuation, message, quote=False)
        joined[-1].extend(words)
    if continuation is not None:
        _warn_of_missing_line(continuation, findings)
    return [words for words in joined if words]


def _take_backslash(words: list[Word]) -> Word | None:
    if not words or not words[-1].text.endswith("\\"):
        return None
    last = words.pop()
    if len(last.text) > 1:
        words.append(Word(last.text[:-1], last.line, last.column))
    return Word("\\", last.line, last.column + len(last.text) - 1)


def _warn_of_missing_line(continuation: Word, findings: Findings) -> None:
    findings.warning(continuation, "'\\' continues the line, but no line follows", quote=False)


def _cut_pasted_comment(line: Line) -> tuple[list[Word], Word | None]:
    words = line.words()
    for index, word in enumerate(words):
        if word.text.startswith("//"):
            return words[:index], word
    return words, None


def _parse_group(words: list[Word], nodes: Sequence[str], findings: Findings, seen: _Seen) -> Group | None:
    node = words[0]
    preferred = node.text.lower()
    if nodes and preferred not in nodes:
        if addresses.looks_like_address(node.text) or "::" in node.text:
            hint = "a line begins with the name of the node that prefers the group"
        else:
            hint = f"the nodes of ha.cf are {join_with_and(nodes)}"
        findings.error(node, f"bad node name '{escape_word(node.text)}': {hint}", find_nearest_node(preferred, nodes))
    if len(words) < 2:
        findings.error(node, f"the group of '{escape_word(node.text)}' has no resource")
        return None
    key = words[1]
    if key.text in seen.keys:
        first = seen.keys[key.text].line
        findings.error(
            key,
            f"the group '{escape_word(key.text)}' is already defined in line {first}: "
            "a line's first resource must be unique",
        )
    repeated = key.text in seen.keys
    seen.keys.setdefault(key.text, key)
    if len(words) == 2 and key.text.startswith(CLOUD_PREFIX):
        findings.record_position(("resource", key.text, key.text), key)
        return Group(key.text, preferred, ())
    resources: list[Resource] = []
    for word in words[1:]:
        try:
            resource = _add_zone(_parse_resource(word, findings), seen)
        except Invalid as problem:
            findings.error(word, problem.message, problem.nearest)
            continue
        resources.append(resource)
        findings.record_position(("resource", key.text, word.text), word)
        if not repeated:
            _check_duplicate(resource, word, findings, seen)
    return Group(key.text, preferred, tuple(resources)) if resources else None


def _add_zone(resource: Resource, seen: _Seen) -> Resource:
    """The same link-local address on another interface is another VIP. The first one keeps its plain name, so that
    nodes recognize it whatever they call the interface."""
    if not isinstance(resource, Address) or not addresses.is_link_local(resource.ip):
        return resource
    first_device = seen.links.setdefault(resource.ip, resource.device)
    if None in (first_device, resource.device) or first_device == resource.device:
        return resource
    return replace(resource, ip=f"{resource.ip}%{resource.device}")


def _check_duplicate(resource: Resource, word: Word, findings: Findings, seen: _Seen) -> None:
    """Report what occurs twice: an address would be held twice, a service be stopped under the other group."""
    if isinstance(resource, Address):
        first = seen.ips.setdefault(resource.ip, word)
        if first is not word:
            findings.error(word, f"the address {resource.ip} is already in line {first.line}: one VIP, one group")
        return
    first = seen.services.setdefault(word.text, word)
    if first is not word:
        message = (
            f"'{escape_word(word.text)}' is already in line {first.line}: if one group stops it, the other loses it too"
        )
        findings.warning(word, message)


def _parse_resource(word: Word, findings: Findings) -> Resource:
    text = word.text
    if text[0] in "'\"":
        raise Invalid(f"{escape_word(text)}: haresources does not support quotes", escape_word(text.strip("'\"")))
    if addresses.looks_like_address(text):
        return _parse_vip(text, "IPaddr", word, findings)
    name, separator, rest = text.partition("::")
    if name in ADDRESS_AGENTS:
        if not rest:
            raise Invalid(f"{name} needs an address: {name}::10.0.0.9/24/eth0")
        if "=" in rest:
            raise Invalid(f"'{escape_word(rest)}': write the arguments without names: {name}::10.0.0.9/24/eth0")
        return _parse_vip(rest, name, word, findings)
    if _NEARLY_AN_ADDRESS.match(text):
        raise Invalid(f"'{escape_word(text)}' is not an IP address: each one is a word of its own, as 10.0.0.9/24/eth0")
    _refuse_misspelt_address(name, separator, rest)
    if not name or name.startswith("-") or "/" in name or name in (".", "..") or not name.isprintable():
        raise Invalid(f"'{escape_word(name)}' is not the name of a script, a systemd unit or an agent")
    if not text.isascii():
        raise Invalid(f"'{escape_word(text)}' is not a resource (a comment starts with '#')")
    if ":" in name and not name.startswith(("ocf:", "lsb:", "systemd:")):
        similar = name.replace(":", "::", 1)
        raise Invalid(f"'{escape_word(text)}': arguments are separated by two colons", escape_word(similar))
    if name.startswith("ocf:") and len([part for part in name.split(":") if part]) != 3:
        raise Invalid(
            f"'{escape_word(name)}' is not an OCF agent: ocf:PROVIDER:TYPE", "ocf:heartbeat:" + name.rsplit(":", 1)[-1]
        )
    return Service(name, tuple(rest.split("::")) if separator else (), text)


def _refuse_misspelt_address(name: str, separator: str, rest: str) -> None:
    head = name.split(":", 1)[0]
    for agent in ADDRESS_AGENTS:
        if name == head and head.casefold() == agent.casefold():
            raise Invalid(f"'{escape_word(name)}' is not '{agent}': names are case-sensitive", agent)
        if name != head and head == agent:
            raise Invalid(
                f"'{escape_word(name)}': the address follows {agent} after two colons",
                f"{agent}::{name[len(head) + 1 :]}",
            )
    if separator and head not in _OTHER_AGENTS and addresses.looks_like_address(rest):
        similar = difflib.get_close_matches(head[:40], ADDRESS_AGENTS, n=1, cutoff=0.9)
        if similar:
            raise Invalid(f"unknown script '{escape_word(name)}' with an address", similar[0])


def _parse_vip(spec: str, agent: str, word: Word, findings: Findings) -> Address:
    address = addresses.parse_address(spec, agent, word.text)
    for warning in addresses.list_address_warnings(address, spec):
        findings.warning(word, warning)
    return address
