# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part files of the facts: what ha.cf, authkeys and haresources say.

The step validate describes the rendered files by the same function as the reader describes the present ones.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Optional

from ....catalogue.finding import Finding
from ....catalogue.rules.configs import CONFIG_INVALID
from ....daemon.config.authkeys import parse_authkeys
from ....daemon.config.diagnostics import Diagnostic
from ....daemon.config.directives import DIRECTIVES, Effect
from ....daemon.config.fingerprint import OPTIONAL_SHARED_SETTINGS, select_cluster_settings
from ....daemon.config.load import LoadResult
from ....daemon.config.model import Bcast, Configuration, KeyRing, Mcast, Settings, Ucast
from ....host.files import FileEntry, read_text
from ....host.inspection import Inspector
from ....pipeline.rendered_files import RenderedFile, format_location
from ..config.status import STORAGE
from ..rules.exposure import list_exposures
from ..types import Files, Line
from .root_commands import check_root_commands

#: the role's own template -> what the user has to correct
_SOURCES = {"haresources.j2": "heartbeat_vip_groups", "ha.cf.j2": "your heartbeat_* variables"}
#: Longer values are compared by their digests.
_LONGEST_VALUE = 60


class Places:
    """Names the lines of the three files. Those of a rendered file also name its template."""

    def __init__(self, directory: str, rendered: Optional[Mapping[str, RenderedFile]] = None) -> None:
        self.directory = directory
        self.rendered = rendered or {}

    def locate(self, path: str, line: int = 0) -> str:
        """Return ``FILE:LINE``. ``path`` may be in a temporary directory."""
        name = os.path.basename(path)
        if name in self.rendered:
            return format_location(self.rendered[name], line)
        path = f"{self.directory}/{name}" if name in ("ha.cf", "authkeys", "haresources") else path
        return f"{path}:{line}" if line else path

    def get_source(self, path: str) -> str:
        """Return the variables from which the role's own template has made a file, or ''."""
        file = self.rendered.get(os.path.basename(path))
        return _SOURCES.get(file["template"], "") if file else ""

    def describe(self, diagnostic: Diagnostic) -> Finding:
        """Return a message of the daemon's parser."""
        text = diagnostic.message.replace(os.path.dirname(diagnostic.file), self.directory)
        suggestion = f" (did you mean '{diagnostic.nearest}'?)" if diagnostic.nearest else ""
        name = os.path.basename(diagnostic.file)
        source = self.get_source(name)
        if source:
            text = re.sub(r"\w+::(\S+)/PREFIX/INTERFACE", r'{ip: "\1", prefix: PREFIX, device: DEVICE}', text)
        remedy = f"The role writes {name} from {source}. Correct it there, not on the nodes" if source else ""
        return Finding("", text + suggestion, self.locate(diagnostic.file, diagnostic.line), remedy=remedy)


def describe_files(
    node: Inspector,
    loaded: LoadResult,
    source: str,
    places: Places,
    node_name: str,
    *,
    is_linux_ha: bool = False,
    new_files: Sequence[FileEntry] = (),
) -> Optional[Files]:
    """Return what the rules need, or None if ha.cf cannot be read. ``loaded`` comes from the directory ``source``."""
    settings = loaded.settings
    if settings is None:
        return None
    # Without its mode, which the rule authkeys-open judges.
    keyring = parse_authkeys(read_text(f"{source}/authkeys")).keyring or KeyRing(0, ())
    mode = os.stat(f"{source}/authkeys").st_mode & 0o777 if keyring.keys else 0
    lines = {"": places.locate("ha.cf")}
    for number, line in enumerate(read_text(f"{source}/ha.cf").split("\n"), 1):
        if (word := (line.lower().split() or [""])[0]) in DIRECTIVES:
            lines.setdefault(word, places.locate("ha.cf", number))
    addresses = [address for group in loaded.groups for address in group.addresses()]
    devices = {medium.device for medium in settings.media}
    has_crm = is_linux_ha and ("crm",) in loaded.positions
    diagnostics = [error for error in loaded.errors() if not (keyring.keys and error.file == f"{source}/authkeys")]
    errors, not_checked = _sort_errors(diagnostics, places, is_linux_ha=is_linux_ha)
    errors += check_root_commands(loaded, places.directory, new_files)
    unwatched = {address.device for address in addresses if address.device} - devices
    return {
        "directory": places.directory,
        "node": node_name,
        "nodes": list(settings.nodes),
        "lines": lines,
        "peers": {
            key[1]: places.locate(*at[:2]) for key, at in loaded.positions.items() if key[0] in ("node", "ucast")
        },
        "deadtime_ms": settings.deadtime_ms,
        "initdead_ms": settings.initdead_ms,
        "links": sorted({*devices, *(serial.device for serial in settings.serials)}),
        "ports": sorted({medium.port for medium in settings.media}),
        "targets": [medium.address for medium in settings.media if isinstance(medium, Ucast)],
        "multicast_groups": [medium.group for medium in settings.media if isinstance(medium, Mcast)],
        "reaches_all": bool(settings.serials) or any(isinstance(medium, Bcast) for medium in settings.media),
        "addresses": [],
        "channels": {
            medium.device: f"{medium.group if isinstance(medium, Mcast) else 'broadcast'}, port {medium.port}"
            for medium in settings.media
            if not isinstance(medium, Ucast)
        },
        "vips": [vip.bare_ip() + (f"/{vip.prefix}" if vip.prefix and is_linux_ha else "") for vip in addresses],
        "vip_interfaces": {
            f"{vip.bare_ip()}/{vip.prefix}": vip.device for vip in addresses if vip.prefix and vip.device
        },
        "services": {
            service.name: places.locate(*loaded.positions["resource", group.key, service.text][:2])
            for group in loaded.groups
            for service in group.services()
        },
        "storage": {
            "::".join([service.name, *service.arguments[:1]]): places.locate(
                *loaded.positions["resource", group.key, service.text][:2]
            )
            for group in loaded.groups
            for service in group.services()
            if STORAGE.search(service.name)
        },
        "are_services_watched": has_crm or settings.service_restarts is not None,
        "is_network_watched": has_crm or bool(settings.pings and settings.ipfail),
        "unwatched_devices": [] if settings.pings or has_crm else sorted(unwatched),
        "has_fencing": has_crm or bool(settings.fences),
        "authkeys_mode": mode,
        "exposures": list_exposures(settings, keyring),
        "shared": _describe_shared(node, Configuration(settings, keyring, loaded.groups), loaded, places, lines),
        "errors": [] if has_crm else [error.to_data() for error in errors],
        "not_checked": ["Pacemaker on top of heartbeat is not examined"] if has_crm else not_checked,
    }


def _sort_errors(
    diagnostics: Iterable[Diagnostic], places: Places, *, is_linux_ha: bool
) -> tuple[list[Finding], list[str]]:
    """The parser is that of our daemon. Linux-HA has directives that ours lacks."""
    errors = []
    not_checked = []
    for diagnostic in diagnostics:
        finding = CONFIG_INVALID.complete(places.describe(diagnostic))
        directive = DIRECTIVES.get(diagnostic.word or "")
        if is_linux_ha and directive and directive.effect is Effect.REFUSED:
            not_checked.append(f"{finding.location}: {finding.text}")
        else:
            errors.append(finding)
    return errors, not_checked


def _describe_shared(
    node: Inspector, configuration: Configuration, loaded: LoadResult, places: Places, lines: Mapping[str, str]
) -> dict[str, Line]:
    """Return what has to be equal on all nodes, as parsed. Links, logging and fence devices may differ."""
    selected = select_cluster_settings(configuration)
    # The checksum leaves out newer settings that have their default.
    settings = {**{name: getattr(Settings, name) for name in OPTIONAL_SHARED_SETTINGS}, **selected["settings"]}
    settings["ports"] = selected["ports"]
    deadtime_ms = settings["deadtime_ms"]
    # What only follows from another setting is no second difference.
    derived = {
        "warntime_ms": (deadtime_ms // 2, "half of deadtime"),
        "initdead_ms": (2 * deadtime_ms, "twice deadtime"),
        "deadping_ms": (deadtime_ms, "the value of deadtime"),
        "ports": ([settings["udpport"]], "the value of udpport"),
    }
    shared = {}
    for name, value in settings.items():
        directive = {"nodes": "node", "pings": "ping", "ports": "udpport"}.get(name, name.removesuffix("_ms"))
        text = f"{value} ms" if name.endswith("_ms") else json.dumps(value).strip('"')
        if name in derived and value == derived[name][0]:
            text = derived[name][1]
        is_digest = len(text) > _LONGEST_VALUE
        location = lines.get(directive, lines[""])
        shared[name.removesuffix("_ms")] = Line(
            value=node.digest(text) if is_digest else text, location=location, is_digest=is_digest
        )
    ring = configuration.keyring
    keys = sorted((key.id, key.method.value, node.hide(key.secret.decode(errors="replace"))) for key in ring.keys)
    position = loaded.positions.get(("key", str(ring.active)), ("authkeys", 0))
    shared["authkeys"] = Line(
        value=node.digest(f"{ring.active} {keys}"), location=places.locate(*position[:2]), is_digest=True
    )
    names = " ".join(group.key for group in configuration.groups)
    shared["haresources"] = Line(value=names, location=places.locate("haresources"), is_digest=False)
    for group, parsed in zip(configuration.groups, selected["groups"]):
        position = loaded.positions["resource", group.key, group.key]
        # The arguments of a service may have secrets.
        digest = node.digest(json.dumps(parsed))
        shared[f"haresources/{group.key}"] = Line(value=digest, location=places.locate(*position[:2]), is_digest=True)
    return shared
