# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a balancer for which no variables name pages. The pages follow from its mounts."""

from __future__ import annotations

import contextlib
import re
import time
from collections.abc import Sequence
from dataclasses import replace

from ....host.inspection import Inspector
from ....host.network import resolve_name
from ..config.mod_jk.pages import describe_page, list_used_workers
from ..config.mod_jk.types import BalancerState, Duties, Page
from ..config.mod_jk.workers_parser import WorkersFile
from . import ajp, sessions
from .apache import FoundApache, list_host_addresses, resolve_worker_host
from .balancer import read_balancer, request_at_worker

#: By default, Tomcat sends a session to its peers only after it has answered.
_REPLICATION_PAUSES_S = (0.1, 1.0)


def read_found_balancer(
    node: Inspector, apache: FoundApache, paths: Sequence[str], absent: Sequence[str]
) -> BalancerState:
    """Return the state of a balancer. ``paths``: context paths to try, beside those that mounts begin with."""
    file = apache.parsed.workers
    url, members = apache.read_members()
    used = list_used_workers(apache.parsed, {})
    addresses = {name: resolve_worker_host(node, file.workers[name].endpoint[0]) for name in used}
    absent_hosts = {address: host for host in absent for address in resolve_name(host)}
    for name, use in used.items():
        use["instance"] = next((absent_hosts[address] for address in addresses[name] if address in absent_hosts), "")
    down = ajp.find_unreachable_ports({name: file.workers[name].endpoint for name in used}, 3)
    # A request has the secret. Only an Apache that runs gives that to whatever listens at a worker's port anyway.
    up = [name for name, use in used.items() if apache.pid and name not in down and use["activation"] != "stopped"]
    pages = [page for page in _list_mounted_pages(apache, paths) if _is_public(file, page, up)]
    state = read_balancer(
        node.run,
        Duties(workers=used, pages=pages, has_unverified_sites=False),
        replace(apache.parsed, status_url=url),
        members if apache.pid else None,
        absent=absent,
        addresses=["127.0.0.1", *list_host_addresses(node)],
    )
    if not apache.pid:
        state["problems"] = [f"Apache does not run. To start it: systemctl start {apache.unit}"]
    for name, worker in state["workers"].items():
        worker["address"] = next(iter(addresses.get(name, ())), worker["address"])
        if "ping_timeout" not in file.workers[name].directives:
            # the default of mod_jk, which the role's own file always replaces
            worker["timeout_ms"] += 10_000
    for page in state["pages"]:
        workers = [name for name in page["members"] if name in up]
        page["session"] = bool(workers) and _keeps_session(file, page, workers[:1] * 2, 0)
        trip = [*workers, *workers[-2::-1]]
        page["replicated"] = page["session"] and any(
            _keeps_session(file, page, trip, pause) for pause in _REPLICATION_PAUSES_S
        )
    return state


def find_pages(apache: FoundApache, paths: Sequence[str]) -> list[Page]:
    """Return the mounted pages that a Tomcat has without a login."""
    file = apache.parsed.workers
    pages = _list_mounted_pages(apache, paths)
    endpoints = {name: file.workers[name].endpoint for page in pages for name in page["members"]}
    down = ajp.find_unreachable_ports(endpoints, 3)
    up = [name for name in endpoints if apache.pid and name not in down]
    return [page for page in pages if _is_public(file, page, up)]


def _list_mounted_pages(apache: FoundApache, paths: Sequence[str]) -> list[Page]:
    pages = []
    for site in apache.parsed.sites:
        starts = [mount.pattern[:-1] for mount in site.mounts if re.fullmatch(r"/[^*?]*\*", mount.pattern)]
        for path in sorted(
            {start if start.endswith(".jsp") else f"{start.rstrip('/')}/" for start in (*starts, *paths)}
        ):
            page = describe_page(apache.parsed, site, path, {})
            # for JkMount /*.jsp
            page = page if page["members"] else describe_page(apache.parsed, site, f"{path}index.jsp", {})
            if any(apache.parsed.workers.workers[name].type == "ajp13" for name in page["members"]):
                pages.append(page)
    return pages


def _is_public(file: WorkersFile, page: Page, workers: Sequence[str]) -> bool:
    """Return whether any Tomcat has this page without a login. A mount does not promise that."""
    for name in page["members"]:
        if name in workers:
            with contextlib.suppress(ajp.AjpError):
                if request_at_worker(file, page, page["path"], name, "").status not in (401, 403, 404):
                    return True
    return False


def _keeps_session(file: WorkersFile, page: Page, workers: Sequence[str], pause_s: float) -> bool:
    def request(name: str, session_id: str) -> ajp.Response:
        time.sleep(pause_s if session_id else 0)
        return request_at_worker(file, page, page["path"], name, session_id)

    return not sessions.carry_session(workers, request, page["cookie"])[1]
