# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out which path goes to which worker. Source: jk_uri_worker_map.c of mod_jk."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase

from .....pipeline.errors import ErrorMessage, ValidationError, suggest
from .parser import expand_pattern, find_worker
from .types import Backend, Mount, Rules, Workers
from .workers import find_free_name, list_members


def parse_mount(where: str, entry: object) -> Mount:
    """Parse a dictionary, or a line of httpd.conf or uriworkermap.properties. Raises ValidationError.

    The path of an exception starts with !. The worker is '' if the entry names none.
    """
    if isinstance(entry, Mapping):
        for key in entry.keys() - {"path", "worker"}:
            raise ValidationError(
                ErrorMessage(f"{where}: unknown name {suggest(key, ('path', 'worker'))}", "unknown-key")
            )
        entry = f"{entry.get('path') or ''} {entry.get('worker') or ''}"
    match = re.fullmatch(r"(?i)(?:jk(un)?mount\s+)?(!)?(/[^\s\"'=#]*)(?:[\s=]+(\S+))?", str(entry).strip())
    if not match:
        raise ValidationError(
            ErrorMessage(
                f"{where}: expected a path that begins with /, and at most one worker. Found {entry!r}", "wrong-format"
            )
        )
    return Mount(path=("!" if match[1] or match[2] else "") + match[3], worker=match[4] or "")


def build_rules(where: str, mounts: Iterable[Mount], balancer: str) -> Rules:
    """Return the rules of a site. ``/shop/*`` also mounts ``/shop``. Raises ValidationError."""
    rules: Rules = {}
    for mount in mounts:
        worker = mount["worker"] or ("*" if mount["path"].startswith("!") else balancer)
        for pattern in expand_pattern(mount["path"]):
            if rules.setdefault(pattern, worker) != worker:
                raise ValidationError(
                    ErrorMessage(
                        f"{where}: {pattern} is listed twice, for {rules[pattern]} and {worker}. Remove one",
                        "duplicate",
                    )
                )
    for pattern, worker in list(rules.items()):
        if re.fullmatch(r"/[^*?]+/\*", pattern):
            rules.setdefault(pattern[:-2], worker)
    return rules


def is_useless_exception(rules: Rules, pattern: str) -> bool:
    """Return whether a rule is an exception for a worker that has no mount for these paths."""
    if not pattern.startswith("!") or rules[pattern] == "*":
        return False
    path = pattern[1:]
    mounted = [_get_prefix(other) for other in rules if rules[other] == rules[pattern] and not other.startswith("!")]
    return not any(prefix.startswith(_get_prefix(path)) or path.startswith(prefix) for prefix in mounted)


def _get_prefix(pattern: str) -> str:
    """Return the part of a pattern before its first wildcard."""
    return re.split(r"[*?]", pattern)[0]


def route_by_application(rules: Rules, workers: Workers, backends: Sequence[Backend]) -> Rules:
    """Return rules that send the users of an application only to the Tomcats that have it.

    Adds a balancer to ``workers`` for each application that some members of a balancer lack.
    """
    paths_by_id = {backend["id"]: backend["paths"] for backend in backends}
    all_paths = sorted({path for paths in paths_by_id.values() for path in paths}, key=lambda path: (-len(path), path))

    def select_balancer(name: str, path: str) -> str:
        """Return a balancer with only those members of ``name`` that have the application. Add it if necessary."""
        members = list_members(workers, name)
        serving_members = [
            member for member in members if path in paths_by_id.get(workers[member].get("instance", ""), all_paths)
        ]
        if serving_members in ([], members):
            return name
        balancer = {**workers[name], "balance_workers": ",".join(serving_members)}
        used_names = [other for other, directives in workers.items() if directives != balancer]
        new_name = find_free_name(name + re.sub(r"[^\w-]", "-", path or "/ROOT"), used_names)
        workers[new_name] = balancer
        return new_name

    narrowed = dict(rules)
    for pattern, name in rules.items():
        if pattern.startswith("!"):
            continue
        prefix = _get_prefix(pattern)
        application = next((path for path in all_paths if pattern == path or prefix.startswith(f"{path}/")), None)
        narrowed[pattern] = name if application is None else select_balancer(name, application)
        # A pattern such as /* covers several applications. Each gets its own rule.
        application_rules = {
            longer: select_balancer(name, path)
            for path in all_paths
            if prefix != pattern and path.startswith(prefix)
            for longer in (path, f"{path}/{pattern[len(prefix) :]}")
            if longer not in rules and fnmatchcase(longer, pattern) and find_worker(rules, longer) == name
        }
        if {narrowed[pattern], *application_rules.values()} != {name}:
            narrowed.update(application_rules)
            narrowed.update({other: "*" for other in rules if other.startswith("!") and rules[other] == name})
    return narrowed
