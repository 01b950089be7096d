# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up for keepalived. Most of them call a rule of the plan, or of verify."""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator, Sequence

from ....checkup.rule import Evidence, FoundCluster, Rule
from ....checkup.services import VIP_RULES
from ....checkup.types import Member
from ..health import check_standby
from ..routers import Router, get_location
from ..rules import check_agreement, check_peers, is_same_segment
from ..weights import find_useless_checks
from .read import Details

Cluster = FoundCluster[Details]
_MANUAL = "keepalived.conf(5)"


def _list_routers(members: Iterable[Member[Details]]) -> list[tuple[Member[Details], Router]]:
    return [(member, router) for member in members for router in member.details["routers"]]


def _align_names(cluster: Cluster) -> dict[str, list[Router]]:
    """Return the instances of each host. Adverts carry no name, so those with one VIP get one name."""
    names: dict[str, str] = {}
    routers: dict[str, list[Router]] = {}
    for member, router in _list_routers(member for member in cluster.members if not member.details["unreadable"]):
        name = next((names[vip] for vip in router["virtual_ipaddress"] if vip in names), router["name"])
        names.update({vip: name for vip in router["virtual_ipaddress"] if "fe80:" not in vip})
        routers.setdefault(member.host, []).append({**router, "name": name})
    return routers


def _check_agreement(cluster: Cluster) -> Iterator[Evidence]:
    return (Evidence.parse(*message.split(": ", 1)) for message in check_agreement(_align_names(cluster)))


def _check_peers(cluster: Cluster) -> Iterator[Evidence]:
    interfaces = {host: cluster.machines[host]["interfaces"] for host in cluster.hosts}
    return (Evidence.parse(*message.split(": ", 1)) for message in check_peers(_align_names(cluster), interfaces))


def _check_router_ids(cluster: Cluster) -> Iterator[Evidence]:
    def list_networks(member: Member[Details], router: Router) -> list[str]:
        entries = cluster.machines[member.host]["interfaces"].get(router["interface"], ())
        return [f"{entry['address']}/{entry['prefix']}" for entry in entries]

    for (member, router), (other, rival) in itertools.product(
        _list_routers(cluster.members), _list_routers(cluster.others)
    ):
        number = router["virtual_router_id"]
        if number == rival["virtual_router_id"] and router["multicast_group"] == rival["multicast_group"] != "":
            pairs = itertools.product(list_networks(member, router), list_networks(other, rival))
            if any(is_same_segment(*pair) for pair in pairs):
                text = f"{other.host} uses virtual_router_id {number} for other addresses"
                yield Evidence(member.host, text, get_location(router, "virtual_router_id"))


def _check_weights(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        others = [router for other, router in _list_routers(cluster.members) if other is not member]
        for message in find_useless_checks(member.details["weighted_checks"], member.details["routers"], others):
            yield Evidence.parse(member.host, message)


def _check_scripts(cluster: Cluster) -> Iterator[Evidence]:
    return (
        Evidence.parse(member.host, text) for member in cluster.members for text in member.details["blocked_scripts"]
    )


def _check_tracking(cluster: Cluster) -> Iterator[Evidence]:
    return (
        Evidence.parse(member.host, text)
        for member in cluster.members
        for text in member.details["unchecked_instances"]
    )


def _check_nopreempt(cluster: Cluster) -> Iterator[Evidence]:
    for member, router in _list_routers(cluster.members):
        if not router["preempts"] and router["name"] in member.details["initial_masters"]:
            yield Evidence(
                member.host, f"{router['name']} has state MASTER and nopreempt", get_location(router, "state")
            )


def _check_strict(cluster: Cluster) -> Iterator[Evidence]:
    for member, router in _list_routers(cluster.members):
        location = member.details["global_keywords"].get("vrrp_strict")
        if location and router["priority"] != 255 and {"accept", "strict_mode"}.isdisjoint(router["locations"]):
            yield Evidence(member.host, "vrrp_strict is on", location)


def _check_garp(cluster: Cluster) -> Iterator[Evidence]:
    for member, router in _list_routers(cluster.members):
        if {"garp_master_refresh", "vrrp_garp_master_refresh", "use_vmac"}.isdisjoint(
            [*router["locations"], *member.details["global_keywords"]]
        ):
            yield Evidence(member.host, f"{router['name']} has no garp_master_refresh", get_location(router))


def _check_readiness(cluster: Cluster) -> Iterator[Evidence]:
    states = {member.host: state for member in cluster.members if (state := member.details["state"])}
    for host, state in states.items():
        problems = [f"{state['maintenance_file']} drains it"] if state["is_in_maintenance"] else []
        yield from (
            Evidence.parse(host, text) for text in (*problems, *state["problems"], *check_standby(host, states))
        )


def _check_services(cluster: Cluster) -> Iterator[Evidence]:
    """A notify script may start the service."""
    for member, router in _list_routers(cluster.members):
        if {"notify", "notify_master"}.isdisjoint(router["locations"]):
            for unit in member.details["disabled_services"]:
                yield Evidence(member.host, f"{unit} is not enabled", f"systemctl is-enabled {unit}")


RULES: Sequence[Rule[Details]] = (
    *VIP_RULES,
    Rule(
        "instances-disagree",
        "high",
        "The members disagree about a VRRP instance",
        "With these files, they drop each other's adverts, or lose an address in a failover",
        "Make the settings equal, and reload all members at the same time",
        "RFC 3768, 7.1",
        _check_agreement,
    ),
    Rule(
        "unicast-peer-missing",
        "high",
        "A member sends no adverts to another one",
        "Both become master",
        "Add each other member to unicast_peer",
        _MANUAL,
        _check_peers,
    ),
    Rule(
        "router-id-shared",
        "medium",
        "Another group in the subnet has the same router id",
        "Each group logs an error for every advert of the other, or follows the wrong master",
        "Give each group its own virtual_router_id",
        "github.com/acassen/keepalived/issues/2444",
        _check_router_ids,
    ),
    Rule(
        "check-cannot-move-vip",
        "high",
        "A failed check cannot move the VIP",
        "The service is dead, and the VIP stays there",
        "Remove weight from the check, so that its failure puts the node into the state fault",
        "github.com/acassen/keepalived/issues/2599",
        _check_weights,
    ),
    Rule(
        "script-cannot-run",
        "high",
        "A check or a notify script cannot run",
        "keepalived leaves it out, or takes the node for broken",
        "Correct its path, mode or user",
        "github.com/acassen/keepalived/issues/1322",
        _check_scripts,
    ),
    Rule(
        "service-not-checked",
        "high",
        "Nothing checks the service",
        "The VIP stays on a node whose service is dead",
        "Add a vrrp_script, and name it in track_script",
        _MANUAL,
        _check_tracking,
    ),
    Rule(
        "nopreempt-ignored",
        "medium",
        "nopreempt has no effect",
        "The VIP moves back at each reboot",
        "Write state BACKUP on all members",
        _MANUAL,
        _check_nopreempt,
    ),
    Rule(
        "strict-mode",
        "medium",
        "vrrp_strict drops packets for the VIP",
        "The VIP is there, and does not answer",
        "Remove vrrp_strict, unless the hosts only route",
        "github.com/acassen/keepalived/issues/1373",
        _check_strict,
    ),
    Rule(
        "arp-not-repeated",
        "medium",
        "The master does not repeat its ARP announcement",
        "After a short split, clients may keep the wrong host",
        "Set garp_master_refresh 60",
        "github.com/acassen/keepalived/issues/166",
        _check_garp,
    ),
    Rule(
        "member-not-ready",
        "high",
        "A member could not serve now",
        "A failover finds no place, or moves the VIP to a node that does not answer",
        "Repair the service there, and let it listen on all addresses",
        "the running keepalived",
        _check_readiness,
        is_transient=True,
    ),
    Rule(
        "service-no-start-at-boot",
        "medium",
        "A checked service does not start at boot",
        "After a reboot, the node cannot take over",
        "Enable its unit",
        "systemctl(1)",
        _check_services,
    ),
)
