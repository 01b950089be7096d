# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a rule or a gate has found. No code reads the texts: only the output puts them into sentences."""

from __future__ import annotations

import dataclasses
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, Optional, TypedDict, Union, cast

#: high: clients are not served, would not be after one loss, or data or access is in danger.
#: medium: a weakness, or a limit that the user has declared. advice: a sound cluster can have it.
Level = Literal["high", "medium", "advice"]
LEVELS: Sequence[Level] = ("high", "medium", "advice")

#: What is in danger. service: clients now. failover: clients after one loss. upkeep: a later restart or change.
Stake = Literal["service", "failover", "data", "access", "upkeep"]

#: When a plan refuses a finding.
#: new-high: if the change adds it, and it is high. new: if the change adds it, at any level.
#: consent: as new, and ``ha_accept`` counts only from extra variables. never: the plan only warns.
#: always: also if the cluster has it already, and ``ha_accept`` does not count, because the role cannot work with it.
Refusal = Literal["never", "new-high", "new", "consent", "always"]


class Value(TypedDict):
    """The value that one member has for a setting."""

    #: see ``Member.label``
    member: str
    #: as it is written; for a secret, a number that tells equal ones from others
    value: str
    #: ``FILE:LINE``, a file, or ''
    location: str


class FindingData(TypedDict):
    """A ``Finding`` on its way from a node: its fields."""

    host: str
    text: str
    location: str
    subject: str
    instance: str
    values: Sequence[Value]
    command: str
    is_intended: bool
    may_come: bool
    critical_hosts: Optional[Sequence[str]]
    rule: str
    level: Optional[Level]
    stake: Optional[Stake]
    refusal: Optional[Refusal]
    may_stop_clients: Optional[bool]
    remedy: str


@dataclass(frozen=True)
class Finding:
    """One place at which a rule does not hold. A check leaves the last six fields out, unless they differ."""

    #: the name in the inventory; '' for the whole cluster
    host: str
    #: what is there, in one short sentence without a full stop
    text: str
    #: ``FILE:LINE``, or the command that shows it
    location: str = ""
    #: What it is about, such as a resource, a port or a setting; one word. It must not change while the fault stays:
    #: a plan compares by it, and ``ha_accept`` names it.
    subject: str = ""
    #: see ``Member.instance``; '' for all members on the host
    instance: str = ""
    #: for a difference between members
    values: Sequence[Value] = ()
    #: a shell command that corrects it, or shows the cause. It runs on ``host``.
    command: str = ""
    #: whether an operator has asked for it: by a drain, a stop by hand, or ``SYSTEM_absent_members``.
    #: A run then only warns. Verify still fails, unless ``critical_hosts`` is empty.
    is_intended: bool = False
    #: Whether it is about a program or file that is missing. A plan only warns while the run may still bring it.
    may_come: bool = False
    #: The hosts whose loss would stop the service because of it. None: those that serve, if it is high for failover.
    critical_hosts: Optional[Sequence[str]] = None

    rule: str = ""
    level: Optional[Level] = None
    stake: Optional[Stake] = None
    refusal: Optional[Refusal] = None
    #: see ``Rule``
    may_stop_clients: Optional[bool] = None
    #: what to do, without the last full stop
    remedy: str = ""

    @property
    def name(self) -> str:
        """For ``ha_accept``: ``rule`` or ``rule:subject``."""
        return f"{self.rule}:{self.subject}" if self.subject else self.rule

    @property
    def member(self) -> str:
        """For messages: ``db1:7000``."""
        return f"{self.host}:{self.instance}" if self.host and self.instance else self.host

    @property
    def is_outage(self) -> bool:
        """Whether clients are not served, now or after one loss."""
        return self.level == "high" and self.stake in ("service", "failover")

    @property
    def is_outage_now(self) -> bool:
        """Whether clients are not served now, or not all of them."""
        return self.level == "high" and self.stake == "service"

    def to_data(self) -> FindingData:
        """Return it as plain data. ``Finding(**data)`` is the way back."""
        return cast(FindingData, dataclasses.asdict(self))


@dataclass(frozen=True)
class NotChecked:
    """Something that cannot be judged."""

    #: follows "not checked, because"
    reason: str
    host: str = ""
    #: whether it is therefore unknown if clients are served. Then ``SYSTEM_verify`` fails.
    hides_service: bool = False
    #: whether many sound clusters have it. Then a run does not warn of it, even if it changes the files.
    is_usual: bool = False
    #: '' if it concerns several rules
    rule: str = ""


Outcome = Union[Finding, NotChecked]
