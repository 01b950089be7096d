# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the workers and the sites of one balancer."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import Optional

from ....catalogue.finding import Finding, Level
from ....catalogue.rule import Rule
from ....pipeline.errors import suggest
from ..config.facts import BalancerFacts, SiteFacts
from ..config.mod_jk.parser import find_worker
from ..config.mod_jk.schema import get_number
from ..config.mod_jk.workers_parser import get_endpoint
from ..config.ports import is_wildcard
from .cluster import (
    TIMEOUTS_HOW_TO,
    WORKERS_REFERENCE,
    Balancer,
    TomcatFacts,
    TomcatRule,
    endanger,
    list_balancers,
    list_hosts,
    list_user_mounts,
    locate,
    report,
)

#: Bits of recovery_options.
_KEEP_AFTER_REQUEST = 1
_REPEAT_GET = 16
#: Timeouts in milliseconds, and the value below which the user has probably meant seconds.
_SHORTEST_MS = {
    "reply_timeout": 1000,
    "ping_timeout": 100,
    "connect_timeout": 100,
    "prepost_timeout": 100,
    "socket_connect_timeout": 100,
}


def find_config_errors(balancer: BalancerFacts) -> Iterator[Finding]:
    """Yield the errors in the hosts of workers, and in the members of balancers, for the rule config-invalid.

    Most of them would end Apache at a reload. Source: validate() in jk_lb_worker.c.
    """
    if not balancer["is_understood"]:
        return
    for name, worker in balancer["workers"].items():
        kind = worker["directives"]["type"]
        host = get_endpoint(worker["directives"])[0]
        if kind == "ajp13" and is_wildcard(host) and (name in balancer["targets"] or name in balancer["listed"]):
            text = f"host must be the address of one Tomcat, not {host}"
            yield Finding("", text, locate(worker, "host"), name, rule="config-invalid")
        if kind == "lb" and name in balancer["listed"]:
            for error in _check_members(balancer, worker["members"]):
                yield Finding(
                    "", f"worker {name}: {error}", locate(worker, "balance_workers"), name, rule="config-invalid"
                )


def _check_members(balancer: BalancerFacts, members: Sequence[str]) -> Iterator[str]:
    if not members:
        yield "a balancer needs balance_workers"
    route_owners: dict[str, str] = {}
    for name in members:
        if name not in balancer["workers"]:
            yield f"balance_workers names the unknown worker {suggest(name, balancer['workers'])}"
            continue
        directives = balancer["workers"][name]["directives"]
        owner = route_owners.setdefault(directives.get("route", name), name)
        if directives["type"] != "ajp13":
            yield f"its member {name} has the type {directives['type']}. Members must be ajp13"
        elif owner != name:
            yield f"its members {owner} and {name} have the same route"


def find_mount_errors(balancer: BalancerFacts) -> Iterator[Finding]:
    """Yield the mounts whose worker is unknown, or not listed."""
    for site in balancer["sites"]:
        for mount in site["mounts"]:
            name = mount["worker"]
            if name == "*" and mount["pattern"].startswith("!"):
                continue
            if name not in balancer["workers"]:
                yield Finding("", f"there is no worker {suggest(name, balancer['workers'])}", mount["location"], name)
            elif name not in balancer["listed"]:
                yield Finding("", f"the worker {name} is not in worker.list", mount["location"], name)


def _check_mounts(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for error in find_mount_errors(balancer.files):
            yield report(balancer.member, error.text, error.location, error.subject)


_MOUNT_WITHOUT_WORKER: TomcatRule = Rule(
    "mount-without-worker",
    "high",
    "service",
    needs=["files"],
    check=_check_mounts,
    title="A mount names a worker that is not listed",
    consequence="Its pages answer with 500",
    remedy="Define the worker, and add it to worker.list",
    source=WORKERS_REFERENCE,
    refusal="always",
)


def list_pools(facts: TomcatFacts) -> Iterator[tuple[Balancer, str, list[str]]]:
    """Yield each worker of the type lb that has more than one member, with those that are defined."""
    for balancer in list_balancers(facts):
        workers = balancer.files["workers"]
        for name, worker in workers.items():
            if worker["directives"]["type"] == "lb" and len(worker["members"]) > 1:
                yield balancer, name, [member for member in worker["members"] if member in workers]


def _check_probing(facts: TomcatFacts) -> Iterator[Finding]:
    hosts = list_hosts(facts, "tomcat")
    for balancer, _pool, members in list_pools(facts):
        for name in members:
            directives = balancer.files["workers"][name]["directives"]
            modes = directives.get("ping_mode", "").upper()
            if not ("A" in modes or "P" in modes or get_number(directives, "prepost_timeout")):
                text = f"worker {name} sends no ping before a request"
                yield endanger(report(balancer.member, text, balancer.locate(name, "ping_mode"), "ping_mode"), hosts)
            if not (get_number(directives, "socket_connect_timeout") or get_number(directives, "socket_timeout")):
                text = f"worker {name} has no timeout for a new connection"
                location = balancer.locate(name, "socket_connect_timeout")
                yield endanger(report(balancer.member, text, location, "socket_connect_timeout"), hosts)


_NO_PROBING: TomcatRule = Rule(
    "no-probing",
    "high",
    "failover",
    needs=["files"],
    check=_check_probing,
    title="mod_jk does not probe a Tomcat",
    consequence="A dead Tomcat holds requests for minutes",
    remedy="Set ping_mode=CP, and socket_connect_timeout to 1000 to 5000",
    source=TIMEOUTS_HOW_TO,
)


def _check_slow_pages(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer, pool, members in list_pools(facts):
        workers = balancer.files["workers"]
        for name in members:
            timeout = get_number(workers[name]["directives"], "reply_timeout")
            options = get_number(workers[name]["directives"], "recovery_options")
            if timeout and (options & _REPEAT_GET or not options & _KEEP_AFTER_REQUEST):
                text = f"a page that takes more than {timeout} ms runs again at the other Tomcats"
                yield report(balancer.member, text, balancer.locate(name, "reply_timeout"), "recovery_options")
            if timeout and not get_number(workers[pool]["directives"], "max_reply_timeouts"):
                text = f"one slow page puts a healthy Tomcat out of {pool}"
                yield report(balancer.member, text, balancer.locate(pool, "max_reply_timeouts"), "max_reply_timeouts")


_SLOW_PAGE_FAILS_OVER: TomcatRule = Rule(
    "slow-page-fails-over",
    "medium",
    "service",
    needs=["files"],
    check=_check_slow_pages,
    title="A slow page counts as a failed Tomcat",
    consequence="It runs again at the other Tomcats, or puts healthy ones out",
    remedy="Set recovery_options=3 and max_reply_timeouts=100, or remove reply_timeout",
    source=TIMEOUTS_HOW_TO,
    # Only single requests fail.
    may_stop_clients=False,
)


def _check_forced_stickiness(facts: TomcatFacts) -> Iterator[Finding]:
    hosts = list_hosts(facts, "tomcat")
    for balancer, pool, _members in list_pools(facts):
        if balancer.files["workers"][pool]["directives"].get("sticky_session_force") == "true":
            text = f"{pool} has sticky_session_force, so the users of a Tomcat that is down or drained get 503"
            yield endanger(report(balancer.member, text, balancer.locate(pool, "sticky_session_force")), hosts)


_FORCED_STICKINESS: TomcatRule = Rule(
    "forced-stickiness",
    "high",
    "failover",
    needs=["files"],
    check=_check_forced_stickiness,
    title="A session may not move to another Tomcat",
    consequence="The users of a lost Tomcat get errors",
    remedy="Remove sticky_session_force, unless the application needs it",
    source=WORKERS_REFERENCE,
)


def _check_timeout_units(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for worker in balancer.files["workers"].values():
            for name, shortest in _SHORTEST_MS.items():
                value = get_number(worker["directives"], name)
                if 0 < value < shortest:
                    text = f"{name} is in milliseconds, so {value} is very short. For seconds, write {value}000"
                    yield report(balancer.member, text, locate(worker, name), name)


_TIMEOUT_IN_SECONDS: TomcatRule = Rule(
    "timeout-in-seconds",
    "medium",
    "service",
    needs=["files"],
    check=_check_timeout_units,
    title="A timeout seems to be in seconds, not in milliseconds",
    consequence="mod_jk gives up on healthy Tomcats",
    remedy="Correct the value",
    source=TIMEOUTS_HOW_TO,
)


def _check_ignored_lines(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for remark in balancer.files["ignored_lines"]:
            yield report(balancer.member, remark["text"], remark["location"])


_LINE_WITHOUT_EFFECT: TomcatRule = Rule(
    "line-without-effect",
    "advice",
    "upkeep",
    needs=["files"],
    check=_check_ignored_lines,
    title="A line of workers.properties has no effect",
    consequence="A reader may rely on it",
    remedy="Correct the line, or remove it",
    source=WORKERS_REFERENCE,
)


def find_shadowed_sites(balancer: BalancerFacts) -> Iterator[Finding]:
    """Yield the sites whose requests go to an earlier one.

    Apache answers from the first virtual host that has the name, or else from the first one on that port.
    """
    earlier_sites: dict[tuple[str, int], list[SiteFacts]] = {}
    for site in balancer["sites"]:
        same_port = earlier_sites.setdefault((site["address"], site["port"]), [])
        for earlier in same_port:
            # Sites without a mount do not concern the Tomcats.
            level: Optional[Level] = None if site["mounts"] or earlier["mounts"] else "advice"
            for text in _compare_sites(earlier, site):
                both = f"this site and that in {earlier['location']}"
                yield Finding("", f"{both} {text}", site["location"], str(site["port"]), level=level)
        same_port.append(site)


def _compare_sites(earlier: SiteFacts, site: SiteFacts) -> Iterator[str]:
    port = site["port"]
    if earlier["is_tls"] != site["is_tls"]:
        yield f"share port {port}, but only one has TLS. Give one another port"
    elif not site["names"]:
        yield f"share port {port}, and this one would get no requests. Set its server_name"
    for name in site["names"]:
        if any(fnmatchcase(name, pattern) for pattern in earlier["names"]):
            yield f"both answer for {name} on port {port}. Remove the name from one"


def _check_shadowed_sites(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for error in find_shadowed_sites(balancer.files):
            yield replace(error, host=balancer.member.host, instance=balancer.member.instance)


_SITE_SHADOWED: TomcatRule = Rule(
    "site-shadowed",
    "medium",
    "service",
    needs=["files"],
    check=_check_shadowed_sites,
    title="A site gets the requests of another one",
    consequence="Clients that ask for the later site get the earlier one",
    remedy="Give each site its own name or port",
    source="Apache httpd, Name-based Virtual Host Support",
    refusal="new",
)


def _check_https_port(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for site in balancer.files["sites"]:
            if site["port"] == 443 and not site["is_tls"] and list_user_mounts(balancer.files, site):
                yield report(balancer.member, "port 443 speaks plain HTTP", site["location"])


_HTTPS_PORT_WITHOUT_TLS: TomcatRule = Rule(
    "https-port-without-tls",
    "medium",
    "service",
    needs=["files"],
    check=_check_https_port,
    title="A site on port 443 has no TLS",
    consequence="Browsers cannot connect, unless a proxy in front of it ends TLS",
    remedy="Add tls to the site",
    source="Apache httpd, SSL/TLS How-To",
)


def _check_single_pages(facts: TomcatFacts) -> Iterator[Finding]:
    for balancer in list_balancers(facts):
        for site in balancer.files["sites"]:
            rules = {mount["pattern"]: mount["worker"] for mount in site["mounts"]}
            for mount in list_user_mounts(balancer.files, site):
                path = mount["pattern"]
                if path.startswith("/") and path.endswith("/") and not find_worker(rules, f"{path}a.jsp"):
                    text = f"{path} mounts this one page only. For all below it, write {path}*"
                    yield report(balancer.member, text, mount["location"], path)


_MOUNT_OF_ONE_PAGE: TomcatRule = Rule(
    "mount-of-one-page",
    "medium",
    "service",
    needs=["files"],
    check=_check_single_pages,
    title="A mount of a directory has no wildcard",
    consequence="The pages below it answer with 404",
    remedy="Correct the mount",
    source="Tomcat Connectors, uriworkermap.properties",
)


RULES: Sequence[TomcatRule] = (
    _MOUNT_WITHOUT_WORKER,
    _NO_PROBING,
    _SLOW_PAGE_FAILS_OVER,
    _FORCED_STICKINESS,
    _TIMEOUT_IN_SECONDS,
    _LINE_WITHOUT_EFFECT,
    _SITE_SHADOWED,
    _HTTPS_PORT_WITHOUT_TLS,
    _MOUNT_OF_ONE_PAGE,
)
