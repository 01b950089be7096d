# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule for vrrp_strict and no_accept. The files show the risk, and the nodes whether clients suffer from it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ....catalogue.facts import Member
from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
from ..types import Files, KeepalivedFacts, KeepalivedRule, State


def _check_members(facts: KeepalivedFacts) -> Iterator[Finding]:
    for member in facts.members:
        locations = _locate_settings(member.files) if member.files else {}
        state = member.runtime
        running = state["drop_rules"] if state else {}
        for name in dict.fromkeys([*locations, *running]):
            finding = Finding(member.host, f"{name} is set to drop packets for its addresses", locations.get(name, ""))
            if state and name in running:
                yield _judge_running(facts, member, state, name, finding)
            else:
                # If the daemon does not answer, it is not known what it does.
                yield replace(finding, may_stop_clients=bool(state and state["error"]))


STRICT_MODE: KeepalivedRule = Rule(
    "strict-mode",
    "medium",
    "service",
    needs=["files"],
    check=_check_members,
    title="vrrp_strict or no_accept drops packets for the VIP",
    consequence="The VIP is there, and does not answer",
    remedy="Remove vrrp_strict, strict_mode and no_accept, unless the hosts only route. Then restart keepalived",
    source="github.com/acassen/keepalived/issues/1373",
)


def _locate_settings(files: Files) -> dict[str, str]:
    """Return each instance that drops packets -> the line that makes it do so."""
    locations = {}
    for router in files["routers"]:
        if router["drops_packets"]:
            location = router["locations"].get("no_accept") or router["locations"].get("strict_mode")
            locations[router["name"]] = location or files["global_keywords"].get("vrrp_strict", "")
    return locations


def _judge_running(
    facts: KeepalivedFacts, member: Member[Files, State], state: State, name: str, finding: Finding
) -> Finding:
    rule = state["drop_rules"][name]
    services = ", ".join(rule["services"])
    if name not in state["held_here"]:
        return _judge_backup(facts, state, name, finding)
    if not services:
        return replace(finding, may_stop_clients=False)
    if rule["is_in_force"]:
        return replace(finding, text=f"{name} drops the packets for {services}", level="high")
    # With iptables, an earlier rule for loopback can let our datagram in, and no client.
    has_iptables = bool(member.files and "vrrp_iptables" in member.files["global_keywords"])
    if rule["is_in_force"] is None or has_iptables:
        return replace(finding, text=f"{name} may drop the packets for {services}")
    text = f"after the next start of keepalived, {name} drops the packets for {services}"
    return replace(finding, text=text, may_stop_clients=False)


def _judge_backup(facts: KeepalivedFacts, state: State, name: str, finding: Finding) -> Finding:
    """A backup has no rule for the VIP yet, and its service may only start with the VIP."""
    addresses = set(state["instances"][name]["addresses"])
    masters = [member for member in facts.members if addresses.intersection(member.held_vips)]
    services = list(state["drop_rules"][name]["services"])
    is_master_alike = False
    for master in masters:
        services += [service for offer in master.offers if offer["name"] == name for service in offer["listeners"]]
        if master.runtime and name in master.runtime["drop_rules"]:
            services += master.runtime["drop_rules"][name]["services"]
            is_master_alike = True
    if not services:
        return replace(finding, may_stop_clients=False)
    return replace(
        finding,
        text=f"after a failover, {name} drops the packets for {', '.join(dict.fromkeys(services))}",
        # If the master serves with the same setting, something removes the rule, and may do so here, too.
        level=None if is_master_alike else "high",
        stake="failover",
        critical_hosts=[master.host for master in masters],
    )
