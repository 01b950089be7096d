# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out from the parsed files which workers get users, and which pages a balancer has to serve."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from fnmatch import fnmatchcase

from .....parsing.text import encode_text
from .....pipeline.errors import ValidationError
from .parser import ParsedBalancer, ParsedSite, find_worker
from .types import Backend, Page, VerifyPage, WorkerUse


def list_used_workers(parsed: ParsedBalancer, instances: Mapping[str, str]) -> dict[str, WorkerUse]:
    """Return the AJP workers that are mounted, or are members of a listed balancer."""
    file = parsed.workers
    mounted = [mount.worker for site in parsed.sites for mount in site.mounts if not mount.pattern.startswith("!")]
    balancers = [name for name, worker in file.workers.items() if worker.type == "lb" and name in file.listed]
    used = {member for name in (*mounted, *balancers) for member in file.list_members(name)}
    return {
        name: WorkerUse(instance=instances.get(name, ""), activation=worker.activation, is_direct=name in mounted)
        for name, worker in file.workers.items()
        if name in used and worker.type == "ajp13"
    }


def list_pages(
    parsed: ParsedBalancer,
    instances: Mapping[str, str],
    backends: Sequence[Backend],
    verify_pages: Sequence[VerifyPage],
    unverified_files: Collection[str],
) -> list[Page]:
    """Return each page that a site sends to a Tomcat that has it, and ``verify_pages``. Raises ValidationError."""
    by_id = {backend["id"]: backend for backend in backends}
    by_worker = {name: by_id[instance] for name, instance in instances.items()}
    paths = dict.fromkeys(path for backend in backends for path in backend["pages"])
    pages = []
    for site in parsed.sites:
        if site.path in unverified_files:
            continue
        if site.host.is_redirect and not site.mounts:
            pages.append(describe_page(parsed, site, "/", by_worker))
        for page in (describe_page(parsed, site, path, by_worker) for path in paths):
            if any(page["path"] in by_worker[member]["pages"] for member in page["members"] if member in by_worker):
                pages.append(page)
    return pages + [_describe_verify_page(parsed, entry, by_worker) for entry in verify_pages]


def describe_page(parsed: ParsedBalancer, site: ParsedSite, path: str, by_worker: Mapping[str, Backend]) -> Page:
    """Return how to ask a site for a path, and which workers get the request."""
    name = find_worker(site.rules, path)
    host = site.host
    directives = parsed.workers.workers[name].directives if name in parsed.workers.workers else {}
    members = parsed.workers.list_members(name)
    backends = [by_worker.get(member) for member in members]
    return Page(
        path=path,
        address=host.address,
        port=host.port,
        is_tls=host.is_tls,
        names=[name.replace("*", "steadfast-check").replace("?", "x") for name in host.names] or [""],
        excluded_addresses=[other.host.address for other in parsed.sites if other.host.port == host.port],
        may_deny=host.may_deny,
        access_rules=[rule for rule in host.access_rules if rule not in ("require all granted", "allow from all")],
        rewrite_checksum=hashlib.sha256(encode_text("\n".join(host.rewrite_rules))).hexdigest()[:8],
        members=members,
        cookie=directives.get("session_cookie", "JSESSIONID"),
        sticky=directives.get("sticky_session") != "false",
        replicated=all(backend and backend["cluster_enabled"] and backend["pages"].get(path) for backend in backends),
        session=False,
        requests=2,
        read="",
    )


def _describe_verify_page(parsed: ParsedBalancer, entry: VerifyPage, by_worker: Mapping[str, Backend]) -> Page:
    path = entry["path"]
    host = entry.get("host", "").lower()
    port = entry.get("port")
    sites = [site for site in parsed.sites if (site.host.port == port if port else not site.host.is_redirect)]
    if not sites or not path.startswith("/"):
        raise ValidationError(f"mod_jk_verify_pages {path}: it needs a path that begins with /, and the port of a site")

    def rank_site(site: ParsedSite) -> tuple[bool, bool]:
        return any(fnmatchcase(host, name) for name in site.host.names), bool(find_worker(site.rules, path))

    page = describe_page(parsed, max(sites, key=rank_site), path, by_worker)
    is_cluster = all(by_worker[member]["cluster_enabled"] for member in page["members"] if member in by_worker)
    return {
        **page,
        "names": [host] if host else page["names"],
        "address": entry.get("address", page["address"]),
        "sticky": entry.get("sticky", page["sticky"]),
        "replicated": entry["replicated"] and is_cluster,
        "session": entry["session"],
        "requests": entry["requests"],
        "read": entry.get("read", ""),
    }
