# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what the running daemons report: each group has one holder, and another node could take it."""

from __future__ import annotations

import functools
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.clients import are_all_served
from ....catalogue.differences import number_digests
from ....catalogue.finding import Finding, Level, NotChecked, Outcome, Value
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.status import Status, get_holders, list_held_groups
from ..types import HeartbeatFacts, HeartbeatRule
from .node import NEVER_PASSED, Expected, judge_node, list_machine_alive_problems

_SOURCE = "hbctl status, or cl_status(1)"
_USE_PINGS = ValueAdvice(
    "Let the nodes ping each other, and set heartbeat_network_answers_arp to true",
    "heartbeat_network_answers_arp",
    value=True,
)


def _list_statuses(facts: HeartbeatFacts) -> dict[str, Status]:
    return {host: state["status"] for host, state in facts.runtimes.items() if state["running"]}


def _select_reports(rule: str, facts: HeartbeatFacts) -> Iterator[Finding]:
    """Yield what the daemons report for one rule. A node that was stopped by hand is not expected."""
    stopped = [state["node"] for state in facts.runtimes.values() if state["manual_stop"]]
    for host, status in _list_statuses(facts).items():
        given = facts.runtimes[host]["expected"]
        expected = Expected([*given["absent"], *stopped], given["groups"], given["configuration_hash"])
        yield from (finding for finding in judge_node(host, status, expected) if finding.rule == rule)


_ADDRESS_CONFLICT: HeartbeatRule = Rule(
    "address-conflict",
    "high",
    "service",
    needs=["runtime"],
    check=functools.partial(_select_reports, "address-conflict"),
    title="Another machine has a VIP, too",
    consequence="Some clients reach the wrong machine",
    remedy="Remove the address there",
    source="RFC 5227",
    is_transient=True,
)


_PEER_NOT_HEARD: HeartbeatRule = Rule(
    "peer-not-heard",
    "high",
    "failover",
    needs=["runtime"],
    check=functools.partial(_select_reports, "peer-not-heard"),
    title="A member does not hear another one",
    consequence="No group can move there. If both run, both may take the groups",
    remedy="If heartbeat runs there, check the cables, and that firewalls let its UDP port (694) through",
    source=_SOURCE,
    is_transient=True,
)


def _list_keys(statuses: Sequence[Status]) -> list[str]:
    return list(dict.fromkeys(key for status in statuses for key in get_holders(status)))


def _list_holders(statuses: Sequence[Status], key: str) -> list[str]:
    return [status["node"] for status in statuses if any(group["key"] == key for group in list_held_groups(status))]


def _check_two_holders(facts: HeartbeatFacts) -> Iterator[Finding]:
    yield from _select_reports("two-holders", facts)
    statuses = list(_list_statuses(facts).values())
    for key in _list_keys(statuses):
        holders = _list_holders(statuses, key)
        if len(holders) > 1:
            yield Finding("", f"group {key} is held by {len(holders)} nodes at once: {', '.join(holders)}", subject=key)
        views = [
            Value(member=status["node"], value=get_holders(status)[key] or "", location="")
            for status in statuses
            if key in get_holders(status)
        ]
        if len({view["value"] for view in views}) > 1:
            yield Finding("", f"the nodes disagree about the holder of group {key}", subject=key, values=views)


_TWO_HOLDERS: HeartbeatRule = Rule(
    "two-holders",
    "high",
    "service",
    needs=["runtime"],
    check=_check_two_holders,
    title="Two nodes run the same services",
    consequence="Both write, and their data drifts apart",
    remedy="If this lasts, stop heartbeat on one of them. Then repair the links",
    source=_SOURCE,
    is_transient=True,
)


def _check_no_holder(facts: HeartbeatFacts) -> Iterator[Finding]:
    """The holder may be a node that was not asked."""
    yield from _select_reports("no-holder", facts)
    statuses = list(_list_statuses(facts).values())
    asked = [status["node"] for status in statuses]
    for key in _list_keys(statuses):
        named = [get_holders(status).get(key) for status in statuses]
        if not _list_holders(statuses, key) and all(holder is None or holder in asked for holder in named):
            causes = [entry["why"] for status in statuses for entry in list_machine_alive_problems(status, key)]
            yield Finding("", ": ".join([f"group {key} is held by none of the nodes asked", *causes[:1]]), subject=key)


_NO_HOLDER: HeartbeatRule = Rule(
    "no-holder",
    "high",
    "service",
    needs=["runtime"],
    check=_check_no_holder,
    title="A group has no holder",
    consequence="Its clients are not served",
    remedy="See 'hbctl status' on each node",
    source=_SOURCE,
    is_transient=True,
)


def _check_services(facts: HeartbeatFacts) -> Iterator[Outcome]:
    yield from _select_reports("service-down", facts)
    for host, state in facts.runtimes.items():
        groups = state["status"]["groups"] if state["running"] else []
        if state["is_linux_ha"] and any(group.get("services") for group in groups):
            yield NotChecked("Linux-HA does not report whether a service runs", host)


_SERVICE_DOWN: HeartbeatRule = Rule(
    "service-down",
    "high",
    "service",
    needs=["runtime"],
    check=_check_services,
    title="A service does not run on its holder",
    consequence="Its clients are not served",
    remedy="Read the log of the service there",
    source=_SOURCE,
    is_transient=True,
)


def _check_health_checks(facts: HeartbeatFacts) -> Iterator[Finding]:
    """A run does not read the slow facts. It only warns of a check that has never passed, unless clients are served."""
    is_served = are_all_served(facts.clients.offers, facts.clients.answers)
    for finding in _select_reports("health-check-fails", facts):
        is_held = finding.subject in facts.runtimes[finding.host]["held_here"]
        yield replace(finding, stake="service") if is_held else finding
    for host, status in _list_statuses(facts).items():
        for problem in status.get("problems", ()):
            if problem["code"] == NEVER_PASSED:
                is_wrong = is_served and problem["group"] in facts.runtimes[host]["held_here"]
                level: Level = "high" if is_wrong or "slow" in facts.parts else "medium"
                yield Finding(host, problem["why"], "", problem["group"], level=level)


_HEALTH_CHECK_FAILS: HeartbeatRule = Rule(
    "health-check-fails",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_health_checks,
    title="A health check fails",
    consequence="That node does not serve, or the check is wrong",
    remedy="Try the check by hand there; a command as its user",
    source=_SOURCE,
    is_transient=True,
)


def _check_cloud_addresses(facts: HeartbeatFacts) -> Iterator[Outcome]:
    yield from _select_reports("cloud-address-not-routed", facts)
    for host, state in facts.runtimes.items():
        for key, error in state.get("cloud_errors", {}).items():
            if error is None:
                yield NotChecked(f"the cloud_address of {key} has no status_command", host)
            elif error:
                yield Finding(host, f"the provider may not route the address of {key} here: {error}", subject=key)


_CLOUD_ADDRESS_NOT_ROUTED: HeartbeatRule = Rule(
    "cloud-address-not-routed",
    "high",
    "service",
    needs=["runtime"],
    check=_check_cloud_addresses,
    title="The provider does not route an address to its holder",
    consequence="Its clients are not served",
    remedy="Run the command by hand there, as root",
    source=_SOURCE,
    is_transient=True,
)


def _check_scripts(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, status in _list_statuses(facts).items():
        for failure in facts.runtimes[host].get("failed_scripts", ()):
            text = f"{failure['script']} (user {failure['user']}) has failed: {failure['detail']}"
            yield Finding(host, text, subject=failure["script"].rpartition("/")[2])
        for text in status.get("skipped_scripts", ()):
            yield Finding(host, text, remedy="Correct that, and run there: hbctl reload")


_NOTIFY_SCRIPT_FAILED: HeartbeatRule = Rule(
    "notify-script-failed",
    "medium",
    "upkeep",
    needs=["runtime"],
    check=_check_scripts,
    title="A hook or another script of yours fails",
    consequence="Its work is not done at a failover",
    remedy="Repair the script. If the cause was elsewhere, run there: hbctl cleanup",
    source=_SOURCE,
)


def _check_readiness(facts: HeartbeatFacts) -> Iterator[Finding]:
    yield from _select_reports("member-not-ready", facts)
    for member in facts.running:
        if member.runtime and not member.runtime["running"]:
            yield Finding(member.host, member.runtime["error"], command="journalctl -e -u heartbeat")


_MEMBER_NOT_READY: HeartbeatRule = Rule(
    "member-not-ready",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_readiness,
    title="A member could not serve now",
    consequence="A failover finds no place",
    remedy="See 'hbctl status' there",
    source=_SOURCE,
    is_transient=True,
    may_stop_clients=True,
)


def _check_links(facts: HeartbeatFacts) -> Iterator[Finding]:
    yield from _select_reports("link-down", facts)
    for host, state in facts.runtimes.items():
        for entry in state.get("dead_links", ()):
            command = f"cl_status hblinkstatus {entry['peer']} {entry['link']}"
            yield Finding(
                host, f"the link {entry['link']} to {entry['peer']} is dead", "", entry["link"], command=command
            )


_LINK_DOWN: HeartbeatRule = Rule(
    "link-down",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_links,
    title="A link between members is dead",
    consequence="With the loss of the last link, both nodes take the groups",
    remedy="Check the cable, the address in ha.cf, and the firewall",
    source=_SOURCE,
    is_transient=True,
)


def _check_configurations(facts: HeartbeatFacts) -> Iterator[Finding]:
    yield from _select_reports("running-configs-differ", facts)
    values = [
        Value(member=host, value=status["cluster_hash"], location="")
        for host, status in _list_statuses(facts).items()
        # For Linux-HA this is the checksum of its files. Where these are known, members-differ names the lines.
        if not (facts.runtimes[host]["is_linux_ha"] and "files" in facts.parts)
    ]
    if len({value["value"] for value in values}) > 1:
        yield Finding("", "the nodes run different configurations", values=number_digests(values))


_RUNNING_CONFIGS_DIFFER: HeartbeatRule = Rule(
    "running-configs-differ",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_configurations,
    title="The daemons run different configurations",
    consequence="They disagree in a failover",
    remedy="Make the files equal, and reload each node",
    source=_SOURCE,
)


def _check_startable(facts: HeartbeatFacts) -> Iterator[Finding]:
    yield from _select_reports("service-cannot-start", facts)
    for host, state in facts.runtimes.items():
        for name, load_state in state.get("unusable_units", {}).items():
            if load_state == "masked":
                yield Finding(host, f"{name} is masked", subject=name, command=f"systemctl unmask {name}")
            else:
                yield Finding(host, f"{name} is not installed", subject=name)
        for data in state.get("missing_services", ()):
            yield replace(Finding(**data), host=host)


_SERVICE_CANNOT_START: HeartbeatRule = Rule(
    "service-cannot-start",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_startable,
    title="A node could not start a service",
    consequence="The takeover fails, and no node serves",
    remedy="Install or unmask the service there, or correct its name",
    source="haresources(5)",
)


def _check_boot_units(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        for unit in state.get("boot_units", ()):
            text = f"{unit} starts at boot, so after a reboot its service runs on two nodes"
            yield Finding(host, text, subject=unit, command=f"systemctl disable {unit}")


_SERVICE_STARTS_AT_BOOT: HeartbeatRule = Rule(
    "service-starts-at-boot",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_boot_units,
    title="A service of the cluster also starts at boot",
    consequence="After a reboot, it runs on two nodes",
    remedy="Disable its unit",
    source="the FAQ of Linux-HA",
)


def _check_arp_answers(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, state in facts.runtimes.items():
        for address in state.get("answered_peers", ()):
            yield Finding(host, f"the network answers ARP in place of {address}", subject=address)


_NETWORK_ANSWERS_ARP: HeartbeatRule = Rule(
    "network-answers-arp",
    "high",
    "failover",
    needs=["runtime", "slow"],
    check=_check_arp_answers,
    title="The network answers ARP for a peer",
    consequence="A peer that is off looks alive, so its services are not taken",
    remedy=_USE_PINGS.text,
    advises=[_USE_PINGS],
    source="an ARP probe to a MAC address that no machine has",
)


def _check_pauses(facts: HeartbeatFacts) -> Iterator[Finding]:
    """A pause holds on all nodes."""
    if paused := [host for host, status in _list_statuses(facts).items() if status.get("monitoring_paused")]:
        yield Finding(paused[0], "monitoring is paused", command="hbctl resume", is_intended=True)


_MONITORING_PAUSED: HeartbeatRule = Rule(
    "monitoring-paused",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_pauses,
    title="Monitoring is paused",
    consequence="A dead service is not restarted",
    remedy="End the pause when your work is done. A node that gets a group still starts its services",
    source=_SOURCE,
)


RULES: Sequence[HeartbeatRule] = (
    _TWO_HOLDERS,
    _NO_HOLDER,
    _SERVICE_DOWN,
    _HEALTH_CHECK_FAILS,
    _CLOUD_ADDRESS_NOT_ROUTED,
    _NOTIFY_SCRIPT_FAILED,
    _ADDRESS_CONFLICT,
    _PEER_NOT_HEARD,
    _MEMBER_NOT_READY,
    _LINK_DOWN,
    _RUNNING_CONFIGS_DIFFER,
    _SERVICE_CANNOT_START,
    _SERVICE_STARTS_AT_BOOT,
    _NETWORK_ANSWERS_ARP,
    _MONITORING_PAUSED,
)
