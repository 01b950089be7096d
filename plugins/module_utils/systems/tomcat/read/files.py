# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns parsed files into the facts for the rules. The files are those of a node, or those that a run has rendered."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from xml.etree import ElementTree

from ..config import facts
from ..config.catalina.parser import Server, is_ajp
from ..config.mod_jk.pages import list_used_workers
from ..config.mod_jk.parser import ParsedBalancer
from ..config.ports import is_loopback
from .exposures import list_balancer_exposures, list_tomcat_exposures

#: Other attributes may be secrets.
_ATTRIBUTES = ("channelSendOptions", "expireSessionsOnShutdown", "stateTransferTimeout", "watchEnabled")
#: A filter of requests that names only the endings of files, such as ``.*\.css|.*\.png``.
_FILE_ENDINGS = re.compile(r"(?:\.\*\\\.(?:\w+|\([\w|?]+\))\|?)*")


@dataclass(frozen=True)
class Surroundings:
    """What the files of a daemon do not tell about its machine."""

    addresses: Sequence[str]
    networks: Sequence[str]
    #: Returns the addresses of a name; none if they are not known. '' is the name of the machine.
    resolve: Callable[[str], list[str]]
    #: Returns what shows that two secrets are equal, and '' for ''.
    digest: Callable[[str], str]


def describe_tomcat(
    server: Server,
    locate: Callable[[int], str],
    java_options: str,
    applications: Mapping[str, str],
    surroundings: Surroundings,
) -> facts.TomcatFiles:
    """Return the facts of a server.xml, as yet without name and archives. ``locate`` makes a location of a line."""
    root = server.document.root

    def locate_element(element: ElementTree.Element) -> str:
        return locate(server.document.lines[element])

    connector, *other_connectors = filter(is_ajp, root.iter("Connector"))
    idle_ms = connector.get("keepAliveTimeout", connector.get("connectionTimeout", ""))
    locations = {"Connector": locate(server.connector_line)}
    location = locate(server.engine_line)
    for tag in ("Engine", "Cluster", "Membership", "Receiver"):
        location = next(map(locate_element, root.iter(tag)), location)
        locations[tag] = location
    elements = _list_elements(root, locate_element)
    classes = {element["class_name"] for element in elements}
    groups = [] if "DomainFilterInterceptor" in classes else _list_multicast_groups(root)
    members = [
        facts.StaticMember(
            host=member.attrib["host"],
            port=member.get("port", ""),
            addresses=surroundings.resolve(member.attrib["host"]),
            location=locate_element(member),
        )
        for member in root.iterfind(".//Member[@host]")
    ]
    is_static = bool(members) or any(name.startswith("StaticMembership") for name in classes)
    listeners = [listener for listener, _line in server.listeners if listener.kind in ("ajp", "cluster")]
    ports = [f"tcp/{listener.port}" for listener in listeners if not is_loopback(listener.address)]
    receiver = server.receiver
    return facts.TomcatFiles(
        name="",
        addresses=list(surroundings.addresses),
        ajp_address=server.address,
        port=server.port,
        secret=surroundings.digest(server.secret),
        packet_size=server.packet_size,
        idle_ms=int(idle_ms) if idle_ms.isdecimal() else 0,
        zero_limits=[name for name in ("maxParameterCount", "maxPostSize") if connector.get(name) == "0"],
        attribute_pattern=server.attribute_pattern,
        route=server.route,
        locations=locations,
        elements=elements,
        replication=[
            re.sub(r"(?<=key=)\w+", lambda mark: surroundings.digest(str(mark[0]))[:8], setting)
            for setting in server.replication
        ],
        session_filters=server.session_filters,
        request_filters=_list_request_filters(root, applications, locate_element),
        receiver_host=receiver.address if receiver else "",
        receiver=surroundings.resolve(receiver.address) if receiver else [],
        receiver_port=receiver.port if receiver else 0,
        static_members=members if is_static and not groups else None,
        multicast_groups=groups,
        networks=list(surroundings.networks),
        applications=dict(applications),
        needs={},
        has_all_applications=True,
        archives={},
        ports=[*ports, *(f"udp/{group.rpartition(':')[2]}" for group in groups[:1])],
        exposures=list_tomcat_exposures(server, java_options),
        not_checked=[
            f"{locate_element(other)}: only the first AJP connector is compared" for other in other_connectors
        ],
    )


def _get_class_name(element: ElementTree.Element) -> str:
    return element.get("className", "").rpartition(".")[2]


def _list_elements(root: ElementTree.Element, locate: Callable[[ElementTree.Element], str]) -> list[facts.Element]:
    in_clusters = {element for cluster in root.iter("Cluster") for element in cluster.iter()}
    return [
        facts.Element(
            tag=element.tag,
            class_name=_get_class_name(element),
            attributes={name: element.attrib[name] for name in _ATTRIBUTES if name in element.attrib},
            is_in_cluster=element in in_clusters,
            location=locate(element),
        )
        for element in root.iter()
        if element.tag == "Cluster" or (element.get("className") and element.tag != "Member")
    ]


def _list_multicast_groups(root: ElementTree.Element) -> list[str]:
    groups = []
    for cluster in root.iter("Cluster"):
        options = next((membership.attrib for membership in cluster.iter("Membership")), {})
        is_multicast = options.get("className", ".McastService").endswith(".McastService")
        is_started = cluster.get("channelStartOptions") != "3"
        if is_multicast and is_started and not is_loopback(options.get("bind", "")):
            groups.append(f"{options.get('address', '228.0.0.4')}:{options.get('port', '45564')}")
    return groups


def _list_request_filters(
    root: ElementTree.Element, paths: Collection[str], locate: Callable[[ElementTree.Element], str]
) -> list[facts.RequestFilter]:
    """The patterns are tried here, where the time for the files of a user is limited."""
    pages = [f"{path}/{name}" for path in paths or [""] for name in ("", "index.jsp")]
    filters = []
    for valve in root.iter("Valve"):
        if _get_class_name(valve) != "ReplicationValve":
            continue
        pattern = valve.get("filter", "")
        page = next((page for page in pages if _is_full_match(pattern, page)), "")
        if page or not _FILE_ENDINGS.fullmatch(pattern):
            filters.append(facts.RequestFilter(pattern=pattern, page=page, location=locate(valve)))
    return filters


def _is_full_match(java_pattern: str, text: str) -> bool:
    try:
        return bool(re.fullmatch(java_pattern, text))
    except re.error:
        return False


def describe_balancer(
    parsed: ParsedBalancer, workers_file: str, instances: Mapping[str, str], surroundings: Surroundings
) -> facts.BalancerFacts:
    """Return the facts of an Apache. ``instances``: worker -> the Tomcat behind it, as far as the role knows."""
    workers = parsed.workers.workers
    used = list_used_workers(parsed, instances)
    redirects = {workers[name].directives.get("redirect") for name in used}
    balancers = [worker for worker in workers.values() if worker.type == "lb"]
    targets = {}
    for name, use in used.items():
        worker = workers[name]
        addresses = surroundings.resolve(worker.endpoint[0])
        targets[name] = facts.Target(
            instance=use["instance"],
            host=worker.endpoint[0],
            addresses=list(surroundings.addresses) if any(map(is_loopback, addresses)) else addresses,
            port=worker.endpoint[1],
            route=worker.route,
            secret=surroundings.digest(parsed.workers.get_secret(name)),
            packet_size=worker.packet_size,
            activation=worker.activation,
            balancers=[balancer.name for balancer in balancers if name in balancer.members],
            is_standby=worker.route in redirects,
        )
    return facts.BalancerFacts(
        is_understood=not parsed.errors,
        workers_file=workers_file,
        workers={
            name: facts.WorkerFacts(
                directives={key: value for key, value in worker.directives.items() if key != "secret"},
                locations={**worker.locations, "": worker.where},
                members=worker.members,
            )
            for name, worker in workers.items()
        },
        listed=parsed.workers.listed,
        targets=targets,
        sites=[
            facts.SiteFacts(
                address=site.host.address,
                port=site.host.port,
                names=site.host.names,
                is_tls=site.host.is_tls,
                certificate=site.host.scope.get("sslcertificatefile"),
                mounts=[
                    facts.MountFacts(pattern=pattern, worker=worker, location=where)
                    for pattern, worker, where in site.mounts
                ],
                location=site.host.where,
            )
            for site in parsed.all_sites
        ],
        request_attributes=parsed.request_attributes,
        ignored_lines=[
            facts.Remark(text=text, location=where) for where, text in dict.fromkeys(parsed.remarks.ignored)
        ],
        exposures=list_balancer_exposures(parsed),
        not_checked=[f"{where}: {text}" for where, text in dict.fromkeys(parsed.remarks.unchecked)],
    )
