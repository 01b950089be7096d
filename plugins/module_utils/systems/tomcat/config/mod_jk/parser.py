# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses all files of a balancer together: which site sends which path to which worker."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import NamedTuple, Optional

from .....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK
from ..lines import Line, Remarks, check_lines, read_lines, split_rendered
from ..ports import format_endpoint, to_local_address
from .apache_parser import Scope, VirtualHost, parse_apache
from .layout import get_workers_file
from .schema import split_list
from .types import BalancerFiles, Layout, Rules
from .workers_parser import WorkersFile, parse_workers


class ParsedMount(NamedTuple):
    """A rule as in ``Rules``, and its place."""

    pattern: str
    worker: str
    where: str


@dataclass(frozen=True)
class ParsedSite:
    """A virtual host with all mounts that apply to it."""

    host: VirtualHost
    #: its file; '' for jk.conf
    path: str
    mounts: list[ParsedMount]

    @property
    def rules(self) -> Rules:
        """The mounts of this site, as URL pattern -> worker name."""
        return {mount.pattern: mount.worker for mount in self.mounts}


@dataclass(frozen=True)
class ParsedBalancer:
    """The files of a balancer."""

    workers: WorkersFile
    main: Scope
    #: in the order in which Apache reads them, without the one of the status worker
    sites: list[ParsedSite]
    #: the virtual host in jk.conf that has a status worker which may change workers, and the URL of that worker
    status_site: Optional[ParsedSite]
    status_url: str
    errors: list[str]
    remarks: Remarks

    @property
    def all_sites(self) -> list[ParsedSite]:
        """The sites, and that of the status worker."""
        return [self.status_site, *self.sites] if self.status_site else self.sites

    @property
    def request_attributes(self) -> dict[str, str]:
        """The name of each JkEnvVar -> its place."""
        scopes = [self.main, *(site.host.scope for site in self.sites)]
        return {directive.arguments[0]: directive.where for scope in scopes for directive in scope.find("jkenvvar")}


def parse_rendered(files: BalancerFiles) -> ParsedBalancer:
    """Parse the rendered files of a balancer."""
    return parse_balancer(
        split_rendered(files["conf"]),
        split_rendered(files["workers"]),
        {file["path"]: split_rendered(file) for file in files["sites"]},
        {files["uri_map"]["path"]: split_rendered(files["uri_map"])},
    )


def parse_live_files(layout: Layout) -> ParsedBalancer:
    """Parse jk.conf and workers.properties of this node."""
    return parse_balancer(read_lines(layout["conf_file"]), read_lines(get_workers_file(layout)), {}, {})


def parse_balancer(
    conf: Sequence[Line],
    workers_lines: Sequence[Line],
    sites: Mapping[str, Sequence[Line]],
    mount_files: Mapping[str, Sequence[Line]],
) -> ParsedBalancer:
    """Parse jk.conf, workers.properties, and the sites and mount files by their paths."""
    defines: dict[str, str] = {}
    files = {path: parse_apache(lines, defines) for path, lines in {"": conf, **sites}.items()}
    main = Scope([directive for file in files.values() for directive in file.main.directives])
    properties = [Line(directive.where, " ".join(directive.arguments)) for directive in main.find("jkworkerproperty")]
    workers = parse_workers([*properties, *workers_lines])
    unchecked = [*workers.remarks.unchecked, *(line for file in files.values() for line in file.unchecked)]
    main_mounts = _list_mounts(main, mount_files, unchecked) + [
        ParsedMount(pattern, name, worker.locate("mount"))
        for name, worker in workers.workers.items()
        for path in split_list(worker.directives.get("mount", ""))
        for pattern in expand_pattern(path)
    ]
    parsed_sites = []
    is_copied_to_all = main.get("jkmountcopy").lower() == "all"
    for path, file in files.items():
        for host in file.virtual_hosts:
            # The mounts of the main server apply to a virtual host only if it asks for them.
            inherits = is_copied_to_all or host.scope.get("jkmountcopy").lower() == "on"
            mounts = (main_mounts if inherits else []) + _list_mounts(host.scope, mount_files, unchecked)
            parsed_sites.append(ParsedSite(host, path, mounts))
    status_site, status_url = _find_status_worker((site for site in parsed_sites if not site.path), workers)
    return ParsedBalancer(
        workers=workers,
        main=main,
        sites=[site for site in parsed_sites if status_site is None or site.host.scope is not status_site.host.scope],
        status_site=status_site,
        status_url=status_url,
        errors=[
            *workers.errors,
            *(error for file in files.values() for error in file.errors),
            *(error for lines in mount_files.values() for error in _check_mount_file(lines)),
        ],
        remarks=Remarks(workers.remarks.ignored, unchecked),
    )


def _list_mounts(scope: Scope, mount_files: Mapping[str, Sequence[Line]], unchecked: list[Line]) -> list[ParsedMount]:
    mounts = []
    for directive in scope.find("jkmountfile")[-1:]:
        if directive.arguments[0] in mount_files:
            mounts += _parse_mount_file(mount_files[directive.arguments[0]])
        else:
            unchecked.append(Line(directive.where, "the role does not write this mount file"))
    for name, prefix in (("jkmount", ""), ("jkunmount", "!")):
        for directive in scope.find(name):
            # Apache itself refuses another number of arguments.
            if len(directive.arguments) == 2:
                path, worker = directive.arguments
                mounts += [ParsedMount(pattern, worker, directive.where) for pattern in expand_pattern(prefix + path)]
    return mounts


def _check_mount_file(lines: Sequence[Line]) -> list[str]:
    marked = [line for line in lines[:1] if line.text.startswith(f"{BYTE_ORDER_MARK}/")]
    return check_lines(lines) + [f"{line.where}: {HAS_BYTE_ORDER_MARK}" for line in marked]


def _parse_mount_file(lines: Iterable[Line]) -> list[ParsedMount]:
    """Parse uriworkermap.properties. A rule that starts with - is disabled. Extensions follow the worker after ;."""
    mounts = []
    for where, text in lines:
        path, _equals, target = (part.strip() for part in text.partition("#")[0].partition("="))
        if target and not path.startswith("-"):
            worker = target.partition(";")[0].strip()
            mounts += [ParsedMount(pattern, worker, where) for pattern in expand_pattern(path)]
    return mounts


def _find_status_worker(sites: Iterable[ParsedSite], workers: WorkersFile) -> tuple[Optional[ParsedSite], str]:
    writable = [
        name
        for name, worker in workers.workers.items()
        if worker.type == "status" and worker.directives.get("read_only") != "true"
    ]
    for site in sites:
        for mount in site.mounts:
            if mount.worker in writable and mount.pattern.startswith("/") and not site.host.is_tls:
                endpoint = format_endpoint(to_local_address(site.host.address), site.host.port)
                return site, f"http://{endpoint}{mount.pattern.rstrip('*')}"
    return None, ""


def expand_pattern(path: str) -> list[str]:
    """Return the patterns of a rule: ``/shop|/*`` means ``/shop`` and ``/shop/*``."""
    return list(dict.fromkeys([path.partition("|")[0], path.replace("|", "", 1)]))


def find_worker(rules: Rules, page: str) -> str:
    """Return the worker that gets a page, or '' if Apache serves it."""
    path = re.split(r"[?;]", page)[0]
    matching = [pattern for pattern in rules if fnmatchcase(path, pattern.lstrip("!").replace("[", "[[]"))]
    mounts = [pattern for pattern in matching if not pattern.startswith("!")]
    worker = rules[max(mounts, key=lambda pattern: (pattern.count("/"), len(pattern)))] if mounts else ""
    return "" if any(rules[pattern] in ("*", worker) for pattern in matching if pattern not in mounts) else worker
