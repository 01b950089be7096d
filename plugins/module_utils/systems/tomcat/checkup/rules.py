# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up for Tomcats behind mod_jk."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from ....catalogue.facts import Member
from ....catalogue.rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from ..mod_jk.mounts import find_worker
from ..ports import is_loopback
from .read import Details, Endpoint, TomcatDetails, WorkerDetails

_Cluster = FoundCluster[Details]
_WORKERS = "Tomcat Connectors, workers.properties"
_TIMEOUTS = "Tomcat Connectors, Timeouts How-To"
_CLUSTER = "Tomcat, Clustering How-To"
#: To write these into <Cluster> changes nothing.
_DEFAULTS = {"SimpleTcpCluster", "DeltaManager", "McastService", "address=228.0.0.4", "port=45564"}


class _Connection(NamedTuple):
    balancer: Member[Details]
    name: str
    worker: WorkerDetails
    host: str
    tomcat: TomcatDetails


def is_worker_of(worker: Endpoint, tomcat: Endpoint) -> bool:
    """Return whether a worker connects to this Tomcat."""
    return worker["port"] == tomcat["port"] and not set(worker["addresses"]).isdisjoint(tomcat["addresses"])


def _list_tomcats(members: Sequence[Member[Details]]) -> list[tuple[str, TomcatDetails]]:
    return [(member.host, tomcat) for member in members if (tomcat := member.details["tomcat"])]


def _list_workers(cluster: _Cluster) -> list[tuple[Member[Details], str, WorkerDetails]]:
    return [(member, *entry) for member in cluster.members for entry in member.details["workers"].items()]


def _on_connections(
    check_connection: Callable[[_Connection], Iterator[Outcome]],
) -> Callable[[_Cluster], Iterator[Outcome]]:
    def check(cluster: _Cluster) -> Iterator[Outcome]:
        connections = _list_connections(cluster)
        if not connections:
            yield NotChecked("no worker of mod_jk was read together with its Tomcat")
        for connection in connections:
            yield from check_connection(connection)

    return check


def _list_connections(cluster: _Cluster) -> list[_Connection]:
    return [
        _Connection(balancer, name, worker, host, tomcat)
        for balancer, name, worker in _list_workers(cluster)
        for host, tomcat in _list_tomcats(cluster.members)
        if is_worker_of(worker, tomcat)
    ]


def _report(name: str) -> Callable[[_Cluster], Iterator[Outcome]]:
    """Return a check that reports what a rule of the pipeline has found on the nodes, without its advice."""

    def check(cluster: _Cluster) -> Iterator[Outcome]:
        if not any(name in member.details["violations"] for member in cluster.members):
            yield NotChecked("the file for this rule was read on no host")
        for member in cluster.members:
            for message in dict.fromkeys(member.details["violations"].get(name, ())):
                yield Evidence.parse(member.host, message)

    return check


@_on_connections
def _check_routes(connection: _Connection) -> Iterator[Outcome]:
    balancer, name, worker, host, tomcat = connection
    if worker["balancers"] and worker["route"] != tomcat["route"]:
        text = f"jvmRoute is {tomcat['route'] or 'missing'}, but {name} on {balancer.host} expects {worker['route']}"
        yield Evidence(host, text, tomcat["locations"]["Engine"])


def _check_missing_workers(cluster: _Cluster) -> Iterator[Outcome]:
    balancers = [member for member in cluster.members if member.details["workers"]]
    if not balancers:
        yield NotChecked("no Apache with mod_jk was found for these Tomcats")
    for balancer in balancers:
        workers = list(balancer.details["workers"].values())
        for host, tomcat in _list_tomcats(cluster.running):
            if not any(is_worker_of(worker, tomcat) for worker in workers):
                file = workers[0]["locations"]["host"].rpartition(":")[0]
                yield Evidence(balancer.host, f"no worker in use connects to {host}:{tomcat['port']}", file)


def _check_dead_workers(cluster: _Cluster) -> Iterator[Outcome]:
    for balancer, name, worker in _list_workers(cluster):
        if worker["error"]:
            yield Evidence(balancer.host, f"worker {name}: {worker['error']}", worker["locations"]["host"])


@_on_connections
def _check_ajp_settings(connection: _Connection) -> Iterator[Outcome]:
    balancer, name, worker, host, tomcat = connection
    fits = {
        "secret": tomcat["secret"] in ("", worker["secret"]),
        "max_packet_size": tomcat["packet_size"] == worker["packet_size"],
    }
    for directive in (directive for directive, is_equal in fits.items() if not is_equal):
        text = f"worker {name} and {host} ({tomcat['locations']['Connector']}) differ in their {directive}"
        yield Evidence(balancer.host, text, worker["locations"][directive])


def _check_direct_mounts(cluster: _Cluster) -> Iterator[Outcome]:
    for balancer, name, worker in _list_workers(cluster):
        patterns = {pattern for rules in balancer.details["mounts"] for pattern in rules if rules[pattern] == name}
        for pattern in sorted(pattern for pattern in patterns if worker["balancers"] and not pattern.startswith("!")):
            yield Evidence(balancer.host, f"{pattern} goes only to worker {name}", worker["locations"]["host"])


def _find_mounted_workers(balancer: Member[Details], path: str) -> set[str]:
    """Return the workers that get the requests for an application."""
    return {find_worker(rules, f"{path}/index.jsp") for rules in balancer.details["mounts"]} - {""}


def _check_distributable(cluster: _Cluster) -> Iterator[Outcome]:
    for host, tomcat in _list_tomcats(cluster.members):
        for path, descriptor in tomcat["applications"].items():
            if descriptor and tomcat["replication"]:
                yield Evidence(host, f"{path}/ has no <distributable/>", descriptor)


def _check_applications(cluster: _Cluster) -> Iterator[Outcome]:
    connections = _list_connections(cluster)
    for balancer, _name, worker, host, tomcat in connections:
        peers = [own.tomcat for own in connections if set(own.worker["balancers"]) & set(worker["balancers"])]
        for path in sorted({path for peer in peers for path in peer["applications"]} - set(tomcat["applications"])):
            if _find_mounted_workers(balancer, path) & set(worker["balancers"]):
                yield Evidence(
                    host, f"it lacks {path}/, which {balancer.host} sends to it", tomcat["locations"]["Engine"]
                )


def _check_any_replication(cluster: _Cluster) -> Iterator[Outcome]:
    tomcats = _list_tomcats(cluster.members)
    if not any(tomcat["replication"] for _host, tomcat in tomcats):
        yield from (Evidence(host, "there is no <Cluster>", tomcat["locations"]["Engine"]) for host, tomcat in tomcats)


def _check_same_replication(cluster: _Cluster) -> Iterator[Outcome]:
    def list_settings(tomcat: TomcatDetails) -> set[str]:
        return set(" ".join(tomcat["replication"]).split()) - _DEFAULTS

    tomcats = _list_tomcats(cluster.members)
    for host, tomcat in tomcats:
        location = tomcat["locations"]["Membership"]
        # One Apache may be in front of several clusters.
        peers = [
            (name, own)
            for name, own in tomcats
            if own is not tomcat and set(own["applications"]) & set(tomcat["applications"])
        ]
        differing = [name for name, peer in peers if list_settings(peer) != list_settings(tomcat)]
        if 2 * len(differing) > len(peers):
            settings = ", ".join(tomcat["replication"]) or "no <Cluster>"
            yield Evidence(host, f"unlike {', '.join(differing)}, it has {settings}", location)
        for name, peer in peers:
            receivers = {f"{address}:{peer['receiver_port']}" for address in (*peer["receiver"], *peer["addresses"])}
            if tomcat["static_members"] is not None and receivers.isdisjoint(tomcat["static_members"]):
                yield Evidence(host, f"no <Member> names {name}:{peer['receiver_port']}", location)


def _check_receivers(cluster: _Cluster) -> Iterator[Outcome]:
    tomcats = _list_tomcats(cluster.members)
    for host, tomcat in tomcats:
        if any(map(is_loopback, tomcat["receiver"])) and any(other != host for other, _tomcat in tomcats):
            yield Evidence(
                host, f"its address for sessions is {tomcat['receiver'][0]}", tomcat["locations"]["Receiver"]
            )


def _check_shared_groups(cluster: _Cluster) -> Iterator[Outcome]:
    for host, tomcat in _list_tomcats(cluster.members):
        for other_host, other in _list_tomcats(cluster.others):
            for group in sorted(set(tomcat["groups"]) & set(other["groups"]))[:1]:
                yield Evidence(host, f"{other_host} also uses {group}", tomcat["locations"]["Membership"])


def _check_stickiness(cluster: _Cluster) -> Iterator[Outcome]:
    is_late = any(member.details["violations"].get("asynchronous-replication") for member in cluster.members)
    if is_late or not all(tomcat["replication"] for _host, tomcat in _list_tomcats(cluster.members)):
        yield from _report("not-sticky")(cluster)


def _check_open_ajp(cluster: _Cluster) -> Iterator[Outcome]:
    for host, tomcat in _list_tomcats(cluster.members):
        if not tomcat["secret"] and not is_loopback(tomcat["ajp_address"]):
            text = f"AJP at {tomcat['ajp_address']}:{tomcat['port']} has no secret"
            yield Evidence(host, text, tomcat["locations"]["Connector"])


def _check_activations(cluster: _Cluster) -> Iterator[Outcome]:
    for balancer, name, worker in _list_workers(cluster):
        if worker["activation"] == "stopped" or (worker["activation"] == "disabled" and not worker["is_standby"]):
            yield Evidence(balancer.host, f"worker {name} is {worker['activation']}", worker["locations"]["activation"])


@_on_connections
def _check_idle_timeouts(connection: _Connection) -> Iterator[Outcome]:
    balancer, name, worker, host, tomcat = connection
    # A Tomcat that never closes a connection does not surprise mod_jk.
    if tomcat["idle_ms"] not in (0, worker["idle_ms"]):
        own = f"after {worker['idle_ms'] // 1000} s" if worker["idle_ms"] else "never"
        text = f"{host} closes after {tomcat['idle_ms'] / 1000:g} s, worker {name} {own}"
        yield Evidence(balancer.host, text, worker["locations"]["connection_pool_timeout"])


RULES: Sequence[Rule[Details]] = (
    Rule(
        "route-mismatch",
        "high",
        "A jvmRoute is missing, doubled, or not that of its worker",
        "Requests jump between Tomcats, and users lose their logins",
        "Give each Tomcat its own jvmRoute, equal to the name or route of its worker",
        _WORKERS,
        _check_routes,
    ),
    Rule(
        "tomcat-without-worker",
        "high",
        "A balancer does not know a Tomcat",
        "That Tomcat is idle, and takes no users over",
        "Add a worker for it to balance_workers",
        _WORKERS,
        _check_missing_workers,
    ),
    Rule(
        "worker-without-tomcat",
        "high",
        "A worker gets no answer",
        "There is less reserve than the file suggests",
        "Start that Tomcat, correct host and port, or remove the worker",
        _WORKERS,
        _check_dead_workers,
        is_transient=True,
    ),
    Rule(
        "ajp-mismatch",
        "high",
        "A worker and its Tomcat differ in secret or packet size",
        "The users of that Tomcat get errors, and mod_jk does not fail over",
        "Write the same value on both sides",
        _WORKERS,
        _check_ajp_settings,
    ),
    Rule(
        "mount-without-worker",
        "high",
        "A mount names a worker that is not listed",
        "Its pages answer with 500",
        "Define the worker, and add it to worker.list",
        _WORKERS,
        _report("mount-without-worker"),
    ),
    Rule(
        "mount-without-failover",
        "high",
        "A mount names one Tomcat, and not its balancer",
        "Its pages end with that Tomcat",
        "Mount the balancer",
        _WORKERS,
        _check_direct_mounts,
    ),
    Rule(
        "not-distributable",
        "high",
        "An application has no <distributable/>",
        "Its sessions are not copied, and end with their Tomcat",
        "Add <distributable/> to its web.xml",
        _CLUSTER,
        _check_distributable,
    ),
    Rule(
        "application-missing",
        "high",
        "A Tomcat lacks an application that it gets users for",
        "These users get 404",
        "Deploy it on all Tomcats of the balancer",
        _CLUSTER,
        _check_applications,
    ),
    Rule(
        "no-replication",
        "medium",
        "Sessions are not replicated by Tomcat",
        "Users of a lost Tomcat log in again, unless the application stores its sessions elsewhere",
        "Add <Cluster> to each server.xml",
        _CLUSTER,
        _check_any_replication,
    ),
    Rule(
        "replication-differs",
        "high",
        "The Tomcats do not form one cluster",
        "Sessions do not reach the Tomcat that takes over",
        "Give all the same <Cluster>, with all members",
        _CLUSTER,
        _check_same_replication,
    ),
    Rule(
        "receiver-on-loopback",
        "high",
        "A Tomcat receives sessions at a loopback address",
        "No session of another host arrives",
        "Write a real address in <Receiver>",
        _CLUSTER,
        _check_receivers,
    ),
    Rule(
        "replication-loses-sessions",
        "high",
        "A setting of the cluster loses sessions",
        "Users lose their sessions at a restart or a failover",
        "Keep the ReplicationValve, with a filter for static files only, and the defaults of the DeltaManager",
        _CLUSTER,
        _report("replication-loses-sessions"),
    ),
    Rule(
        "asynchronous-replication",
        "medium",
        "Sessions are copied after the answer",
        "A crash loses the last click of each user",
        'Set channelSendOptions="6"',
        _CLUSTER,
        _report("asynchronous-replication"),
    ),
    Rule(
        "shared-multicast-group",
        "high",
        "Another cluster has the same multicast group",
        "Both clusters become one",
        "Give each cluster its own address or port in <Membership>",
        _CLUSTER,
        _check_shared_groups,
    ),
    Rule(
        "default-multicast-group",
        "medium",
        "The cluster uses the default multicast group",
        "Any Tomcat for tests in this network joins it",
        "Choose another address or port in <Membership>",
        _CLUSTER,
        _report("default-multicast-group"),
    ),
    Rule(
        "no-route-binder",
        "medium",
        "The cluster has no JvmRouteBinderValve",
        "After a failover the cookie still names the lost Tomcat",
        "Add that valve to <Cluster>",
        _CLUSTER,
        _report("no-route-binder"),
    ),
    Rule(
        "no-probing",
        "high",
        "mod_jk does not probe a Tomcat",
        "A dead Tomcat holds requests for minutes",
        "Set ping_mode=A, and socket_connect_timeout to 1000 to 5000",
        _TIMEOUTS,
        _report("no-probing"),
    ),
    Rule(
        "slow-page-fails-over",
        "medium",
        "A slow page counts as a failed Tomcat",
        "It runs again at the other Tomcats, or puts healthy ones out",
        "Set recovery_options=3 and max_reply_timeouts, or remove reply_timeout",
        _TIMEOUTS,
        _report("slow-page-fails-over"),
    ),
    Rule(
        "forced-stickiness",
        "high",
        "A session may not move to another Tomcat",
        "The users of a lost Tomcat get errors",
        "Remove sticky_session_force",
        _WORKERS,
        _report("forced-stickiness"),
    ),
    Rule(
        "not-sticky",
        "high",
        "Sessions are neither sticky nor copied in time",
        "A click reaches a Tomcat that lacks the last one",
        "Remove sticky_session=false",
        _WORKERS,
        _check_stickiness,
    ),
    Rule(
        "ajp-without-secret",
        "high",
        "AJP is open without a secret",
        "Whoever reaches the port can pose as a balancer",
        "Set secret in the connector and in its workers",
        "Tomcat, The AJP Connector",
        _check_open_ajp,
    ),
    Rule(
        "worker-not-active",
        "medium",
        "A worker is left disabled or stopped",
        "Its Tomcat is no reserve",
        "Activate it in workers.properties and in the status worker",
        _WORKERS,
        _check_activations,
    ),
    Rule(
        "idle-timeouts-differ",
        "medium",
        "Tomcat and mod_jk close idle connections at other times",
        "Requests fail or wait after quiet hours",
        "Give connection_pool_timeout (s) and connectionTimeout (ms) the same time",
        _TIMEOUTS,
        _check_idle_timeouts,
    ),
)
