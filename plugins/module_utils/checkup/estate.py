# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a check-up has read of all hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Optional

from ..catalogue.acceptance import Acceptance
from ..catalogue.facts import Facts, Member
from ..catalogue.finding import Finding
from ..pipeline.system import AnySystem
from .grouping import find_clusters
from .survey import Survey, User

#: They name the account of a service, for the systems that run without root.
USER_VARIABLES = ("elasticsearch_service_user", "redis_cluster_service_user", "tomcat_user")
#: their defaults
_SERVICE_USERS = ("elasticsearch", "redis", "valkey", "tomcat")
#: UID_MIN of login.defs(5). System accounts are below it.
_FIRST_USER_UID = 1000


@dataclass(frozen=True)
class Estate:
    """The hosts of a check-up."""

    #: those that were looked for
    systems: Mapping[str, AnySystem]
    surveys: Mapping[str, Survey]
    #: each host that has no survey -> the reason
    silent_hosts: Mapping[str, str]
    #: how the commands in the report begin: ``ansible-playbook -i inventory.yml``
    command: str
    #: host -> the names in its ``ha_accept``
    accepted: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: host -> the values of its ``USER_VARIABLES``
    service_users: Mapping[str, Sequence[str]] = field(default_factory=dict)

    @cached_property
    def members(self) -> dict[tuple[str, str], list[Member[Any, Any]]]:
        """System and host -> the members, in the order of ``Survey.exports``."""
        return {
            (name, host): [
                replace(member, host=host)
                for state in survey["states"].get(name, ())
                for member in system.list_members(state)
            ]
            for name, system in self.systems.items()
            for host, survey in self.surveys.items()
        }

    def find_clusters(self) -> Iterator[Facts[Any, Any]]:
        """Yield the clusters of all systems."""
        machines = {host: survey["machine"] for host, survey in self.surveys.items()}
        for name in self.systems:
            members = [member for host in self.surveys for member in self.members[name, host]]
            clusters = find_clusters(name, members, machines, has_silent_hosts=bool(self.list_unread([name])))
            # What a local user claims must not become a finding of a real cluster.
            trusted = [member for cluster in clusters if self.is_trusted(cluster) for member in cluster.members]
            for cluster in clusters:
                yield replace(cluster, all_members=trusted) if self.is_trusted(cluster) else cluster

    def list_starting_users(self, cluster: Facts[Any, Any]) -> list[str]:
        """Return the accounts of the members that run without a system unit."""
        return sorted({user["name"] for user in map(self._get_user, cluster.members) if user})

    def is_trusted(self, cluster: Facts[Any, Any]) -> bool:
        """Return whether a system unit, root or a service account has a member. Any user can make up the others."""
        for member in cluster.members:
            user = self._get_user(member)
            names = (*_SERVICE_USERS, *self.service_users.get(member.host, ()))
            if user is None or user["uid"] < _FIRST_USER_UID or user["name"] in names:
                return True
        return False

    def _get_user(self, member: Member[Any, Any]) -> Optional[User]:
        return self.surveys[member.host]["started_by"].get(str(member.pid))

    def list_unread(self, systems: Sequence[str]) -> list[Finding]:
        """Return the hosts on which one of these systems could not be looked for, or not be read."""
        return [Finding(host, reason, subject=host) for host, reason in self.silent_hosts.items()] + [
            Finding(host, f"{system} cannot be read: {error}", subject=host)
            for host, survey in self.surveys.items()
            for system, error in survey["errors"].items()
            if system in systems
        ]

    def get_acceptance(self, hosts: Sequence[str]) -> Acceptance:
        """Return what the variables of these hosts accept."""
        return Acceptance(list(dict.fromkeys(name for host in hosts for name in self.accepted.get(host, ()))))
