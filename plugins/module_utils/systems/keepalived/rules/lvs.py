# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the virtual servers of LVS."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from ....catalogue.finding import Finding, Level, NotChecked, Outcome
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.virtual_servers import format_endpoint
from ..types import KeepalivedFacts, KeepalivedRule, VirtualService
from .runtime import list_states

_FORWARDING = {4: "net.ipv4.ip_forward", 6: "net.ipv6.conf.all.forwarding"}
_SWITCH_ON = {
    family: ValueAdvice(
        f"Add '{name}: 1' to keepalived_sysctl. The node is a router then",
        "keepalived_sysctl",
        1,
        name,
        "Run the role. If this stays, look for another value in /etc/sysctl.d",
    )
    for family, name in _FORWARDING.items()
}


def _is_forwarding(sysctl: Mapping[str, str], family: int) -> bool:
    """IPv4 can also be switched on for single interfaces."""
    pattern = r"net\.ipv4\.(ip_forward|conf\.(?!lo\.|default\.).+\.forwarding)" if family == 4 else _FORWARDING[6]
    return any(value != "0" and re.fullmatch(pattern, name.replace("/", ".")) for name, value in sysctl.items())


def _check_forwarding(facts: KeepalivedFacts) -> Iterator[Finding]:
    for member in facts.members:
        if member.files is None or member.host not in facts.machines:
            continue
        machine = facts.machines[member.host]
        local = {
            "127.0.0.1",
            "::1",
            *(entry["address"] for entries in machine["interfaces"].values() for entry in entries),
        }
        for server in member.files["virtual_servers"]:
            remote = {real["address"] for real in server["real_servers"] if real["method"] == "NAT"} - local
            for family in sorted({6 if ":" in address else 4 for address in remote}):
                if not _is_forwarding(machine["sysctl"], family):
                    yield Finding(
                        member.host,
                        f"the virtual server {server['name']} uses NAT, and {_FORWARDING[family]} is 0",
                        server["location"],
                        _name_subject(server["name"]),
                        remedy=_SWITCH_ON[family].text,
                    )


def _list_gaps(facts: KeepalivedFacts) -> Iterator[NotChecked]:
    """The real servers are not in the play."""
    for member in facts.members:
        servers = member.files["virtual_servers"] if member.files else []
        for server in servers:
            methods = {real["method"] for real in server["real_servers"]}
            if methods - {"NAT"}:
                reason = (
                    "with direct routing or a tunnel, the real servers have the VIP, too. If they answer ARP "
                    "for it, clients bypass the balancer. Set net.ipv4.conf.all.arp_ignore=1 and arp_announce=2 there"
                )
                yield NotChecked(f"{server['location']}: {reason}", member.host)


def _check_path(facts: KeepalivedFacts) -> Iterator[Outcome]:
    yield from _check_forwarding(facts)
    yield from _list_gaps(facts)


_LVS_NO_FORWARDING: KeepalivedRule = Rule(
    "lvs-no-forwarding",
    "high",
    "service",
    needs=["files", "machine"],
    check=_check_path,
    title="LVS uses NAT, and the node forwards no packets",
    consequence="No answer of a real server reaches its client",
    remedy="Switch forwarding on, with keepalived_sysctl",
    advises=list(_SWITCH_ON.values()),
    source="ipvsadm(8)",
)


def _check_real_servers(facts: KeepalivedFacts) -> Iterator[Outcome]:
    for host, state in list_states(facts).items():
        held = [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]
        for service in state["virtual_services"]:
            server = service["server"]
            if state["is_in_maintenance"] or (server["suspends_checks"] and server["address"] not in held):
                continue
            if names := ", ".join(real["address"] for real in service["unknown"]):
                reason = (
                    f"{names} of the virtual server {server['name']} cannot be asked. Give each real server a check"
                )
                yield NotChecked(reason, host, hides_service=True)
            if text := _describe_problem(service):
                # At the end of a run, the first checks may still be under way. Only verify reads the slow part.
                may_be_starting = server["starts_empty"] and service["is_loaded"] and "slow" not in facts.parts
                level: Level = "medium" if service["serving"] or service["unknown"] or may_be_starting else "high"
                subject = _name_subject(server["name"])
                text = f"the virtual server {server['name']} {text}"
                yield Finding(host, text, subject=subject, level=level, may_stop_clients=not service["serving"])


_REAL_SERVER_DOWN: KeepalivedRule = Rule(
    "real-server-down",
    "high",
    "service",
    needs=["runtime"],
    check=_check_real_servers,
    title="A real server of LVS does not serve",
    consequence="If no other is left, the clients of its virtual server are not served",
    remedy="Start the service there, or correct its check. The journal of keepalived has the result of each check",
    source="ipvsadm(8)",
    is_transient=True,
)


def _check_answers(facts: KeepalivedFacts) -> Iterator[Outcome]:
    """Such a real server passes its check, and so keeps getting its share of the clients."""
    for host, state in list_states(facts).items():
        for service in state["virtual_services"]:
            server = service["server"]
            for real in service["serving"]:
                if service["paths"].get(real["address"]) is False:
                    cause = (
                        "does not route its answers through this node"
                        if real["method"] == "NAT"
                        else "does not answer at the VIP"
                    )
                    text = f"{real['address']} gets clients of {server['name']}, but {cause}"
                    yield Finding(host, text, subject=real["address"])
            if names := ", ".join(address for address, is_open in service["paths"].items() if is_open is None):
                reason = (
                    f"this node cannot tell whether clients of {server['name']} get answers from {names}. Try it from "
                    "a client. To do without this check, set ha_client_ports to []"
                )
                yield NotChecked(reason, host, hides_service=not any(service["paths"].values()))


_REAL_SERVER_MISROUTED: KeepalivedRule = Rule(
    "real-server-misrouted",
    "high",
    "service",
    needs=["runtime", "slow"],
    check=_check_answers,
    title="A real server of LVS runs, and cannot answer clients",
    consequence="Its share of the clients is not served",
    remedy="With NAT, correct its default route. With direct routing, put the VIP on its lo, and listen "
    "there. Check its firewall, too",
    source="ipvsadm(8)",
)


def _describe_problem(service: VirtualService) -> str:
    if not service["is_loaded"]:
        return "is not in the kernel, which may lack the module ip_vs"
    others = [*service["serving"], *service["unknown"]]
    down = [real for real in service["server"]["real_servers"] if real not in others]
    names = ", ".join(format_endpoint(real["address"], real["port"]) for real in down)
    if not others:
        return f"has no real server that serves. Down, or without a weight: {names or 'all'}"
    return names and f"is not served by {names}"


def _name_subject(name: str) -> str:
    """``ha_accept`` takes one word."""
    return name.rsplit(maxsplit=1)[-1]


RULES: Sequence[KeepalivedRule] = (
    _LVS_NO_FORWARDING,
    _REAL_SERVER_DOWN,
    _REAL_SERVER_MISROUTED,
)
