# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that keep sessions from being lost. They read the server.xml and the applications of the Tomcats."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome, Value
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.facts import StaticMember
from ..config.ports import is_loopback
from .cluster import (
    CLUSTER_HOW_TO,
    COPY_IN_TIME,
    Tomcat,
    TomcatFacts,
    TomcatRule,
    endanger,
    group_peers,
    list_asynchronous_clusters,
    list_tomcats,
    report,
)

_ADD_CLUSTER = ValueAdvice(
    "Add <Cluster> to each server.xml (tomcat_cluster_enabled)", "tomcat_cluster_enabled", value=True
)
_DEFAULT_GROUP = "228.0.0.4:45564"
#: To write these into <Cluster> changes nothing.
_DEFAULTS = {"SimpleTcpCluster", "DeltaManager", "McastService", "address=228.0.0.4", "port=45564"}


def _list_replicating(facts: TomcatFacts) -> list[Tomcat]:
    """Return the Tomcats with a <Cluster>; none if there is no other one that could get their sessions."""
    tomcats = [tomcat for tomcat in list_tomcats(facts.members) if tomcat.files["replication"]]
    return tomcats if len(tomcats) > 1 or facts.is_partial else []


def _check_send_options(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in _list_replicating(facts):
        for cluster in list_asynchronous_clusters(tomcat):
            yield report(tomcat.member, "users get a page before the peers have its changes", cluster["location"])


_ASYNCHRONOUS_REPLICATION: TomcatRule = Rule(
    "asynchronous-replication",
    "medium",
    "data",
    needs=["files"],
    check=_check_send_options,
    title="Sessions are copied after the answer",
    consequence="A crash loses the last click of each user",
    remedy=COPY_IN_TIME.text,
    advises=[COPY_IN_TIME],
    source=CLUSTER_HOW_TO,
)


def _lacks_valve(tomcat: Tomcat, class_name: str) -> bool:
    """Tomcat adds its two valves only to a cluster that has none."""
    has_valves = any(element["tag"] == "Valve" and element["is_in_cluster"] for element in tomcat.files["elements"])
    return has_valves and not tomcat.find_elements(class_name)


def _check_session_losses(facts: TomcatFacts) -> Iterator[Outcome]:
    for tomcat in _list_replicating(facts):
        for subject, location, text, remedy in _list_session_losses(tomcat):
            finding = report(tomcat.member, text, location, subject)
            yield replace(finding, remedy=remedy, critical_hosts=[tomcat.member.host])
        for entry in tomcat.files["request_filters"]:
            if not entry["page"]:
                reason = f"{entry['location']}: whether a request for {entry['pattern']} changes a session"
                yield NotChecked(reason, tomcat.member.label)


_REPLICATION_LOSES_SESSIONS: TomcatRule = Rule(
    "replication-loses-sessions",
    "high",
    "failover",
    needs=["files"],
    check=_check_session_losses,
    title="A setting of the cluster loses sessions",
    consequence="Users lose their sessions at a restart or a failover",
    remedy="Keep the ReplicationValve, with a filter for static files only, and the defaults of the DeltaManager",
    source=CLUSTER_HOW_TO,
)


def _list_session_losses(tomcat: Tomcat) -> Iterator[tuple[str, str, str, str]]:
    """Yield subject, location, text and remedy."""
    for manager in tomcat.find_elements("DeltaManager"):
        if manager["attributes"].get("expireSessionsOnShutdown", "").lower() == "true":
            text = "with expireSessionsOnShutdown, each restart ends the sessions on all Tomcats"
            yield "expireSessionsOnShutdown", manager["location"], text, "Remove it"
        if manager["attributes"].get("stateTransferTimeout") == "0":
            text = "with stateTransferTimeout 0, a restarted Tomcat serves before it has the sessions"
            yield "stateTransferTimeout", manager["location"], text, "Remove it"
    if _lacks_valve(tomcat, "ReplicationValve"):
        text = "without a ReplicationValve, no change of a session is sent"
        yield "ReplicationValve", tomcat.files["locations"]["Cluster"], text, "Add it"
    for entry in tomcat.files["request_filters"]:
        if entry["page"]:
            text = f"changes of a session are not sent after a request for {entry['page']}"
            yield (
                "filter",
                entry["location"],
                text,
                "Let the filter (tomcat_replication_filter) match static files only",
            )


def _check_route_binder(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in _list_replicating(facts):
        if _lacks_valve(tomcat, "JvmRouteBinderValve"):
            text = "without a JvmRouteBinderValve, a session is no longer sticky after a failover"
            yield report(tomcat.member, text, tomcat.files["locations"]["Cluster"])


_NO_ROUTE_BINDER: TomcatRule = Rule(
    "no-route-binder",
    "medium",
    "failover",
    needs=["files"],
    check=_check_route_binder,
    title="The cluster has no JvmRouteBinderValve",
    consequence="After a failover the cookie still names the lost Tomcat",
    remedy="Add that valve to <Cluster>",
    source=CLUSTER_HOW_TO,
)


def _check_ping(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in list_tomcats(facts.members):
        if tomcat.find_elements("TcpPingInterceptor"):
            continue
        for detector in tomcat.find_elements("TcpFailureDetector"):
            finding = report(
                tomcat.member, "TcpFailureDetector has no TcpPingInterceptor above it", detector["location"]
            )
            # With multicast, a peer announces itself again and again.
            yield replace(finding, level="advice") if tomcat.files["static_members"] is None else finding


_NO_PING_INTERCEPTOR: TomcatRule = Rule(
    "no-ping-interceptor",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_ping,
    title="The cluster has no TcpPingInterceptor",
    consequence="A restarted peer may not get sessions again",
    remedy="Add it, or a restarted peer may not get sessions again",
    source="Tomcat, The Channel Interceptor object",
)


def _check_distributable(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in _list_replicating(facts):
        for path, descriptor in tomcat.files["applications"].items():
            if descriptor:
                yield report(tomcat.member, f"{path}/ has no <distributable/>", descriptor, path or "/")


_NOT_DISTRIBUTABLE: TomcatRule = Rule(
    "not-distributable",
    "high",
    "data",
    needs=["files"],
    check=_check_distributable,
    title="An application has no <distributable/>",
    consequence="Its sessions are not copied, and end with their Tomcat",
    remedy="Add <distributable/> to its web.xml, or its sessions end with their Tomcat",
    source=CLUSTER_HOW_TO,
)


def _check_session_filters(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in _list_replicating(facts):
        for setting in tomcat.files["session_filters"]:
            text = f"a failover keeps only the attributes that match {setting}"
            yield report(tomcat.member, text, tomcat.files["locations"]["Cluster"], setting.partition("=")[0])


_SESSION_ATTRIBUTES_FILTERED: TomcatRule = Rule(
    "session-attributes-filtered",
    "medium",
    "data",
    needs=["files"],
    check=_check_session_filters,
    title="Only some attributes of a session are copied",
    consequence="A failover loses the others",
    remedy="Remove the filter, unless the application can do without them",
    source="Tomcat, The ClusterManager object",
)


def _check_any_replication(facts: TomcatFacts) -> Iterator[Finding]:
    tomcats = list_tomcats(facts.members)
    if not any(tomcat.files["replication"] for tomcat in tomcats):
        for tomcat in tomcats:
            yield report(tomcat.member, "there is no <Cluster>", tomcat.files["locations"]["Engine"])


_NO_REPLICATION: TomcatRule = Rule(
    "no-replication",
    "medium",
    "data",
    needs=["files"],
    check=_check_any_replication,
    title="Sessions are not replicated by Tomcat",
    consequence="Users of a lost Tomcat log in again, unless the application stores its sessions elsewhere",
    remedy=_ADD_CLUSTER.text,
    advises=[_ADD_CLUSTER],
    source=CLUSTER_HOW_TO,
)


def _describe_replication(tomcat: Tomcat) -> str:
    settings = {
        " ".join(word for word in entry.split() if word not in _DEFAULTS) for entry in tomcat.files["replication"]
    }
    return " + ".join(sorted(settings - {""})) or "no <Cluster>"


def _check_same_replication(facts: TomcatFacts) -> Iterator[Finding]:
    for group in group_peers(facts):
        values = [
            Value(
                member=peer.member.label,
                value=_describe_replication(peer),
                location=peer.files["locations"]["Membership"],
            )
            for peer in group
        ]
        if len({value["value"] for value in values}) > 1:
            hosts = [peer.member.host for peer in group]
            yield Finding("", "these Tomcats cannot share sessions", values=values, critical_hosts=hosts)


_REPLICATION_DIFFERS: TomcatRule = Rule(
    "replication-differs",
    "high",
    "failover",
    needs=["files"],
    check=_check_same_replication,
    title="The Tomcats do not form one cluster",
    consequence="Sessions do not reach the Tomcat that takes over",
    remedy="Give all the same <Cluster>: set its variables for the whole group",
    source=CLUSTER_HOW_TO,
)


def _check_same_applications(facts: TomcatFacts) -> Iterator[Finding]:
    clusters: dict[str, list[Value]] = {}
    for tomcat in _list_replicating(facts):
        if not tomcat.files["has_all_applications"]:
            continue
        paths = " ".join(sorted(f"{path}/" for path in tomcat.files["applications"]))
        value = Value(member=tomcat.member.label, value=paths, location="")
        clusters.setdefault(_describe_replication(tomcat), []).append(value)
    for values in clusters.values():
        if len({value["value"] for value in values}) > 1:
            yield Finding("", "the Tomcats have different applications", values=values)


_APPLICATIONS_DIFFER: TomcatRule = Rule(
    "applications-differ",
    "medium",
    "data",
    needs=["files"],
    check=_check_same_applications,
    title="The Tomcats of a cluster have different applications",
    consequence="A Tomcat that starts may get no sessions of an application",
    remedy="Deploy each on all. One that starts asks only one peer, and gets no sessions of what this peer lacks",
    source=CLUSTER_HOW_TO,
)


def _is_entry_of(entry: StaticMember, peer: Tomcat) -> bool:
    names = {peer.files["receiver_host"], *peer.files["receiver"], *peer.files["addresses"]}
    return entry["port"] == str(peer.files["receiver_port"]) and not names.isdisjoint(
        [entry["host"], *entry["addresses"]]
    )


def _check_static_members(facts: TomcatFacts) -> Iterator[Outcome]:
    for group in group_peers(facts):
        for tomcat in group:
            entries = tomcat.files["static_members"]
            if entries is None:
                continue
            for peer in group:
                if peer is not tomcat and peer.files["receiver_port"]:
                    yield from _check_entries(tomcat, entries, peer)


_STATIC_MEMBER_MISSING: TomcatRule = Rule(
    "static-member-missing",
    "high",
    "failover",
    needs=["files"],
    check=_check_static_members,
    title="A static membership lacks a peer",
    consequence="That peer gets no sessions from here",
    remedy="Add a <Member> for it",
    source=CLUSTER_HOW_TO,
)


def _check_entries(tomcat: Tomcat, entries: Sequence[StaticMember], peer: Tomcat) -> Iterator[Outcome]:
    if any(_is_entry_of(entry, peer) for entry in entries):
        return
    location = tomcat.files["locations"]["Membership"]
    port = peer.files["receiver_port"]
    if not peer.files["receiver"] or any(not entry["addresses"] or not entry["port"].isdecimal() for entry in entries):
        yield NotChecked(f"{location}: whether a <Member> with a name means {peer.id}", tomcat.member.label)
    else:
        text = f"no <Member> has the address {peer.files['receiver'][0]} and the port {port} of {peer.id}"
        yield endanger(report(tomcat.member, text, location, peer.files["route"]), [tomcat.member.host])


def _list_with_remote_peers(facts: TomcatFacts) -> list[Tomcat]:
    """Return the Tomcats with a <Cluster> if they are on several machines. Hosts at loopback addresses are on one."""
    tomcats = _list_replicating(facts)
    machines = {
        tomcat.member.host: frozenset(address for address in tomcat.files["addresses"] if not is_loopback(address))
        for tomcat in tomcats
    }
    return tomcats if len(set(machines.values())) > 1 else []


def _check_receivers(facts: TomcatFacts) -> Iterator[Finding]:
    tomcats = _list_with_remote_peers(facts)
    hosts = [tomcat.member.host for tomcat in tomcats]
    for tomcat in tomcats:
        for address in tomcat.files["receiver"]:
            if ipaddress.ip_address(address).is_loopback:
                text = f"other hosts cannot send sessions to {address}"
                yield endanger(report(tomcat.member, text, tomcat.files["locations"]["Receiver"]), hosts)


_RECEIVER_ON_LOOPBACK: TomcatRule = Rule(
    "receiver-on-loopback",
    "high",
    "failover",
    needs=["files"],
    check=_check_receivers,
    title="A Tomcat receives sessions at a loopback address",
    consequence="No session of another host arrives",
    remedy="Write an address that they reach in <Receiver> (tomcat_cluster_address)",
    source=CLUSTER_HOW_TO,
)


def _check_receiver_names(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in _list_with_remote_peers(facts):
        if not tomcat.files["receiver_host"]:
            text = "sessions are received at the address of the host's name, which is often 127.0.1.1"
            yield report(tomcat.member, text, tomcat.files["locations"]["Receiver"])


_RECEIVER_WITHOUT_ADDRESS: TomcatRule = Rule(
    "receiver-without-address",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_receiver_names,
    title="Java chooses the address for sessions",
    consequence="A change of /etc/hosts can end the replication at the next start",
    remedy="Write an address in <Receiver>",
    source=CLUSTER_HOW_TO,
)


def _list_groups(tomcat: Tomcat) -> list[str]:
    return [
        f"{group} in {network}" for group in tomcat.files["multicast_groups"] for network in tomcat.files["networks"]
    ]


def _check_shared_groups(facts: TomcatFacts) -> Iterator[Finding]:
    users = {group: other.member.host for other in list_tomcats(facts.others) for group in _list_groups(other)}
    for tomcat in list_tomcats(facts.members):
        for group in [group for group in _list_groups(tomcat) if group in users][:1]:
            yield report(tomcat.member, f"{users[group]} also uses {group}", tomcat.files["locations"]["Membership"])


_SHARED_MULTICAST_GROUP: TomcatRule = Rule(
    "shared-multicast-group",
    "high",
    "data",
    needs=["files"],
    check=_check_shared_groups,
    title="Another cluster has the same multicast group",
    consequence="Both clusters become one",
    remedy="Give each cluster its own address or port in <Membership>",
    source=CLUSTER_HOW_TO,
)


def _check_default_group(facts: TomcatFacts) -> Iterator[Finding]:
    for tomcat in list_tomcats(facts.members):
        if _DEFAULT_GROUP in tomcat.files["multicast_groups"]:
            text = f"each Tomcat of this network with the default group {_DEFAULT_GROUP} joins this cluster"
            yield report(tomcat.member, text, tomcat.files["locations"]["Membership"])


_DEFAULT_MULTICAST_GROUP: TomcatRule = Rule(
    "default-multicast-group",
    "medium",
    "data",
    needs=["files"],
    check=_check_default_group,
    title="The cluster uses the default multicast group",
    consequence="Any Tomcat for tests in this network joins it, and gets its sessions",
    remedy="Choose another address or port in <Membership> (tomcat_membership_options)",
    source=CLUSTER_HOW_TO,
)


def _check_farm_watchers(facts: TomcatFacts) -> Iterator[Finding]:
    watchers = [
        (tomcat, deployer["location"])
        for tomcat in _list_replicating(facts)
        for deployer in tomcat.find_elements("FarmWarDeployer")
        if deployer["attributes"].get("watchEnabled", "").lower() == "true"
    ]
    for tomcat, location in watchers[1:]:
        yield report(tomcat.member, f"{watchers[0][0].id} watches for archives too", location)


_SEVERAL_FARM_WATCHERS: TomcatRule = Rule(
    "several-farm-watchers",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_farm_watchers,
    title="More than one FarmWarDeployer watches for archives",
    consequence="Each deploys and undeploys for all",
    remedy="Set watchEnabled (tomcat_farm) for one host only",
    source="Tomcat, The Cluster Deployer object",
)


RULES: Sequence[TomcatRule] = (
    _NOT_DISTRIBUTABLE,
    _NO_REPLICATION,
    _REPLICATION_DIFFERS,
    _STATIC_MEMBER_MISSING,
    _RECEIVER_ON_LOOPBACK,
    _RECEIVER_WITHOUT_ADDRESS,
    _REPLICATION_LOSES_SESSIONS,
    _ASYNCHRONOUS_REPLICATION,
    _SESSION_ATTRIBUTES_FILTERED,
    _APPLICATIONS_DIFFER,
    _SHARED_MULTICAST_GROUP,
    _DEFAULT_MULTICAST_GROUP,
    _NO_ROUTE_BINDER,
    _NO_PING_INTERCEPTOR,
    _SEVERAL_FARM_WATCHERS,
)
