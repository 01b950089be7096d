# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``ha_accept``: the risks that a user has accepted by their names."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from .finding import Finding

VARIABLE = "ha_accept"
_PLAIN_NAME = re.compile(r"[\w./:@-]+")


@dataclass(frozen=True)
class Acceptance:
    """The value of ``ha_accept``."""

    #: each is ``rule`` or ``rule:subject``
    names: Sequence[str] = ()
    #: whether they come from extra variables. In a file, a consent would also count for all later runs.
    is_extra: bool = False

    def names_rule(self, finding: Finding) -> bool:
        """Return whether the list has a finding, wherever the list comes from."""
        return finding.rule in self.names or finding.name in self.names

    def accepts(self, finding: Finding) -> bool:
        """Return whether a plan may go on with a finding."""
        if finding.refusal == "always" or (finding.refusal == "consent" and not self.is_extra):
            return False
        return self.names_rule(finding)

    def format_advice(self, findings: Sequence[Finding], consents: Collection[str] = ()) -> str:
        """Return how to accept these findings, with what is accepted already; '' if none can be accepted.

        ``consents`` are the names of all gates that need consent. In the inventory they do not count, so the command
        must not make them count.
        """
        acceptable = [finding for finding in findings if finding.refusal != "always"]
        if not acceptable:
            return ""
        present = [name for name in self.names if self.is_extra or name.partition(":")[0] not in consents]
        names = list(dict.fromkeys([*present, *(finding.name for finding in acceptable)]))
        return self._describe_other_subjects(acceptable) + self._format_way(names, acceptable)

    def _describe_other_subjects(self, findings: Sequence[Finding]) -> str:
        """Return a line for the names that have the rule of a finding, and another subject. They may be misspelt."""
        rules = {finding.rule for finding in findings if not self.names_rule(finding)}
        others = [name for name in self.names if name.partition(":")[0] in rules]
        return f"{VARIABLE} has {', '.join(others)}. That is another subject: check its spelling.\n" if others else ""

    def _format_way(self, names: Sequence[str], findings: Sequence[Finding]) -> str:
        needs_consent = any(finding.refusal == "consent" for finding in findings)
        # A drain or a stop by hand ends. In the inventory, its name would also hide a later fault.
        is_passing = any(finding.is_intended for finding in findings)
        if not (needs_consent or is_passing or self.is_extra):
            return f"To accept that, write this into the group's variables: {VARIABLE}: {json.dumps(names)}"
        if all(_PLAIN_NAME.fullmatch(name) for name in names):
            option = f"-e {VARIABLE}={','.join(names)}"
        else:
            option = f"-e {shlex.quote(json.dumps({VARIABLE: names}))}"
        if needs_consent:
            return f"This consent counts only on the command line. To give it for one run, use: {option}"
        return f"To accept that, use: {option}"


def merge_acceptances(acceptances: Sequence[Acceptance]) -> Acceptance:
    """Return what counts for a cluster: each name that one of its hosts has."""
    names = dict.fromkeys(name for acceptance in acceptances for name in acceptance.names)
    return Acceptance(list(names), any(acceptance.is_extra for acceptance in acceptances))
