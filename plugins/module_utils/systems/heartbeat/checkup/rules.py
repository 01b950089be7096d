# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up for heartbeat. They hold for the C daemon and for ours."""

from __future__ import annotations

import ipaddress
import itertools
from collections.abc import Iterator, Sequence

from ....catalogue.facts import Member
from ....catalogue.rule import Evidence, FoundCluster, Outcome, Rule
from ....catalogue.rules.vips import VIP_RULES, judge_config_tests
from ..drill import STORAGE
from .read import Details

Cluster = FoundCluster[Details]
_FAQ = "the FAQ of Linux-HA"


def _quote(member: Member[Details], text: str, *directives: str) -> Evidence:
    """Return evidence in ha.cf, at the first of these directives that it has."""
    lines = [f":{member.details['lines'][name]}" for name in directives if name in member.details["lines"]]
    return Evidence(member.host, text, f"{member.details['directory']}/ha.cf{''.join(lines[:1])}")


def _check_names(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if member.details["node"] not in member.details["nodes"]:
            yield _quote(member, f"its name {member.details['node']} is not in a node line", "node")


def _check_holders(cluster: Cluster) -> Iterator[Evidence]:
    holders = [member.host for member in cluster.members if member.details["holds_all"]]
    return (Evidence(host, "it runs all groups", "cl_status rscstatus") for host in holders if len(holders) > 1)


def _check_link_count(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if len(member.details["links"]) == 1:
            yield _quote(member, f"{member.details['links'][0]} is its only link", "ucast", "bcast", "mcast", "serial")


def _check_dead_links(cluster: Cluster) -> Iterator[Evidence]:
    if len(cluster.running) == len(cluster.members):
        for member in cluster.members:
            for link in member.details["dead_links"]:
                yield Evidence(member.host, f"the link {link} is dead", "cl_status hblinkstatus")


def _check_monitoring(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if member.details["services"] and not member.details["are_services_watched"]:
            yield _quote(
                member, f"heartbeat does nothing if one of these dies: {', '.join(member.details['services'])}"
            )


def _check_pings(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if not member.details["is_network_watched"]:
            yield _quote(member, "it lacks a ping node, or ipfail", "ping")


def _check_channels(cluster: Cluster) -> Iterator[Evidence]:
    def list_channels(member: Member[Details]) -> set[str]:
        return {
            f"{channel} in {ipaddress.ip_interface((entry['address'], entry['prefix'])).network}"
            for device, channel in member.details["channels"].items()
            for entry in cluster.machines[member.host]["interfaces"].get(device, ())
            if entry["scope"] == "global"
        }

    for member, other in itertools.product(cluster.members, cluster.others):
        for channel in sorted(list_channels(member) & list_channels(other))[:1]:
            yield _quote(member, f"{other.host} also sends to {channel}", "bcast", "mcast")


def _check_initdead(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        initdead_s = member.details["initdead_ms"] / 1000
        deadtime_s = member.details["deadtime_ms"] / 1000
        if initdead_s < 2 * deadtime_s:
            yield _quote(member, f"initdead is {initdead_s:g} s, and deadtime {deadtime_s:g} s", "initdead", "deadtime")


def _check_key_mode(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if member.details["authkeys_mode"] & 0o077:
            yield Evidence(
                member.host,
                f"it has mode {member.details['authkeys_mode']:o}",
                f"{member.details['directory']}/authkeys",
            )


def _check_services(cluster: Cluster) -> Iterator[Outcome]:
    for member in cluster.members:
        yield from (Evidence.parse(member.host, text) for text in member.details["missing_services"])
        has_storage = any(map(STORAGE.search, member.details["services"]))
        yield from judge_config_tests(member.host, member.details["config_tests"], has_storage=has_storage)


def _check_boot_units(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        for unit in member.details["boot_units"]:
            yield Evidence(member.host, f"{unit} is enabled", f"systemctl is-enabled {unit}")


def _check_fencing(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if not member.details["has_fencing"]:
            for name in filter(STORAGE.search, member.details["services"]):
                yield _quote(member, f"a group has {name}, and there is no stonith line")


RULES: Sequence[Rule[Details]] = (
    *VIP_RULES,
    Rule(
        "node-name-wrong",
        "high",
        "ha.cf does not have the name of the node",
        "After its next stop, heartbeat does not start",
        "Write the output of 'uname -n' into the node lines of all members",
        "ha.cf(5)",
        _check_names,
    ),
    Rule(
        "two-holders",
        "high",
        "Two nodes run the same services",
        "Both write, and their data drifts apart",
        "Stop heartbeat on one of them. Then repair the links",
        "cl_status(1)",
        _check_holders,
        is_transient=True,
    ),
    Rule(
        "single-link",
        "high",
        "The members have only one link",
        "One cable or switch gives two holders",
        "Add a link over another interface and switch",
        _FAQ,
        _check_link_count,
    ),
    Rule(
        "link-down",
        "high",
        "A link between members is dead",
        "With the loss of the last link, both nodes take the groups",
        "Check the cable, the address in ha.cf, and the firewall",
        "cl_status(1)",
        _check_dead_links,
        is_transient=True,
    ),
    Rule(
        "service-not-checked",
        "high",
        "Nothing checks the service",
        "The service is dead, and its group stays there",
        "Add a watcher such as monit. Or run steadfast.ha.heartbeat_migrate, and set service_restarts",
        _FAQ,
        _check_monitoring,
    ),
    Rule(
        "client-network-not-checked",
        "medium",
        "Nothing checks the network of the clients",
        "The groups may stay on a node that clients cannot reach",
        "Add a ping line for the router, and ipfail",
        _FAQ,
        _check_pings,
    ),
    Rule(
        "port-shared",
        "medium",
        "Another cluster uses the same port and group",
        "The logs fill with failed authentications",
        "Give each cluster its own udpport or multicast group",
        _FAQ,
        _check_channels,
    ),
    Rule(
        "initdead-short",
        "medium",
        "initdead is less than twice deadtime",
        "After a boot, the node may take over before its network is up",
        "Raise initdead",
        "the sample ha.cf of Linux-HA",
        _check_initdead,
    ),
    Rule(
        "authkeys-open",
        "high",
        "Others can read authkeys",
        "After its next stop, heartbeat does not start",
        "chmod 600 authkeys",
        "authkeys(5)",
        _check_key_mode,
    ),
    Rule(
        "service-cannot-start",
        "high",
        "A node could not start a service",
        "The takeover fails, and no node serves",
        "Install the service there, or correct its configuration",
        "the service's own test",
        _check_services,
    ),
    Rule(
        "service-starts-at-boot",
        "high",
        "A service of the cluster also starts at boot",
        "After a reboot, it runs on two nodes",
        "Disable its unit",
        _FAQ,
        _check_boot_units,
    ),
    Rule(
        "fencing-off",
        "high",
        "Storage moves without fencing",
        "After a split, both nodes write to one disk",
        "Add a fence device",
        _FAQ,
        _check_fencing,
    ),
)
