# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what the daemons answer. Those without a check are judged by the node that asks: see ``Fault``."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.states import collect_message_formats, list_carried_pages, list_peers_lacking_writes, list_stale_instances
from .cluster import (
    CLUSTER_HOW_TO,
    WORKERS_REFERENCE,
    TomcatFacts,
    TomcatRule,
    collect_states,
    list_connections,
    list_hosts,
    report,
)

_REQUEST = "a request on the node"
_STATUS = "Tomcat Connectors, Status Worker Reference"
_MEMBERSHIP = "the members that each Tomcat reports"


def _list_stopped_instances(facts: TomcatFacts) -> set[str]:
    return {f"{member.host}/{member.instance}" for member in facts.members if member.manual_stop}


def _check_dead_workers(facts: TomcatFacts) -> Iterator[Finding]:
    # The files of a masked instance are not known, so it has no connection.
    stopped_instances = _list_stopped_instances(facts)
    stopped = {
        (entry.balancer.member.host, entry.name) for entry in list_connections(facts) if entry.tomcat.member.manual_stop
    }
    for member in facts.members:
        if not (member.runtime and member.runtime.balancer and member.files and member.files["balancer"]):
            continue
        for name, worker in member.runtime.balancer["workers"].items():
            if worker["error"]:
                locations = member.files["balancer"]["workers"][name]["locations"]
                text = f"cannot reach worker {name} at {worker['error']}"
                finding = report(member, text, locations.get("host", locations[""]), name)
                is_intended = (member.host, name) in stopped or worker["instance"] in stopped_instances
                yield replace(finding, is_intended=is_intended, critical_hosts=())


_WORKER_WITHOUT_TOMCAT: TomcatRule = Rule(
    "worker-without-tomcat",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_dead_workers,
    title="A worker gets no answer",
    consequence="There is less reserve than the file suggests",
    remedy="Start that Tomcat, correct host, port or firewall, or remove the worker",
    source=WORKERS_REFERENCE,
    is_transient=True,
)


def _check_missing_peers(facts: TomcatFacts) -> Iterator[Finding]:
    stopped = _list_stopped_instances(facts)
    for member in facts.members:
        if not member.runtime:
            continue
        for peer, text in member.runtime.state["missing_peers"].get(member.runtime.name, {}).items():
            is_intended = peer in stopped
            finding = replace(report(member, text, subject=peer), is_intended=is_intended)
            yield replace(finding, critical_hosts=() if is_intended else [member.host])


_PEER_NOT_MEMBER: TomcatRule = Rule(
    "peer-not-member",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_missing_peers,
    title="A Tomcat does not list a peer as a member",
    consequence="That peer gets none of its sessions",
    remedy="Read the logs of both",
    source=_MEMBERSHIP,
    is_transient=True,
)


def _check_unknown_pages(facts: TomcatFacts) -> Iterator[Outcome]:
    """Yield why it is not known whether the pages are served."""
    for host, state in collect_states(facts).items():
        yield from (NotChecked(reason, host, hides_service=True) for reason in state["unverified"])
    runtimes = [(member, member.runtime) for member in facts.members if member.runtime]
    served = {f"{path}/" for _member, runtime in runtimes if runtime.instance for path in runtime.instance["serves"]}
    for member, runtime in runtimes:
        if details := runtime.instance or runtime.balancer:
            yield from (NotChecked(reason, member.label, hides_service=True) for reason in details["unverified"])
        if runtime.balancer and runtime.balancer["running"]:
            requested = [f"{page['path']}/" for page in runtime.balancer["pages"] if page["members"]]
            hides_service = not requested and not runtime.balancer["has_unverified_sites"]
            advice = "Mount one of its pages in mod_jk_sites"
            if runtime.balancer["has_unverified_sites"]:
                advice = "Sites with verify: false are not asked"
            for path in sorted(served):
                if not any(page.startswith(path) for page in requested):
                    reason = f"no page of {path} was requested through Apache. {advice}"
                    yield NotChecked(reason, member.label, hides_service)


_PAGE_FAILS: TomcatRule = Rule(
    "page-fails",
    "high",
    "service",
    needs=["runtime"],
    check=_check_unknown_pages,
    title="A page does not answer, or answers with an error",
    consequence="Its users are not served",
    remedy="Read the logs of the application and of Apache",
    source=_REQUEST,
    is_transient=True,
)


def _check_carried_sessions(facts: TomcatFacts) -> Iterator[Finding]:
    for path, is_carried in list_carried_pages(collect_states(facts)).items():
        if not is_carried:
            text = f"a session of {path} does not reach all Tomcats"
            yield Finding("", text, subject=path, critical_hosts=list_hosts(facts, "tomcat"))


_SESSION_NOT_REPLICATED: TomcatRule = Rule(
    "session-not-replicated",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_carried_sessions,
    title="A session does not reach all Tomcats",
    consequence="The users of a lost Tomcat lose their sessions",
    remedy="Check that the Tomcats list each other, and that each attribute of the session is serializable",
    source=_REQUEST,
    is_transient=True,
)


def _check_stale_instances(facts: TomcatFacts) -> Iterator[Finding]:
    states = collect_states(facts)
    for name in list_stale_instances(states):
        host, _slash, instance = name.rpartition("/")
        remedy = ""
        has_own_writes = bool(list_peers_lacking_writes(states, name))
        if has_own_writes:
            remedy = (
                "Its restart loses what users wrote on it in that time. When those sessions have ended, or if you "
                "accept the loss, restart it before any other Tomcat; a rolling change asks for your consent"
            )
        text = f"{name} was out of the cluster for a while, and lacks the session changes of that time"
        # With writes on both sides, only an operator can choose which to lose. Runs and drills go on until then.
        yield Finding(host, text, subject=name, instance=instance, remedy=remedy, is_intended=has_own_writes)


_SESSIONS_OUT_OF_DATE: TomcatRule = Rule(
    "sessions-out-of-date",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_stale_instances,
    title="A Tomcat was out of the cluster, and lacks session changes",
    consequence="Users who fail over to it lose what they wrote in that time",
    remedy="Its log says why it has not restarted itself. Run steadfast.ha.tomcat_restart, which begins with it",
    source=CLUSTER_HOW_TO,
    is_transient=True,
)


def _check_message_formats(facts: TomcatFacts) -> Iterator[Finding]:
    formats = collect_message_formats(collect_states(facts))
    older = [name for name, message_format in formats.items() if message_format == "without-times"]
    if 0 < len(older) < len(formats):
        yield Finding("", f"{', '.join(older)} cannot read the encrypted sessions of the newer Tomcats")


_ENCRYPTION_VERSIONS_DIFFER: TomcatRule = Rule(
    "encryption-versions-differ",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_message_formats,
    title="The Tomcats encrypt their sessions in different ways",
    consequence="Sessions do not reach the Tomcat that takes over",
    remedy="Install the same version of Tomcat on all hosts, and run steadfast.ha.tomcat",
    source="the changelog of Tomcat 10.1.56",
)


def _check_writable_dirs(facts: TomcatFacts) -> Iterator[Finding]:
    """A directory in which no host may write can be meant as the parent of others."""
    rights = {host: state["writable_dirs"] for host, state in collect_states(facts).items()}
    for host, own_rights in rights.items():
        for path, is_writable in own_rights.items():
            others = [other for other in rights if rights[other].get(path)]
            if others and not is_writable:
                text = f"its Tomcat cannot write to {path}, as that of {others[0]} can"
                yield Finding(host, text, subject=path, command=f"ls -ldn {shlex.quote(path)}")


_DIRECTORY_NOT_WRITABLE: TomcatRule = Rule(
    "directory-not-writable",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_writable_dirs,
    title="One Tomcat cannot write to a directory of tomcat_writable_dirs",
    consequence="Users who fail over to it cannot store their files",
    remedy="Give it to the user of Tomcat. If the hosts share it, that user needs the same id on all",
    source="access(2)",
)


_HOST_NOT_SET_UP: TomcatRule = Rule(
    "host-not-set-up",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A host has no Tomcat and no balancer",
    consequence="It serves nothing",
    remedy="Run steadfast.ha.tomcat, or leave the host out",
    source="systemctl(1)",
)


_TOMCAT_NOT_ANSWERING: TomcatRule = Rule(
    "tomcat-not-answering",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A Tomcat runs, and does not answer by AJP",
    consequence="It serves no user",
    remedy="Read its log",
    source=_REQUEST,
    is_transient=True,
)


_AJP_SECRET_NOT_IN_USE: TomcatRule = Rule(
    "ajp-secret-not-in-use",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A Tomcat does not ask for the secret in its server.xml",
    consequence="Any host can pose as a balancer, and the role does not count on this Tomcat",
    remedy="Restart it",
    source=_REQUEST,
)


_BALANCER_NOT_ANSWERING: TomcatRule = Rule(
    "balancer-not-answering",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="An Apache runs, and its status worker does not answer",
    consequence="It may hang, or lack mod_jk. No Tomcat can be drained there",
    remedy="Read its error log and mod_jk.log",
    source=_STATUS,
    is_transient=True,
)


_NO_WORKER_SERVES: TomcatRule = Rule(
    "no-worker-serves",
    "high",
    "service",
    needs=["runtime"],
    check=None,
    title="A balancer has no worker that can serve",
    consequence="Its users get 503",
    remedy="Start a Tomcat, or activate its worker",
    source=_STATUS,
    is_transient=True,
)


_WORKER_IN_ERROR: TomcatRule = Rule(
    "worker-in-error",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="mod_jk has put a worker out",
    consequence="Its Tomcat gets no users",
    remedy="Wait for recover_time. If it stays so, read mod_jk.log",
    source=_STATUS,
    is_transient=True,
)


_WORKER_ACTIVATION_WRONG: TomcatRule = Rule(
    "worker-activation-wrong",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A worker has an activation that was not asked for",
    consequence="A run was interrupted, and has left a Tomcat drained",
    remedy="Run steadfast.ha.tomcat",
    source=_STATUS,
    is_transient=True,
)


_WORKERS_NOT_AS_DECLARED: TomcatRule = Rule(
    "workers-not-as-declared",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A balancer has other workers than the inventory",
    consequence="A Tomcat gets no users, or users go to an unknown one",
    remedy="Run steadfast.ha.tomcat",
    source="the inventory",
)


_SESSION_NOT_KEPT: TomcatRule = Rule(
    "session-not-kept",
    "high",
    "service",
    needs=["runtime"],
    check=None,
    title="A session does not last from one request to the next",
    consequence="Users lose their logins",
    remedy="Compare jvmRoute with the route of the worker, and the name of the cookie with session_cookie",
    source=_REQUEST,
    is_transient=True,
    # Users get answers, and an application may need no session.
    may_stop_clients=False,
)


_MEMBERS_NOT_REPORTED: TomcatRule = Rule(
    "members-not-reported",
    "high",
    "failover",
    needs=["runtime"],
    check=None,
    title="A Tomcat does not report the members of its cluster",
    consequence="It is not known whether its sessions have copies",
    remedy="Run the playbook steadfast.ha.tomcat. If that changes nothing, look for /.steadfast in its log",
    source=_MEMBERSHIP,
)


_FOREIGN_MEMBER: TomcatRule = Rule(
    "foreign-member",
    "high",
    "access",
    needs=["runtime"],
    check=None,
    title="A Tomcat sends its sessions to a stranger",
    consequence="That one can read and change them",
    remedy="Stop that Tomcat, or give this cluster its own address or port in tomcat_membership_options",
    source=_MEMBERSHIP,
)


_AJP_PORT_REACHABLE: TomcatRule = Rule(
    "ajp-port-reachable",
    "high",
    "access",
    needs=["runtime"],
    check=None,
    title="A host that is no balancer reaches an AJP port",
    consequence="Only the secret keeps it from posing as a balancer",
    remedy="Close the port in the firewall",
    source=_REQUEST,
)

RULES: Sequence[TomcatRule] = (
    _HOST_NOT_SET_UP,
    _TOMCAT_NOT_ANSWERING,
    _AJP_SECRET_NOT_IN_USE,
    _BALANCER_NOT_ANSWERING,
    _PAGE_FAILS,
    _NO_WORKER_SERVES,
    _WORKER_WITHOUT_TOMCAT,
    _WORKER_IN_ERROR,
    _WORKER_ACTIVATION_WRONG,
    _WORKERS_NOT_AS_DECLARED,
    _SESSION_NOT_KEPT,
    _SESSION_NOT_REPLICATED,
    _PEER_NOT_MEMBER,
    _MEMBERS_NOT_REPORTED,
    _FOREIGN_MEMBER,
    _SESSIONS_OUT_OF_DATE,
    _ENCRYPTION_VERSIONS_DIFFER,
    _DIRECTORY_NOT_WRITABLE,
    _AJP_PORT_REACHABLE,
)
