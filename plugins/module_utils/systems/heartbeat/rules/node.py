# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What one daemon can judge alone. It also holds after its turn in a rolling change, and while a drill runs."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from typing import Optional

from ....catalogue.finding import Finding
from ..config.status import GroupStatus, Problem, Status, get_peer_states

#: the name of a rule -> the reason codes of the daemon that it reports. All others belong to ``member-not-ready``.
_CODES = {
    "two-holders": "two-holders service-twice",
    "no-holder": (
        "no-holder no-holder-able no-holder-carrier no-holder-cut-off no-holder-drained no-holder-stopping "
        "no-holder-unfenced machine-alive machine-serves machine-unlinked heartbeats-dropped"
    ),
    "service-down": "service-down service-paused service-changing service-waits",
    "health-check-fails": "check-fails check-waits check-two-primaries check-classic",
    "cloud-address-not-routed": "cloud-not-routed",
    "service-cannot-start": "service-absent",
    "link-down": "link-dead link-silent vip-link-dead carrier-down own-address-gone ping-dead",
    "peer-not-heard": "firewall-drops peer-deaf peer-overdue",
    "running-configs-differ": "files-differ",
    "address-conflict": "address-in-use",
}
#: With these, clients may not reach the holder.
_OF_CLIENT_NETWORK = ("vip-link-dead", "ping-dead")
#: A service that the cluster does not manage may need its VIP first. So no run waits for such a check.
NEVER_PASSED = "check-never-passed"
#: The peer itself names its check.
_NOT_JUDGED = (NEVER_PASSED, "check-fails-at-peer")
_RULES = {code: rule for rule, codes in _CODES.items() for code in codes.split()}


@dataclass(frozen=True)
class Expected:
    """What is expected of a node."""

    #: peers that need not be active
    absent: Collection[str] = ()
    #: the keys of the groups that need a holder; None means all
    groups: Optional[Collection[str]] = None
    #: the configuration that the daemon has to run; '' means any
    configuration_hash: str = ""


def find_node_problems(status: Status, expected: Expected) -> list[str]:
    """Return ``problems`` of a node whose daemon answers."""
    return list(dict.fromkeys(finding.text for finding in judge_node("", status, expected)))


def judge_node(host: str, status: Status, expected: Expected) -> Iterator[Finding]:
    """Yield what is wrong from the view of one daemon. Each finding has its rule."""
    name = status["node"]
    if status["state"] != "active":
        yield Finding(host, f"{name} is {status['state']}, not active", rule="member-not-ready")
    if expected.configuration_hash and status["configuration_hash"] != expected.configuration_hash:
        text = f"{name} does not run the configuration that is in its files"
        yield Finding(host, text, command="hbctl reload", rule="running-configs-differ")
    for peer, state in get_peer_states(status).items():
        if state != "active" and peer not in expected.absent:
            yield Finding(host, f"{name} sees {peer} as {state}, not active", subject=peer, rule="peer-not-heard")
    for group in status["groups"]:
        if expected.groups is None or group["key"] in expected.groups:
            yield from _judge_group(host, status, group, expected)
    # Not in the middle of a change, because that change may be the one that solves the problem.
    if expected.groups is not None:
        return
    for duplicate in status.get("duplicates", ()):
        if duplicate["at"] not in expected.absent:
            yield Finding(host, duplicate["why"], rule="address-conflict")
    for problem in status.get("problems", ()):
        if problem["node"] not in expected.absent and problem["code"] not in _NOT_JUDGED:
            rule = _RULES.get(problem["code"], "member-not-ready")
            finding = Finding(host, problem["why"], subject=problem["group"], rule=rule)
            yield replace(finding, may_stop_clients=True) if problem["code"] in _OF_CLIENT_NETWORK else finding


def _judge_group(host: str, status: Status, group: GroupStatus, expected: Expected) -> Iterator[Finding]:
    name = status["node"]
    key = group["key"]
    if group["state"] == "failed":
        text = (
            f"{name} failed to start group {key}. Its log names the service. Repair that or take it out of the "
            "group, and run there: hbctl cleanup"
        )
        yield Finding(host, text, subject=key, rule="member-not-ready")
    if group.get("holder") is None:
        if not any(entry["node"] in expected.absent for entry in list_machine_alive_problems(status, key)):
            yield Finding(host, f"{name} knows no holder of group {key}", subject=key, rule="no-holder")
    elif group["state"] not in ("held", "idle", "failed"):
        yield Finding(host, f"{name} is still {group['state']} group {key}", subject=key, rule="member-not-ready")
    elif group["state"] == "held":
        for service in group.get("services", ()):
            if service["state"] != "running":
                text = f"{name} holds group {key}, but {service['name']} is {service['state']}"
                yield Finding(host, text, subject=key, rule="service-down")


def list_machine_alive_problems(status: Status, key: str) -> list[Problem]:
    """Return the reports that a group stays on a machine whose daemon has crashed or hangs. It still serves there."""
    return [entry for entry in status.get("problems", ()) if (entry["code"], entry["group"]) == ("machine-alive", key)]
