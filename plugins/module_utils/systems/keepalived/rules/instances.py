# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the VRRP instances in the files of all members."""

from __future__ import annotations

import itertools
from collections.abc import Iterable, Iterator, Sequence

from ....catalogue.differences import find_differences, number_digests
from ....catalogue.facts import Member
from ....catalogue.finding import Finding, Value
from ....catalogue.rule import Rule
from ..config.header import OWN_TEMPLATE
from ..config.routers import (
    Router,
    get_location,
    is_same_segment,
    list_advert_differences,
    list_protocol_differences,
    list_vips,
)
from ..types import Files, KeepalivedFacts, KeepalivedRule, State

MANUAL = "keepalived.conf(5)"
#: what ``list_protocol_differences`` and ``list_advert_differences`` name -> its key in a ``Router``
_KEYS = {
    "address family": "family",
    "mode (unicast or multicast)": "multicast_group",
    "multicast group": "multicast_group",
}


def list_routers(members: Iterable[Member[Files, State]]) -> list[tuple[str, Files, Router]]:
    """Return host, files and block of each instance."""
    return [
        (member.host, member.files, router) for member in members if member.files for router in member.files["routers"]
    ]


def _index_instances(facts: KeepalivedFacts) -> dict[str, dict[str, Router]]:
    """Return the name of each instance -> host -> its block. Adverts carry no name, so one VIP means one instance."""
    names: dict[str, str] = {}
    instances: dict[str, dict[str, Router]] = {}
    for host, files, router in list_routers(facts.members):
        if files["unreadable"]:
            continue
        known = [names[vip] for vip in router["virtual_ipaddress"] if vip in names]
        name = next((name for name in known if host not in instances[name]), router["name"])
        names.update({vip: name for vip in router["virtual_ipaddress"] if "fe80:" not in vip})
        instances.setdefault(name, {})[host] = router
    return instances


def _describe_values(routers: dict[str, Router], keyword: str) -> list[Value]:
    values = []
    for host, router in routers.items():
        value: object = dict(router)[_KEYS.get(keyword, keyword)]
        text = " ".join(value) if isinstance(value, list) else f"{value:g}" if isinstance(value, float) else str(value)
        values.append(Value(member=host, value=text or "unicast", location=get_location(router, keyword)))
    return number_digests(values) if keyword == "authentication" else values


def _check_agreement(facts: KeepalivedFacts) -> Iterator[Finding]:
    hosts = [member.host for member in facts.members if member.files and not member.files["unreadable"]]
    for name, routers in _index_instances(facts).items():
        first_host, *_others = routers
        first = routers[first_host]
        if missing := [host for host in hosts if host not in routers]:
            text = f"{name} is missing on {', '.join(missing)}"
            yield Finding(first_host, text, get_location(first), name, remedy="All members need it")
        keywords = [
            keyword
            for router in routers.values()
            for keyword in (*list_protocol_differences(first, router), *list_advert_differences(first, router))
        ]
        for keyword in dict.fromkeys(keywords):
            text = f"{name} differs in {keyword}, so two nodes become master"
            yield Finding("", text, subject=name, values=_describe_values(routers, keyword))
        if (
            "virtual_ipaddress" not in keywords
            and len({frozenset(list_vips([entry])) for entry in routers.values()}) > 1
        ):
            values = [
                Value(
                    member=host,
                    value=" ".join(sorted(set(list_vips([router])) - set(router["virtual_ipaddress"]))),
                    location=get_location(router, "virtual_ipaddress_excluded"),
                )
                for host, router in routers.items()
            ]
            yield Finding(
                "", f"{name} differs in its excluded addresses, so a failover loses some", "", name, "", values
            )


_INSTANCES_DISAGREE: KeepalivedRule = Rule(
    "instances-disagree",
    "high",
    "failover",
    needs=["files"],
    check=_check_agreement,
    title="The members disagree about a VRRP instance",
    consequence="With these files, they drop each other's adverts, or lose an address in a failover",
    remedy="Make the settings equal",
    source="RFC 3768, 7.1",
    refusal="always",
)


def _check_names(facts: KeepalivedFacts) -> Iterator[Finding]:
    for name, routers in _index_instances(facts).items():
        if len({router["name"] for router in routers.values()}) > 1:
            values = [
                Value(member=host, value=entry["name"], location=get_location(entry)) for host, entry in routers.items()
            ]
            yield Finding("", "the name of an instance differs", subject=name, values=values)


_INSTANCE_NAMES_DIFFER: KeepalivedRule = Rule(
    "instance-names-differ",
    "advice",
    "upkeep",
    needs=["files"],
    check=_check_names,
    title="Members have different names for one instance",
    consequence="VRRP works, but move and drill do not find the instance on the other members",
    remedy="Give it one name",
    source=MANUAL,
    refusal="new",
)


def _check_priorities(facts: KeepalivedFacts) -> Iterator[Finding]:
    for name, routers in _index_instances(facts).items():
        for (host, router), (other_host, other) in itertools.combinations(routers.items(), 2):
            if router["priority"] == other["priority"]:
                text = f"{name} has the same priority {other['priority']} as on {host}"
                yield Finding(other_host, text, get_location(other, "priority"), f"{name}/{other['priority']}")


_EQUAL_PRIORITIES: KeepalivedRule = Rule(
    "equal-priorities",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_priorities,
    title="Two members have the same priority",
    consequence="Both may become master for a moment. Then the higher address wins",
    remedy="Give each node its own",
    source="RFC 5798, 6.4.3",
    refusal="new",
)


def _check_peers(facts: KeepalivedFacts) -> Iterator[Finding]:
    for name, routers in _index_instances(facts).items():
        for (host, router), (other_host, other) in itertools.permutations(routers.items(), 2):
            entries = facts.machines[other_host]["interfaces"].get(other["interface"], [])
            addresses = {other["unicast_src_ip"], *(entry["address"] for entry in entries)} - set(list_vips([other]))
            if router["unicast_peers"] and addresses.isdisjoint(router["unicast_peers"]):
                text = f"unicast_peer of {name} has no address of {other_host}, so both become master"
                yield Finding(host, text, get_location(router, "unicast_peer"), name)


_UNICAST_PEER_MISSING: KeepalivedRule = Rule(
    "unicast-peer-missing",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_peers,
    title="A member sends no adverts to another one",
    consequence="Both become master",
    remedy="Add each other member to unicast_peer",
    source=MANUAL,
    refusal="always",
)


def _list_networks(facts: KeepalivedFacts, host: str, router: Router) -> list[str]:
    entries = facts.machines[host]["interfaces"].get(router["interface"], [])
    return [f"{entry['address']}/{entry['prefix']}" for entry in entries]


def _check_segments(facts: KeepalivedFacts) -> Iterator[Finding]:
    """Interfaces without a common IPv4 network are probably on two segments, and multicast stays on its segment."""
    vips = set(list_vips([router for _host, _files, router in list_routers(facts.members)]))
    for name, routers in _index_instances(facts).items():
        networks = {
            host: [
                network
                for network in _list_networks(facts, host, router)
                if "." in network and not network.endswith("/32") and network.partition("/")[0] not in vips
            ]
            for host, router in routers.items()
        }
        for (first_host, first), (host, router) in itertools.combinations(routers.items(), 2):
            pairs = list(itertools.product(networks[first_host], networks[host]))
            if not router["unicast_peers"] and pairs and not any(is_same_segment(*pair) for pair in pairs):
                text = f"{router['interface']} has no network in common with {first['interface']} on {first_host}"
                yield Finding(host, text, get_location(router, "interface"), name)


_NO_COMMON_NETWORK: KeepalivedRule = Rule(
    "no-common-network",
    "medium",
    "failover",
    needs=["files", "machine"],
    check=_check_segments,
    title="Members with multicast are in different networks",
    consequence="Unless they are on one segment, both become master",
    remedy="Correct the interface, or use unicast",
    source="RFC 5798, 5.1.1.2",
    refusal="new",
)


def _check_router_ids(facts: KeepalivedFacts) -> Iterator[Finding]:
    """A plan knows the other groups from the inventory: see ``change/check.py``."""
    for (host, _files, router), (other_host, _others, rival) in itertools.product(
        list_routers(facts.members), list_routers(facts.others)
    ):
        number = router["virtual_router_id"]
        if number == rival["virtual_router_id"] and router["multicast_group"] == rival["multicast_group"] != "":
            pairs = itertools.product(_list_networks(facts, host, router), _list_networks(facts, other_host, rival))
            if any(is_same_segment(*pair) for pair in pairs):
                text = f"{other_host} uses virtual_router_id {number} for other addresses"
                yield Finding(host, text, get_location(router, "virtual_router_id"), router["name"])


ROUTER_ID_SHARED: KeepalivedRule = Rule(
    "router-id-shared",
    "medium",
    "upkeep",
    needs=["files", "machine"],
    check=_check_router_ids,
    title="Another group in the subnet has the same router id",
    consequence="Each group logs an error for every advert of the other, or follows the wrong master",
    remedy="Give each group its own virtual_router_id",
    source="github.com/acassen/keepalived/issues/2444",
)


def _check_nopreempt(facts: KeepalivedFacts) -> Iterator[Finding]:
    for host, files, router in list_routers(facts.members):
        if not router["preempts"] and router["name"] in files["initial_masters"]:
            text = f"{router['name']} has state MASTER and nopreempt"
            yield Finding(host, text, get_location(router, "state"), router["name"])


_NOPREEMPT_IGNORED: KeepalivedRule = Rule(
    "nopreempt-ignored",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_nopreempt,
    title="nopreempt has no effect",
    consequence="The VIP moves back at each reboot",
    remedy="Write state BACKUP on all members",
    source=MANUAL,
)


def _check_garp(facts: KeepalivedFacts) -> Iterator[Finding]:
    for host, files, router in list_routers(facts.members):
        keywords = [*router["locations"], *files["global_keywords"]]
        if {"garp_master_refresh", "vrrp_garp_master_refresh", "use_vmac"}.isdisjoint(keywords):
            yield Finding(host, f"{router['name']} has no garp_master_refresh", get_location(router), router["name"])


_ARP_NOT_REPEATED: KeepalivedRule = Rule(
    "arp-not-repeated",
    "advice",
    "upkeep",
    needs=["files"],
    check=_check_garp,
    title="The master does not repeat its ARP announcement",
    consequence="After a short split, clients may keep the wrong host",
    remedy="Set garp_master_refresh 60. With the role, give the instance 'garp: {master_refresh: 60}'",
    source="github.com/acassen/keepalived/issues/166",
)


def _check_settings(facts: KeepalivedFacts) -> Iterator[Finding]:
    """If the role has written the files from different variables, a member may have missed a change."""
    files = {label: entry for label, entry in facts.files.items() if not entry["unreadable"]}
    hashes = {label: entry["shared_hash"] for label, entry in files.items()}
    has_missed_change = len(set(hashes.values()) - {"", OWN_TEMPLATE}) > 1
    names = dict.fromkeys(name for entry in files.values() for name in entry["settings"])
    values = []
    for name, (label, entry) in itertools.product(names, files.items()):
        setting = entry["settings"].get(name)
        if setting:
            values.append((name, Value(member=label, value=setting["value"], location=setting["location"])))
        else:
            values.append((name, Value(member=label, value="", location="")))
    differences = list(find_differences(values))
    for name, entries in differences:
        is_digest = any(name in entry["settings"] and entry["settings"][name]["is_digest"] for entry in files.values())
        shown = number_digests(entries) if is_digest else entries
        yield Finding("", f"{name} differs", subject=name, values=shown, level="medium" if has_missed_change else None)
    if has_missed_change and not differences:
        shown = number_digests(Value(member=label, value=value, location="") for label, value in hashes.items())
        remedy = "Run steadfast.ha.keepalived on all members"
        yield Finding("", "the files come from different variables", values=shown, level="medium", remedy=remedy)


_SETTINGS_DIFFER: KeepalivedRule = Rule(
    "settings-differ",
    "advice",
    "upkeep",
    needs=["files"],
    check=_check_settings,
    title="A line of keepalived.conf differs between members",
    consequence="After a failover, other settings apply",
    remedy="Make them equal, unless that is intended",
    source=MANUAL,
)


def _check_edits(facts: KeepalivedFacts) -> Iterator[Finding]:
    for member in facts.members:
        if member.files and member.files["is_edited"]:
            yield Finding(member.host, "it was changed by hand", member.paths[0], member.host)


_EDITED_BY_HAND: KeepalivedRule = Rule(
    "edited-by-hand",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_edits,
    title="A file of the role was changed by hand",
    consequence="The next run replaces it, and keeps a dated copy",
    remedy="Put the change into the variables, and run steadfast.ha.keepalived",
    source="the checksum in its header",
)


RULES: Sequence[KeepalivedRule] = (
    _INSTANCES_DISAGREE,
    _UNICAST_PEER_MISSING,
    _NO_COMMON_NETWORK,
    _EQUAL_PRIORITIES,
    _INSTANCE_NAMES_DIFFER,
    ROUTER_ID_SHARED,
    _NOPREEMPT_IGNORED,
    _ARP_NOT_REPEATED,
    _SETTINGS_DIFFER,
    _EDITED_BY_HAND,
)
