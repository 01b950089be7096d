# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the state of this node's Apache, and requests the pages that it has to serve."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ....host.listeners import Listener, list_own_addresses, read_tcp_listeners
from ....host.process import Run
from .. import ajp, ports
from ..catalina.instances import is_absent
from . import drains, sessions, status
from .failover_rules import get_number
from .parser import ParsedBalancer, parse_live_files
from .types import BalancerState, Duties, ExpectedBalancer, Page, WorkerState
from .workers_parser import WorkersFile

_FORBIDDEN_CAUSES = (
    " (Apache does so for 'Require all denied'. Tomcat does so for a wrong AJP secret, and for a JkEnvVar that its "
    "allowedRequestAttributesPattern lacks)"
)


def read_balancer(
    run: Run, expected: ExpectedBalancer, absent: Sequence[str], addresses: Sequence[str], drained: Sequence[str] = ()
) -> BalancerState:
    """Return the state of a balancer. ``addresses``: those of this node.

    ``absent``: hosts and instances that are down on purpose, in lower case. ``drained`` hosts have their own warning.
    """
    parsed = parse_live_files(expected["layout"])
    members = status.try_read_members(parsed.status_url) if parsed.status_url else None
    return check_balancer_state(run, expected, parsed, members, absent=absent, addresses=addresses, drained=drained)


def check_balancer_state(
    run: Run,
    expected: Duties,
    parsed: ParsedBalancer,
    all_members: Optional[list[status.Member]],
    *,
    absent: Sequence[str],
    addresses: Sequence[str],
    drained: Sequence[str] = (),
) -> BalancerState:
    """Ask the workers and the pages of a balancer with these files. ``all_members`` is None if Apache is down."""
    url = parsed.status_url
    live = parsed.workers.workers
    expected_workers = expected["workers"]
    if all_members is None:
        problem = f"Apache does not answer at {url}" if url else "; ".join(parsed.errors) or "mod_jk is not set up"
        return BalancerState(
            running=False,
            status_url=url,
            workers={},
            switched={},
            is_stopped_by_hand=False,
            pages=[],
            has_unverified_sites=False,
            endpoints=[],
            problems=[problem],
            warnings=[],
        )

    absent_workers = [name for name, use in expected_workers.items() if is_absent(use["instance"], absent)]
    activations = {name: worker.activation for name, worker in live.items()}
    activations.update({name: use["activation"] for name, use in expected_workers.items()})
    switched = drains.find_manual_activations(all_members, live)
    activations.update({name: switch["activation"] for name, switch in switched.items()})
    warnings = [
        f"worker {name} is {activations[name]}, {'by hand' if name in switched else 'as the inventory says'}"
        for name, use in expected_workers.items()
        if name in switched or (activations[name] != "active" and use["instance"].partition("/")[0] not in drained)
    ]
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
    workers_to_check = {name: live[name] for name in in_service if name in live and name not in absent_workers}
    unreachable = ajp.find_unreachable_ports({name: worker.endpoint for name, worker in workers_to_check.items()}, 3)

    problems = list(parsed.errors)
    problems += [
        f"there is no worker {name}. Run the playbook steadfast.ha.tomcat"
        for name in expected_workers
        if name not in live
    ]
    problems += [
        f"worker {name} is not in the inventory"
        for name in workers_to_check
        if expected_workers and name not in expected_workers
    ]
    problems += ["all workers are stopped: users get 503"] if expected_workers and not in_service else []
    problems += [f"cannot reach worker {name} at {error}" for name, error in unreachable.items()]
    problems += status.check_members([member for member in members if member.name not in unreachable], activations)
    failed = [member.name for member in members if not member.is_healthy or member.activation == "stopped"]
    usable = [name for name in workers_to_check if name not in (*unreachable, *failed)]
    sockets = read_tcp_listeners(run)
    endpoints: set[tuple[str, int]] = set()
    for page in expected["pages"]:
        page_addresses = _list_addresses(page, sockets, addresses)
        endpoints.update((address, page["port"]) for address in page_addresses if not ports.is_loopback(address))
        # An application whose Tomcats are all down or stopped on purpose is not requested.
        if not page["members"] or not set(page["members"]).isdisjoint(workers_to_check):
            errors = _check_page(page, parsed.workers, usable, page_addresses)
            problems += [error for error in errors if error not in problems]
    workers = {
        name: WorkerState(
            instance=expected_workers[name]["instance"] if name in expected_workers else "",
            address=worker.endpoint[0],
            port=worker.endpoint[1],
            route=worker.route,
            packet_size=worker.packet_size,
            secret_mark=ajp.hash_secret(parsed.workers.get_secret(name)),
            is_member=any(member.name == name for member in members),
            timeout_ms=get_number(worker, "ping_timeout") + get_number(worker, "socket_connect_timeout"),
            answers=name not in unreachable,
        )
        for name, worker in workers_to_check.items()
    }
    return BalancerState(
        running=True,
        status_url=url,
        workers=workers,
        switched=switched,
        is_stopped_by_hand=False,
        pages=expected["pages"],
        # A record of an earlier version lacks it.
        has_unverified_sites=expected.get("has_unverified_sites", False),
        endpoints=[{"address": address, "port": port} for address, port in sorted(endpoints)],
        problems=problems,
        warnings=warnings,
    )


def _check_page(page: Page, file: WorkersFile, usable: Sequence[str], addresses: Sequence[str]) -> list[str]:
    """Request a page at each address, under each name and at each worker. Then carry a session through the workers."""
    members = [name for name in page["members"] if name in usable]
    urls = _list_urls(page, addresses)
    if page["members"] and not members:
        return [f"{page['path']}: no worker can serve it"]
    visits = [(url, host, "") for url, host in urls]
    visits += [(url, host, file.workers[name].route) for url, host in urls[:1] for name in members]
    is_refused = bool(visits)
    for url, host, route in visits:
        code, problems = _check_url(page, url, host, route)
        if page["may_deny"] and code in (401, 403):
            continue
        is_refused = False
        if problems:
            return [f"{url}{host and ' as ' + host}{route and ' at ' + route}: {'; '.join(problems)}"]
    problems = _check_replication(page, file, members) if page["replicated"] and len(members) > 1 else []
    if is_refused:
        problems.append(
            f"not checked whether port {page['port']} serves: its access rules refuse the balancer itself. "
            "Add 'Require local' to them, or set verify: false for this site in mod_jk_sites"
        )
    return [f"{page['path']}: {problem}" for problem in problems]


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


def _check_url(page: Page, url: str, host: str, route: str) -> tuple[int, list[str]]:
    """Start a session at the worker of ``route``, if there is one. Return the last status, and what is wrong."""
    first_route = route if page["sticky"] else ""
    try:
        code, page_sessions = sessions.request_in_session(
            url, host, page["cookie"], first_route, page["requests"] if route else 1
        )
    except OSError as error:
        return 0, [f"no answer: {error}"]
    if code >= 400:
        return code, [f"answers with {code}{_FORBIDDEN_CAUSES if code == ajp.FORBIDDEN else ''}"]
    if code >= 300 and page["members"] and not route:
        return code, sessions.check_redirects(url, host)
    if not route or not (page["sticky"] or page["replicated"]) or not (page["session"] or page_sessions[0].name):
        return code, []
    if not page["session"]:
        # A page that was not named for this test may start a new session each time, as login pages do.
        page_sessions = [sessions.Session(page_sessions[0].name, session.route) for session in page_sessions]
    return code, sessions.check_sessions(page_sessions, page["sticky"], first_route)


def _check_replication(page: Page, file: WorkersFile, members: list[str]) -> list[str]:
    def build_request(path: str) -> sessions.Request:
        def request(name: str, session_id: str) -> ajp.Response:
            address, port = file.workers[name].endpoint
            host = page["names"][0] or "localhost"
            cookie = session_id and f"{page['cookie']}={session_id}"
            return ajp.get(address, port, path, file.get_secret(name) or None, host=host, cookie=cookie, has_body=True)

        return request

    request = build_request(page["path"])
    if not page["session"] and sessions.carry_session(members[:1] * 2, request, page["cookie"])[1]:
        # The page keeps no session even at one Tomcat.
        return []
    read = build_request(page["read"]) if page["read"] else None
    # There and back, because a Tomcat may receive sessions and send none.
    return sessions.carry_session([*members, *members[-2::-1]], request, page["cookie"], read)[1]
