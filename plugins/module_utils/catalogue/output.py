# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes sentences of findings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from .finding import Finding, NotChecked, Value

#: With more members than this, those with the usual value are counted.
_MOST_NAMES = 2


def group_values(values: Sequence[Value]) -> list[list[Value]]:
    """Return the members with equal values. The largest group is the last."""
    groups: dict[str, list[Value]] = {}
    for value in values:
        groups.setdefault(value["value"], []).append(value)
    return sorted(groups.values(), key=len)


def list_odd_members(values: Sequence[Value]) -> list[str]:
    """Return the members that do not have the usual value; all if no value is more usual than another."""
    groups = group_values(values)
    if len(groups) > 1 and len(groups[-1]) > len(groups[-2]):
        groups.pop()
    return [value["member"] for group in groups for value in group]


def format_values(values: Sequence[Value]) -> str:
    """Return ``b:2 has 15000 (redis.conf:7), the 5 others have 5000``."""
    groups = group_values(values)
    parts = []
    for group in groups:
        value = group[0]["value"] or "nothing"
        if group is groups[-1] and len(group) > _MOST_NAMES:
            parts.append(f"the {len(group)} others have {value}")
            continue
        members = " and ".join(entry["member"] for entry in group)
        locations = ", ".join(dict.fromkeys(entry["location"] for entry in group if entry["location"]))
        verb = "has" if len(group) == 1 else "have"
        parts.append(f"{members} {verb} {value} ({locations})" if locations else f"{members} {verb} {value}")
    return ", ".join(parts)


def format_evidence(finding: Finding) -> str:
    """Return what is there, with the values that differ."""
    return f"{finding.text}: {format_values(finding.values)}" if finding.values else finding.text


def format_problem(finding: Finding) -> str:
    """Return a finding without its host and its rule: for the ``problems`` of a node."""
    place = f"{finding.location}: " if finding.location else ""
    sentences = [f"{place}{format_evidence(finding)}", finding.remedy, finding.command and f"Run: {finding.command}"]
    return ". ".join(filter(None, sentences))


def format_findings(findings: Iterable[Finding]) -> list[str]:
    """Return one message for each finding. Those that differ only in their host are one."""
    groups: dict[tuple[str, str, str], list[Finding]] = {}
    for finding in findings:
        # A member that is the subject has a name of its own for ha_accept.
        name = finding.rule if finding.subject == finding.member else finding.name
        groups.setdefault((format_problem(finding), str(finding.level), name), []).append(finding)
    members: dict[str, list[str]] = {}
    for (problem, level, _name), group in groups.items():
        names = ",".join(dict.fromkeys(finding.name for finding in group))
        members.setdefault(f"{problem} [{level}: {names}]", []).extend(finding.member for finding in group)
    return _add_members(members)


def format_not_checked(gaps: Iterable[NotChecked]) -> list[str]:
    """Return one message for each thing that was not checked."""
    members: dict[str, list[str]] = {}
    for gap in gaps:
        rule = f" [{gap.rule}]" if gap.rule else ""
        members.setdefault(f"not checked: {gap.reason}{rule}", []).append(gap.host)
    return _add_members(members)


def _add_members(members_by_message: dict[str, list[str]]) -> list[str]:
    messages = []
    for message, members in members_by_message.items():
        names = ", ".join(dict.fromkeys(filter(None, members)))
        messages.append(f"{names}: {message}" if names else message)
    return messages
