# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that compare the workers and the mounts of a balancer with the Tomcats behind them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome, Value
from ....catalogue.rule import Rule
from ..config.ajp_settings import round_packet_size
from ..config.attributes import list_refused_attributes
from ..config.facts import BalancerFacts
from ..config.mod_jk.schema import get_number
from ..config.ports import is_loopback
from .cluster import (
    CLUSTER_HOW_TO,
    COPY_IN_TIME,
    TIMEOUTS_HOW_TO,
    WORKERS_REFERENCE,
    Connection,
    TomcatFacts,
    TomcatRule,
    endanger,
    find_mounted_workers,
    list_asynchronous_clusters,
    list_balancers,
    list_connections,
    list_hosts,
    list_tomcats,
    list_user_mounts,
    report,
)

#: A Tomcat waits 5 s for a peer that hangs, and a page may have to wait twice.
_SHORTEST_REPLY_TIMEOUT_MS = 10_000


def _check_routes(facts: TomcatFacts) -> Iterator[Outcome]:
    connections = list_connections(facts)
    if not connections:
        yield NotChecked("no worker of mod_jk was read together with its Tomcat", is_usual=True)
    for balancer, name, target, tomcat in connections:
        route = tomcat.files["route"]
        # Only a balancer looks at routes.
        if target["balancers"] and target["route"] != route:
            text = (
                f"jvmRoute is {route or 'missing'}, but its worker {name} on {balancer.member.host} has the route "
                f"{target['route']} ({balancer.locate(name, 'route')})"
            )
            yield report(tomcat.member, text, tomcat.files["locations"]["Engine"], name)


# These two need no part: the ends of a connection are known from rendered files, and also in a drill.
_ROUTE_MISMATCH: TomcatRule = Rule(
    "route-mismatch",
    "high",
    "service",
    needs=[],
    check=_check_routes,
    title="A jvmRoute is missing, doubled, or not that of its worker",
    consequence="Requests jump between Tomcats, and users lose their logins",
    remedy="Give each Tomcat its own jvmRoute, equal to the name or route of its worker",
    source=WORKERS_REFERENCE,
    refusal="always",
    # Users get answers, and an application may need no session.
    may_stop_clients=False,
)


def _check_ajp_settings(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer, name, target, tomcat in list_connections(facts):
        if tomcat.files["secret"] not in ("", target["secret"]):
            text = f"worker {name} has another secret than {tomcat.locate('Connector')}, so users get 403"
            finding = report(balancer.member, text, balancer.locate(name, "secret"), f"{name}.secret")
            yield replace(finding, remedy="Write the same secret in both files, or use tomcat_ajp_secret")
        if round_packet_size(tomcat.files["packet_size"]) != target["packet_size"]:
            location = balancer.locate(name, "max_packet_size")
            values = [
                Value(member=balancer.member.label, value=str(target["packet_size"]), location=location),
                Value(
                    member=tomcat.member.label,
                    value=str(tomcat.files["packet_size"]),
                    location=tomcat.files["locations"]["Connector"],
                ),
            ]
            text = f"worker {name} and its Tomcat differ in their packet size"
            yield replace(report(balancer.member, text, location, f"{name}.max_packet_size"), values=values)


_AJP_MISMATCH: TomcatRule = Rule(
    "ajp-mismatch",
    "high",
    "service",
    needs=[],
    check=_check_ajp_settings,
    title="A worker and its Tomcat differ in secret or packet size",
    consequence="The users of that Tomcat get errors, and mod_jk does not fail over",
    remedy="Write the same value on both sides",
    source=WORKERS_REFERENCE,
    refusal="always",
)


def _check_request_attributes(facts: TomcatFacts) -> Iterator[Outcome]:
    for balancer, _name, _target, tomcat in list_connections(facts):
        attributes = balancer.files["request_attributes"]
        pattern = tomcat.files["attribute_pattern"]
        if attributes and not tomcat.files["name"] and not _is_simple_pattern(pattern):
            yield NotChecked(f"whether {tomcat.locate('Connector')} allows each JkEnvVar", balancer.member.label)
            continue
        for name in list_refused_attributes(pattern, attributes):
            text = f"{tomcat.locate('Connector')} does not allow the attribute {name}, so users get 403"
            yield report(balancer.member, text, attributes[name], name)


_REQUEST_ATTRIBUTE_REFUSED: TomcatRule = Rule(
    "request-attribute-refused",
    "high",
    "service",
    needs=["files"],
    check=_check_request_attributes,
    title="Tomcat does not allow a JkEnvVar",
    consequence="Each request with that attribute gets 403",
    remedy="Add it to allowedRequestAttributesPattern (tomcat_ajp_options)",
    source="Tomcat, The AJP Connector",
)


def _is_simple_pattern(pattern: str) -> bool:
    """Return whether a pattern has only names with at most one wildcard. Others can take the controller hours."""
    return bool(re.fullmatch(r"[\w.*|\\-]*", pattern)) and all(part.count("*") <= 1 for part in pattern.split("|"))


def _check_missing_workers(facts: TomcatFacts) -> Iterator[Outcome]:
    balancers = [balancer for balancer in list_balancers(facts) if balancer.files["targets"]]
    if not balancers:
        yield NotChecked("no Apache with mod_jk was found for these Tomcats", is_usual=True)
    connected = {(entry.balancer.member.host, entry.tomcat.id) for entry in list_connections(facts)}
    members = facts.running if "runtime" in facts.parts else facts.members
    for balancer in balancers:
        for tomcat in list_tomcats(members):
            if (balancer.member.host, tomcat.id) not in connected:
                text = f"{tomcat.id} gets no users: no worker in use connects to its port {tomcat.files['port']}"
                yield endanger(report(balancer.member, text, balancer.files["workers_file"], tomcat.files["route"]), ())


_TOMCAT_WITHOUT_WORKER: TomcatRule = Rule(
    "tomcat-without-worker",
    "high",
    "failover",
    needs=["files"],
    check=_check_missing_workers,
    title="A balancer does not know a Tomcat",
    consequence="That Tomcat is idle, and takes no users over",
    remedy="Add a worker for it to balance_workers",
    source=WORKERS_REFERENCE,
)


def _check_direct_mounts(facts: TomcatFacts) -> Iterator[Finding]:
    hosts = {(entry.balancer.member.host, entry.name): entry.tomcat.member.host for entry in list_connections(facts)}
    for balancer in list_balancers(facts):
        workers = balancer.files["workers"]
        for site in balancer.files["sites"]:
            for mount in site["mounts"]:
                name = mount["worker"]
                pools = balancer.files["targets"][name]["balancers"] if name in balancer.files["targets"] else []
                if any(workers[pool]["members"][1:] for pool in pools) and not mount["pattern"].startswith("!"):
                    text = f"{mount['pattern']} goes only to worker {name}"
                    finding = report(balancer.member, text, mount["location"], name)
                    yield endanger(finding, [hosts.get((balancer.member.host, name), "")])


_MOUNT_WITHOUT_FAILOVER: TomcatRule = Rule(
    "mount-without-failover",
    "high",
    "failover",
    needs=["files"],
    check=_check_direct_mounts,
    title="A mount names one Tomcat, and not its balancer",
    consequence="Its pages end with that Tomcat",
    remedy="Mount the balancer",
    source=WORKERS_REFERENCE,
)


def _group_by_pool(facts: TomcatFacts) -> dict[tuple[str, str], list[Connection]]:
    """Return the host of a balancer and a worker of the type lb -> the connections of its members."""
    pools: dict[tuple[str, str], list[Connection]] = {}
    for connection in list_connections(facts):
        for pool in connection.target["balancers"]:
            pools.setdefault((connection.balancer.member.host, pool), []).append(connection)
    return pools


def _check_applications(facts: TomcatFacts) -> Iterator[Finding]:
    for (host, pool), connections in _group_by_pool(facts).items():
        paths = {path for entry in connections for path in entry.tomcat.files["applications"]}
        balancer = connections[0].balancer
        mounted = [path for path in sorted(paths) if pool in find_mounted_workers(balancer.files, f"{path}/index.jsp")]
        for _balancer, _name, target, tomcat in connections:
            if not tomcat.files["has_all_applications"] or target["activation"] == "stopped":
                continue
            for path in mounted:
                if path not in tomcat.files["applications"]:
                    text = f"it lacks {path}/, which {host} sends to it"
                    yield report(tomcat.member, text, tomcat.files["locations"]["Engine"], path or "/")


_APPLICATION_MISSING: TomcatRule = Rule(
    "application-missing",
    "high",
    "service",
    needs=["files"],
    check=_check_applications,
    title="A Tomcat lacks an application that it gets users for",
    consequence="These users get 404",
    remedy="Deploy it on all Tomcats of the balancer",
    source=CLUSTER_HOW_TO,
)


def is_mounted(balancer: BalancerFacts, path: str) -> bool:
    """Return whether any site may send any page of the application at a context path to a worker."""
    prefix = f"{path}/"
    pages = {prefix}
    for site in balancer["sites"]:
        for mount in list_user_mounts(balancer, site):
            start, wildcard, end = mount["pattern"].partition("*")
            if start.startswith(prefix):
                pages.add(mount["pattern"])
            elif wildcard and prefix.startswith(start):
                pages.add(f"{prefix}a{end}")
    return any(find_mounted_workers(balancer, page) for page in pages)


def _check_mounted(facts: TomcatFacts) -> Iterator[Outcome]:
    paths: dict[str, set[str]] = {}
    for entry in list_connections(facts):
        paths.setdefault(entry.balancer.member.host, set()).update(entry.tomcat.files["applications"])
    for balancer in list_balancers(facts):
        behind = paths.get(balancer.member.host, set())
        unmounted = [path for path in sorted(behind) if not is_mounted(balancer.files, path)]
        # Without any mount, the sites are in files of the user.
        has_mounts = any(list_user_mounts(balancer.files, site) for site in balancer.files["sites"])
        for path in unmounted:
            text = f"users cannot reach the application at {path}/"
            remedy = f"Add {path}/* to the mounts (mod_jk_sites)"
            finding = replace(report(balancer.member, text, subject=path or "/"), remedy=remedy)
            if has_mounts and len(unmounted) == len(behind):
                is_sure = not balancer.files["not_checked"]
                finding = replace(finding, level="high" if is_sure else "medium", refusal="new")
            yield finding


_APPLICATION_NOT_MOUNTED: TomcatRule = Rule(
    "application-not-mounted",
    "medium",
    "service",
    needs=["files"],
    check=_check_mounted,
    title="No site sends requests to an application",
    consequence="Users cannot reach it through Apache",
    remedy="Add a JkMount for it",
    source="Tomcat Connectors, Apache HTTP Server reference",
)


def _check_stickiness(facts: TomcatFacts) -> Iterator[Finding]:
    for (_host, pool), connections in _group_by_pool(facts).items():
        balancer = connections[0].balancer
        worker = balancer.files["workers"][pool]
        if worker["directives"].get("sticky_session") != "false" or len(worker["members"]) < 2:
            continue
        location = balancer.locate(pool, "sticky_session")
        if not all(entry.tomcat.files["replication"] for entry in connections):
            text = "without sticky_session, and without a cluster, users lose their sessions"
            yield report(balancer.member, text, location)
        if any(any(list_asynchronous_clusters(entry.tomcat)) for entry in connections):
            text = "without sticky_session, a click can overtake the copy of the last one, and undo it"
            yield report(balancer.member, text, location)


_NOT_STICKY: TomcatRule = Rule(
    "not-sticky",
    "high",
    "service",
    needs=["files"],
    check=_check_stickiness,
    title="Sessions are neither sticky nor copied in time",
    consequence="A click reaches a Tomcat that lacks the last one",
    remedy=f"Remove sticky_session=false, or copy the sessions before the answer. {COPY_IN_TIME.text}",
    advises=[COPY_IN_TIME],
    source=WORKERS_REFERENCE,
    # Users get answers, and an application may need no session.
    may_stop_clients=False,
)


def _check_reply_timeouts(facts: TomcatFacts) -> Iterator[Finding]:
    hosts = list_hosts(facts, "tomcat")
    for balancer, name, _target, tomcat in list_connections(facts):
        timeout = get_number(balancer.files["workers"][name]["directives"], "reply_timeout")
        if tomcat.files["replication"] and 0 < timeout < _SHORTEST_REPLY_TIMEOUT_MS:
            text = f"with a reply_timeout of {timeout} milliseconds, users lose their sessions while one Tomcat hangs"
            yield endanger(report(balancer.member, text, balancer.locate(name, "reply_timeout")), hosts)


_REPLY_TIMEOUT_TOO_SHORT: TomcatRule = Rule(
    "reply-timeout-too-short",
    "high",
    "failover",
    needs=["files"],
    check=_check_reply_timeouts,
    title="mod_jk gives up while a Tomcat waits for a peer",
    consequence="While one Tomcat hangs, the users of the others lose their sessions",
    remedy=f"Raise it to {_SHORTEST_REPLY_TIMEOUT_MS} or more, or remove it. If you meant seconds, add 000",
    source=TIMEOUTS_HOW_TO,
)


def _check_parameter_limits(facts: TomcatFacts) -> Iterator[Finding]:
    for member, files in list_tomcats(facts.members):
        for name in files["zero_limits"]:
            text = f"{name} is 0, so the applications lose what users send"
            yield report(member, text, files["locations"]["Connector"], name)


#: No watch would notice it: the pages still have the status 200.
_PARAMETERS_DROPPED: TomcatRule = Rule(
    "parameters-dropped",
    "high",
    "data",
    needs=["files"],
    check=_check_parameter_limits,
    title="A limit of 0 drops the parameters of requests",
    consequence="Forms and searches arrive empty",
    remedy="For no limit, write -1 (tomcat_ajp_options)",
    source="Tomcat, The AJP Connector",
)


def _check_open_ajp(facts: TomcatFacts) -> Iterator[Finding]:
    for member, files in list_tomcats(facts.members):
        if not files["secret"] and not is_loopback(files["ajp_address"]):
            text = "without a secret, every host that reaches the AJP port can send requests as a balancer"
            yield report(member, text, files["locations"]["Connector"], f"tcp/{files['port']}")


_AJP_WITHOUT_SECRET: TomcatRule = Rule(
    "ajp-without-secret",
    "high",
    "access",
    needs=["files"],
    check=_check_open_ajp,
    title="AJP is open without a secret",
    consequence="Whoever reaches the port can pose as a balancer",
    remedy="Set secret in the connector and in its workers",
    source="Tomcat, The AJP Connector",
)


def _check_idle_timeouts(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer, name, _target, tomcat in list_connections(facts):
        seconds = get_number(balancer.files["workers"][name]["directives"], "connection_pool_timeout")
        # A Tomcat that never closes a connection does not surprise mod_jk.
        if tomcat.files["idle_ms"] not in (0, 1000 * seconds):
            when = f"after {seconds} s" if seconds else "never"
            text = (
                f"{tomcat.locate('Connector')} closes after {tomcat.files['idle_ms'] / 1000:g} s, worker {name} {when}"
            )
            yield report(balancer.member, text, balancer.locate(name, "connection_pool_timeout"), name)


_IDLE_TIMEOUTS_DIFFER: TomcatRule = Rule(
    "idle-timeouts-differ",
    "medium",
    "service",
    needs=["files"],
    check=_check_idle_timeouts,
    title="Tomcat and mod_jk close idle connections at other times",
    consequence="Requests fail or wait after quiet hours",
    remedy="Give connection_pool_timeout (s) and connectionTimeout (ms) the same time",
    source=TIMEOUTS_HOW_TO,
    # Only single requests fail.
    may_stop_clients=False,
)


RULES: Sequence[TomcatRule] = (
    _ROUTE_MISMATCH,
    _AJP_MISMATCH,
    _REQUEST_ATTRIBUTE_REFUSED,
    _TOMCAT_WITHOUT_WORKER,
    _MOUNT_WITHOUT_FAILOVER,
    _APPLICATION_MISSING,
    _APPLICATION_NOT_MOUNTED,
    _NOT_STICKY,
    _REPLY_TIMEOUT_TOO_SHORT,
    _PARAMETERS_DROPPED,
    _AJP_WITHOUT_SECRET,
    _IDLE_TIMEOUTS_DIFFER,
)
