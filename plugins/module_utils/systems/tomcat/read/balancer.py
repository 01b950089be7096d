# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the state of this node's Apache, and requests the pages that it has to serve."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Optional

from ....host.listeners import Listener, list_own_addresses, read_tcp_listeners
from ....host.process import Run
from ..config import ports
from ..config.catalina.names import is_absent
from ..config.catalina.types import Fault
from ..config.mod_jk.parser import ParsedBalancer
from ..config.mod_jk.schema import get_number
from ..config.mod_jk.types import BalancerState, Duties, Page, WorkerState
from ..config.mod_jk.workers_parser import WorkersFile
from . import ajp, drains, sessions, status

_FORBIDDEN_CAUSES = (
    " (Apache does so for 'Require all denied'. Tomcat does so for a wrong AJP secret, and for a JkEnvVar that its "
    "allowedRequestAttributesPattern lacks)"
)


def read_balancer(
    run: Run,
    expected: Duties,
    parsed: ParsedBalancer,
    all_members: Optional[list[status.BalancerMember]],
    *,
    absent: Sequence[str],
    addresses: Sequence[str],
) -> BalancerState:
    """Ask the workers and the pages of a balancer with these files. ``all_members`` is None if Apache does not answer.

    ``absent``: hosts and instances that are down on purpose, in lower case. ``addresses``: those of this node.
    """
    url = parsed.status_url
    state = BalancerState(
        running=False,
        status_url=url,
        workers={},
        switched={},
        is_stopped_by_hand=False,
        pages=[],
        has_unverified_sites=False,
        session_cookies={},
        protected_pages=[],
        endpoints=[],
        problems=[],
        faults=[],
        unverified=list(parsed.errors),
        not_checked=[],
    )
    if all_members is None:
        text = f"Apache does not answer at {url}" if url else "mod_jk is not set up"
        state["faults"].append(_build_fault("balancer-not-answering", text))
    else:
        state["running"] = True
        state["pages"] = expected["pages"]
        state["has_unverified_sites"] = expected["has_unverified_sites"]
        usable = _ask_workers(expected, parsed.workers, all_members, absent, state)
        _request_pages(run, parsed.workers, usable, addresses, state)
    unreachable = [
        f"cannot reach worker {name} at {worker['error']}"
        for name, worker in state["workers"].items()
        if worker["error"]
    ]
    problems = [*unreachable, *(fault["text"] for fault in state["faults"]), *state["unverified"]]
    state["problems"] = list(dict.fromkeys(problems))
    return state


def _build_fault(rule: str, text: str, subject: str = "", location: str = "") -> Fault:
    return Fault(rule=rule, text=text, subject=subject, location=location)


def _ask_workers(
    expected: Duties,
    file: WorkersFile,
    all_members: list[status.BalancerMember],
    absent: Sequence[str],
    state: BalancerState,
) -> list[str]:
    """Note in a state the workers that get users, and their faults. Return those that can serve."""
    live = file.workers
    expected_workers = expected["workers"]
    absent_workers = [name for name, use in expected_workers.items() if is_absent(use["instance"], absent)]
    state["switched"] = drains.find_manual_activations(all_members, live)
    activations = {name: worker.activation for name, worker in live.items()}
    activations.update({name: use["activation"] for name, use in expected_workers.items()})
    activations.update({name: switch["activation"] for name, switch in state["switched"].items()})
    members = [
        member
        for member in all_members
        if member.name not in absent_workers
        and (member.activation, activations.get(member.name)) != ("stopped", "stopped")
    ]
    in_service = [
        *(member.name for member in members),
        *(name for name in expected_workers if activations[name] != "stopped"),
    ]
    asked = {name: live[name] for name in in_service if name in live and name not in absent_workers}
    unreachable = ajp.find_unreachable_ports({name: worker.endpoint for name, worker in asked.items()}, 3)

    faults = state["faults"]
    for name in expected_workers:
        if name not in live:
            faults.append(_build_fault("workers-not-as-declared", f"there is no worker {name}", name))
    for name, worker in asked.items():
        if expected_workers and name not in expected_workers:
            text = f"worker {name} is not in the inventory"
            faults.append(_build_fault("workers-not-as-declared", text, name, worker.where))
    if expected_workers and not in_service:
        faults.append(_build_fault("no-worker-serves", "all workers are stopped: users get 503"))
    faults += status.find_faults([member for member in members if member.name not in unreachable], activations)

    for name, worker in asked.items():
        timeouts = [get_number(worker.directives, key) for key in ("ping_timeout", "socket_connect_timeout")]
        state["workers"][name] = WorkerState(
            instance=expected_workers[name]["instance"] if name in expected_workers else "",
            address=worker.endpoint[0],
            port=worker.endpoint[1],
            timeout_ms=sum(timeouts),
            route=worker.route,
            answers=name not in unreachable,
            error=unreachable.get(name, ""),
        )
    failed = [member.name for member in members if not member.is_healthy or member.activation == "stopped"]
    return [name for name in asked if name not in (*unreachable, *failed)]


def _request_pages(
    run: Run, file: WorkersFile, usable: Sequence[str], addresses: Sequence[str], state: BalancerState
) -> None:
    """Note in a state where its pages are, and which of them fail."""
    sockets = read_tcp_listeners(run)
    endpoints: set[tuple[str, int]] = set()
    for page in state["pages"]:
        page_addresses = _list_addresses(page, sockets, addresses)
        endpoints.update((address, page["port"]) for address in page_addresses if not ports.is_loopback(address))
        # An application whose Tomcats are all down or stopped on purpose is not requested.
        if not page["members"] or not set(page["members"]).isdisjoint(state["workers"]):
            _check_page(page, file, usable, page_addresses, state)
    state["endpoints"] = [{"address": address, "port": port} for address, port in sorted(endpoints)]


def _check_page(
    page: Page, file: WorkersFile, usable: Sequence[str], addresses: Sequence[str], state: BalancerState
) -> None:
    """Request a page at each address, under each name and at each worker. Then carry a session through the workers."""
    path = page["path"]
    members = [name for name in page["members"] if name in usable]
    urls = _list_urls(page, addresses)
    if page["members"] and not members:
        state["faults"].append(_build_fault("no-worker-serves", f"{path}: no worker can serve it", path))
        return
    visits = [(url, host, "") for url, host in urls]
    # The first address is loopback. One Tomcat may serve that, and refuse all other clients.
    ends = dict.fromkeys([*urls[:1], *urls[-1:]])
    visits += [(url, host, file.workers[name].route) for url, host in ends for name in members]
    is_refused = bool(visits)
    for url, host, route in visits:
        code, rule, problems = _check_url(page, url, host, route, state)
        if code == ajp.UNAUTHORIZED and not page["may_deny"] and _is_protected(page, file, members):
            state["protected_pages"].append(path)
            return
        if page["may_deny"] and code in (401, 403):
            continue
        is_refused = False
        if problems:
            text = f"{url}{host and ' as ' + host}{route and ' at ' + route}: {'; '.join(problems)}"
            state["faults"].append(_build_fault(rule, text, path))
            return
    routes = [file.workers[name].route for name in members]
    if urls and routes and (cookie := sessions.find_session_cookie(*urls[0], page["cookie"], routes)):
        state["session_cookies"][path] = cookie
    if page["replicated"] and len(members) > 1:
        for problem in _check_replication(page, file, members):
            state["faults"].append(_build_fault("session-not-replicated", f"{path}: {problem}", path))
    if is_refused:
        state["unverified"].append(
            f"{path}: it is not known whether port {page['port']} serves: its access rules refuse the balancer itself. "
            "Add 'Require local' to them, or set verify: false for this site in mod_jk_sites"
        )


def _is_protected(page: Page, file: WorkersFile, members: Sequence[str]) -> bool:
    """Return whether it is Tomcat that asks for a password. Its own node judges whether it should."""
    if page["session"] or not members:
        return False
    try:
        return request_at_worker(file, page, page["path"], members[0], "").status == ajp.UNAUTHORIZED
    except ajp.AjpError:
        return False


def _list_addresses(page: Page, sockets: Sequence[Listener], addresses: Sequence[str]) -> list[str]:
    """Return those of this node's addresses that have a page. A site on a VIP that another balancer holds has none."""
    if page["address"] != "*":
        return [page["address"]] if page["address"] in addresses else []
    on_port = [sock for sock in sockets if sock["port"] == page["port"]]
    # If nothing listens, the request has to fail.
    reachable = list_own_addresses(on_port, addresses) if on_port else addresses
    return [address for address in reachable if address not in page["excluded_addresses"]]


def _list_urls(page: Page, addresses: Sequence[str]) -> list[tuple[str, str]]:
    """Return each URL of a page with each host name."""
    scheme = "https" if page["is_tls"] else "http"
    urls = [f"{scheme}://{ports.format_endpoint(address, page['port'])}{page['path']}" for address in addresses]
    return [(url, name) for url in urls for name in page["names"]]


def _check_url(page: Page, url: str, host: str, route: str, state: BalancerState) -> tuple[int, str, list[str]]:
    """Start a session at the worker of ``route``, if any. Return the last status, a rule, and what is wrong."""
    first_route = route if page["sticky"] else ""
    try:
        code, page_sessions = sessions.request_in_session(
            url, host, page["cookie"], first_route, page["requests"] if route else 1
        )
    except OSError as error:
        return 0, "page-fails", [f"no answer: {error}"]
    if code >= 400:
        return code, "page-fails", [f"answers with {code}{_FORBIDDEN_CAUSES if code == ajp.FORBIDDEN else ''}"]
    if code >= 300 and page["members"] and not route:
        sites = [other for other in state["pages"] if host in other["names"] or other["names"] == [""]]
        served = {("https" if other["is_tls"] else "http", other["port"]) for other in sites}
        problems, elsewhere = sessions.check_redirects(url, host, served)
        reason = f"{page['path']} redirects to {elsewhere}, which no site here serves. A proxy in front has to"
        if elsewhere and reason not in state["not_checked"]:
            state["not_checked"].append(reason)
        return code, "page-fails", problems
    if not route or not (page["sticky"] or page["replicated"]) or not (page["session"] or page_sessions[0].name):
        return code, "", []
    if not page["session"]:
        # A page that was not named for this test may start a new session each time, as login pages do.
        page_sessions = [sessions.Session(page_sessions[0].name, session.route) for session in page_sessions]
    return code, "session-not-kept", sessions.check_sessions(page_sessions, page["sticky"], first_route)


def request_at_worker(file: WorkersFile, page: Page, path: str, worker: str, session_id: str) -> ajp.Response:
    """Ask the Tomcat of a worker for a path, as the site of a page would. Raises AjpError."""
    address, port = file.workers[worker].endpoint
    host = page["names"][0] or "localhost"
    cookie = session_id and f"{page['cookie']}={session_id}"
    return ajp.get(address, port, path, file.get_secret(worker) or None, host=host, cookie=cookie, has_body=True)


def _check_replication(page: Page, file: WorkersFile, members: list[str]) -> list[str]:
    request = partial(request_at_worker, file, page, page["path"])
    if not page["session"] and sessions.carry_session(members[:1] * 2, request, page["cookie"])[1]:
        # The page keeps no session even at one Tomcat.
        return []
    read = partial(request_at_worker, file, page, page["read"]) if page["read"] else None
    # There and back, because a Tomcat may receive sessions and send none.
    return sessions.carry_session([*members, *members[-2::-1]], request, page["cookie"], read)[1]
