# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What one node can judge alone. It also holds while another node is changing, so a rolling change waits for it."""

from __future__ import annotations

from collections.abc import Iterator

from ....catalogue.finding import Finding
from ..config.checks import ARP_CHECK, FIREWALL_CHECK
from ..types import ScriptFailure, State

_JOURNAL = "journalctl -e -u"


def is_blocked_by_arp_check(state: State) -> bool:
    """Return whether only ``arp_check`` keeps the node in the state fault, to prevent a second master."""
    return bool(state["failed_scripts"]) and all(name.startswith(ARP_CHECK) for name in state["failed_scripts"])


def find_silent_addresses(host: str, state: State) -> Iterator[Finding]:
    """Yield the VIPs of other nodes at which no node answers."""
    for address, mac in state["neighbours"].items():
        if not mac and not is_blocked_by_arp_check(state):
            yield Finding(host, f"no node answers at {address}", subject=address)


def describe_failure(failure: ScriptFailure) -> str:
    """Return a script as in ``chk (/usr/bin/killall, user nobody, exit code 1)``."""
    details = [failure["program"], failure["user"] and f"user {failure['user']}", failure["error"]]
    return f"{failure['name']} ({', '.join(filter(None, details))})"


def _explain_fault(state: State, instance: str) -> str:
    causes = state["fault_causes"].get(instance, state["failed_scripts"])
    if any(name.startswith(FIREWALL_CHECK) for name in causes):
        return "the firewall of this node drops its input"
    details = {failure["name"]: describe_failure(failure) for failure in state["script_failures"]}
    failed = ", ".join(details.get(name, name) for name in causes)
    return f"the check {failed} fails" if failed else "a check fails, or an interface is down"


def find_unrouted(host: str, state: State) -> Iterator[Finding]:
    """Yield the cloud addresses of this master that the provider may route elsewhere."""
    for name, address in state["cloud_addresses"].items():
        if address["error"]:
            yield Finding(host, f"{name}: {address['error']}", subject=name, command="journalctl -e -t steadfast-run")


def find_faults(host: str, state: State) -> Iterator[Finding]:
    """Yield why the instances of a running daemon could not become master."""
    command = f"{_JOURNAL} {state['unit']}" if state["unit"] else ""
    if state["error"]:
        yield Finding(host, state["error"], command=command)
    for name, interface in state["lost_interfaces"].items():
        text = f"{name} neither hears nor sends adverts: keepalived has lost {interface}, which was created again"
        yield Finding(host, text, subject=name, remedy="Run steadfast.ha.keepalived, or restart keepalived there")
    for failure in state["script_failures"]:
        if failure["kind"] == "starting" and not state["is_in_maintenance"]:
            text = f"the check {describe_failure(failure)} has not passed yet"
            yield Finding(host, text, subject=failure["name"], command=command)
    for name, instance in state["instances"].items():
        role = instance["state"]
        is_waiting = state["is_in_maintenance"] or is_blocked_by_arp_check(state) or name in state["not_primary"]
        if role == "fault" and not is_waiting:
            text = f"{name} is in state fault: {_explain_fault(state, name)}"
            yield Finding(host, text, subject=name, command=command)
        elif role not in ("master", "backup", "fault"):
            yield Finding(host, f"{name} is in state {role}", subject=name, command=command)


def find_misplaced(host: str, state: State) -> Iterator[Finding]:
    """Yield the instances whose state does not fit the addresses of the node, or what the run expects of it."""
    for name in state["holds"]:
        if name not in state["held_here"]:
            yield Finding(host, f"{name} has moved away from this node", subject=name)
    local_addresses = {entry["address"] for entries in state["interfaces"].values() for entry in entries}
    for name, instance in state["instances"].items():
        role = instance["state"]
        missing = [address for address in instance["addresses"] if address not in local_addresses]
        remaining = [address for address in instance["addresses"] if address in local_addresses]
        if role == "master" and state["is_in_maintenance"]:
            text = f"{name} is master, although {state['maintenance_file']} should drain this node"
            yield Finding(host, text, subject=name)
        if role == "master" and missing:
            yield Finding(host, f"{name} is master, but the interface lacks {', '.join(missing)}", subject=name)
        if role != "master" and remaining:
            yield Finding(host, f"{name} is {role}, but the interface still has {', '.join(remaining)}", subject=name)


def list_problems(state: State) -> list[str]:
    """Return ``problems`` of a node whose daemon has a process."""
    # A replica may get a new instance before the primary does.
    awaited = [address for name in state["not_primary"] for address in state["instances"][name]["addresses"]]
    findings = [finding for finding in find_silent_addresses("", state) if finding.subject not in awaited]
    findings += [*find_faults("", state), *find_misplaced("", state), *find_unrouted("", state)]
    return [finding.text for finding in findings]


def can_serve(state: State) -> bool:
    """Return whether a node would take the addresses, as far as it can tell alone. A replica would as the primary."""
    is_kept_out = state["is_in_maintenance"] or state["problems"] or is_blocked_by_arp_check(state)
    return state["running"] and not is_kept_out
