# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads the three files of a configuration directory, and reports the errors of all three at once."""

from __future__ import annotations

import os
import socket
from dataclasses import dataclass, field, replace
from typing import Callable, Optional

from .authkeys import AuthKeys, parse_authkeys
from .diagnostics import Diagnostic, Position, PositionKey, Severity
from .fence_files import load_fence_files
from .files import File, read_file
from .ha_cf import DEFAULT_PORT, HaCf, parse_ha_cf
from .haresources import HaResources, parse_haresources
from .model import Configuration, DialectChoice, Group, Method, Settings, Ucast
from .text import decode

CONFIG_DIRECTORY = "/etc/ha.d"
HA_CF, AUTHKEYS, HARESOURCES = "ha.cf", "authkeys", "haresources"
#: ``services(name)`` is the UDP port of a service, or None.
PortLookup = Callable[[str], Optional[int]]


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
            lines = decode(file.read(4096)).splitlines()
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
    diagnostics: list[Diagnostic] = []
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
