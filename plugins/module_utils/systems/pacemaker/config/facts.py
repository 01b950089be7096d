# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of a state that are read only for the rules: files and slow."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....catalogue.finding import FindingData


class CibFacts(TypedDict):
    """What the rules need of a CIB. It has secrets, so it stays on its node."""

    #: the name of each check of a CIB -> what it has found
    findings: dict[str, list[FindingData]]
    #: whether fencing is off, and a resource has data that two nodes would destroy
    has_unfenced_storage: bool
    #: whether no-quorum-policy is ignore
    ignores_quorum: bool
    #: the addresses of resources that have a prefix length, with it
    vips: list[str]
    #: see ``Member``
    vip_interfaces: dict[str, str]


class NodeFiles(TypedDict):
    """The part files of a state."""

    #: corosync.conf without its comments, and with a digest for each secret; '' if it cannot be parsed
    text: str
    key_path: str
    #: '' if there is no key
    key_digest: str
    cib: Optional[CibFacts]
    #: what corosync and crm_verify object to
    findings: list[FindingData]
    not_checked: list[str]


class Failover(TypedDict):
    """What crm_simulate expects after the loss of a node."""

    #: the resources that no other node would run, without those of ``limited``
    stranded: list[str]
    #: those that no other node would run because the inventory says so
    limited: list[str]
    #: whether an operator has ruled out every other node
    is_intended: bool
    #: each ban of these resources that a move has left -> its resource
    move_bans: dict[str, str]
    #: why the loss could not be simulated, or ''
    error: str


class AgentReport(TypedDict):
    """What is wrong with a health check, a cloud address or an alert on this node."""

    #: the resource
    name: str
    text: str
    remedy: str
    #: whether its group runs here
    is_holder: bool
    #: whether it could only not be checked
    is_unknown: bool


class SlowFacts(TypedDict):
    """The part slow of a state."""

    checks: list[AgentReport]
    cloud_addresses: list[AgentReport]
    alerts: list[AgentReport]
    failover: Failover
    #: an alert, a resource or a fence device that may run here -> the files that it needs, and that this node lacks
    missing_files: dict[str, list[str]]
    #: peer -> the fence devices that only Pacemaker can ask. None if no fence agent was run.
    unasked_devices: Optional[dict[str, list[str]]]
