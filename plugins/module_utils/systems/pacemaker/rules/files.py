# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules over the files have in common."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Optional

from ....catalogue.finding import Finding, Refusal
from ..config.cib.setup import Setup
from ..config.facts import CibFacts
from ..types import Files, PacemakerFacts
from .node import name_hosts

MANUAL = "Pacemaker Explained"
CIB_COMMAND = "cibadmin --query"


@dataclass(frozen=True)
class InCorosyncConf:
    """Makes the check of a rule from checks of one corosync.conf."""

    checks: Sequence[Callable[[Files], Iterable[Finding]]]
    #: whether corosync cannot work with what they find. A cluster that runs with it shows that it can.
    is_error: bool = False

    def __call__(self, facts: PacemakerFacts) -> Iterator[Finding]:
        """Yield the findings for each host."""
        for host, files in facts.files.items():
            for check in self.checks:
                for finding in check(files):
                    refusal: Optional[Refusal] = "always" if self.is_error and files.is_untried else None
                    yield replace(finding, host=host, refusal=refusal)


def report_line(files: Files, line: int, subject: str, text: str, remedy: str = "", *, variable: str = "") -> Finding:
    """Return a finding in corosync.conf. ``variable`` is where the role's own template takes the setting from."""
    sentences = [remedy, f"See {variable}" if variable and files.has_variables else ""]
    return Finding("", text, files.locate(line), subject, remedy=". ".join(filter(None, sentences)))


def find_newest_cib(facts: PacemakerFacts) -> Optional[CibFacts]:
    """Return the CIB that counts: that of a running node, or else the one with the highest version."""

    def rank(host: str) -> tuple[bool, list[int]]:
        state = facts.runtimes.get(host)
        return (state["running"], state["cib"]["version"]) if state else (False, [])

    hosts = [host for host, files in facts.files.items() if files.cib]
    return facts.files[max(hosts, key=rank)].cib if hosts else None


@dataclass(frozen=True)
class InCib:
    """Makes the check of a rule from checks of a CIB. A node has run them: see ``read.files.describe_cib``."""

    checks: Sequence[Callable[[Setup], Iterable[Finding]]]

    def __call__(self, facts: PacemakerFacts) -> Iterator[Finding]:
        """Yield what they have found in the CIB that counts."""
        cib = find_newest_cib(facts)
        if cib is None:
            return
        for check in self.checks:
            for data in cib["findings"].get(check.__name__, ()):
                yield name_hosts(facts, replace(Finding(**data), location=CIB_COMMAND if facts.runtimes else ""))
