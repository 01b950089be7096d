# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what the running daemons report: each instance has one master, and the others could take over."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from ....catalogue.differences import find_differences
from ....catalogue.finding import Finding, NotChecked, Outcome, Value
from ....catalogue.rule import Rule
from ....host.listeners import Offer, is_listening_at, list_web_sockets
from ..types import InstanceState, KeepalivedFacts, KeepalivedRule, State
from .node import can_serve, find_faults, find_misplaced, find_silent_addresses, is_blocked_by_arp_check

_SOURCE = "the running keepalived"
_LET_VRRP_IN = "Check the cables, and that firewalls let VRRP through (IP protocol 112)"


def list_states(facts: KeepalivedFacts) -> dict[str, State]:
    """Return host -> state, for each daemon that has a process."""
    return {member.host: member.runtime for member in facts.running if member.runtime}


def _index_instances(states: Mapping[str, State]) -> dict[str, dict[str, InstanceState]]:
    """Return the name of each instance -> host -> its state. Adverts carry no name, so one VIP means one instance."""
    names: dict[str, str] = {}
    instances: dict[str, dict[str, InstanceState]] = {}
    for host, state in states.items():
        for local_name, instance in state["instances"].items():
            known = [names[vip] for vip in instance["addresses"] if vip in names]
            name = next((name for name in known if host not in instances[name]), local_name)
            names.update({vip: name for vip in instance["addresses"] if "fe80:" not in vip})
            instances.setdefault(name, {})[host] = instance
    return instances


def _check_masters(facts: KeepalivedFacts) -> Iterator[Outcome]:
    states = list_states(facts)
    instances = _index_instances(states)
    if any(state["running"] and not state["virtual_services"] for state in states.values()) and not instances:
        reason = "keepalived runs no VRRP instance or virtual server. If that is intended, set ha_client_ports to []"
        yield NotChecked(reason, hides_service=True)
    for name, by_host in instances.items():
        masters = [host for host, instance in by_host.items() if instance["state"] == "master"]
        if len(masters) > 1:
            yield Finding("", f"{name} has {len(masters)} masters: {', '.join(masters)}", subject=name)
        elif not masters and (facts.absent or not facts.is_partial):
            yield Finding("", f"{name} has no master", subject=name, remedy="Read the logs of the members")


_NOT_ONE_MASTER: KeepalivedRule = Rule(
    "not-one-master",
    "high",
    "service",
    needs=["runtime"],
    check=_check_masters,
    title="An instance has two masters, or none",
    consequence="Some clients reach the wrong host, or none is served",
    remedy=_LET_VRRP_IN,
    source="RFC 5798, 6.4",
    is_transient=True,
)


def _check_answers(facts: KeepalivedFacts) -> Iterator[Finding]:
    states = list_states(facts)
    for host, state in states.items():
        yield from find_silent_addresses(host, state)
    for name, by_host in _index_instances(states).items():
        masters = [host for host, instance in by_host.items() if instance["state"] == "master"]
        if len(masters) != 1 or not states[masters[0]]["macs"]:
            continue
        master = masters[0]
        for host, state in states.items():
            for address in by_host[master]["addresses"]:
                mac = state["neighbours"].get(address)
                if host != master and mac and mac not in states[master]["macs"]:
                    yield Finding(host, f"it finds {address} of {name} at {mac}, which is not {master}'s", "", address)


_VIP_NOT_ANSWERING: KeepalivedRule = Rule(
    "vip-not-answering",
    "high",
    "service",
    needs=["runtime"],
    check=_check_answers,
    title="No machine, or the wrong one, answers ARP for a VIP",
    consequence="Clients do not reach the master",
    remedy="Check the cable and the firewall of the master, and that no other machine has the address",
    source=_SOURCE,
    is_transient=True,
)


def _check_placement(facts: KeepalivedFacts) -> Iterator[Finding]:
    for host, state in list_states(facts).items():
        yield from find_misplaced(host, state)


_INSTANCE_MISPLACED: KeepalivedRule = Rule(
    "instance-misplaced",
    "high",
    "service",
    needs=["runtime"],
    check=_check_placement,
    title="An instance or its address is not where it should be",
    consequence="Clients reach the wrong host, or none",
    remedy="Read the log there. Another program may have added or removed the address",
    source=_SOURCE,
    is_transient=True,
)


def _check_settings(facts: KeepalivedFacts) -> Iterator[Finding]:
    running = {host: state for host, state in list_states(facts).items() if state["running"]}
    for name, by_host in _index_instances(running).items():
        for host in running:
            if host not in by_host:
                yield Finding(host, f"it does not run the instance {name}", subject=name)
        values = []
        for host, instance in by_host.items():
            settings = {
                "virtual_router_id": str(instance["virtual_router_id"]),
                "version": str(instance["version"]),
                "addresses": " ".join(sorted(instance["addresses"])),
            }
            # In version 3 a backup learns the interval from the adverts (RFC 5798, 6.4.2).
            if instance["version"] == 2:
                settings["advert_int"] = f"{instance['advert_interval']:g}"
            values += [(keyword, Value(member=host, value=value, location="")) for keyword, value in settings.items()]
        for keyword, entries in find_differences(values):
            yield Finding("", f"the running {name} differs in {keyword}", subject=name, values=entries)


_RUNNING_INSTANCES_DISAGREE: KeepalivedRule = Rule(
    "running-instances-disagree",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_settings,
    title="The daemons run an instance with different settings",
    consequence="They drop each other's adverts, or lose an address in a failover",
    remedy="Make the files equal, and reload all members at the same time",
    source="RFC 3768, 7.1",
)


def _check_readiness(facts: KeepalivedFacts) -> Iterator[Finding]:
    states = list_states(facts)
    ready = list_ready_nodes(states)
    for host, state in states.items():
        findings = [*find_faults(host, state), *check_standby(host, states)]
        if is_blocked_by_arp_check(state):
            text = "it hears no adverts, and waits because another machine answers for the VIP"
            remedy = f"Check that keepalived works on the master. {_LET_VRRP_IN}"
            findings.append(Finding(host, text, remedy=remedy))
        for finding in findings:
            yield replace(finding, critical_hosts=() if len(ready) > 1 else None)


_MEMBER_NOT_READY: KeepalivedRule = Rule(
    "member-not-ready",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_readiness,
    title="A member could not serve now",
    consequence="A failover finds no place, or moves the VIP to a node that does not answer",
    remedy="Repair the service or the interface there",
    source=_SOURCE,
    is_transient=True,
)


def _check_master_checks(facts: KeepalivedFacts) -> Iterator[Finding]:
    """A check with a weight only lowers the priority, so the master may keep the VIP while it fails."""
    for host, state in list_states(facts).items():
        offers = {offer["name"]: offer for offer in state["offers"]}
        for name, instance in state["instances"].items():
            priority = instance["effective_priority"]
            if instance["state"] != "master" or priority >= instance["priority"] or state["is_in_maintenance"]:
                continue
            text = f"a check of {name} fails, and lowers its priority from {instance['priority']} to {priority}"
            listening = offers[name]["listeners"] if name in offers else {}
            is_down = state["checked_names"] and set(state["checked_names"]).isdisjoint(listening)
            if is_down:
                text += ". The checked service does not listen"
            command = f"journalctl -e -u {state['unit']}" if state["unit"] else ""
            yield Finding(host, text, subject=name, command=command, level="high" if is_down else None)


_CHECK_FAILS_ON_MASTER: KeepalivedRule = Rule(
    "check-fails-on-master",
    "medium",
    "service",
    needs=["runtime"],
    check=_check_master_checks,
    title="A check fails on the master, and the VIP stays",
    consequence="If the check is right, clients are not served",
    remedy="Repair what the check tests. Its weight has not moved the VIP",
    source=_SOURCE,
    is_transient=True,
)


def list_ready_nodes(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that would serve if they got the addresses."""
    return [
        host
        for host, state in states.items()
        if can_serve(state) and not state["not_primary"] and not any(check_standby(host, states))
    ]


def list_replicas(states: Mapping[str, State]) -> list[str]:
    """Return the nodes that a check with ``primary_only`` keeps from an instance."""
    return [host for host, state in states.items() if state["not_primary"]]


def check_standby(host: str, states: Mapping[str, State]) -> Iterator[Finding]:
    """Yield the services that listen at all addresses on the master, and only at other ones than the VIP here.

    A master that listens only at the VIP is not compared: some programs bind an address when it appears.
    """
    if states[host]["is_in_maintenance"]:
        return
    held = {offer["name"]: offer for state in states.values() for offer in state["offers"]}
    for offer in states[host]["standby_offers"]:
        name = offer["name"]
        if name not in held:
            continue
        yield from _check_web_ports(host, offer, held[name])
        for service, sockets in offer["listeners"].items():
            at_master = held[name]["listeners"].get(service, [])
            missing = [
                address
                for address in offer["addresses"]
                if any(is_listening_at(entry, address) and entry["address"] != address for entry in at_master)
                and not any(is_listening_at(entry, address) for entry in sockets)
            ]
            if missing:
                text = f"it could not serve {name}: {service} does not listen at {', '.join(missing)}"
                remedy = "Let it listen on all addresses, as on the master"
                yield Finding(host, text, subject=name, command="ss -ltnp", remedy=remedy)


def _check_web_ports(host: str, offer: Offer, at_master: Offer) -> Iterator[Finding]:
    """Yield the web ports that the master has open at the VIP, and this standby only at other addresses.

    This covers scripts that do not name their service. A stopped web server is fine: it may start with the VIP.
    """
    ports = {entry["port"] for entry in list_web_sockets(at_master)}
    sockets = [*offer["other_listeners"], *(entry for entries in offer["listeners"].values() for entry in entries)]
    if ports.isdisjoint(entry["port"] for entry in sockets):
        for port in sorted(ports.intersection(offer["ports_elsewhere"])):
            text = f"it could not serve {offer['name']}: port {port} is not open at its addresses"
            remedy = "Let the web server listen on all addresses, as on the master"
            yield Finding(host, text, subject=offer["name"], command="ss -ltnp", remedy=remedy)


RULES: Sequence[KeepalivedRule] = (
    _NOT_ONE_MASTER,
    _VIP_NOT_ANSWERING,
    _INSTANCE_MISPLACED,
    _CHECK_FAILS_ON_MASTER,
    _RUNNING_INSTANCES_DISAGREE,
    _MEMBER_NOT_READY,
)
