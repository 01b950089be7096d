# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the members of any cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from ..differences import find_differences, number_digests
from ..facts import AnyFacts, Setting
from ..finding import LEVELS, Finding, NotChecked, Outcome, Value
from ..rule import Rule
from .configs import CONFIG_INVALID
from .root_commands import START_PROGRAM_UNSAFE

MEMBER_UNKNOWN = "member-unknown"


def check_stopped(facts: AnyFacts) -> Iterator[Finding]:
    """Yield the members that are configured and do not run. What that costs is for the rules of the system to say."""
    remedy = ""
    is_down = not (facts.running or facts.unread_hosts)
    if is_down:
        remedy = f"If it is not set up yet, run steadfast.ha.{facts.system}. Otherwise read its log, and start it"
    for member in facts.members:
        if member.pid:
            continue
        units = " ".join(member.units)
        name = units or f"{member.program or facts.system} {member.instance}".strip()
        yield Finding(
            member.host,
            member.manual_stop or f"{name} does not run",
            subject=member.label,
            instance=member.instance,
            command=f"systemctl status {units}" if units and not member.manual_stop else "",
            is_intended=bool(member.manual_stop) and not is_down,
            critical_hosts=(),
            stake="service" if is_down else None,
            remedy="Until then it cannot take over" if member.manual_stop else remedy,
        )


MEMBER_STOPPED: Rule[Any, Any] = Rule(
    "member-stopped",
    "high",
    "failover",
    needs=["runtime"],
    check=check_stopped,
    title="A member does not run",
    consequence="It cannot take over, and its vote is missing",
    remedy="Read its log, and start it. If it is no longer needed, remove its configuration",
    source="systemctl(1)",
    is_transient=True,
)


def check_unknown_peers(facts: AnyFacts) -> Iterator[Finding]:
    """Yield the members that a node names, and that were not read."""
    reported = set()
    for member in facts.members:
        for peer, location in member.peers.items():
            if not facts.peer_hosts.get(peer) and peer not in reported:
                reported.add(peer)
                text = f"it names {peer}, which is none of the hosts that were read"
                yield Finding(member.host, text, location, peer, member.instance, is_intended=bool(facts.absent))


_MEMBER_UNKNOWN: Rule[Any, Any] = Rule(
    MEMBER_UNKNOWN,
    "medium",
    "failover",
    needs=["files", "runtime", "machine"],
    check=check_unknown_peers,
    title="The nodes name a member that was not read",
    consequence="If it is gone, the cluster has less reserve than it seems. If it exists, its faults are not known",
    remedy="Add the host to the inventory, or remove it from the configuration",
    source="the configuration of the members",
)


def _check_drained(facts: AnyFacts) -> Iterator[Finding]:
    for host in dict.fromkeys(member.host for member in facts.members if member.is_drained):
        remedy = f"To end that, run steadfast.ha.{facts.system}_undrain -e ha_node={host}"
        yield Finding(host, "it is drained, and cannot take over", subject=host, is_intended=True, remedy=remedy)


MEMBER_DRAINED: Rule[Any, Any] = Rule(
    "member-drained",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_drained,
    title="A member is drained",
    consequence="It does not take over",
    remedy="Run the playbook SYSTEM_undrain",
    source="docs/systems/day-two.md",
)


def _check_shared(facts: AnyFacts) -> Iterator[Finding]:
    settings: dict[str, list[Setting]] = {}
    values = []
    for member in facts.members:
        for name, setting in member.shared.items():
            settings.setdefault(name, []).append(setting)
            values.append((name, Value(member=member.label, value=setting.value, location=setting.location)))
    for name, entries in find_differences(values):
        is_digest = any(setting.is_digest for setting in settings[name])
        level = min((setting.level for setting in settings[name]), key=LEVELS.index)
        shown = number_digests(entries) if is_digest else entries
        yield Finding("", f"{name} differs", subject=name, values=shown, level=level, refusal=settings[name][0].refusal)


_MEMBERS_DIFFER: Rule[Any, Any] = Rule(
    "members-differ",
    "high",
    "failover",
    needs=["files"],
    check=_check_shared,
    title="Files or settings differ between members",
    consequence="After a failover or a restart, other settings apply, or the member cannot join",
    remedy="Make them equal",
    source="Trento check BA215C",
)


def _check_versions(facts: AnyFacts) -> Iterator[Outcome]:
    values = [
        (member.program or facts.system, Value(member=member.label, value=member.version, location=""))
        for member in facts.running
        if member.version
    ]
    for program, entries in find_differences(values):
        yield Finding("", f"the version of {program} differs", subject=program, values=entries)
    if unknown := [member.label for member in facts.running if not member.version]:
        yield NotChecked(f"the version on {', '.join(unknown)} is not known", is_usual=True)


_VERSIONS_DIFFER: Rule[Any, Any] = Rule(
    "versions-differ",
    "medium",
    "failover",
    needs=["files", "runtime"],
    check=_check_versions,
    title="Members run different versions",
    consequence="The older one may be unable to take over data or settings",
    remedy="Finish the upgrade",
    source="github.com/elastic/elasticsearch/issues/10951",
)


def _check_boot(facts: AnyFacts) -> Iterator[Finding]:
    for member in facts.running:
        if not member.units:
            text = f"process {member.pid} was not started by a unit"
            yield Finding(member.host, text, subject=member.label, instance=member.instance)
        for unit in member.units:
            if facts.machines[member.host]["starts_at_boot"].get(unit) is False and not member.may_start_by_hand:
                command = f"systemctl enable {unit}"
                yield Finding(member.host, f"{unit} is not enabled", "", unit, member.instance, command=command)


_NO_START_AT_BOOT: Rule[Any, Any] = Rule(
    "no-start-at-boot",
    "medium",
    "upkeep",
    needs=["runtime", "machine"],
    check=_check_boot,
    title="A member does not start at boot",
    consequence="After a reboot or a power cut it is missing",
    remedy="Let a unit start it at boot, or start it yourself after each boot",
    source="Pacemaker: Clusters from Scratch",
)


def _check_changed_files(facts: AnyFacts) -> Iterator[Finding]:
    for member in facts.running:
        for path in facts.machines[member.host]["changed_files"].get(str(member.pid), ()):
            yield Finding(member.host, "it was changed after the process had read it", path, path, member.instance)


_RESTART_PENDING: Rule[Any, Any] = Rule(
    "restart-pending",
    "medium",
    "upkeep",
    needs=["files", "runtime", "machine"],
    check=_check_changed_files,
    title="A process is older than its files",
    consequence="The next restart is the first test of these files",
    remedy="Check the change. Then reload or restart the members, one at a time. "
    "After an update, run steadfast.ha.maintain -e maintain_reboot=yes",
    source="proc(5)",
)


def _check_start_programs(facts: AnyFacts) -> Iterator[Outcome]:
    for member in facts.running:
        for programs in member.start_programs:
            unit = programs["unit"]
            if programs["not_checked"]:
                yield NotChecked(f"the programs that start {unit}, because {programs['not_checked']}", member.host)
            for path in programs["damaged"]:
                text = f"it is damaged or missing, so {unit} cannot start again"
                yield Finding(member.host, text, path, path, member.instance)


START_PROGRAM_DAMAGED: Rule[Any, Any] = Rule(
    "start-program-damaged",
    "medium",
    "upkeep",
    needs=["runtime"],
    check=_check_start_programs,
    title="A program that starts a member is damaged or missing",
    consequence="The member runs, and cannot start again",
    remedy="Install that file again",
    source="systemd.service(5)",
)


def _check_declared(facts: AnyFacts) -> Iterator[Finding]:
    for host, names in facts.missing.items():
        if names:
            text = f"declared, but not in use: {', '.join(names)}"
            yield Finding(host, text, remedy=f"Run steadfast.ha.{facts.system}")


#: for systems with ``System.list_missing``
DECLARED_NOT_IN_USE: Rule[Any, Any] = Rule(
    "declared-not-in-use",
    "high",
    "service",
    needs=["runtime", "variables"],
    check=_check_declared,
    title="The cluster lacks something that the inventory declares",
    consequence="Its clients are not served",
    remedy="Run the playbook of the system",
    source="the inventory",
)


RULES: Sequence[Rule[Any, Any]] = (
    MEMBER_STOPPED,
    MEMBER_DRAINED,
    CONFIG_INVALID,
    _MEMBER_UNKNOWN,
    _MEMBERS_DIFFER,
    _VERSIONS_DIFFER,
    _NO_START_AT_BOOT,
    START_PROGRAM_DAMAGED,
    START_PROGRAM_UNSAFE,
    _RESTART_PENDING,
)
