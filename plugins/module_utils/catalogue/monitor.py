# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health needs of a system, to judge one node without the others."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Generic, Optional, TypeVar

from ..host.inspection import Inspector
from .facts import Member, Part
from .rule import Rule

StateT = TypeVar("StateT")

#: The parts that each system reads. The part slow asks providers and fence devices, or takes long.
USUAL_PARTS: Sequence[Part] = ("files", "runtime")

#: The shared rules that compare nodes.
COMPARING_RULES = (
    "member-unknown",
    "members-differ",
    "versions-differ",
    "one-machine",
    "simultaneous-updates",
    "name-resolves-wrong",
    "clocks-differ",
    "mtus-differ",
    "cloned-machine",
)


@dataclass(frozen=True)
class Service:
    """Something that the cluster offers, and the share of one node in it. Alert rules join those of all nodes."""

    #: equal on all nodes: a VIP, an application, or a word
    name: str
    #: These two are what the daemon says. A finding can overrule it.
    is_serving: bool
    is_ready: bool
    #: whether this node has what only one may have; None if there is no such thing
    is_held: Optional[bool] = None
    #: The rule by which verify demands a second node that is ready. Empty if each node can judge that by itself, or if
    #: the inventory has no second one.
    standby_rule: str = ""


@dataclass(frozen=True)
class Monitor(Generic[StateT]):
    """One system. Each has it as ``MONITOR`` in ``read/monitor.py``."""

    #: Return the state without the part machine, by the function of the module SYSTEM_info. It never waits.
    #: The second argument is the result of ``System.build_health_arguments``.
    read_state: Callable[[Inspector, Mapping[str, Any]], StateT]
    list_members: Callable[[StateT], Sequence[Member[Any, Any]]]
    list_services: Callable[[StateT], Sequence[Service]]
    #: all of the system
    rules: Sequence[Rule[Any, Any]]
    #: the names of those that need the facts of another node, or slow facts that are not read
    verify_only: Collection[str]
    #: the names of those whose high findings mean that this node could not take over
    blocking_rules: Collection[str]


def list_vip_services(member: Member[Any, Any], standby_rule: str) -> list[Service]:
    """Return a service for each VIP. Without any, one for all that the cluster runs."""
    vips = sorted({vip.partition("/")[0] for vip in member.vips if "fe80:" not in vip})
    is_ready = bool(member.pid) and member.can_serve
    if not vips:
        return [Service("services", member.is_serving, is_ready, standby_rule=standby_rule)]
    return [Service(vip, vip in member.held_vips, is_ready, vip in member.held_vips, standby_rule) for vip in vips]
