# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Tomcats and balancers of a cluster, and which worker connects to which Tomcat. For the rules."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple, Optional

from ....catalogue.facts import Facts, Member
from ....catalogue.finding import Finding
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.catalina.parser import copies_asynchronously
from ..config.catalina.types import InstanceState
from ..config.facts import BalancerFacts, Element, Files, MountFacts, SiteFacts, Target, TomcatFiles, WorkerFacts
from ..config.mod_jk.parser import find_worker
from ..config.mod_jk.types import BalancerState
from ..types import State

COPY_IN_TIME = ValueAdvice("Set channelSendOptions (tomcat_send_options) to 6", "tomcat_send_options", 6)
WORKERS_REFERENCE = "Tomcat Connectors, workers.properties"
TIMEOUTS_HOW_TO = "Tomcat Connectors, Timeouts How-To"
CLUSTER_HOW_TO = "Tomcat, Clustering How-To"


@dataclass(frozen=True)
class Runtime:
    """``Member.runtime``: the state of a host, and the part of it that is about this member."""

    state: State
    #: its key in ``State.instances``; '' for Apache
    name: str
    instance: Optional[InstanceState]
    balancer: Optional[BalancerState]


#: Its ``files`` are also known with only the part runtime, but then without sites and archives.
TomcatMember = Member[Files, Runtime]
TomcatFacts = Facts[Files, Runtime]
TomcatRule = Rule[Files, Runtime]


class Tomcat(NamedTuple):
    """A Tomcat whose server.xml is understood."""

    member: TomcatMember
    files: TomcatFiles

    @property
    def id(self) -> str:
        """``HOST/NAME``, as plans name an instance."""
        return f"{self.member.host}/{self.member.instance}"

    def find_elements(self, class_name: str) -> list[Element]:
        """Return the elements of a class."""
        return [element for element in self.files["elements"] if element["class_name"] == class_name]

    def locate(self, tag: str) -> str:
        """Return instance, file and line of an element, for a finding about another member."""
        return f"{self.id}: {self.files['locations'][tag]}"


class Balancer(NamedTuple):
    """An Apache with mod_jk."""

    member: TomcatMember
    files: BalancerFacts

    def locate(self, worker: str, directive: str) -> str:
        """Return the location of a directive."""
        return locate(self.files["workers"][worker], directive)


class Connection(NamedTuple):
    """A worker that can get users, and its Tomcat."""

    balancer: Balancer
    name: str
    target: Target
    tomcat: Tomcat


def report(member: TomcatMember, text: str, location: str = "", subject: str = "") -> Finding:
    """Return a finding about a member."""
    return Finding(member.host, text, location, subject, member.instance)


def endanger(finding: Finding, hosts: Sequence[str]) -> Finding:
    """Return a finding because of which these hosts must not fail."""
    return replace(finding, critical_hosts=hosts)


def locate(worker: WorkerFacts, directive: str) -> str:
    """Return the location of a directive, or that of the worker if it does not have it."""
    return worker["locations"].get(directive, worker["locations"][""])


def list_user_mounts(balancer: BalancerFacts, site: SiteFacts) -> list[MountFacts]:
    """Return the mounts of a site, without those of status workers."""
    types = {name: worker["directives"]["type"] for name, worker in balancer["workers"].items()}
    return [mount for mount in site["mounts"] if types.get(mount["worker"]) != "status"]


def find_mounted_workers(balancer: BalancerFacts, page: str) -> set[str]:
    """Return the workers that get the requests for a page, in any site."""
    rules = [{mount["pattern"]: mount["worker"] for mount in site["mounts"]} for site in balancer["sites"]]
    return {find_worker(site_rules, page) for site_rules in rules} - {""}


def list_tomcats(members: Iterable[TomcatMember]) -> list[Tomcat]:
    """Return those of these members that are Tomcats."""
    return [Tomcat(member, member.files["tomcat"]) for member in members if member.files and member.files["tomcat"]]


def list_balancers(facts: TomcatFacts) -> list[Balancer]:
    """Return the balancers whose files have no syntax error."""
    return [
        Balancer(member, member.files["balancer"])
        for member in facts.members
        if member.files and member.files["balancer"] and member.files["balancer"]["is_understood"]
    ]


def collect_states(facts: TomcatFacts) -> dict[str, State]:
    """Return the state of each host that was asked."""
    return {member.host: member.runtime.state for member in facts.members if member.runtime}


def list_hosts(facts: TomcatFacts, program: str) -> list[str]:
    """Return the hosts with a tomcat, or with a mod_jk."""
    return list(dict.fromkeys(member.host for member in facts.members if member.program == program))


def list_connections(facts: TomcatFacts) -> list[Connection]:
    """Return each worker whose Tomcat is a member: the one that the role has for it, or that with its address."""
    tomcats = list_tomcats(facts.members)
    by_id = {tomcat.id: [tomcat] for tomcat in tomcats if tomcat.files["name"]}
    by_endpoint: dict[tuple[str, int], list[Tomcat]] = {}
    for tomcat in tomcats:
        for address in tomcat.files["addresses"]:
            by_endpoint.setdefault((address, tomcat.files["port"]), []).append(tomcat)
    connections = []
    for balancer in list_balancers(facts):
        for name, target in balancer.files["targets"].items():
            at_address = {
                tomcat.id: tomcat
                for address in target["addresses"]
                for tomcat in by_endpoint.get((address, target["port"]), ())
            }
            behind = by_id.get(target["instance"]) or at_address.values()
            connections += [Connection(balancer, name, target, tomcat) for tomcat in behind]
    return connections


def group_peers(facts: TomcatFacts) -> list[list[Tomcat]]:
    """Return the groups of Tomcats that should share sessions. One Apache may be in front of several clusters."""
    groups: dict[Optional[str], list[Tomcat]] = {}
    for tomcat in list_tomcats(facts.members):
        for path in tomcat.files["applications"]:
            groups.setdefault(path, []).append(tomcat)
        # The role makes one cluster of all its instances, whatever they serve.
        if tomcat.files["name"] and tomcat.files["replication"]:
            groups.setdefault(None, []).append(tomcat)
    return list({tuple(tomcat.id for tomcat in group): group for group in groups.values()}.values())


def list_asynchronous_clusters(tomcat: Tomcat) -> Iterator[Element]:
    """Yield each <Cluster> with which a user gets a page before the peers have its changes."""
    for element in tomcat.files["elements"]:
        if element["tag"] == "Cluster" and copies_asynchronously(element["attributes"]):
            yield element
