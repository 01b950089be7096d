# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that keep sessions from being lost. Each reads parsed server.xml files only, and names file and line.

A setting that loses sessions in a planned restart is an error. One that loses them in a failure is a warning.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import Protocol, TypeVar
from xml.etree.ElementTree import Element

from ....pipeline.types import Findings
from ..ports import is_loopback
from .parser import Server
from .rules import ParsedInstance
from .schema import SEND_FLAGS

Instances = Sequence[ParsedInstance]

_DEFAULT_GROUP = ("228.0.0.4", "45564")
#: A filter of requests that names only the endings of files, such as ``.*\.css|.*\.png``.
_FILE_ENDINGS = re.compile(r"(?:\.\*\\\.(?:\w+|\([\w|?]+\))\|?)*")


class ServerFile(Protocol):
    """A server.xml that is rendered, or that was found on a node."""

    @property
    def server(self) -> Server:
        """Its settings."""

    @property
    def paths(self) -> list[str]:
        """The context paths of its applications."""

    def locate(self, line: int) -> str:
        """Return the start of a message about a line."""


_FileT = TypeVar("_FileT", bound=ServerFile)


def find_multicast_group(parsed: ServerFile, cluster: Element) -> str:
    """Return ``ADDRESS:PORT`` at which any Tomcat of the network can join a cluster, or ''."""
    membership = next(cluster.iter("Membership"), cluster)
    is_multicast = membership is cluster or membership.get("className", ".McastService").endswith(".McastService")
    group = (membership.get("address", _DEFAULT_GROUP[0]), membership.get("port", _DEFAULT_GROUP[1]))
    is_separate = is_loopback(membership.get("bind", "")) or _find_by_class(parsed, "DomainFilterInterceptor")
    is_static = cluster.get("channelStartOptions") == "3"
    return ":".join(group) if is_multicast and not is_separate and not is_static else ""


def _find_by_class(parsed: ServerFile, class_name: str) -> list[Element]:
    root = parsed.server.document.root
    return [element for element in root.iter() if element.get("className", "").endswith(f".{class_name}")]


def _locate(parsed: ServerFile, element: Element) -> str:
    """Return instance, file and line of an XML element, as the start of a message."""
    return parsed.locate(parsed.server.document.lines[element])


def _list_clusters(instances: Sequence[_FileT]) -> list[tuple[_FileT, Element]]:
    return [(parsed, cluster) for parsed in instances for cluster in parsed.server.document.root.iter("Cluster")]


def waits_for_copies(parsed: ServerFile) -> bool:
    """Return whether a user gets a page only when the peers have applied its changes. Tomcat's default is not to."""
    for _parsed, cluster in _list_clusters([parsed]):
        options = cluster.get("channelSendOptions", "8")
        if options.isdigit() and not int(options) & SEND_FLAGS["synchronized_ack"]:
            return False
        if not options.isdigit() and {"sync", "synchronized_ack"}.isdisjoint(map(str.strip, options.split(","))):
            return False
    return True


def check_send_options(instances: Sequence[ServerFile]) -> Findings:
    """Warn if channelSendOptions lets a user get a page before the peers have its session changes."""
    return Findings(
        warnings=[
            f"{_locate(parsed, cluster)}: users get a page before the peers have its changes, so a crash loses their "
            "last click. Set channelSendOptions (tomcat_send_options) to 6"
            for parsed, cluster in _list_clusters(instances)
            if not waits_for_copies(parsed)
        ]
    )


def check_expiry_on_shutdown(instances: Sequence[ServerFile]) -> Findings:
    """Refuse expireSessionsOnShutdown, with which a stopping Tomcat ends the sessions of its peers."""
    return Findings(
        errors=[
            f"{_locate(parsed, manager)}: with expireSessionsOnShutdown, each restart ends the sessions on all "
            "Tomcats. Remove it"
            for parsed in instances
            for manager in _find_by_class(parsed, "DeltaManager")
            if manager.get("expireSessionsOnShutdown", "").lower() == "true"
        ]
    )


def check_state_transfer(instances: Sequence[ServerFile]) -> Findings:
    """Refuse stateTransferTimeout 0, with which a starting Tomcat does not wait for the sessions."""
    return Findings(
        errors=[
            f"{_locate(parsed, manager)}: with stateTransferTimeout 0, a restarted Tomcat serves before it has the "
            "sessions. Remove it"
            for parsed in instances
            for manager in _find_by_class(parsed, "DeltaManager")
            if manager.get("stateTransferTimeout") == "0"
        ]
    )


def check_valves(instances: Sequence[ServerFile]) -> Findings:
    """Report a cluster that has valves, but lacks ReplicationValve or JvmRouteBinderValve.

    Tomcat adds its two valves only to a cluster that has none.
    """
    errors = []
    warnings = []
    for parsed, cluster in _list_clusters(instances):
        if cluster.find("Valve") is not None and not _find_by_class(parsed, "ReplicationValve"):
            errors.append(
                f"{_locate(parsed, cluster)}: without a ReplicationValve, no change of a session is sent. Add it"
            )
        if cluster.find("Valve") is not None and not _find_by_class(parsed, "JvmRouteBinderValve"):
            warnings.append(
                f"{_locate(parsed, cluster)}: without a JvmRouteBinderValve, a session is no longer sticky after a "
                "failover. Add it"
            )
    return Findings(errors, warnings)


def check_request_filter(instances: Sequence[ServerFile]) -> Findings:
    """Report a filter of the ReplicationValve that matches more than static files.

    Tomcat sends no change of a session after a request that the filter of the ReplicationValve matches.
    """
    errors = []
    warnings = []
    for parsed in instances:
        pages = [f"{path}/{name}" for path in parsed.paths or [""] for name in ("", "index.jsp")]
        for valve in _find_by_class(parsed, "ReplicationValve"):
            pattern = valve.get("filter", "")
            start = f"{_locate(parsed, valve)}: changes of a session are not sent after a request for"
            if page := next((page for page in pages if _is_full_match(pattern, page)), ""):
                errors.append(f"{start} {page}. Let the filter (tomcat_replication_filter) match static files only")
            elif not _FILE_ENDINGS.fullmatch(pattern):
                warnings.append(f"{start} {pattern}. Not checked: whether such requests change a session")
    return Findings(errors, warnings)


def _is_full_match(java_pattern: str, text: str) -> bool:
    try:
        return bool(re.fullmatch(java_pattern, text))
    except re.error:
        return False


def check_receiver_address(instances: Instances) -> Findings:
    """Report a session receiver whose address peers on other hosts may not reach."""
    errors = []
    warnings = []
    for parsed in instances:
        receiver = parsed.server.receiver
        instance = parsed.instance
        if receiver is None or is_loopback(instance["address"]):
            continue
        if all(other.instance["host"] == instance["host"] for other in instances):
            continue
        where = parsed.locate(next(line for listener, line in parsed.server.listeners if listener is receiver))
        if is_loopback(receiver.address):
            errors.append(
                f"{where}: other hosts cannot send sessions to {receiver.address}. Set tomcat_cluster_address to an "
                "address that they reach"
            )
        elif not receiver.address:
            warnings.append(
                f"{where}: sessions are received at the address of the host's name, which is often 127.0.1.1. Write "
                f'<Receiver address="{instance["cluster_address"]}">'
            )
    return Findings(errors, warnings)


def check_multicast_group(instances: Sequence[ServerFile]) -> Findings:
    """Warn of the default multicast group. Clusters that share a group become one."""
    warnings = []
    for parsed, cluster in _list_clusters(instances):
        membership = next(cluster.iter("Membership"), cluster)
        if (group := find_multicast_group(parsed, cluster)) == ":".join(_DEFAULT_GROUP):
            warnings.append(
                f"{_locate(parsed, membership)}: each Tomcat of this network with the default group {group} "
                "joins this cluster, and gets its sessions. Set another address or port in tomcat_membership_options"
            )
    return Findings(warnings=warnings)


def check_start_order(instances: Instances) -> Findings:
    """Warn if server.xml lacks the context that delays applications until the peers list this Tomcat."""
    return Findings(
        warnings=[
            f"{_locate(parsed, cluster)}: an application may start before the peers list this Tomcat, and then lacks "
            'sessions. Copy <Context path="/.steadfast"> from the server.xml.j2 of the role'
            for parsed, cluster in _list_clusters(instances)
            if parsed.server.document.root.find(".//Context[@path='/.steadfast']") is None
        ]
    )


def check_same_replication(instances: Instances) -> Findings:
    """Refuse Tomcats whose cluster settings differ, so that they cannot share sessions."""
    clusters = _list_clusters(instances)
    errors = []
    for parsed, cluster in clusters[1:]:
        first = clusters[0][0]
        if differing := sorted(set(first.server.replication) ^ set(parsed.server.replication)):
            errors.append(
                f"{_locate(parsed, cluster)}: it cannot share sessions with {first.instance['id']}, because only one "
                f"has {', '.join(differing)}. Set the variables of the cluster for the whole group"
            )
    return Findings(errors)


def check_farm_watcher(instances: Instances) -> Findings:
    """Warn if more than one FarmWarDeployer watches for archives."""
    watchers = [
        _locate(parsed, deployer)
        for parsed in instances
        for deployer in _find_by_class(parsed, "FarmWarDeployer")
        if deployer.get("watchEnabled", "").lower() == "true"
    ]
    advice = "Each deploys and undeploys for all. Set watchEnabled in tomcat_farm for one host only"
    return Findings(warnings=[f"{where}: {watchers[0]} watches too. {advice}" for where in watchers[1:]])


RULES: Sequence[Callable[[Instances], Findings]] = (
    check_send_options,
    check_expiry_on_shutdown,
    check_state_transfer,
    check_valves,
    check_request_filter,
    check_receiver_address,
    check_multicast_group,
    check_start_order,
    check_same_replication,
    check_farm_watcher,
)
