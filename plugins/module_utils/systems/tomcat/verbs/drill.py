# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes Tomcats behind mod_jk for a drill. The holder is the Tomcat that has the session of the probe.

The VIP of the balancers belongs to heartbeat or keepalived, and so do its drills.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from ....drill.probe.spec import ProbeOptions
from ....drill.profile import Bound, Effect, Profile
from ....host.process_table import BY_HAND_PREFIX
from ....pipeline.errors import ValidationError
from ....pipeline.operations.drill import ANY_ANSWER, DrillQuery, format_timer
from ..config.catalina.names import format_unit
from ..config.catalina.types import InstanceState
from ..config.catalina.war import to_context_path
from ..config.mod_jk.types import BalancerState, Page, WorkerState
from ..config.states import collect_instances, is_from_cut, list_gaps, list_vips
from ..read.ajp import UNAUTHORIZED
from ..rules.copies import describe_gap
from ..types import State

#: Milliseconds until a Tomcat has taken a session over, or has sent all sessions to one that returns.
_TAKEOVER_MS = 1000
_APACHE_RESTART = Bound(1500, "systemd starts Apache again after a crash")
#: A user waits for a slow answer. Each click that is due meanwhile counts as lost.
_TIMEOUT_MS = 30000
#: For a page that keeps no session. A login form changes the id at each request, and that is no loss.
_NO_COOKIE = "none"
_APACHE_UNITS = ("apache2.service", "httpd.service")
_APACHE_LOG_DIRS = ("/var/log/apache2", "/var/log/httpd")


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the drill profile: the page to probe, its Tomcat, and the outage bounds. Raises ValidationError."""
    vips = {
        node: list_vips(state)
        for node, state in query.states.items()
        if state["balancer"] and state["balancer"]["running"]
    }
    balancer_host = max(vips, key=lambda node: query.vip in vips[node] if query.vip else bool(vips[node]), default="")
    balancer = query.states[balancer_host]["balancer"] if balancer_host else None
    pages = [page for page in balancer["pages"] if page["members"]] if balancer else []
    if balancer is None or not pages:
        raise ValidationError(
            "No balancer has a page to ask. Add pages to tomcat_applications. "
            "If the roles have not built this cluster, set mod_jk_context_paths"
        )
    instances = collect_instances(query.states)
    applications = _list_applications(instances.values())
    cookies = balancer["session_cookies"]

    def rank_page(page: Page) -> tuple[bool, bool, bool, bool, int]:
        is_copied = applications.get(_find_application(applications, page), False)
        has_session = page["path"] in cookies or page["session"]
        return is_copied and has_session, page["replicated"], page["session"], has_session, len(page["members"])

    page = max(pages, key=rank_page)
    workers = [balancer["workers"][name] for name in page["members"] if name in balancer["workers"]]
    workers = [{**worker, "instance": _find_instance(query.states, worker)} for worker in workers]
    # The loss of the balancer that is asked would be another drill.
    workers = sorted(
        (entry for entry in workers if entry["instance"] in instances and instances[entry["instance"]]["answers"]),
        key=lambda entry: entry["instance"].startswith(f"{balancer_host}/"),
    )
    if not workers:
        raise ValidationError(f"No Tomcat of the inventory serves {page['path']}. Start one before the drill")
    places = [worker["instance"].split("/") for worker in workers]
    holder = places[0][0]
    timeout_ms = workers[0]["timeout_ms"]
    peer_timeout_ms = instances[workers[0]["instance"]]["peer_timeout_ms"]
    ping = format_timer("mod_jk's ping_timeout + socket_connect_timeout", timeout_ms)
    peer_wait = (
        format_timer("the time that a Tomcat waits for a silent peer", peer_timeout_ms) if peer_timeout_ms else ""
    )
    silence = Bound(timeout_ms + peer_timeout_ms + _TAKEOVER_MS, ", and ".join(filter(None, [ping, peer_wait])))
    takeover = Bound(_TAKEOVER_MS, "another Tomcat answers")
    reconnect = Bound(peer_timeout_ms + _TAKEOVER_MS, "the Tomcats connect to each other again")
    bounds = {
        Effect.STOP: takeover,
        Effect.CRASH: takeover,
        Effect.SILENCE: silence,
        Effect.RETURN: reconnect,
        Effect.REJOIN: reconnect,
    }
    peer_bounds = {**bounds, Effect.SILENCE: Bound(peer_timeout_ms + _TAKEOVER_MS, peer_wait)}
    is_fixed = page["address"] not in ("", "*", "0.0.0.0", "::", "_default_")  # noqa: S104 - compared, not bound
    address = query.vip or (
        page["address"] if is_fixed else (vips[balancer_host] or [_find_own_address(query.states[balancer_host])])[0]
    )
    session_cookie = cookies.get(page["path"], page["cookie"] if page["session"] else _NO_COOKIE)
    probe: ProbeOptions = {
        "name": "user",
        "kind": "session",
        "target": address,
        "port": page["port"],
        "path": page["path"],
        "host": next((name for name in page["names"] if name and "*" not in name), ""),
        "tls": page["is_tls"],
        "verify_tls": False,
        "expect_status": _list_good_statuses(balancer, page),
        "session_cookie": session_cookie,
        # mod_jk sends a user to the route in the cookie, also if no Tomcat knows that session.
        "cookie": f"{page['cookie']}=drill.{workers[0]['route']}",
        "timeout_ms": _TIMEOUT_MS,
        "tcp_keepalive": True,
    }
    names = {place[0]: place[1] for place in reversed(places)}
    is_foreign = query.states[holder]["is_discovered"] or query.get_variable(holder, "tomcat_former_units")
    node_bounds = {**dict.fromkeys(names, peer_bounds), holder: bounds}
    own_bounds = node_bounds.get(balancer_host, {}) if is_foreign else {}
    is_promised = bool(peer_timeout_ms) and applications.get(_find_application(applications, page), True)
    untested = ""
    if not is_promised:
        untested = f"{page['path']} does not replicate them, so the users of a lost Tomcat are logged out"
    elif session_cookie == _NO_COOKIE:
        untested = f"{page['path']} keeps no session. Add a page that does to pages in tomcat_applications"
    return Profile(
        summary=f"The user of the drill begins at {workers[0]['instance']}, behind {balancer_host}.",
        holder=holder,
        standbys=list(dict.fromkeys(node for node, _name in places if node not in (holder, balancer_host))),
        units=_find_units(query, names),
        processes={
            node: query.states[node]["processes"][name]
            for node, name in names.items()
            if name.startswith(BY_HAND_PREFIX)
        },
        is_one_machine=bool(is_foreign) and len(query.states) == 1 and len(places) > 1,
        journals=_list_journals(query),
        log_files={node: _list_log_files(query, node) for node in vips},
        probes=[probe],
        limits={"user": {"lost_sessions": 0}} if is_promised else {},
        untested={"user": {"lost_sessions": untested}} if untested else {},
        sole_copies=_describe_sole_copies(query.states),
        # Each Tomcat waits until its peers have a copy of a session, so none is idle.
        bounds={**node_bounds, balancer_host: {**own_bounds, Effect.SERVICE: _APACHE_RESTART}},
        vips=[vip for addresses in vips.values() for vip in addresses],
        bystanders=[node for node in vips if not query.states[node]["instances"]],
        warning=_describe_sessions(instances.values(), page, "" if query.has_own_probes else untested),
    )


def _list_good_statuses(balancer: BalancerState, page: Page) -> list[int]:
    if page["may_deny"]:
        return ANY_ANSWER
    if page["path"] in balancer["protected_pages"]:
        return [UNAUTHORIZED]
    return []


def _list_applications(instances: Iterable[InstanceState]) -> dict[str, bool]:
    """Return each context path, with a slash at its end -> whether all its Tomcats replicate its sessions."""
    applications: dict[str, bool] = {}
    for instance in instances:
        for name in (*instance["applications"], *instance["not_replicated"]):
            path = f"{to_context_path(name)}/"
            is_copied = bool(instance["replication"]) and name not in instance["not_replicated"]
            applications[path] = applications.get(path, True) and is_copied
    return applications


def _find_application(paths: Iterable[str], page: Page) -> str:
    return max((path for path in paths if f"{page['path']}/".startswith(path)), key=len, default="")


def _follows_sessions(instance: InstanceState) -> bool:
    """Return whether it finds a session under a new route; see FailoverValve in membership.jsp."""
    copies = instance["copies"]
    return copies is not None and not copies["is_partial"] and "BackupManager" not in " ".join(instance["replication"])


def _describe_sessions(instances: Collection[InstanceState], page: Page, untested: str) -> str:
    applications = _list_applications(instances)
    sentences = [f"Sessions are not tested: {untested}."] if untested else []
    if local := sorted(path for path, is_copied in applications.items() if not is_copied):
        sentences.append(f"Users of {', '.join(local)} are logged out when their Tomcat stops.")
    if not page["sticky"] and not all(map(_follows_sessions, instances)):
        sentences.append("Without sticky_session, a Tomcat that dies during a request can lose that session.")
    return " ".join(sentences)


def _describe_sole_copies(states: Mapping[str, State]) -> dict[str, str]:
    """Return the hosts with what a peer has missed by a cut or by asynchronous copies. Other gaps fail verify."""
    reasons = {}
    for name, gap in list_gaps(states):
        host = gap["source"].rpartition("/")[0]
        finding = describe_gap(name, gap)
        if is_from_cut(states, name, gap):
            reasons[host] = f"{finding.text}. Restart it first: steadfast.ha.tomcat_restart"
        elif gap["kind"] == "differs":
            reasons[host] = f"{finding.text}. {finding.remedy}"
    return reasons


def _find_instance(states: Mapping[str, State], worker: WorkerState) -> str:
    """Return ``HOST/NAME`` behind a worker, or ''. A discovered balancer knows only its address and port."""
    matches = (
        f"{host}/{name}"
        for host, state in states.items()
        for name, instance in state["instances"].items()
        if state["is_discovered"] and worker["address"] in state["names"] and worker["port"] == instance["port"]
    )
    return worker["instance"] or next(matches, "")


def _find_units(query: DrillQuery[State], names: Mapping[str, str]) -> dict[str, str]:
    return {
        node: format_unit(query.get_variable(node, "tomcat_service_name") or "steadfast-tomcat", name)
        for node, name in names.items()
    }


def _list_journals(query: DrillQuery[State]) -> list[str]:
    """A node may have more Tomcats than the one that a fault acts on."""
    tomcats = [
        _find_units(query, {node: name})[node] for node, state in query.states.items() for name in state["instances"]
    ]
    return [f"--unit={unit}" for unit in dict.fromkeys([*_APACHE_UNITS, *tomcats])]


def _list_log_files(query: DrillQuery[State], node: str) -> list[str]:
    own_directory = (query.get_variable(node, "mod_jk_layout") or {}).get("log_dir")
    directories = [own_directory] if own_directory else _APACHE_LOG_DIRS
    patterns = [f"{directory}/{name}" for directory in directories for name in ("*jk*log", "*error*log")]
    own_file = query.get_variable(node, "mod_jk_log_file")
    return [*patterns, own_file] if own_file else patterns


def _find_own_address(state: State) -> str:
    return state["address"] or state["names"][1]
