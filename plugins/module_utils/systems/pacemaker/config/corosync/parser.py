# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses corosync.conf(5) into the keys that corosync 3 shows with ``corosync-cmapctl``."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from .....parsing.budget import check_depth, check_key_length
from .....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, check_text

#: key, such as ``nodelist.node.0.ring0_addr`` -> value
Keys = Mapping[str, str]
MAX_LINKS = 8
#: The options of an ``interface`` section that corosync stores under the link's number. It ignores all others.
LINK_OPTIONS = frozenset(
    "bindnetaddr mcastaddr broadcast mcastport ttl knet_link_priority knet_ping_interval knet_ping_timeout "
    "knet_ping_precision knet_pong_count knet_transport".split()
)
_BLANKS = " \t"
_NODE_KEY = re.compile(r"nodelist\.node\.(\d+)\.(.+)")


class ParseError(Exception):
    """A line that corosync would refuse."""

    def __init__(self, line: int, message: str) -> None:
        super().__init__(message)
        self.line = line


class Option(NamedTuple):
    """A line ``name: value``."""

    name: str
    value: str
    line: int


@dataclass
class Section:
    """A block ``name { ... }``. The root has no name."""

    name: str
    line: int
    children: list[Option | Section] = field(default_factory=list)

    @property
    def options(self) -> dict[str, Option]:
        """The options directly in this section. Of two with the same name, the last one counts."""
        return {child.name: child for child in self.children if isinstance(child, Option)}

    def get(self, name: str, default: str = "") -> str:
        """Return the value of an option."""
        option = self.options.get(name)
        return option.value if option else default

    def find_sections(self, *path: str) -> list[Section]:
        """Return all sections at a path below this one, such as ``("totem", "interface")``."""
        if not path:
            return [self]
        children = [child for child in self.children if isinstance(child, Section) and child.name == path[0]]
        return [section for child in children for section in child.find_sections(*path[1:])]


class CorosyncNode(NamedTuple):
    """A node of the nodelist."""

    name: str
    #: link -> address
    addresses: Mapping[int, str]
    votes: int = 1
    #: its place in the nodelist, from 0
    position: int = 0


@dataclass
class Config:
    """A parsed corosync.conf."""

    root: Section
    keys: dict[str, str] = field(default_factory=dict)
    #: key -> the line that has set it
    lines: dict[str, int] = field(default_factory=dict)

    def find_line(self, prefix: str) -> int:
        """Return the line of a key, or the first line of the keys that start like this; 0 if there is none."""
        lines = (line for key, line in self.lines.items() if key.startswith(prefix))
        return self.lines.get(prefix) or min(lines, default=0)


def parse_config(text: str) -> Config:
    """Parse the text of a corosync.conf. Raises ParseError. No message shows a value, which may be a secret."""
    if text.startswith(BYTE_ORDER_MARK):
        raise ParseError(1, HAS_BYTE_ORDER_MARK)
    try:
        check_text(text)
        config = Config(_parse_sections(text))
    except TextError as error:
        raise ParseError(error.line, str(error)) from None
    _collect_keys(config, config.root, "")
    return config


def _parse_sections(text: str) -> Section:
    """Return the tree of sections and options of a corosync.conf. Raises ParseError and TextError."""
    stack = [Section("", 0)]
    for number, raw_line in enumerate(text.split("\n"), start=1):
        line = raw_line.removesuffix("\r").strip(_BLANKS)
        if not line or line.startswith("#"):
            continue
        # A comment needs a line of its own. Behind a value, '#' is a part of the value.
        if line.endswith("{"):
            section = Section(line[:-1].rstrip(f"{_BLANKS}:"), number)
            if not section.name:
                raise ParseError(number, "the name of the section must be on the same line as '{'")
            check_depth(len(stack), "sections", number)
            check_key_length(sum(len(entry.name) + 1 for entry in (*stack[1:], section)), number)
            stack[-1].children.append(section)
            stack.append(section)
        elif re.match(r"[^{:]*:", line):
            name, value = line.split(":", 1)
            stack[-1].children.append(Option(name.rstrip(_BLANKS), value.lstrip(_BLANKS), number))
        elif line != "}":
            raise ParseError(number, "expected 'name: value', 'name {' or '}', each on a line of its own")
        elif len(stack) == 1:
            raise ParseError(number, "'}' closes no section. Remove it")
        else:
            stack.pop()
    if len(stack) > 1:
        raise ParseError(stack[-1].line, f"the section {stack[-1].name} is not closed. Add '}}'")
    return stack[0]


def _collect_keys(config: Config, section: Section, prefix: str) -> None:
    """Add all options below a section to ``config``, under dotted keys such as ``totem.token``."""
    # corosync counts the nodes of each nodelist section from 0, so a second section overwrites the first
    node_count = 0
    for child in section.children:
        path = prefix + child.name
        if isinstance(child, Option):
            config.keys[path] = child.value
            config.lines[path] = child.line
        elif path == "nodelist.node":
            _collect_keys(config, child, f"{path}.{node_count}.")
            node_count += 1
        elif path == "totem.interface":
            _collect_interface(config, child)
        elif path in ("logging.logger_subsys", "logging.logging_daemon"):
            names = [child.get("name") if path.endswith("daemon") else "", child.get("subsys")]
            _collect_keys(config, child, ".".join([path, *filter(None, names), ""]))
        else:
            _collect_keys(config, child, f"{path}.")


def _collect_interface(config: Config, section: Section) -> None:
    """Add the options of an interface section to ``config``, under the number of its link."""
    link = get_effective_link(section)
    for name, option in section.options.items():
        if name != "linknumber":
            key = f"totem.interface.{link}.{name}" if name in LINK_OPTIONS else f"totem.interface.{name}"
            config.keys[key] = option.value
            config.lines[key] = option.line
    members = [child for member in section.find_sections("member") for child in member.children]
    for index, address in enumerate(member for member in members if isinstance(member, Option)):
        key = f"totem.interface.{link}.member.{index}"
        config.keys[key] = address.value
        config.lines[key] = address.line


def get_effective_link(interface: Section) -> int:
    """Return the link to which corosync 3 applies an interface section. It ignores ``ringnumber``."""
    return parse_number(interface.get("linknumber")) or 0


def get_declared_link(interface: Section) -> int:
    """Return the link that an interface section is meant for: ``linknumber``, or ``ringnumber`` of corosync 2."""
    return parse_number(interface.get("linknumber") or interface.get("ringnumber")) or 0


def parse_number(text: Optional[str]) -> Optional[int]:
    """Return a decimal number, or None if the text is not one."""
    return int(text) if text and re.fullmatch(r"[+-]?[0-9]+", text) else None


def get_number(keys: Keys, key: str, default: int = 0) -> int:
    """Return the value of a numeric key, or the default if it is not set or invalid."""
    number = parse_number(keys.get(key))
    return default if number is None else number


def get_link_port(keys: Keys, link: int) -> int:
    """Return the port on which corosync listens for a link."""
    return get_number(keys, f"totem.interface.{link}.mcastport", 5405 + link)


def list_nodes(keys: Keys) -> list[tuple[Optional[int], CorosyncNode]]:
    """Return the nodelist as (id, node). The id is None if only a running corosync can tell it."""
    options_by_position: dict[int, dict[str, str]] = {}
    for key, value in keys.items():
        if match := _NODE_KEY.fullmatch(key):
            options_by_position.setdefault(int(match[1]), {})[match[2]] = value
    nodes = []
    for position, options in sorted(options_by_position.items()):
        addresses = {
            int(match[1]): value for name, value in options.items() if (match := re.fullmatch(r"ring(\d+)_addr", name))
        }
        name = options.get("name", addresses.get(0, ""))
        node = CorosyncNode(name, dict(sorted(addresses.items())), get_number(options, "quorum_votes", 1), position)
        nodes.append((get_number(options, "nodeid") or _generate_node_id(keys, addresses.get(0, "")), node))
    return nodes


def _generate_node_id(keys: Keys, address: str) -> Optional[int]:
    """Return the id that corosync gives a node without ``nodeid``: its IPv4 address as a number, or None."""
    try:
        node_id = int(ipaddress.IPv4Address(address))
    except ValueError:
        return None
    return node_id & 0x7FFFFFFF if keys.get("totem.clear_node_high_bit") == "yes" else node_id


def index_nodes(keys: Keys) -> dict[int, CorosyncNode]:
    """Return id -> node. A node whose id is unknown gets a negative number, so that it is not overlooked."""
    return {-1 - node.position if node_id is None else node_id: node for node_id, node in list_nodes(keys)}


def parse_cmap(output: str) -> dict[str, str]:
    """Return key -> value from the output of ``corosync-cmapctl``."""
    return dict(re.findall(r"(?m)^(\S+) \([a-z0-9]+\) = (.*)$", output))


def find_value_line(text: str, *values: str) -> int:
    """Return the first line of a corosync.conf that sets one of these values, or 0. Raises ParseError."""
    config = parse_config(text)
    return min((line for key, line in config.lines.items() if config.keys.get(key) in values), default=0)


def parse_links_down(output: str) -> list[list[int]]:
    """Return [link, node id] for each peer that ``corosync-cfgtool -s`` shows as not connected."""
    return [
        [int(block.split()[0]), int(node_id)]
        for block in output.split("LINK ID ")[1:]
        for node_id, status in re.findall(r"nodeid:\s*(\d+):\s*(\S+)", block)
        if status not in ("localhost", "connected")
    ]
