# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface between the check-up and a system."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Generic, Literal, TypeVar, Union

from .adoption import Adoption
from .node import Node
from .types import DetailsT, Machine, Member

ExportT = TypeVar("ExportT")
Severity = Literal["high", "medium"]


@dataclass(frozen=True)
class Evidence:
    """One fact that a finding rests on."""

    #: the name in the inventory; '' for the whole cluster
    host: str
    #: what is there, in one short sentence without a full stop
    text: str
    #: ``FILE:LINE``, or the command that shows it
    location: str = ""

    @classmethod
    def parse(cls, host: str, message: str) -> Evidence:
        """Return the first sentence of a message of the pipeline, which may begin with ``FILE:LINE: ``."""
        match = re.match(r"(\S+:\d+): (.*)", message)
        return cls(host, re.split(r"\. (?=[A-Z])", match[2] if match else message)[0], match[1] if match else "")


@dataclass(frozen=True)
class NotChecked:
    """A rule cannot be judged."""

    #: follows "not checked, because"
    reason: str


Outcome = Union[Evidence, NotChecked]


@dataclass(frozen=True, eq=False)
class FoundCluster(Generic[DetailsT]):
    """Members that belong together by what they say."""

    system: str
    #: unique in a run, and fit for a directory: ``keepalived-web1``
    name: str
    members: Sequence[Member[DetailsT]]
    #: all hosts of the run that have answered
    machines: Mapping[str, Machine]
    #: each of ``Member.peers`` -> the host of the run that it means, or ''
    peer_hosts: Mapping[str, str] = field(default_factory=dict)
    #: the members of all clusters of this system, also those of this one
    all_members: Sequence[Member[DetailsT]] = ()
    #: whether a host of the run has not answered, and so may be a member
    has_silent_hosts: bool = False

    @property
    def hosts(self) -> list[str]:
        """The hosts of the members, each once."""
        return list(dict.fromkeys(member.host for member in self.members))

    @property
    def running(self) -> list[Member[DetailsT]]:
        """The members that run."""
        return [member for member in self.members if member.pid]

    def get_failure_domain(self, host: str) -> str:
        """Return the hosts that fail together with this one. If all do, a common rule says so; then only this one."""
        own = self.machines[host]["physical_id"]
        hosts = self.hosts
        together = [other for other in hosts if own and self.machines[other]["physical_id"] == own]
        return " and ".join(together) if 0 < len(together) < len(hosts) else host

    @property
    def others(self) -> list[Member[DetailsT]]:
        """The members of the other clusters of this system."""
        own = set(map(id, self.members))
        return [member for member in self.all_members if id(member) not in own]


@dataclass(frozen=True)
class Rule(Generic[DetailsT]):
    """Something that will hurt on a bad day. The texts are sentences without their last full stop."""

    #: for ``checkup_accepted``: ``fencing-off``. Unique within a system.
    name: str
    severity: Severity
    #: what is wrong, in at most 60 characters
    title: str
    consequence: str
    remedy: str
    #: the manual or the report that the rule comes from
    source: str
    #: A pure function. It yields nothing if the rule holds.
    check: Callable[[FoundCluster[DetailsT]], Iterable[Outcome]]
    #: whether a failover during the reading can make it fire. Then the nodes are read a second time.
    is_transient: bool = False


@dataclass(frozen=True)
class Checkup(Generic[DetailsT, ExportT]):
    """The check-up and the adoption of one system."""

    #: On each node, read-only, without variables: return its members. Returns at once if the system is not there.
    read_members: Callable[[Node], Sequence[Member[DetailsT]]]
    #: beside those in ``common_rules``, which judge the fields of ``Member``
    rules: Sequence[Rule[DetailsT]]
    #: On the node, only for adopt: return the files and secrets of a member, as plain data. Raises HostError, OSError.
    read_export: Callable[[Node, Member[DetailsT]], ExportT]
    #: A pure function of the cluster and of the exports by ``Member.label``. Raises ValidationError.
    adopt: Callable[[FoundCluster[DetailsT], Mapping[str, ExportT]], Adoption]
    #: Return the variables beside ``target`` that drill, verify and backup need. Best is none.
    list_variables: Callable[[FoundCluster[DetailsT]], Mapping[str, str]] = lambda _cluster: {}
