# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for whether clients are served now, and after the loss of one host."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..config.states import list_vips
from .cluster import (
    WORKERS_REFERENCE,
    Balancer,
    Connection,
    Tomcat,
    TomcatFacts,
    TomcatRule,
    list_balancers,
    list_connections,
    list_hosts,
    list_tomcats,
    report,
)

_MEMBERS = "the running members"


def _group_by_application(tomcats: Sequence[Tomcat]) -> dict[str, list[Tomcat]]:
    """Return each context path with its Tomcats. If no application is known, all Tomcats count for the root."""
    groups: dict[str, list[Tomcat]] = {}
    for tomcat in tomcats:
        for path in tomcat.files["applications"]:
            groups.setdefault(path, []).append(tomcat)
    return groups or {"": list(tomcats)}


def _is_complete(facts: TomcatFacts) -> bool:
    """Return whether all members are known. That a cluster has only one host is for the rule one-machine to say."""
    return len(facts.hosts) > 1 and not facts.is_partial and all(member.files for member in facts.members)


def _check_one_tomcat(facts: TomcatFacts) -> Iterator[Finding]:
    all_tomcats = list_tomcats(facts.members)
    if not _is_complete(facts) or not all(tomcat.files["has_all_applications"] for tomcat in all_tomcats):
        return
    for path, tomcats in _group_by_application(all_tomcats).items():
        hosts = sorted({tomcat.member.host for tomcat in tomcats})
        if len(hosts) == 1:
            yield Finding(hosts[0], f"only this host has {path}/", subject=path or "/", critical_hosts=hosts)


_ONE_TOMCAT: TomcatRule = Rule(
    "one-tomcat",
    "medium",
    "failover",
    needs=["files"],
    check=_check_one_tomcat,
    title="Only one host has an application",
    consequence="If that host fails, its users are not served",
    remedy="Deploy it on a second host, or its users are not served if this one fails",
    source="the configuration of the members",
)


def _check_one_balancer(facts: TomcatFacts) -> Iterator[Finding]:
    hosts = list_hosts(facts, "mod_jk")
    if _is_complete(facts) and len(hosts) == 1:
        yield Finding(hosts[0], "Apache runs on this host only", critical_hosts=hosts)


_ONE_BALANCER: TomcatRule = Rule(
    "one-balancer",
    "medium",
    "failover",
    needs=["files"],
    check=_check_one_balancer,
    title="There is only one balancer",
    consequence="If that host fails, clients are not served",
    remedy="Add a second balancer, or clients are not served if this one fails",
    source="the configuration of the members",
)


def _list_vips_by_balancer(facts: TomcatFacts) -> dict[str, list[str]]:
    return {
        member.host: list_vips(member.runtime.state)
        for member in facts.members
        if member.runtime and member.runtime.balancer
    }


def _check_vips(facts: TomcatFacts) -> Iterator[Finding]:
    # A VIP is built after the balancers that its check asks. The next plan warns if it is still missing.
    if facts.is_end_of_run:
        return
    vips = _list_vips_by_balancer(facts)
    if len(vips) > 1 and not any(vips.values()):
        yield Finding("", f"no VIP was found on {', '.join(vips)}", critical_hosts=list(vips))


_BALANCERS_WITHOUT_VIP: TomcatRule = Rule(
    "balancers-without-vip",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_vips,
    title="The balancers share no VIP",
    consequence="The clients of a lost balancer are not served, unless DNS or a device in front sends them on",
    remedy="Let keepalived or heartbeat move an address between them, unless a device in front sends clients on",
    source="ip-address(8)",
)


def _list_absent_tomcat_hosts(facts: TomcatFacts) -> set[str]:
    if not facts.absent:
        return set()
    states = {member.host: member.runtime.state for member in facts.members if member.runtime}
    return {entry["host"] for state in states.values() for entry in state["tomcats"].values()} & set(facts.absent)


def _get_activation(balancer: Balancer, name: str) -> str:
    """Return the activation that an operator has given a worker: by hand, or else in workers.properties."""
    state = balancer.member.runtime.balancer if balancer.member.runtime else None
    if state and name in state["switched"]:
        return state["switched"][name]["activation"]
    return balancer.files["targets"][name]["activation"]


def _is_switched_off(connection: Connection) -> bool:
    activation = _get_activation(connection.balancer, connection.name)
    return activation == "stopped" or (activation == "disabled" and not connection.target["is_standby"])


def _serves(tomcat: Tomcat, path: str) -> bool:
    instance = tomcat.member.runtime.instance if tomcat.member.runtime else None
    return bool(instance and instance["answers"] and (path in instance["serves"] or path not in instance["paths"]))


def _list_views(facts: TomcatFacts) -> list[tuple[list[Tomcat], set[str], set[str]]]:
    """Return for each running balancer its Tomcats, the ids of those that it can use, and of those switched off."""
    by_host: dict[str, list[Connection]] = {}
    for connection in list_connections(facts):
        by_host.setdefault(connection.balancer.member.host, []).append(connection)
    views = []
    for connections in by_host.values():
        runtime = connections[0].balancer.member.runtime
        if not (runtime and runtime.balancer and runtime.balancer["running"]):
            continue
        answering = {name for name, worker in runtime.balancer["workers"].items() if worker["answers"]}
        usable = {entry.tomcat.id for entry in connections if entry.name in answering and not _is_switched_off(entry)}
        switched_off = {entry.tomcat.id for entry in connections if _is_switched_off(entry)}
        views.append(([entry.tomcat for entry in connections], usable, switched_off))
    tomcats = list_tomcats(facts.members)
    return views or [(tomcats, {tomcat.id for tomcat in tomcats}, set())]


def _check_spare_tomcats(facts: TomcatFacts) -> Iterator[Finding]:
    has_absent = bool(_list_absent_tomcat_hosts(facts))
    # The files of a masked Tomcat are not known, so it is in no view.
    has_masked = any(member.program == "tomcat" and member.manual_stop and not member.files for member in facts.members)
    for tomcats, usable, switched_off in _list_views(facts):
        for path, group in _group_by_application(tomcats).items():
            able = sorted({tomcat.member.host for tomcat in group if tomcat.id in usable and _serves(tomcat, path)})
            others = [tomcat for tomcat in group if tomcat.member.host not in able]
            if len(able) == 1 and (others or has_absent or has_masked):
                is_intended = all(
                    other.member.manual_stop or other.member.is_drained or other.id in switched_off for other in others
                )
                text = f"no Tomcat can take {path}/ over if {able[0]} fails"
                yield Finding("", text, subject=path or "/", is_intended=is_intended, critical_hosts=able)


_NO_SPARE_TOMCAT: TomcatRule = Rule(
    "no-spare-tomcat",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_spare_tomcats,
    title="Only one host can serve an application now",
    consequence="Its loss ends the service",
    remedy="Bring another Tomcat back",
    source=_MEMBERS,
    is_transient=True,
)


def _check_spare_balancers(facts: TomcatFacts) -> Iterator[Finding]:
    balancers = [member for member in facts.members if member.program == "mod_jk"]
    able = [member.host for member in balancers if member.is_serving]
    others = [member for member in balancers if not member.is_serving]
    recorded = {host for member in balancers if member.runtime for host in member.runtime.state["balancers"]}
    if len(able) == 1 and (others or recorded.intersection(facts.absent)):
        is_intended = all(member.manual_stop for member in others)
        yield Finding("", f"no balancer can take over if {able[0]} fails", is_intended=is_intended, critical_hosts=able)


_NO_SPARE_BALANCER: TomcatRule = Rule(
    "no-spare-balancer",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_spare_balancers,
    title="Only one balancer serves now",
    consequence="Its loss ends the service",
    remedy="Bring another balancer back",
    source=_MEMBERS,
    is_transient=True,
)


def _check_served_paths(facts: TomcatFacts) -> Iterator[Finding]:
    instances = [runtime.instance for runtime in facts.runtimes.values() if runtime.instance]
    paths = {path for instance in instances for path in instance["paths"]}
    for path in sorted(paths.difference(*(instance["serves"] for instance in instances))):
        yield Finding("", f"no Tomcat serves {path}/", subject=path or "/")


_NO_TOMCAT_SERVES: TomcatRule = Rule(
    "no-tomcat-serves",
    "high",
    "service",
    needs=["runtime"],
    check=_check_served_paths,
    title="No Tomcat serves an application",
    consequence="Its users get errors",
    remedy="Start one",
    source=_MEMBERS,
    is_transient=True,
)


def _check_running_balancers(facts: TomcatFacts) -> Iterator[Finding]:
    balancers = [member for member in facts.members if member.program == "mod_jk"]
    if balancers and not any(member.is_serving for member in balancers):
        yield Finding("", "no balancer runs")


_NO_BALANCER_SERVES: TomcatRule = Rule(
    "no-balancer-serves",
    "high",
    "service",
    needs=["runtime"],
    check=_check_running_balancers,
    title="No balancer serves",
    consequence="No client is served",
    remedy="Start Apache on one",
    source=_MEMBERS,
    is_transient=True,
)


def _check_stopped_balancers(facts: TomcatFacts) -> Iterator[Finding]:
    vips = _list_vips_by_balancer(facts)
    has_vip = any(vips.values())
    for member in facts.members:
        if member.host not in vips or member.program != "mod_jk" or member.is_serving:
            continue
        command = f"systemctl start {member.units[0]}" if member.units else ""
        if vips[member.host]:
            finding = report(
                member, f"it has {vips[member.host][0]}, but its Apache does not serve", subject=member.host
            )
            yield replace(finding, command=command, remedy="Start it, or move the address")
        elif not has_vip and len(vips) > 1:
            text = "its Apache does not serve, and the balancers share no VIP. So its clients are not served"
            remedy = f"Start it. If no client uses it now, add {member.host} to mod_jk_absent_members"
            yield replace(report(member, text, subject=member.host), command=command, remedy=remedy)


_CLIENTS_AT_STOPPED_BALANCER: TomcatRule = Rule(
    "clients-at-stopped-balancer",
    "high",
    "service",
    needs=["runtime"],
    check=_check_stopped_balancers,
    title="Clients are sent to a balancer that does not serve",
    consequence="They get no answer",
    remedy="Start its Apache, or send the clients to another balancer",
    source=_MEMBERS,
    is_transient=True,
)


def _check_activations(facts: TomcatFacts) -> Iterator[Finding]:
    drained = {
        (entry.balancer.member.host, entry.name) for entry in list_connections(facts) if entry.tomcat.member.is_drained
    }
    for balancer in list_balancers(facts):
        for name, target in balancer.files["targets"].items():
            activation = _get_activation(balancer, name)
            is_by_hand = activation != target["activation"]
            is_explained = (balancer.member.host, name) in drained or (
                activation == "disabled" and target["is_standby"]
            )
            if is_by_hand or (activation != "active" and not is_explained):
                text = f"worker {name} is {activation}, by hand" if is_by_hand else f"worker {name} is {activation}"
                finding = report(balancer.member, text, balancer.locate(name, "activation"), name)
                yield replace(finding, is_intended=True)


_WORKER_NOT_ACTIVE: TomcatRule = Rule(
    "worker-not-active",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_activations,
    title="A worker is left disabled or stopped",
    consequence="Its Tomcat is no reserve",
    remedy="When it is to serve again, activate it in workers.properties and in the status worker",
    source=WORKERS_REFERENCE,
)


RULES: Sequence[TomcatRule] = (
    _NO_TOMCAT_SERVES,
    _NO_BALANCER_SERVES,
    _CLIENTS_AT_STOPPED_BALANCER,
    _NO_SPARE_TOMCAT,
    _NO_SPARE_BALANCER,
    _ONE_TOMCAT,
    _ONE_BALANCER,
    _BALANCERS_WITHOUT_VIP,
    _WORKER_NOT_ACTIVE,
)
