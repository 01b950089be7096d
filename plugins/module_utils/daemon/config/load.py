# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads the three files of a configuration directory, and reports the errors of all three at once."""

from __future__ import annotations

import os
import socket
from dataclasses import dataclass, field, replace
from typing import Callable, Optional, Union

from ...parsing.limits import MAX_TEXT_BYTES
from ...parsing.text import BYTE_ORDER_MARK, TextError, check_text, decode_text
from ..directories import CONFIG_DIRECTORY
from .authkeys import AuthKeys, parse_authkeys
from .diagnostics import Diagnostic, Findings, Position, PositionKey, Severity, join_with_and
from .fencing import parse_parameter_file
from .ha_cf import DEFAULT_PORT, HaCf, parse_ha_cf
from .haresources import HaResources, parse_haresources
from .model import Configuration, DialectChoice, FenceDevice, Group, Method, Settings, Ucast
from .text import Word

_OPEN_TO_OTHERS = 0o044

HA_CF = "ha.cf"
AUTHKEYS = "authkeys"
HARESOURCES = "haresources"
#: ``services(name)`` is the UDP port of a service, or None.
PortLookup = Callable[[str], Optional[int]]


@dataclass(frozen=True)
class File:
    """``mode``: as of stat(2)."""

    text: str
    mode: int


def read_file(path: str) -> Union[File, Diagnostic]:
    """Read a configuration file. Return a diagnostic if it is unreadable or too large."""
    try:
        with open(path, "rb") as file:
            mode = os.fstat(file.fileno()).st_mode
            data = file.read(MAX_TEXT_BYTES + 1)
    except OSError as problem:
        return Diagnostic(Severity.ERROR, path, 1, 1, f"cannot be read: {problem.strerror or problem}")
    if len(data) > MAX_TEXT_BYTES:
        return Diagnostic(Severity.ERROR, path, 1, 1, f"is larger than {MAX_TEXT_BYTES >> 20} MiB")
    return File(decode_text(data), mode)


def load_fence_files(ha_cf: HaCf, mode: int, node_name: str | None, severity: Severity) -> HaCf:
    """Read the parameter files of the fence devices, and check that this node can fence every peer.

    ``mode``: the file mode of ha.cf. ``severity``: for problems that concern only the node ``node_name``.
    """
    draft = ha_cf.draft
    name = (node_name or "").lower()
    if not draft.fences:
        return ha_cf
    file, line, column = ha_cf.positions["stonith",]
    findings = Findings(file)
    devices = []
    for device in draft.fences:
        where = Word(device.file or device.type, *ha_cf.positions["stonith", device.file or device.type][1:])
        if device.file:
            devices.append(_read_device_file(findings, where, device, severity))
            continue
        devices.append(device)
        if device.lines and mode & _OPEN_TO_OTHERS:
            message = "every user can read this line, and it may have a password. Write the parameters into a file of"
            findings.warning(where, f"{message} their own (chmod 600), and here: stonith {device.type} FILE")
    draft = replace(draft, fences=tuple(devices))
    usable = draft.list_usable_fences(name)
    missing = [node for node in draft.nodes if node != name and not any(device.can_fence(node) for device in usable)]
    if name in draft.nodes and missing:
        message = f"{name} has no device that fences {join_with_and(missing)}, so it could not take over from there"
        findings.add(severity, Word("", line, column), f"{message}. Add a line for it", quote=False)
    diagnostics = sorted((*ha_cf.diagnostics, *findings.list_sorted()), key=lambda item: (item.line, item.column))
    settings = None if ha_cf.settings is None or findings.failed else draft
    return replace(ha_cf, settings=settings, draft=draft, diagnostics=tuple(diagnostics))


def _read_device_file(findings: Findings, where: Word, device: FenceDevice, severity: Severity) -> FenceDevice:
    """Return the fence device with the parameters from its file."""
    file = read_file(device.file)
    if isinstance(file, Diagnostic):
        findings.add(severity, where, f"{device.file} {file.message}")
        return device
    try:
        check_text(file.text)
    except TextError as error:
        findings.add(severity, where, f"{device.file}:{error.line}: {error}")
        return device
    if file.mode & _OPEN_TO_OTHERS:
        findings.warning(where, f"every user can read {device.file}, and it may have a password: chmod 600")
    return replace(device, lines=parse_parameter_file(findings, where, device.type, file.text))


@dataclass(frozen=True)
class LoadResult:
    """``configuration`` is None after an error. ``settings`` and ``groups`` are what could be understood even then,
    and ``places`` says where, so that checks against this machine can add their findings."""

    configuration: Configuration | None
    diagnostics: tuple[Diagnostic, ...]
    settings: Settings | None = None
    groups: tuple[Group, ...] = ()
    positions: dict[PositionKey, Position] = field(default_factory=dict)

    def errors(self) -> tuple[Diagnostic, ...]:
        """Return the findings that stop the daemon."""
        return tuple(item for item in self.diagnostics if item.severity is Severity.ERROR)

    def warnings(self) -> tuple[Diagnostic, ...]:
        """Return the diagnostics that do not stop the daemon."""
        return tuple(item for item in self.diagnostics if item.severity is Severity.WARNING)

    def with_findings(self, added: tuple[Diagnostic, ...]) -> LoadResult:
        """Return a copy with these diagnostics added. If one is an error, the copy has no configuration."""
        order = {path: index for index, path in enumerate(self._list_paths())}
        merged = sorted(
            (*self.diagnostics, *added), key=lambda item: (order.get(item.file, len(order)), item.line, item.column)
        )
        failed = any(item.severity is Severity.ERROR for item in added)
        return replace(self, diagnostics=tuple(merged), configuration=None if failed else self.configuration)

    def _list_paths(self) -> tuple[str, ...]:
        directories = {os.path.dirname(item.file) for item in self.diagnostics}
        directories.update(os.path.dirname(position[0]) for position in self.positions.values())
        return tuple(
            os.path.join(path, name) for name in (HA_CF, AUTHKEYS, HARESOURCES) for path in sorted(directories)
        )


def lookup_udp_port(name: str) -> int | None:
    """Look up the UDP port of a service in /etc/services."""
    try:
        return socket.getservbyname(name, "udp")
    except OSError:
        return None


def read_node_name(config_directory: str = CONFIG_DIRECTORY) -> str:
    """This machine's node name: the first line of ``nodeinfo`` if there is one, else ``uname -n``; lower case."""
    try:
        with open(os.path.join(config_directory, "nodeinfo"), "rb") as file:
            lines = decode_text(file.read(4096)).removeprefix(BYTE_ORDER_MARK).splitlines()
    except OSError:
        lines = []
    named = lines[0].strip() if lines else ""
    return (named or os.uname().nodename).lower()


def load_directory(
    path: str,
    node_name: str | None = None,
    services: PortLookup = lookup_udp_port,
    *,
    node_severity: Severity = Severity.ERROR,
) -> LoadResult:
    """Read and parse ``ha.cf``, ``authkeys`` and ``haresources`` in ``path``. Never raises for what is in the files,
    or for files that cannot be read. ``node_name``: see ``parse_ha_cf``."""
    diagnostics: list[Diagnostic] = []
    names = [os.path.join(path, name) for name in (HA_CF, AUTHKEYS, HARESOURCES)]
    texts = [read_file(name) for name in names]

    settings: HaCf | None = None
    keys: AuthKeys | None = None
    resources: HaResources | None = None
    if isinstance(texts[0], File):
        port = services("ha-cluster") or DEFAULT_PORT
        settings = parse_ha_cf(
            texts[0].text, file=names[0], node_name=node_name, node_severity=node_severity, default_port=port
        )
        settings = load_fence_files(settings, texts[0].mode, node_name, node_severity)
    if isinstance(texts[1], File):
        keys = parse_authkeys(texts[1].text, file=names[1], mode=texts[1].mode)
    if isinstance(texts[2], File):
        nodes = settings.draft.nodes if settings is not None else ()
        resources = parse_haresources(texts[2].text, nodes, file=names[2])
    positions: dict[PositionKey, Position] = {}
    for parsed, text in zip((settings, keys, resources), texts):
        if isinstance(text, Diagnostic):
            diagnostics.append(text)
        if parsed is not None:
            diagnostics.extend(parsed.diagnostics)
            positions.update(parsed.positions)
    result = LoadResult(
        None,
        tuple(diagnostics),
        settings.draft if settings is not None else None,
        resources.groups if resources is not None else (),
        positions,
    )
    if settings is None or settings.settings is None or keys is None or keys.keyring is None:
        return result
    if resources is None or resources.failed:
        return result
    configuration = Configuration(settings.settings, keys.keyring, resources.groups)
    return replace(result, configuration=configuration).with_findings(_check_across_files(configuration, positions))


def _check_across_files(configuration: Configuration, positions: dict[PositionKey, Position]) -> tuple[Diagnostic, ...]:
    """Check the rules that need more than one file."""
    diagnostics = _check_group_lines(configuration, positions)
    settings = configuration.settings
    uses_sha256 = configuration.keyring.signing_key().method is Method.SHA256
    if uses_sha256 and settings.dialect is DialectChoice.CLASSIC:
        position = positions[("key", str(configuration.keyring.active))]
        message = "a C daemon does not know sha256 ('dialect classic' expects one): use sha1 while there is one"
        diagnostics.append(Diagnostic(Severity.WARNING, *position, message, "sha256", "sha1"))
    hosts = {medium.address for medium in settings.media if isinstance(medium, Ucast)}
    pings = {member for ping in settings.pings for member in ping.members}
    for group in configuration.groups:
        for address in group.addresses():
            role = (
                "a heartbeat address (ucast)" if address.ip in hosts else "a ping node" if address.ip in pings else ""
            )
            if role:
                position = positions[("resource", group.key, address.text)]
                message = f"the VIP {address.ip} is also {role} in ha.cf, which needs an address that does not move"
                diagnostics.append(Diagnostic(Severity.WARNING, *position, message, address.text))
    return tuple(diagnostics)


def _check_group_lines(configuration: Configuration, positions: dict[PositionKey, Position]) -> list[Diagnostic]:
    """Check the groups that ``health_check`` and ``cloud_address`` name."""
    commands = configuration.settings.cloud_commands
    names = {check.group for check in configuration.settings.health_checks} | {command.group for command in commands}
    diagnostics = []
    for name in sorted(names):
        group = next((group for group in configuration.groups if group.has_name(name)), None)
        kinds = sorted(command.kind for command in commands if group and group.has_name(command.group))
        if group is None:
            message = "haresources has no such group. Name it by one of its addresses, or by its first resource"
        elif kinds not in ([], ["assign"], ["assign", "status"]):
            message = "cloud_address: write one line with assign for this group, and at most one with status"
        else:
            continue
        diagnostics.append(Diagnostic(Severity.ERROR, *positions["group", name], message))
    return diagnostics
