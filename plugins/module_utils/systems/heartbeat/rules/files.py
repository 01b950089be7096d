# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for ha.cf, authkeys and haresources of all members. They see the parsed text, so they hold for any template."""

from __future__ import annotations

import ipaddress
import itertools
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..types import Files, HeartbeatFacts, HeartbeatRule

_ADD_FENCING = ValueAdvice(
    "Add a fence device: a stonith_host line, or heartbeat_fence_devices", "heartbeat_fence_devices"
)
_CHECK_SERVICES = ValueAdvice(
    "Add service_restarts, or set heartbeat_service_recovery_enabled to true",
    "heartbeat_service_recovery_enabled",
    value=True,
)
_ADD_PING = ValueAdvice(
    "Add a ping line for the router (heartbeat_pings)", "heartbeat_pings", instead="Check that it has the router"
)
_USE_IPFAIL = ValueAdvice("Switch ipfail on (heartbeat_ipfail_enabled)", "heartbeat_ipfail_enabled", value=True)
_FAQ = "the FAQ of Linux-HA"
_LINK_DIRECTIVES = ("ucast", "ucast6", "bcast", "mcast", "mcast6", "serial")


def locate(files: Files, *directives: str) -> str:
    """Return the place of the first of these directives that ha.cf has, or else the file."""
    return next((files["lines"][name] for name in directives if name in files["lines"]), files["lines"][""])


def locate_links(files: Files) -> str:
    """Return the place of a link."""
    return locate(files, *_LINK_DIRECTIVES)


def _list_pairs(facts: HeartbeatFacts) -> list[tuple[str, Files]]:
    """Return each host that has a peer, with its files."""
    return [(host, files) for host, files in facts.files.items() if len(files["nodes"]) > 1]


def _list_unfenced_storage(files: Files) -> list[str]:
    return [] if files["has_fencing"] else list(files["storage"])


def _check_names(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in facts.files.items():
        if files["node"] not in files["nodes"]:
            yield Finding(host, f"its name {files['node']} is not in a node line", locate(files, "node"), host)


_NODE_NAME_WRONG: HeartbeatRule = Rule(
    "node-name-wrong",
    "high",
    "failover",
    needs=["files"],
    check=_check_names,
    title="ha.cf does not have the name of the node",
    consequence="After its next stop, heartbeat does not start",
    remedy="Write the output of 'uname -n' into the node lines of all members",
    source="ha.cf(5)",
    refusal="always",
)


def _check_link_count(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in _list_pairs(facts):
        if len(files["links"]) == 1:
            finding = Finding(host, f"{files['links'][0]} is its only link", locate_links(files))
            yield replace(finding, level="high", stake="data") if _list_unfenced_storage(files) else finding


_SINGLE_LINK: HeartbeatRule = Rule(
    "single-link",
    "medium",
    "failover",
    needs=["files"],
    check=_check_link_count,
    title="The members have only one link",
    consequence="One cable or switch gives two holders",
    remedy="Add a link over another interface and switch (heartbeat_links)",
    source=_FAQ,
)


def _check_reach(facts: HeartbeatFacts) -> Iterator[Outcome]:
    """The usual mistake is one file with ``ucast`` for all nodes."""
    addresses = {}
    for member in facts.members:
        if member.files:
            entries = [entry for entries in facts.machines[member.host]["interfaces"].values() for entry in entries]
            vips = {vip.partition("/")[0] for vip in member.vips}
            addresses[member.host] = {*(entry["address"] for entry in entries), *member.files["addresses"]} - vips
    for (host, files), (peer_host, peer) in itertools.permutations(facts.files.items(), 2):
        has_common_group = not set(files["multicast_groups"]).isdisjoint(peer["multicast_groups"])
        if files["reaches_all"] or has_common_group or not addresses[peer_host].isdisjoint(files["targets"]):
            continue
        foreign_targets = [target for target in files["targets"] if target not in addresses[host]]
        if not foreign_targets:
            yield Finding(host, f"no link leads to {peer_host}", locate_links(files), peer_host)
            continue
        # Behind NAT, or with a host name, the address of a peer is on none of its interfaces.
        numbers = [target for target in foreign_targets if _is_address(target)]
        reason = f"it has none of the addresses {', '.join(numbers)}" if numbers else "the links have host names"
        yield NotChecked(f"{locate_links(files)}: whether a link leads to {peer_host}, because {reason}", host)


_NO_LINK_TO_PEER: HeartbeatRule = Rule(
    "no-link-to-peer",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_reach,
    title="No link leads to another member",
    consequence="Both nodes take the addresses",
    remedy="Add a ucast line with an address of the peer, or use the same multicast group on both",
    source="ha.cf(5)",
    refusal="always",
)


def _is_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def _check_monitoring(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in _list_pairs(facts):
        if files["services"] and not files["are_services_watched"]:
            text = f"if one of these dies, it is not restarted, and its group stays: {', '.join(files['services'])}"
            yield Finding(host, text, locate(files))


_SERVICE_NOT_CHECKED: HeartbeatRule = Rule(
    "service-not-checked",
    "medium",
    "failover",
    needs=["files"],
    check=_check_monitoring,
    title="heartbeat does not check the service",
    consequence="Unless another program watches it, a dead service keeps its group",
    remedy=f"{_CHECK_SERVICES.text}. Linux-HA needs a watcher such as monit, or steadfast.ha.heartbeat_migrate",
    advises=[_CHECK_SERVICES],
    source=_FAQ,
)


def _check_pings(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in _list_pairs(facts):
        if unwatched := ", ".join(files["unwatched_devices"]):
            yield Finding(host, f"no link and no ping node is on {unwatched}", locate(files), level="medium")
        elif not files["is_network_watched"]:
            yield Finding(host, "it lacks a ping node, or ipfail", locate(files, "ping"))


_CLIENT_NETWORK_NOT_CHECKED: HeartbeatRule = Rule(
    "client-network-not-checked",
    "advice",
    "failover",
    needs=["files"],
    check=_check_pings,
    title="Nothing checks the network of the clients",
    consequence="The groups may stay on a node that clients cannot reach",
    remedy=f"The interface of the VIP needs a link. {_ADD_PING.text}. {_USE_IPFAIL.text}",
    advises=[_ADD_PING, _USE_IPFAIL],
    source=_FAQ,
)


def _check_channels(facts: HeartbeatFacts) -> Iterator[Finding]:
    def list_channels(host: str, files: Files) -> set[str]:
        return {
            f"{channel} in {ipaddress.ip_interface((entry['address'], entry['prefix'])).network}"
            for device, channel in files["channels"].items()
            for entry in facts.machines[host]["interfaces"].get(device, ())
            if entry["scope"] == "global"
        }

    for (host, files), other in itertools.product(facts.files.items(), facts.others):
        shared = list_channels(host, files) & list_channels(other.host, other.files) if other.files else set()
        if shared:
            yield Finding(host, f"{other.host} also sends to {min(shared)}", locate_links(files))


_PORT_SHARED: HeartbeatRule = Rule(
    "port-shared",
    "medium",
    "upkeep",
    needs=["files", "machine"],
    check=_check_channels,
    title="Another cluster uses the same port and group",
    consequence="The logs fill with failed authentications",
    remedy="Give each cluster its own udpport or multicast group",
    source=_FAQ,
)


def _check_initdead(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in facts.files.items():
        initdead_s = files["initdead_ms"] / 1000
        deadtime_s = files["deadtime_ms"] / 1000
        if initdead_s < 2 * deadtime_s:
            text = f"initdead is {initdead_s:g} s, and deadtime {deadtime_s:g} s"
            yield Finding(host, text, locate(files, "initdead", "deadtime"))


_INITDEAD_SHORT: HeartbeatRule = Rule(
    "initdead-short",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_initdead,
    title="initdead is less than twice deadtime",
    consequence="After a boot, the node may take over before its network is up",
    remedy="Raise initdead",
    source="the sample ha.cf of Linux-HA",
)


def _check_key_mode(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in facts.files.items():
        if files["authkeys_mode"] & 0o077:
            path = f"{files['directory']}/authkeys"
            yield Finding(host, f"it has mode {files['authkeys_mode']:o}", path, command=f"chmod 600 {path}")


_AUTHKEYS_OPEN: HeartbeatRule = Rule(
    "authkeys-open",
    "high",
    "access",
    needs=["files"],
    check=_check_key_mode,
    title="Others can read authkeys",
    consequence="They can pose as a node. After its next stop, heartbeat does not start",
    remedy="Let only root read it",
    source="authkeys(5)",
)


def _check_fencing(facts: HeartbeatFacts) -> Iterator[Finding]:
    for host, files in _list_pairs(facts):
        for name in _list_unfenced_storage(files):
            yield Finding(host, f"a group has {name}, and there is no stonith line", files["storage"][name], name)


_FENCING_OFF: HeartbeatRule = Rule(
    "fencing-off",
    "high",
    "data",
    needs=["files"],
    check=_check_fencing,
    title="Storage moves without fencing",
    consequence="After a split, both nodes write to one disk",
    remedy=_ADD_FENCING.text,
    advises=[_ADD_FENCING],
    source=_FAQ,
)


RULES: Sequence[HeartbeatRule] = (
    _NODE_NAME_WRONG,
    _NO_LINK_TO_PEER,
    _FENCING_OFF,
    _AUTHKEYS_OPEN,
    _SINGLE_LINK,
    _SERVICE_NOT_CHECKED,
    _CLIENT_NETWORK_NOT_CHECKED,
    _PORT_SHARED,
    _INITDEAD_SHORT,
)
