# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for all systems. They judge the fields of ``Member`` and ``Machine``."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from .grouping import is_loopback
from .rule import Evidence, FoundCluster, NotChecked, Outcome, Rule

Cluster = FoundCluster[Any]
#: in seconds
_CLOCK_TOLERANCE_S = 2.0


def _group(pairs: Iterable[tuple[str, str]]) -> dict[str, list[str]]:
    """Return value -> the names that have it, from pairs of name and value."""
    names: dict[str, list[str]] = {}
    for name, value in dict.fromkeys(pairs):
        names.setdefault(value, []).append(name)
    return names


def _list_equal(pairs: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return the names that share a value which is not empty, with that value."""
    return [(", ".join(names), value) for value, names in _group(pairs).items() if value and len(names) > 1]


def _find_differences(triples: Iterable[tuple[str, str, str]]) -> Iterator[tuple[str, dict[str, list[str]]]]:
    """Yield each subject that has several values, from triples of subject, name and value."""
    pairs: dict[str, list[tuple[str, str]]] = {}
    for subject, name, value in triples:
        pairs.setdefault(subject, []).append((name, value))
    return ((subject, groups) for subject in pairs if len(groups := _group(pairs[subject])) > 1)


def _format_values(groups: dict[str, list[str]]) -> str:
    return "; ".join(f"{value} on {', '.join(names)}" for value, names in groups.items())


def check_stopped(cluster: Cluster) -> Iterator[Evidence]:
    """Yield the members that are configured and do not run."""
    for member in cluster.members:
        if not member.pid:
            name = " ".join(member.units) or f"{member.program or cluster.system} {member.instance}".strip()
            yield Evidence(member.host, f"{name} is configured, and does not run", "".join(member.files[:1]))


def check_unknown_peers(cluster: Cluster) -> Iterator[Evidence]:
    """Yield the members that a node names, and that were not read."""
    reported = set()
    for member in cluster.members:
        for peer, location in member.peers.items():
            if not cluster.peer_hosts.get(peer) and peer not in reported:
                reported.add(peer)
                yield Evidence(member.host, f"it names {peer}, which is none of the hosts that were read", location)


def _check_physical_machine(cluster: Cluster) -> Iterator[Outcome]:
    shared = _list_equal((host, cluster.machines[host]["physical_id"]) for host in cluster.hosts)
    yield from (Evidence("", f"{hosts} are on one physical machine") for hosts, _id in shared)
    guests = _list_equal((host, cluster.machines[host]["hypervisor"]) for host in cluster.hosts)
    if (
        len(cluster.hosts) == 1
        and set(cluster.peer_hosts.values()) <= set(cluster.hosts)
        and not cluster.has_silent_hosts
    ):
        yield Evidence(cluster.hosts[0], "no other host of the inventory belongs to this cluster")
    elif not shared:
        yield from (
            NotChecked(f"{hosts} are guests of {name}, which hides the physical machine") for hosts, name in guests
        )


def _check_names(cluster: Cluster) -> Iterator[Evidence]:
    """Yield names that lead to an address which their host does not have. A name may also be only a label."""
    if len(cluster.hosts) > 1:
        for member in cluster.members:
            for peer, location in member.peers.items():
                host = cluster.peer_hosts.get(peer)
                addresses = cluster.machines[member.host]["addresses"].get(peer)
                if not host or addresses is None or peer in ("localhost", *addresses, *member.labels):
                    continue
                own = {
                    entry["address"] for entries in cluster.machines[host]["interfaces"].values() for entry in entries
                }
                if own.isdisjoint(addresses) or any(map(is_loopback, addresses)):
                    answer = ", ".join(addresses) or "no address"
                    yield Evidence(
                        member.host, f"{peer} resolves to {answer}, where others do not reach {host}", location
                    )


def _check_shared(cluster: Cluster) -> Iterator[Evidence]:
    entries = ((name, member.label, digest) for member in cluster.members for name, digest in member.shared.items())
    for name, groups in _find_differences(entries):
        yield Evidence("", f"it differs between {' and '.join(map(', '.join, groups.values()))}", name)


def _check_versions(cluster: Cluster) -> Iterator[Outcome]:
    entries = [(member.program or cluster.system, member.label, member.version) for member in cluster.running]
    for program, groups in _find_differences(entry for entry in entries if entry[2]):
        yield Evidence("", f"{program} has version {_format_values(groups)}")
    if unknown := [label for _program, label, version in entries if not version]:
        yield NotChecked(f"the version on {', '.join(unknown)} is not known")


def _check_updates(cluster: Cluster) -> Iterator[Evidence]:
    for hosts, when in _list_equal((host, cluster.machines[host]["update_time"]) for host in cluster.hosts):
        yield Evidence("", f"{hosts} install updates at {when}", "systemctl list-timers")


def _check_clocks(cluster: Cluster) -> Iterator[Evidence]:
    """Each host is ahead of the controller by at most its first number, and at least its second."""
    most, slowest = min((cluster.machines[host]["clock"][0], host) for host in cluster.hosts)
    least, fastest = max((cluster.machines[host]["clock"][1], host) for host in cluster.hosts)
    if least - most > _CLOCK_TOLERANCE_S:
        yield Evidence(fastest, f"its clock is at least {least - most:.0f} s ahead of that of {slowest}", "date")


def _check_firewalls(cluster: Cluster) -> Iterator[Outcome]:
    if len(cluster.hosts) > 1:
        for member in cluster.members:
            machine = cluster.machines[member.host]
            for port in member.ports:
                if source := machine["closed_ports"].get(port):
                    yield Evidence(
                        member.host, f"{port} is closed{' after the next boot' * source.startswith('/')}", source
                    )
                elif port in machine["unknown_ports"]:
                    yield NotChecked(f"the firewall of {member.host} decides on {port} by sources or sets")


def _check_boot(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.members:
        if member.pid and not member.units:
            yield Evidence(member.host, f"process {member.pid} was not started by a unit")
        for unit in member.units:
            if cluster.machines[member.host]["starts_at_boot"].get(unit) is False:
                yield Evidence(member.host, f"{unit} is not enabled", f"systemctl is-enabled {unit}")


def _check_certificates(cluster: Cluster) -> Iterator[Outcome]:
    for member in cluster.members:
        for path in member.certificates:
            message = cluster.machines[member.host]["certificates"].get(path, "")
            if message.startswith("not checked"):
                yield NotChecked(f"openssl is missing on {member.host}, or cannot read {path}")
            elif message:
                yield Evidence(member.host, message.partition(". Then")[0], path)


def _check_secondaries(cluster: Cluster) -> Iterator[Evidence]:
    """The first address of a subnet is the primary one. If that is a VIP, the others go with it."""
    for member in cluster.members:
        machine = cluster.machines[member.host]
        vips = [ipaddress.ip_interface(vip) for vip in member.vips]
        if any(name.endswith("promote_secondaries") and value == "1" for name, value in machine["sysctl"].items()):
            continue
        addresses = [
            f"{entry['address']}/{entry['prefix']}" for entries in machine["interfaces"].values() for entry in entries
        ]
        own = {address.network for address in map(ipaddress.ip_interface, addresses) if address not in vips}
        pairs = ((str(vip.ip), str(vip.network)) for vip in vips if vip.version == 4 and vip.network not in own)
        for names, network in _list_equal(pairs):
            yield Evidence(
                member.host, f"{names} are alone in {network}", "sysctl net.ipv4.conf.all.promote_secondaries"
            )


def _check_mtus(cluster: Cluster) -> Iterator[Evidence]:
    entries = (
        (str(ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network), f"{host} ({name})", str(mtu))
        for host in cluster.hosts
        for name, mtu in cluster.machines[host]["mtus"].items()
        for entry in cluster.machines[host]["interfaces"].get(name, ())
        if entry["scope"] == "global" and name != "lo"
    )
    for network, groups in _find_differences(entries):
        yield Evidence("", f"in {network}, the MTU is {_format_values(groups)}", "ip link")


def _check_clones(cluster: Cluster) -> Iterator[Evidence]:
    for hosts, _id in _list_equal((host, cluster.machines[host]["machine_id"]) for host in cluster.hosts):
        yield Evidence("", f"{hosts} have the same id", "/etc/machine-id")


def _check_changed_files(cluster: Cluster) -> Iterator[Evidence]:
    for member in cluster.running:
        for path in cluster.machines[member.host]["changed_files"].get(str(member.pid), ()):
            yield Evidence(member.host, f"it was changed after process {member.pid} had read it", path)


def _check_config(cluster: Cluster) -> Iterator[Evidence]:
    return (Evidence.parse(member.host, error) for member in cluster.members for error in member.config_errors)


RULES: Sequence[Rule[Any]] = (
    Rule(
        "member-stopped",
        "high",
        "A member does not run",
        "It cannot take over, and its vote is missing",
        "Read its log, and start it. If it is no longer needed, remove its configuration",
        "systemctl(1)",
        check_stopped,
        is_transient=True,
    ),
    Rule(
        "member-unknown",
        "high",
        "The nodes name a member that was not read",
        "If it is gone, the cluster has less reserve than it seems. If it exists, its faults are not in this report",
        "Add the host to the inventory, or remove it from the configuration",
        "the configuration of the members",
        check_unknown_peers,
    ),
    Rule(
        "one-machine",
        "high",
        "Members are on one machine",
        "One power supply ends them together",
        "Move them apart. For virtual machines, add an anti-affinity rule",
        "github.com/Azure/aksArc/issues/281",
        _check_physical_machine,
    ),
    Rule(
        "name-resolves-wrong",
        "high",
        "The name of a member leads to a wrong address",
        "After its next start, the node listens or connects at that address, and stays alone",
        "Correct /etc/hosts or DNS. A member's name must not lead to 127.x",
        "github.com/corosync/corosync/issues/162",
        _check_names,
    ),
    Rule(
        "members-differ",
        "high",
        "Files or settings differ between members",
        "After a failover or a restart, other settings apply, or the member cannot join",
        "Compare them, and make them equal",
        "Trento check BA215C",
        _check_shared,
    ),
    Rule(
        "versions-differ",
        "medium",
        "Members run different versions",
        "The older one may be unable to take over data or settings",
        "Finish the upgrade",
        "github.com/elastic/elasticsearch/issues/10951",
        _check_versions,
    ),
    Rule(
        "simultaneous-updates",
        "high",
        "Members install updates in the same hour",
        "They may all restart together",
        "Give each member its own hour. The role node does that with node_stagger_updates",
        "github.com/mvo5/unattended-upgrades/issues/283",
        _check_updates,
    ),
    Rule(
        "clocks-differ",
        "medium",
        "The clocks of members differ",
        "Sessions and keys expire at the wrong time, and the logs do not line up",
        "Give all members one time source",
        "Tomcat: Clustering How-To",
        _check_clocks,
    ),
    Rule(
        "firewall-closed",
        "high",
        "A firewall keeps the other members out",
        "Members do not hear each other. Then two serve at once, or none has a majority",
        "Open the port for the other members",
        "github.com/acassen/keepalived/issues/821",
        _check_firewalls,
    ),
    Rule(
        "no-start-at-boot",
        "medium",
        "A member does not start at boot",
        "After a reboot or a power cut it is missing",
        "Enable its unit. If you start it by hand on purpose, list this in checkup_accepted",
        "Pacemaker: Clusters from Scratch",
        _check_boot,
    ),
    Rule(
        "certificate-expires",
        "high",
        "A certificate expires soon",
        "Then no node or client can open a new connection",
        "Renew it",
        "RFC 5280, 4.1.2.5",
        _check_certificates,
    ),
    Rule(
        "vips-leave-together",
        "high",
        "Removing one VIP removes others",
        "When the first one moves, the kernel deletes the other addresses of its subnet",
        "Set net.ipv4.conf.all.promote_secondaries=1, or write the VIPs with /32",
        "github.com/acassen/keepalived/issues/442",
        _check_secondaries,
    ),
    Rule(
        "mtus-differ",
        "medium",
        "The MTU differs within a subnet",
        "Small packets pass, and large ones are lost",
        "Give all interfaces in the subnet the same MTU",
        "github.com/cloudera-ps/prereq-checks/issues/96",
        _check_mtus,
    ),
    Rule(
        "cloned-machine",
        "medium",
        "Members have the same machine id",
        "DHCP may give them the same address",
        "On each clone, empty /etc/machine-id, and reboot",
        "machine-id(5)",
        _check_clones,
    ),
    Rule(
        "restart-pending",
        "medium",
        "A process is older than its files",
        "The next restart is the first test of these files",
        "Check the change. Then reload or restart the members, one at a time",
        "proc(5)",
        _check_changed_files,
    ),
    Rule(
        "config-invalid",
        "medium",
        "A configuration has errors",
        "The next start fails, or ignores these lines",
        "Correct what the message names",
        "the program's own test",
        _check_config,
    ),
)
