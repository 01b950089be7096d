# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the machines of any cluster, and for the network between them."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...host.certificates import WARNING_DAYS
from ..checkpoints import find_unfinished
from ..differences import find_differences, list_equal
from ..facts import AnyFacts
from ..finding import Finding, NotChecked, Outcome, Value
from ..peers import is_loopback
from ..remedy import ValueAdvice
from ..rule import Rule

_STAGGER_UPDATES = ValueAdvice(
    "Give each member its own hour: run the playbook of its system, or the role node, with node_stagger_updates: true",
    "node_stagger_updates",
    value=True,
    instead="Run the role node, which applies it. If this stays, check node_update_hour",
)
_OPEN_PORT = ValueAdvice(
    "Open the port for the other members, yourself or with node_manage_firewall: true",
    "node_manage_firewall",
    value=True,
    instead="Run the role. If this stays, open the port in the firewall rules that are your own",
)
_CLOCK_TOLERANCE_S = 2.0


def find_shared_machines(physical_ids: Mapping[str, str]) -> Iterator[Finding]:
    """Yield the hosts that are on one physical machine. The argument is host -> ``Machine.physical_id``."""
    for hosts, _id in list_equal(physical_ids.items()):
        yield Finding("", f"{', '.join(sorted(hosts))} are on one physical machine")


def find_equal_update_times(times: Mapping[str, str]) -> Iterator[Finding]:
    """Yield the hosts that install updates together. The argument is host -> ``Machine.update_time``."""
    for hosts, _time in list_equal(times.items()):
        yield Finding("", f"{', '.join(sorted(hosts))} install updates automatically in the same hour")


def _check_physical_machine(facts: AnyFacts) -> Iterator[Outcome]:
    shared = list(find_shared_machines({host: facts.machines[host]["physical_id"] for host in facts.hosts}))
    yield from shared
    if len(facts.hosts) == 1 and not facts.is_partial and set(facts.peer_hosts.values()) <= set(facts.hosts):
        yield Finding(facts.hosts[0], "no other host belongs to this cluster", critical_hosts=facts.hosts)
    elif not shared:
        for hosts, name in list_equal((host, facts.machines[host]["hypervisor"]) for host in facts.hosts):
            reason = f"{', '.join(hosts)} are guests of {name}, which hides the physical machine"
            yield NotChecked(reason, is_usual=True)


ONE_MACHINE: Rule[Any, Any] = Rule(
    "one-machine",
    "medium",
    "failover",
    needs=["machine"],
    check=_check_physical_machine,
    title="Members are on one machine",
    consequence="One power supply ends them together",
    remedy="Move them apart. For virtual machines, add an anti-affinity rule",
    source="github.com/Azure/aksArc/issues/281",
)


def _check_updates(facts: AnyFacts) -> Iterator[Finding]:
    return find_equal_update_times({host: facts.machines[host]["update_time"] for host in facts.hosts})


SIMULTANEOUS_UPDATES: Rule[Any, Any] = Rule(
    "simultaneous-updates",
    "medium",
    "upkeep",
    needs=["machine"],
    check=_check_updates,
    title="Members install updates in the same hour",
    consequence="They may all restart together",
    remedy=_STAGGER_UPDATES.text,
    advises=[_STAGGER_UPDATES],
    source="github.com/mvo5/unattended-upgrades/issues/283",
)


def _check_names(facts: AnyFacts) -> Iterator[Finding]:
    """Yield names that lead to an address which their host does not have. A name may also be only a label."""
    if len(facts.hosts) < 2:
        return
    local_addresses = {
        host: {entry["address"] for entries in machine["interfaces"].values() for entry in entries}
        for host, machine in facts.machines.items()
    }
    for member in facts.members:
        for peer, location in member.peers.items():
            host = facts.peer_hosts.get(peer)
            addresses = facts.machines[member.host]["addresses"].get(peer)
            if not host or addresses is None or peer in ("localhost", *addresses, *member.labels):
                continue
            if local_addresses[host].isdisjoint(addresses) or any(map(is_loopback, addresses)):
                text = f"{peer} resolves to {', '.join(addresses) or 'no address'}, where others do not reach {host}"
                # The role node may still write /etc/hosts.
                yield Finding(member.host, text, location, peer, command=f"getent ahosts {peer}", may_come=True)


_NAME_RESOLVES_WRONG: Rule[Any, Any] = Rule(
    "name-resolves-wrong",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_names,
    title="The name of a member leads to a wrong address",
    consequence="After its next start, the node listens or connects at that address, and stays alone",
    remedy="Correct /etc/hosts or DNS. A member's name must not lead to 127.x",
    source="github.com/corosync/corosync/issues/162",
)


def _check_clocks(facts: AnyFacts) -> Iterator[Finding]:
    """Each host is ahead of the controller by at most its first number, and at least its second."""
    if not facts.hosts:
        return
    most, slowest = min((facts.machines[host]["clock"][0], host) for host in facts.hosts)
    least, fastest = max((facts.machines[host]["clock"][1], host) for host in facts.hosts)
    if least - most > _CLOCK_TOLERANCE_S:
        text = f"its clock is at least {least - most:.0f} s ahead of that of {slowest}"
        yield Finding(fastest, text, command="timedatectl")


_CLOCKS_DIFFER: Rule[Any, Any] = Rule(
    "clocks-differ",
    "medium",
    "upkeep",
    needs=["machine"],
    check=_check_clocks,
    title="The clocks of members differ",
    consequence="Sessions and keys expire at the wrong time, and the logs do not line up",
    remedy="Give all members one time source",
    source="Tomcat: Clustering How-To",
)


def _check_firewalls(facts: AnyFacts) -> Iterator[Outcome]:
    if len(facts.hosts) + len(facts.unread_hosts) < 2:
        return
    for member in facts.members:
        machine = facts.machines[member.host]
        for port in member.ports:
            if closed := machine["closed_ports"].get(port):
                text = f"{port} is closed after the next boot" if closed["is_at_boot"] else f"{port} is closed"
                finding = Finding(member.host, text, closed["source"], port, member.instance)
                # Clients use the TCP ports of Redis and Tomcat, too.
                yield replace(finding, may_stop_clients=port.startswith("tcp/") and not closed["is_at_boot"])
            elif port in machine["unknown_ports"]:
                yield NotChecked(
                    f"the firewall admits only some sources to {port}; this rule does not judge which",
                    member.host,
                    is_usual=True,
                )


_FIREWALL_CLOSED: Rule[Any, Any] = Rule(
    "firewall-closed",
    "high",
    "failover",
    needs=["files", "machine"],
    check=_check_firewalls,
    title="A firewall keeps the other members out",
    consequence="Members do not hear each other. Then two serve at once, or none has a majority",
    remedy=_OPEN_PORT.text,
    advises=[_OPEN_PORT],
    source="github.com/acassen/keepalived/issues/821",
)


def _check_certificates(facts: AnyFacts) -> Iterator[Outcome]:
    for member in facts.members:
        for path in member.certificates:
            expiry = facts.machines[member.host]["certificates"].get(path)
            command = f"openssl x509 -noout -enddate -in {path}"
            if expiry == "unknown":
                yield NotChecked(f"openssl is missing, or cannot read {path}", member.host)
            elif expiry == "expired":
                yield Finding(
                    member.host, "it has expired", path, path, member.instance, command=command, remedy=member.renewal
                )
            elif expiry == "soon":
                text = f"it expires within {WARNING_DAYS} days"
                yield Finding(
                    member.host,
                    text,
                    path,
                    path,
                    member.instance,
                    command=command,
                    level="medium",
                    may_stop_clients=False,
                    remedy=member.renewal,
                )


_CERTIFICATE_EXPIRES: Rule[Any, Any] = Rule(
    "certificate-expires",
    "high",
    "service",
    needs=["files", "runtime", "machine"],
    check=_check_certificates,
    title="A certificate has expired, or expires soon",
    consequence="Then no node or client can open a new connection",
    remedy="Renew it",
    source="RFC 5280, 4.1.2.5",
)


def _check_mtus(facts: AnyFacts) -> Iterator[Finding]:
    values = [
        (
            str(ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network),
            Value(member=host, value=str(mtu), location=name),
        )
        for host in facts.hosts
        for name, mtu in facts.machines[host]["mtus"].items()
        for entry in facts.machines[host]["interfaces"].get(name, ())
        if entry["scope"] == "global" and name != "lo"
    ]
    for network, entries in find_differences(values):
        unique = list({(entry["member"], entry["location"]): entry for entry in entries}.values())
        yield Finding("", f"the MTU in {network} differs", subject=network, values=unique)


_MTUS_DIFFER: Rule[Any, Any] = Rule(
    "mtus-differ",
    "medium",
    "upkeep",
    needs=["machine"],
    check=_check_mtus,
    title="The MTU differs within a subnet",
    consequence="Small packets pass, and large ones are lost",
    remedy="Give all interfaces in the subnet the same MTU",
    source="github.com/cloudera-ps/prereq-checks/issues/96",
)


def _check_clones(facts: AnyFacts) -> Iterator[Finding]:
    for hosts, _id in list_equal((host, facts.machines[host]["machine_id"]) for host in facts.hosts):
        yield Finding("", f"{', '.join(hosts)} have the same id", "/etc/machine-id")


_CLONED_MACHINE: Rule[Any, Any] = Rule(
    "cloned-machine",
    "medium",
    "upkeep",
    needs=["machine"],
    check=_check_clones,
    title="Members have the same machine id",
    consequence="DHCP may give them the same address",
    remedy="On each clone, empty /etc/machine-id, and reboot",
    source="machine-id(5)",
)


def _check_changes(facts: AnyFacts) -> Iterator[Finding]:
    """The last check of a run comes while its checkpoint is still there."""
    checkpoints = {host: machine.get("checkpoints", {}) for host, machine in facts.machines.items()}
    names = {name for own in checkpoints.values() for name in own if f"{name}-".startswith(f"{facts.system}-")}
    for name in sorted(() if facts.is_end_of_run else names):
        summaries = {host: own[name] for host, own in checkpoints.items() if name in own and host in facts.hosts}
        if host := find_unfinished(summaries, facts.hosts):
            remedy = f"If no run is at work, run steadfast.ha.{facts.system}. It finishes the change, or takes it back"
            yield Finding("", f"the change of {summaries[host]['since']} is unfinished", remedy=remedy)


UNFINISHED_CHANGE: Rule[Any, Any] = Rule(
    "unfinished-change",
    "high",
    "failover",
    needs=["runtime", "machine"],
    check=_check_changes,
    title="A run has ended before the last check of its change",
    consequence="The members may differ, and the change may do harm",
    remedy="If no run is at work, run the playbook of the system. It finishes the change, or takes it back",
    source="the checkpoints in /var/lib/steadfast-checkpoint",
    refusal="never",
)


RULES: Sequence[Rule[Any, Any]] = (
    ONE_MACHINE,
    SIMULTANEOUS_UPDATES,
    _NAME_RESOLVES_WRONG,
    _CLOCKS_DIFFER,
    _FIREWALL_CLOSED,
    _CERTIFICATE_EXPIRES,
    UNFINISHED_CHANGE,
    _MTUS_DIFFER,
    _CLONED_MACHINE,
)
