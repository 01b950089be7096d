# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses workers.properties as mod_jk does. Source: the reference of workers.properties, and jk_map.c.

* ``#`` starts a comment anywhere in a line. A line without ``=`` or without a value is ignored.
* A name that does not start with ``worker.`` is a variable. ``$(NAME)`` is replaced with an earlier definition.
* ``PREFIX.reference=OTHER`` inherits all ``OTHER.*`` that ``PREFIX.*`` does not set.
* Of a directive that is set twice, lists are joined. Otherwise the last line wins.

No message shows a line or the value of a secret.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from .....parsing.budget import Budget, describe_depth
from .....parsing.limits import MAX_DEPTH, MAX_INVALID_LINES
from .....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, check_line_length
from .....pipeline.errors import ValidationError, suggest
from ..ajp_settings import DEFAULT_PACKET_SIZE, round_packet_size
from ..lines import Line, Remarks, check_lines
from . import schema
from .types import Directives

_VARIABLE = re.compile(r"\$\(([^()]*)\)")
_GLOBAL_KEYS = ("worker.list", "worker.maintain")
#: Without the values of these directives, the role cannot tell whether a worker fits its Tomcat.
_NEEDED_FOR_CHECKS = ("host", "port", "route", "secret", "max_packet_size", "activation", "balance_workers", "mount")


@dataclass(frozen=True)
class Property:
    """The value of one name. ``is_strict``: it comes from a dictionary variable, where only exact spellings count."""

    key: str
    value: str
    where: str
    is_strict: bool = False


#: directive -> its property
Section = dict[str, Property]


@dataclass
class Properties:
    """All names of a file with their values, and what was found wrong."""

    values: dict[str, Property] = field(default_factory=dict)
    #: the names that a ``$(NAME)`` has used
    used: set[str] = field(default_factory=set)
    errors: list[str] = field(default_factory=list)
    remarks: Remarks = field(default_factory=Remarks)

    def group_sections(self) -> dict[str, Section]:
        """Return each prefix, such as ``worker.app1``, with its directives."""
        sections: dict[str, Section] = {}
        for key, entry in self.values.items():
            prefix, _dot, directive = key.rpartition(".")
            if prefix not in ("", "worker"):
                sections.setdefault(prefix, {})[directive] = entry
        return sections

    def get_worker_list(self) -> list[str]:
        """Return the names in ``worker.list``."""
        return schema.split_list(self.values["worker.list"].value) if "worker.list" in self.values else []


@dataclass(frozen=True)
class Worker:
    """A worker with all that it inherits."""

    name: str
    directives: Directives
    #: the place of its first line, and that of each directive
    where: str
    locations: Mapping[str, str] = field(default_factory=dict)

    def locate(self, directive: str) -> str:
        """Return the place of a directive, or that of the worker if it does not have it."""
        return self.locations.get(directive, self.where)

    @property
    def type(self) -> str:
        """The type of the worker: ajp13, lb or status."""
        return self.directives["type"]

    @property
    def route(self) -> str:
        """The route, which is the name by default."""
        return self.directives.get("route", self.name)

    @property
    def activation(self) -> str:
        """The activation of the worker: active, disabled or stopped."""
        return self.directives.get("activation", "active")

    @property
    def packet_size(self) -> int:
        """The AJP packet size in bytes."""
        return round_packet_size(int(self.directives.get("max_packet_size", DEFAULT_PACKET_SIZE)))

    @property
    def endpoint(self) -> tuple[str, int]:
        """The host and the port that it connects to."""
        return get_endpoint(self.directives)

    @property
    def members(self) -> list[str]:
        """The workers that get its requests: the members of a balancer, or itself."""
        return schema.split_list(self.directives.get("balance_workers", "")) if self.type == "lb" else [self.name]


@dataclass(frozen=True)
class WorkersFile:
    """A parsed workers.properties. ``workers`` leaves out those that are only referenced."""

    workers: dict[str, Worker]
    listed: list[str]
    errors: list[str]
    remarks: Remarks

    def list_members(self, name: str) -> list[str]:
        """Return the defined workers that get the requests of a worker."""
        members = self.workers[name].members if name in self.workers else []
        return [member for member in members if member in self.workers]

    def get_secret(self, name: str) -> str:
        """Return the secret that a worker sends: its own, or that of its balancer."""
        balancers = [worker for worker in self.workers.values() if name in worker.members]
        secrets = [worker.directives.get("secret", "") for worker in (self.workers[name], *balancers)]
        return next(filter(None, secrets), "")


def get_endpoint(directives: Directives) -> tuple[str, int]:
    """Return the host and the port of a worker. A port in ``host`` wins over ``port``."""
    host = directives.get("host", "localhost")
    port = directives.get("port", "8009")
    name, _colon, own_port = host.partition(":")
    return (name, int(own_port)) if own_port.isdigit() else (host, int(port))


def read_properties(lines: Sequence[Line]) -> Properties:
    """Return the names and values of these lines, with variables replaced and duplicates handled."""
    properties = Properties(errors=check_lines(lines))
    if properties.errors:
        return properties
    budget = Budget()

    def expand_variable(match: re.Match[str]) -> str:
        properties.used.add(match[1])
        return budget.add_expansion(properties.values[match[1]].value) if match[1] in properties.values else match[0]

    for where, text in lines:
        if len(properties.errors) > MAX_INVALID_LINES:
            break
        key, equals, value = (part.strip() for part in text.partition("#")[0].partition("="))
        if key.startswith(BYTE_ORDER_MARK) and value:
            properties.errors.append(f"{where}: {HAS_BYTE_ORDER_MARK}")
            continue
        if not key.removeprefix(BYTE_ORDER_MARK) and not equals:
            continue
        if not key or not value:
            properties.remarks.ignored.append(Line(where, "this line has no effect. Write NAME=VALUE, or remove it"))
            continue
        if key.startswith("worker.") and (error := _check_property_name(key)):
            properties.errors.append(f"{where}: {error}")
            continue
        try:
            _set_property(properties, Property(key, _VARIABLE.sub(expand_variable, value), where))
        except TextError as error:
            properties.errors.append(f"{where}: {error}")
            break
    return properties


def _set_property(properties: Properties, entry: Property) -> None:
    """Raises TextError for a list that has become too long."""
    if earlier := properties.values.get(entry.key):
        separator = schema.get_separator(entry.key)
        if separator:
            entry = replace(entry, value=f"{earlier.value}{separator}{entry.value}")
        elif earlier.value != entry.value:
            properties.remarks.ignored.append(
                Line(earlier.where, f"this line has no effect, because {entry.where} sets it again")
            )
    check_line_length(len(entry.value))
    properties.values[entry.key] = entry


def _check_property_name(key: str) -> str:
    """Return why mod_jk refuses a name that starts with ``worker.``, or ''."""
    if len(key.split()) > 1:
        # What follows the first word may be a secret.
        return "expected worker.NAME.DIRECTIVE=VALUE, but there is no = after the first word"
    prefix, _dot, directive = key.rpartition(".")
    if directive in schema.SUPPORTED:
        return ""
    if prefix == "worker":
        return f"unknown name {suggest(key, _GLOBAL_KEYS)}"
    return f"unknown directive {suggest(directive, sorted(schema.SUPPORTED))}"


def resolve_references(section: Section, sections: Mapping[str, Section]) -> Section:
    """Return a section with what it inherits through ``reference``. Raises ValidationError."""
    merged = dict(section)
    visited = set()
    while reference := section.get("reference"):
        if reference.value not in sections:
            raise ValidationError(f"{reference.where}: unknown reference {suggest(reference.value, sections)}")
        if reference.value in visited:
            raise ValidationError(f"{reference.where}: the references form a circle. Remove one")
        visited.add(reference.value)
        if len(visited) > MAX_DEPTH:
            raise ValidationError(f"{reference.where}: {describe_depth('references')}")
        section = sections[reference.value]
        merged = {**section, **merged}
    merged.pop("reference", None)
    return merged


def build_worker(name: str, section: Section, where: str, remarks: Remarks) -> Worker:
    """Return the worker of a section that has no reference. Adds to ``remarks``. Raises ValidationError."""
    worker_type = section["type"].value if "type" in section else "ajp13"
    if worker_type not in schema.DIRECTIVES:
        raise ValidationError(f"{section['type'].where}: unknown type {suggest(worker_type, schema.DIRECTIVES)}")
    directives = {"type": worker_type}
    locations = {"type": section["type"].where if "type" in section else where}
    # A present name wins over a former one, and "stopped" wins over "disabled".
    for key in sorted(section.keys() - {"type"}, key=lambda key: (key not in schema.RENAMED, key == "stopped", key)):
        entry = section[key]
        directive = schema.RENAMED.get(key, key)
        if reason := schema.explain_no_effect(worker_type, key):
            if entry.is_strict:
                raise ValidationError(f"{entry.where}: {reason}")
            remarks.ignored.append(Line(entry.where, f"this line has no effect: {reason}"))
            continue
        if entry.is_strict and locations.get(directive) == entry.where:
            raise ValidationError(f"{entry.where}: {directive} is set twice, once by its former name. Remove one")
        value = _parse_value(worker_type, key, entry, remarks)
        if not (key == "stopped" and value == "active" and directive in directives):
            directives[directive] = value
            locations[directive] = entry.where
    return Worker(name, directives, where, locations)


def _parse_value(worker_type: str, key: str, entry: Property, remarks: Remarks) -> str:
    variable = None if entry.is_strict else _VARIABLE.search(entry.value)
    if variable is None:
        return schema.parse_value(entry.where, worker_type, key, entry.value, entry.is_strict)
    # mod_jk would take it from Apache's environment.
    problem = f"{key} uses a variable that is not defined above it"
    if schema.RENAMED.get(key, key) in _NEEDED_FOR_CHECKS:
        raise ValidationError(f"{entry.where}: {problem}, so the role cannot check it. Define the variable in the file")
    remarks.unchecked.append(Line(entry.where, problem))
    return entry.value


def build_workers(properties: Properties, sections: Mapping[str, Section], used_names: Collection[str]) -> WorkersFile:
    """Return the workers of these sections. ``used_names`` are workers also if another one references them."""
    errors = list(properties.errors)
    remarks = Remarks(list(properties.remarks.ignored))
    referenced = {section["reference"].value for section in sections.values() if "reference" in section}
    used_names = {*used_names, *properties.get_worker_list()}
    for section in sections.values():
        for key in section.keys() & {"balance_workers", "balanced_workers"}:
            used_names.update(schema.split_list(section[key].value))
    workers = {}
    for prefix, section in sections.items():
        if len(errors) > MAX_INVALID_LINES:
            break
        name = prefix.removeprefix("worker.")
        if name != prefix and "." not in name and section and (name in used_names or prefix not in referenced):
            try:
                where = next(iter(section.values())).where
                workers[name] = build_worker(name, resolve_references(section, sections), where, remarks)
            except ValidationError as error:
                errors += error.messages
    for key, entry in properties.values.items():
        prefix = key.rpartition(".")[0]
        is_of_worker = bool(re.fullmatch(r"worker\.[^.]+", prefix)) or prefix in referenced
        if not (is_of_worker or key in (*_GLOBAL_KEYS, schema.REVISION_PROPERTY) or key in properties.used):
            remarks.ignored.append(
                Line(entry.where, "this line has no effect. It is not worker.NAME.DIRECTIVE, and is not used")
            )
    return WorkersFile(workers, properties.get_worker_list(), list(dict.fromkeys(errors)), remarks)


def parse_workers(lines: Sequence[Line]) -> WorkersFile:
    """Parse a workers.properties. What is wrong is in ``errors`` and ``remarks`` of the result."""
    properties = read_properties(lines)
    parsed = build_workers(properties, properties.group_sections(), ())
    if parsed.errors:
        return parsed
    # A worker that is only listed has all defaults.
    implicit = {
        name: Worker(name, {"type": "ajp13"}, properties.values["worker.list"].where)
        for name in parsed.listed
        if name not in parsed.workers
    }
    return replace(parsed, workers={**parsed.workers, **implicit})
