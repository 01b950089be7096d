# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adopts a cluster that a check-up has found, so that the role passes it."""

from __future__ import annotations

import re
from typing import Any

from ..catalogue.facts import Facts
from ..catalogue.output import format_findings
from ..catalogue.rule import apply_rules
from ..catalogue.rules.members import check_stopped, check_unknown_peers
from ..pipeline.errors import ValidationError, group_by_message, raise_errors
from ..pipeline.operations.adoption import Adoption
from ..pipeline.planning.policy import judge_health
from .estate import Estate

#: as ``export_text`` writes it
_ESCAPE_IN_COMMENT = re.compile(r"(?m)^[^#!\n]*[#!].*?(\\x[89a-f][0-9a-f])")


def adopt_cluster(estate: Estate, facts: Facts[Any, Any]) -> Adoption:
    """Return the adoption of a cluster. Raises ValidationError unless all of its members were read, and run."""
    system = estate.systems[facts.system]
    raise_errors(
        f"{finding.host} may be a member: {finding.text}. Correct that, or leave it out with -e target=HOSTS"
        for finding in estate.list_unread([facts.system])
    )
    errors = [f"{finding.host}: {finding.text}. Start it first" for finding in check_stopped(facts)]
    errors += [
        f"{finding.host}: {finding.location}: {finding.text}. Add it to the inventory, or remove it there"
        for finding in check_unknown_peers(facts)
    ]
    raise_errors(errors)
    exports = {member.label: _get_export(estate, facts.system, member) for member in facts.members}
    raise_errors(group_by_message({label: [export] for label, export in exports.items() if isinstance(export, str)}))
    try:
        adoption = system.adopt(facts, exports)
    except ValidationError:
        raise
    except Exception as error:  # A user's process can answer anything. The other clusters are still written.
        raise ValidationError(
            f"what its members report is not understood ({type(error).__name__}). Check that they are your servers"
        ) from None
    adoption.notes += [
        f"{path} has {escape[1]} in a comment. That stands for a byte that is not UTF-8, which a template cannot have"
        for path, text in adoption.files.items()
        if (escape := _ESCAPE_IN_COMMENT.search(text))
    ]
    _add_findings(adoption, estate, facts)
    return adoption


def _get_export(estate: Estate, system: str, member: object) -> Any:
    pairs = (
        pair
        for host, survey in estate.surveys.items()
        for pair in zip(estate.members[system, host], survey["exports"].get(system, ()))
    )
    return next(export for other, export in pairs if other is member)


def _add_findings(adoption: Adoption, estate: Estate, facts: Facts[Any, Any]) -> None:
    """The variables copy the faults of the cluster. Accept those on which the run would end, or refuse now."""
    rules = {rule.name: rule for rule in estate.systems[facts.system].rules}
    acceptance = estate.get_acceptance(facts.hosts)
    results = apply_rules(list(rules.values()), facts)
    results.findings = [finding for finding in results.findings if finding.rule not in adoption.corrected]
    raise_errors(format_findings(finding for finding in results.findings if finding.refusal == "always"))
    errors = judge_health(results, acceptance).errors
    passing = [finding for finding in errors if rules[finding.rule].is_transient]
    adoption.notes += [f"Repair this first, or the run ends red: {message}" for message in format_findings(passing)]
    for finding in errors:
        if not rules[finding.rule].is_transient:
            rule = rules[finding.rule]
            adoption.accepted[finding.name] = f"{rule.title}. {rule.remedy}"
    if adoption.accepted:
        adoption.notes.append(
            f"The cluster has high findings, which ha_accept lists for now: {', '.join(adoption.accepted)}. Correct "
            "them, and remove them from that list"
        )
        adoption.accepted.update(dict.fromkeys(acceptance.names, "You have accepted this before"))
